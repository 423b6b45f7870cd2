//! Values that destroy data, and corrections that would set one.

use rookdoctor_knowledge::hazard::destructive::{CLEANUP, Destructive};
use serde_json::{Value, json};

use super::fields::is_open;
use super::files::{Files, Manifest};
use super::{Answer, Reason};
use crate::check::{ObjectRef, Severity};
use crate::diagnosis::Diagnosis;
use crate::say;

pub(super) fn check(files: &Files, before: &[Diagnosis], answer: &mut Answer) {
    for manifest in &files.manifests {
        let live = before.iter().find(|it| it.cluster.as_ref().is_some_and(|it| manifest.is(&ObjectRef::cluster(it))));
        let live = live.and_then(|it| it.object.as_ref()).map_or(Value::Null, |it| json!({"spec": it.spec.all}));
        for field in Destructive::of_kind(manifest.kind()) {
            let at = |summary| Reason::at(manifest, &field.pointer(), summary);
            match field.value_in(&manifest.object) {
                value if field.is(value) => {
                    let summary = say!("{}. Remove it, unless you intend that now", field.summary());
                    answer.reasons.push(Reason { severity: severity(field, &live), ..at(summary) });
                }
                Value::String(text) if is_open(text) => {
                    answer.blind.push(say!("{} is not filled in, and a value there can destroy data", field.field()));
                }
                Value::String(text) if !text.is_empty() && !field.is_switch() => answer.reasons.push(at(say!(
                    "{} is {}, which the API server rejects: remove it, or leave it empty. Its only other value destroys data",
                    field.field(),
                    text
                ))),
                _ => {}
            }
        }
    }
}

/// What the cluster has already is a note, except for the value that stops the operator.
fn severity(field: &Destructive, live: &Value) -> Severity {
    match () {
        () if field.path == CLEANUP.path => Severity::Critical,
        () if field.is_set_in(live) => Severity::Info,
        () => Severity::Warning,
    }
}

/// Replaces the advice to move an ignored field, or to rename it to `key`, if it would then destroy data.
pub(super) fn instead_of_correction(manifest: &Manifest, pointer: &str, key: &str) -> Option<Reason> {
    let field = Destructive::within(key, manifest.object.pointer(pointer)?)?;
    let summary = say!(
        "{} has no effect: remove it. Do not correct its name or place, because then {}",
        pointer[1..].replace('/', "."),
        field.effect()
    );
    Some(Reason::at(manifest, pointer, summary))
}
