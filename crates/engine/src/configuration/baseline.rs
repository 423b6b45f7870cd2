//! The differences from an earlier capture as changes.

use serde_json::json;

use super::{Comparison, Delta};
use crate::changes::{Change, Field, Record, Rollback, Subject, ceph};
use crate::cure::storage_class::recreate_class;
use crate::facts::{Facts, kinds};
use crate::redact::REDACTED;

/// Without the fields of `recorded` whose time and old value are known.
pub(crate) fn changes(facts: &Facts<'_>, comparison: &Comparison, recorded: &[Change]) -> Vec<Change> {
    let mut changes = Vec::new();
    for (subject, delta) in &comparison.deltas {
        let change = |fields| Change::new(comparison.since, None, subject.clone(), Record::Baseline, fields);
        let known = recorded.iter().filter(|it| it.subject == *subject).flat_map(|it| &it.fields);
        let is_new = |field: &&Field| !known.clone().any(|it| it.path == field.path && it.old.is_some());
        let fields: Vec<Field> = match delta {
            Delta::Created => continue,
            Delta::Deleted => {
                changes.push(Change { whole_rollback: Some(Rollback::Unknown), ..change(Vec::new()) });
                continue;
            }
            Delta::Fields(fields) => fields.iter().filter(is_new).cloned().collect(),
        };
        // These cannot be patched, so each field is a change with a rollback of its own.
        let alone = |field: &Field, rollback| Change { whole_rollback: Some(rollback), ..change(vec![field.clone()]) };
        match subject {
            Subject::Setting(kind, name) => {
                changes.extend(fields.iter().map(|it| alone(it, ceph::rollback_of(facts, *kind, name, it))));
            }
            Subject::Object(class) if class.kind == kinds::STORAGE_CLASS.kind => {
                changes.extend(fields.iter().map(|it| alone(it, of_class(facts, &class.name, it))));
            }
            _ => changes.extend((!fields.is_empty()).then(|| change(fields))),
        }
    }
    changes
}

fn of_class(facts: &Facts<'_>, name: &str, field: &Field) -> Rollback {
    let patch = field.values.path.keys.iter().rev().fold(field.values.old.clone(), |inner, key| json!({key: inner}));
    let command = (!field.text().contains(REDACTED)).then(|| recreate_class(name, &patch));
    Rollback::of(facts, std::slice::from_ref(field), command)
}
