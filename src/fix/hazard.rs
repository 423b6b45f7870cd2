//! The risk of a plan, derived from what its steps write, and the effects that `--yes` does not cover.

use clap::ValueEnum;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Act, Object, Plan, Risk, pause};
use crate::check::Text;
use crate::checks::common::operator::OPERATOR;
use crate::clean::clean;
use crate::facts::{Kind, kinds};
use crate::operation::CephChange;
use crate::operation::allowlist::{is_allowed_in_ceph, may_create};
use crate::operation::fields::{Class, changes, corrects_option, count, renamed};
use crate::products::charts::split_image;
use crate::products::version::parse_version;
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
}

impl Accept {
    pub fn name(self) -> String {
        self.to_possible_value().map(|it| it.get_name().to_owned()).unwrap_or_default()
    }

    fn risk(self) -> Risk {
        match self {
            Self::UnconfirmedCause => Risk::Safe,
            Self::OverrideSetting | Self::LowerRedundancy | Self::LoosenSecurity | Self::Unfence => Risk::Disruptive,
            Self::NewOsds | Self::Irreversible => Risk::Irreversible,
        }
    }
}

/// An effect of a plan that the user must accept by name.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct Hazard {
    pub accept: Accept,
    pub effect: Text,
}

impl Plan {
    pub(super) fn add_hazard(&mut self, accept: Accept, effect: Text) {
        let hazard = Hazard { accept, effect };
        self.risk = self.risk.max(accept.risk());
        if !self.hazards.contains(&hazard) {
            self.hazards.push(hazard);
        }
    }

    fn disrupts(&mut self) {
        self.risk = self.risk.max(Risk::Disruptive);
    }
}

/// Adds the risk and the hazards of each step. An error names a write that is not on the allowlist.
pub(super) fn assess(plan: &mut Plan) -> Result<(), Text> {
    const DELETABLE: [Kind; 3] = [kinds::IP_RESERVATION, kinds::VALIDATING_WEBHOOKS, kinds::MUTATING_WEBHOOKS];
    let steps = plan.steps.clone();
    for (at, step) in steps.iter().enumerate() {
        let end = pause::end(&steps, at).map(|end| &steps[end].act);
        if end.is_some() {
            plan.disrupts();
        }
        match (&step.act, end) {
            (Act::Wait { .. }, _) => {}
            (Act::Patch { object, before, after }, _) => patch(plan, object, before, after)?,
            (Act::Delete { object, .. } | Act::Evict { object }, _) if object.kind == kinds::POD.kind => {
                plan.disrupts()
            }
            (Act::Delete { object, saved: Some(before) }, Some(Act::Create { whole, .. })) => {
                let mut after = whole.clone();
                after["metadata"] = before["metadata"].clone();
                patch(plan, object, before, &after)?;
            }
            (Act::Create { .. }, _) if pause::around(&steps, at).iter().any(|pause| pause.end == at) => {}
            (Act::Delete { object, saved: Some(_) }, _) if object.known().is_some_and(|it| DELETABLE.contains(&it)) => {
            }
            (Act::Create { object, whole }, _) if may_create(whole) => {
                if let Some(role) = whole["roleRef"]["name"].as_str() {
                    plan.add_hazard(Accept::LoosenSecurity, say!("{} grants the role {}", object, role));
                }
            }
            (Act::Ceph { words, inverse }, _) => {
                let change = CephChange::parse(words).filter(is_allowed_in_ceph).ok_or_else(|| unlisted(&step.does))?;
                ceph(plan, &change, inverse.as_deref().and_then(CephChange::parse).as_ref());
            }
            _ => return Err(unlisted(&step.does)),
        }
    }
    Ok(())
}

fn unlisted(change: &Text) -> Text {
    say!("this change is left to a person: {}", change)
}

fn patch(plan: &mut Plan, object: &Object, before: &Value, after: &Value) -> Result<(), Text> {
    let fields = changes(&[], before, after);
    if let Some([old, new]) = renamed(&fields).filter(|[old, new]| corrects_option(&old.path, &new.path)) {
        let effect = say!("the value of {} takes effect as {}", old.path.join("."), new.path.join("."));
        plan.add_hazard(Accept::OverrideSetting, effect);
        return Ok(());
    }
    for field in fields {
        let shown =
            |value: &Value| if value.is_null() { say!("not set") } else { say!("{}", clean(&value.to_string(), 120)) };
        let effect = say!("{} of {}: {} → {}", field.path.join("."), object, shown(field.before), shown(field.after));
        match object.known().and_then(|kind| field.class(kind)).ok_or_else(|| unlisted(&effect))? {
            Class::CephImage if !is_running(field.after, before) => {
                return Err(say!(
                    "another Ceph image is an upgrade, which cannot be rolled back: check it with kubectl rookdoctor preflight"
                ));
            }
            Class::Routine
                if field.path == ["spec", "replicas"]
                    && count(field.after) < count(field.before)
                    && object.name != OPERATOR =>
            {
                plan.add_hazard(Accept::LowerRedundancy, effect);
            }
            Class::Routine => {}
            Class::Count if count(field.before).is_none_or(|before| count(field.after) < Some(before)) => {
                plan.add_hazard(Accept::LowerRedundancy, effect)
            }
            Class::Spread => plan.add_hazard(Accept::LowerRedundancy, effect),
            Class::Security => plan.add_hazard(Accept::LoosenSecurity, effect),
            Class::Setting | Class::Count if !field.before.is_null() => {
                plan.add_hazard(Accept::OverrideSetting, effect)
            }
            Class::Setting | Class::Count | Class::Rollout | Class::CephImage | Class::Marker => plan.disrupts(),
        }
    }
    Ok(())
}

/// Whether the CephCluster has this image in its status, or a mon runs its version.
fn is_running(image: &Value, cluster: &Value) -> bool {
    let status = &cluster["status"];
    let newest =
        status["ceph"]["versions"]["mon"].as_object().and_then(|it| it.keys().filter_map(|it| parse_version(it)).max());
    let [new, old] = [image, &cluster["spec"]["cephVersion"]["image"]].map(|it| split_image(it.as_str()?));
    let is_of_mons = new
        .zip(old)
        .is_some_and(|([new, tag], [old, _])| new == old && newest.is_some() && parse_version(tag) == newest);
    is_of_mons || *image == status["version"]["image"]
}

/// `inverse` holds the current value.
fn ceph(plan: &mut Plan, change: &CephChange, inverse: Option<&CephChange>) {
    use CephChange::*;
    let command = format!("ceph {}", change.words().join(" "));
    let replaces = |current: &str| say!("{} replaces the value {}", command, current);
    match (change, inverse) {
        (Pool { value, .. }, Some(Pool { value: current, .. })) if value.parse::<u32>().ok() < current.parse().ok() => {
            plan.add_hazard(Accept::LowerRedundancy, replaces(current));
        }
        (
            _,
            Some(Pool { value, .. } | Quota { value, .. } | Ratio { value, .. } | Config { value: Some(value), .. }),
        ) => {
            plan.add_hazard(Accept::OverrideSetting, replaces(value));
        }
        (Caps { entity, .. }, _) => plan.add_hazard(Accept::LoosenSecurity, say!("{} gets more caps", entity)),
        (Unblock { address, .. }, _) => plan.add_hazard(
            Accept::Unfence,
            say!(
                "old mounts on {} can write again, which can damage a volume that another node has taken over",
                address
            ),
        ),
        (ArchiveCrash(_), _) => {
            plan.add_hazard(Accept::Irreversible, say!("an archived crash report cannot be made new again"))
        }
        (CreateSubvolumeGroup { .. }, _) => {
            plan.add_hazard(Accept::Irreversible, say!("{} cannot be rolled back", command))
        }
        (Pool { .. } | Quota { .. } | Ratio { .. } | Config { .. } | MarkIn(_) | FailMgr, _) => plan.disrupts(),
        (Flag { .. } | Application { .. } | Joinable(_), _) => {}
    }
}
