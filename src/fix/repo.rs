//! `fix --repo`: the changes of a plan, made in the files from which the objects are deployed.

mod checkout;
mod choice;
mod defaults;
mod identity;
mod layout;
mod places;
mod releases;
mod shared;
mod yaml_edit;

use rookdoctor_knowledge::operation::is_stateless_daemon;
use serde_json::Value;

pub(crate) use self::checkout::Checkout;
use self::choice::{Candidate, choose};
use self::defaults::is_default;
use self::places::{Form, Place};
use self::yaml_edit::{Edit, at};
use super::{Act, Object, Plan, pause};
use crate::cluster::kube::quantity::text;
use crate::lang::Text;
use crate::operation::fields::{Changed, changes, renamed};
use crate::products::charts::values_for;
use crate::products::gitops::{Owner, Tool};
use crate::products::version::Version;
use crate::say;

/// The reason why nothing is changed.
#[derive(Debug)]
pub(crate) struct Refusal {
    pub why: Text,
    /// `file:line` of each place that may be meant.
    pub candidates: Vec<String>,
}

impl From<Text> for Refusal {
    fn from(why: Text) -> Self {
        Self { why, candidates: Vec::new() }
    }
}

/// Edits the checkout in memory. Returns the steps that are still to be taken in the cluster.
pub(crate) fn edit(checkout: &mut Checkout, plan: &Plan, rook: Option<Version>) -> Result<Vec<Text>, Refusal> {
    let (mut left, mut has_field) = (Vec::new(), false);
    for (at, step) in plan.steps.iter().enumerate().filter(|(_, it)| it.act.writes()) {
        let end = pause::end(&plan.steps, at).map(|end| &plan.steps[end].act);
        let (object, before, after) = match (&step.act, end) {
            // Its parameters are immutable, so the owner can only create it again.
            (Act::Delete { object, saved: Some(before) }, Some(Act::Create { whole, .. })) => {
                left.push(step.does.clone());
                (object, before, whole)
            }
            (_, Some(_)) => {
                return Err(say!("a commit cannot keep the order of these steps: run fix without --repo").into());
            }
            (Act::Patch { object, before, after }, _) if !is_stateless_daemon(&object.name) => (object, before, after),
            _ => {
                left.extend(pause::around(&plan.steps, at).is_empty().then(|| step.does.clone()));
                continue;
            }
        };
        let subject = Subject { object, live: before, owner: Owner::of_whole(before), rook };
        let mut fields = changes(&[], before, after);
        fields.retain(|it| it.path.first().is_some_and(|key| key != "metadata"));
        has_field |= !fields.is_empty();
        match renamed(&fields) {
            Some([old, new]) => subject.change(checkout, old, new.path.last())?,
            None => whole_removals(fields, before, after)
                .iter()
                .try_for_each(|field| subject.change(checkout, field, None))?,
        }
    }
    if has_field { Ok(left) } else { Err(say!("this fix changes no manifest: run it without --repo").into()) }
}

/// Removing only the fields of a removed map would leave an empty one, which may not be valid.
fn whole_removals<'v>(mut fields: Vec<Changed<'v>>, before: &'v Value, after: &Value) -> Vec<Changed<'v>> {
    for field in fields.iter_mut().filter(|it| it.after.is_null()) {
        let Some(depth) = (1..field.path.len()).find(|&depth| at(after, &field.path[..depth]).is_none()) else {
            continue;
        };
        field.path.truncate(depth);
        field.before = at(before, &field.path).unwrap_or(field.before);
    }
    fields.dedup_by(|one, other| one.path == other.path);
    fields
}

struct Subject<'p> {
    object: &'p Object,
    live: &'p Value,
    owner: Option<Owner>,
    rook: Option<Version>,
}

/// A value as one place writes it.
struct Setting {
    path: Vec<String>,
    live: Value,
    wanted: Value,
}

impl Subject<'_> {
    fn change(&self, checkout: &mut Checkout, field: &Changed<'_>, new_key: Option<&String>) -> Result<(), Refusal> {
        if let Some(owner) = self.owner.as_ref().filter(|it| matches!(it.tool, Tool::Odf | Tool::Olm)) {
            return Err(say!("{} generates {}, so no file has it", owner.to_string(), self.object).into());
        }
        let Candidate { place, settings, .. } = choose(self, checkout, field, new_key)?;
        let span = &place.span;
        let mut yaml = checkout.text(&span.file)[span.range.clone()].to_owned();
        for setting in settings {
            let is_default = is_default(place.form, &setting);
            let Setting { path, live, wanted } = setting;
            let (written, name) = (at(&place.value, &path), path.join("."));
            let edit = match (written.map(text), new_key) {
                (Some(written), _) if written == text(&wanted) => continue,
                (None, Some(key)) if place.has_sibling(&path, key) => continue,
                (Some(written), _) if written != text(&live) => {
                    return Err(say!("{} in {} is not what the cluster has: a variable or a patch may set it, or the checkout is not deployed", name, span.name).into());
                }
                (None, _) if wanted.is_null() => return Err(say!("{} does not set {}", span.name, name).into()),
                (None, _) if is_default == Some(false) => {
                    return Err(say!("{} does not set {}, and the cluster does not have the default: change the Secret, patch or live edit that sets it", span.name, name).into());
                }
                (None, _) if is_default.is_none() && !checkout.is_one_file() => {
                    return Err(say!("{} does not set {}, so it may be another cluster's: if it is the right file, pass it to --repo", span.name, name).into());
                }
                (_, Some(key)) => Edit::Rename(key),
                _ if wanted.is_null() => Edit::Remove,
                _ => Edit::Set(&wanted),
            };
            yaml = yaml_edit::apply(&yaml, &[place.base.clone(), path].concat(), edit).ok_or_else(|| {
                say!("change {} in {} by hand: an edit would also change other values or comments, as through a YAML anchor", name, span.name)
            })?;
        }
        checkout.replace(&span.file, span.range.clone(), &yaml);
        Ok(())
    }

    fn settings(&self, place: &Place, field: &Changed<'_>) -> Option<Vec<Setting>> {
        let Form::Values(chart) = place.form else {
            return Some(vec![Setting {
                path: field.path.clone(),
                live: field.before.clone(),
                wanted: field.after.clone(),
            }]);
        };
        // With Helm itself, the older place of the image still wins over `cephImage`.
        let rook = if place.value.pointer("/cephClusterSpec/cephVersion/image").is_some() {
            Some((1, 18, 0))
        } else {
            self.rook
        };
        let [live, wanted] = [field.before, field.after]
            .map(|it| values_for(&self.object.kind, &self.object.name, &field.path, it, rook));
        let changed = wanted.into_iter().filter(|it| it.0.chart == chart && !live.contains(it));
        let settings = changed.map(|(path, wanted)| {
            let live = live.iter().find(|(it, _)| *it == path).map_or(Value::Null, |(_, value)| value.clone());
            Some(Setting { path: path.resolve(&place.value)?, live, wanted })
        });
        settings.collect::<Option<Vec<_>>>().filter(|it| !it.is_empty())
    }
}
