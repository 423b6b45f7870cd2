//! The risk of a plan, from the hazards that the catalog gives its steps, and the effects that `--yes` does not cover.

use clap::ValueEnum;
use rookdoctor_engine::hazards::{effective, is_running};
use rookdoctor_knowledge::action::fields::{self, Class};
use rookdoctor_knowledge::action::{self, Mutation};
use rookdoctor_knowledge::hazard::{Hazard as Harm, of_ceph};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Act, Object, Plan, Risk, pause};
use crate::check::Text;
use crate::clean::clean;
use crate::cluster::kube::quantity;
use crate::facts::{Facts, kinds};
use crate::objects::rook::CephCluster;
use crate::operation::fields::{changes, corrects_option, renamed};
use crate::operation::{CephChange, Choice};
use crate::say;

/// The values of `--set accept=`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema, ValueEnum)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Accept {
    UnconfirmedCause,
    OverrideSetting,
    LowerRedundancy,
    LoosenSecurity,
    Unfence,
    NewOsds,
    Irreversible,
    LoggedValue,
    Unattended,
}

impl Accept {
    pub fn name(self) -> String {
        self.to_possible_value().map(|it| it.get_name().to_owned()).unwrap_or_default()
    }

    /// Whether a printed command is commented out for it. The others only keep `--yes` from making a person's decision.
    pub(crate) fn is_harm(self) -> bool {
        !matches!(self, Self::UnconfirmedCause | Self::OverrideSetting | Self::LoggedValue | Self::Unattended)
    }

    fn of(harm: Harm) -> Self {
        match harm {
            Harm::LowerRedundancy => Self::LowerRedundancy,
            Harm::LoosenSecurity => Self::LoosenSecurity,
            Harm::Unfence => Self::Unfence,
            Harm::NewOsds => Self::NewOsds,
            Harm::LoseData | Harm::Irreversible => Self::Irreversible,
            _ => Self::OverrideSetting,
        }
    }

    fn risk(self) -> Risk {
        match self {
            Self::UnconfirmedCause | Self::LoggedValue | Self::Unattended => Risk::Safe,
            Self::OverrideSetting | Self::LowerRedundancy | Self::LoosenSecurity | Self::Unfence => Risk::Disruptive,
            Self::NewOsds | Self::Irreversible => Risk::Irreversible,
        }
    }
}

/// An effect of a plan that the user must accept by name.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct Hazard {
    pub accept: Accept,
    pub effect: Text,
    /// Whether a person must type its name. No name says that I/O may stop.
    #[serde(skip)]
    pub(crate) is_typed: bool,
    #[serde(skip)]
    pub(crate) source: Source,
}

/// What a hazard is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Source {
    #[default]
    Effect,
    /// A field that the diff of the plan shows.
    Field,
    /// No effect: only that a person must have read the plan.
    NeedsReader,
}

impl PartialEq for Hazard {
    fn eq(&self, other: &Self) -> bool {
        (self.accept, &self.effect) == (other.accept, &other.effect)
    }
}

impl Plan {
    pub(super) fn add_hazard(&mut self, accept: Accept, effect: Text) {
        self.add_hazard_of(Source::Effect, accept, effect);
    }

    pub(super) fn add_hazard_of(&mut self, source: Source, accept: Accept, effect: Text) {
        self.add(Hazard { accept, effect, is_typed: accept.is_harm(), source });
    }

    pub(super) fn add_harm(&mut self, harm: Harm, effect: Text) {
        self.add(Hazard { accept: Accept::of(harm), effect, is_typed: true, source: Source::Effect });
    }

    fn add(&mut self, hazard: Hazard) {
        self.risk = self.risk.max(hazard.accept.risk());
        if !self.hazards.contains(&hazard) {
            self.hazards.push(hazard);
        }
    }

    fn disrupts(&mut self) {
        self.risk = self.risk.max(Risk::Disruptive);
    }
}

/// Adds the risk and the hazards of each step. An error names a step that is no action.
pub(super) fn assess(facts: &Facts<'_>, plan: &mut Plan, choice: &Choice) -> Result<(), Text> {
    let (steps, writes, is_rollback) = (plan.steps.clone(), choice.writes(), choice.restores().is_some());
    let is_action = |write| action::terms(&write, is_rollback).is_some();
    let has = |is: &dyn Fn(&Mutation) -> bool| writes.iter().any(|it| is(it) && is_action((*it).clone()));
    for (at, step) in steps.iter().enumerate() {
        let end = pause::end(&steps, at).map(|end| &steps[end].act);
        if end.is_some() {
            plan.disrupts();
        }
        match (&step.act, end) {
            (Act::Wait { .. }, _) => {}
            (Act::Patch { object, before, after }, _) => patch(facts, plan, object, [before, after], is_rollback)?,
            (Act::Delete { object, .. } | Act::Evict { object }, _) if object.kind == kinds::POD.kind => {
                plan.disrupts()
            }
            (Act::Delete { object, saved: Some(before) }, Some(Act::Create { whole, .. })) => {
                let mut after = whole.clone();
                after["metadata"] = before["metadata"].clone();
                patch(facts, plan, object, [before, &after], is_rollback)?;
            }
            (Act::Create { .. }, _) if pause::around(&steps, at).iter().any(|pause| pause.end == at) => {}
            (Act::Delete { object, saved: Some(_) }, _) if is_action(Mutation::Delete(named(object))) => {}
            (Act::Create { object, .. }, _)
                if object.kind == kinds::STORAGE_CLASS.kind
                    && has(&|it| matches!(it, Mutation::Create(class, _) if *class == named(object))) => {}
            (Act::Create { object, whole }, _) if is_action(Mutation::Create(named(object), whole.clone())) => {
                if let Some(role) = whole["roleRef"]["name"].as_str() {
                    plan.add_hazard(Accept::LoosenSecurity, say!("{} grants the role {}", object, role));
                }
            }
            (Act::Create { object, .. }, _)
                if object.kind == kinds::POD.kind && has(&|it| matches!(it, Mutation::RemoveShim { .. })) =>
            {
                plan.disrupts()
            }
            (Act::Ceph { words, .. }, _)
                if has(&|it| matches!(it, Mutation::CephTask(task) if task.words() == *words)) =>
            {
                plan.disrupts()
            }
            (Act::Ceph { words, inverse }, _) => {
                let change = CephChange::parse(words).filter(|it| is_action(Mutation::Ceph(it.clone())));
                let change = change.ok_or_else(|| unlisted(&step.does))?;
                ceph(plan, &change, inverse.as_deref().and_then(CephChange::parse).as_ref());
            }
            _ => return Err(unlisted(&step.does)),
        }
    }
    Ok(())
}

fn named(object: &Object) -> action::Object {
    action::Object::new(&object.resource, &object.namespace, &object.name)
}

fn unlisted(change: &Text) -> Text {
    say!("this change is left to a person: {}", change)
}

fn patch(
    facts: &Facts<'_>,
    plan: &mut Plan,
    object: &Object,
    [before, after]: [&Value; 2],
    is_rollback: bool,
) -> Result<(), Text> {
    let (changed, kind) = (changes(&[], before, after), named(object).kind);
    if let Some([old, new]) = renamed(&changed).filter(|[old, new]| corrects_option(&old.path, &new.path)) {
        let effect = say!("the value of {} takes effect as {}", old.path.join("."), new.path.join("."));
        plan.add_hazard(Accept::OverrideSetting, effect);
        return Ok(());
    }
    for field in changed {
        let shown =
            |value: &Value| if value.is_null() { say!("not set") } else { say!("{}", clean(&value.to_string(), 120)) };
        let effect = say!("{} of {}: {} → {}", field.path.join("."), object, shown(field.before), shown(field.after));
        let class = fields::class(&kind, &field.path, field.after, is_rollback).ok_or_else(|| unlisted(&effect))?;
        let old = if is_rollback { effective(facts, &field.path, field.before) } else { field.before.clone() };
        let harm = match class {
            Class::CephImage if !is_running_image(field.after, before) => {
                return Err(say!(
                    "another Ceph image is an upgrade, which cannot be rolled back: check it with kubectl rookdoctor preflight"
                ));
            }
            Class::CephImage => None,
            _ if !is_rollback && lowers_limit(&field.path, field.before, field.after)? => Some(Harm::StopIo),
            _ => fields::hazard(&kind, &object.name, &field.path, Some(&old), field.after),
        };
        match (harm, class) {
            (Some(harm), _) => plan.add_harm(harm, with_interruption(effect, Some(harm))),
            (None, Class::Routine) => {}
            (None, Class::Rollout | Class::Marker) => plan.disrupts(),
            (None, _) if field.before.is_null() => plan.disrupts(),
            (None, _) => plan.add_hazard_of(Source::Field, Accept::OverrideSetting, effect),
        }
    }
    Ok(())
}

/// Whether a new memory limit is lower than the old. An error if it is none that a daemon could run with, such as `8` for `8Gi`.
fn lowers_limit(path: &[String], before: &Value, after: &Value) -> Result<bool, Text> {
    const MIB: f64 = 1024.0 * 1024.0;
    const LEAST: f64 = 16.0 * MIB;
    /// Where there was no limit, a daemon may well use this much.
    const USUAL: f64 = 1024.0 * MIB;
    if !path.ends_with(&["limits".into(), "memory".into()]) || after.is_null() {
        return Ok(false);
    }
    let [old, new] = [before, after].map(|it| quantity::bytes(&quantity::text(it)));
    let new = new.filter(|it| *it >= LEAST);
    let new = new.ok_or_else(|| say!("{} is no memory limit to run with: give it a unit, such as Gi", after))?;
    Ok(new < old.unwrap_or(USUAL))
}

/// No name of [`Accept`] says that I/O may stop.
fn with_interruption(effect: Text, harm: Option<Harm>) -> Text {
    if harm == Some(Harm::StopIo) { say!("{}: {}", effect, Harm::StopIo.text()) } else { effect }
}

fn is_running_image(image: &Value, cluster: &Value) -> bool {
    image.as_str().zip(CephCluster::deserialize(cluster).ok()).is_some_and(|(image, it)| is_running(image, &it))
}

/// `inverse` holds the current value.
fn ceph(plan: &mut Plan, change: &CephChange, inverse: Option<&CephChange>) {
    use CephChange::*;
    let command = format!("ceph {}", change.words().join(" "));
    let current = match inverse {
        Some(Pool { value, .. } | Quota { value, .. } | Ratio { value, .. } | Config { value: Some(value), .. }) => {
            Some(value.as_str())
        }
        _ => None,
    };
    let effect = match (change, current) {
        (_, Some(current)) => say!("{} replaces the value {}", command, current),
        (Caps { entity, .. }, _) => say!("{} gets more caps", entity),
        (Unblock { address, .. }, _) => say!(
            "old mounts on {} can write again, which can damage a volume that another node has taken over",
            address
        ),
        (ArchiveCrash(_), _) => say!("an archived crash report cannot be made new again"),
        (CreateSubvolumeGroup { .. }, _) => say!("{} cannot be rolled back", command),
        _ => say!("{}", command),
    };
    let harm = of_ceph(change, current.map(Value::from).as_ref());
    let effect = with_interruption(effect, harm);
    match (harm, current, change) {
        (Some(harm), ..) => plan.add_harm(harm, effect),
        (_, Some(_), _) => plan.add_hazard(Accept::OverrideSetting, effect),
        (.., Flag { .. } | Application { .. } | Joinable(_)) => {}
        _ => plan.disrupts(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn answered_memory_limit_is_compared_with_the_current_one() {
        let path = ["resources", "limits", "memory"].map(String::from);
        let lowers = |new: &str| lowers_limit(&path, &"4Gi".into(), &new.into()).ok();
        assert_eq!(["8Gi", "4096Mi", "2Gi"].map(lowers), [Some(false), Some(false), Some(true)]);
        assert_eq!(["8", "8000m", "much"].map(lowers), [None; 3]);
        assert_eq!(lowers_limit(&path, &Value::Null, &"64Mi".into()).ok(), Some(true));
    }
}
