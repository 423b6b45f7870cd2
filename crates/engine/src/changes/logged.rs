//! The edits of Rook's resources, from the diffs in the operator's log.

use jiff::Timestamp;
use serde_json::Value;

use super::objects::content;
use super::rewind::rewind;
use super::{Change, Field, Reads, Record, Subject};
use crate::check::ObjectRef;
use crate::cluster::rook::operator::operator_log;
use crate::facts::{Facts, Kind};
use crate::objects::kube::Meta;
use crate::products::rook_fields;
use crate::spec_diffs::{self, Entry, author};
use crate::time;

/// A change has no fields if later ones have replaced them all.
pub(super) fn changes(facts: &Facts<'_>, objects: &[(Kind, &Meta)], reads: &mut Reads) -> Vec<Change> {
    let Some((pod, log)) = reads.take(operator_log(facts)).flatten() else { return Vec::new() };
    let entries = spec_diffs::entries(&log.lines);
    let mut changes = Vec::new();
    for &(kind, meta) in objects {
        let own = spec_diffs::of_object(facts, &entries, kind, meta);
        let Some(object) = own.first().and_then(|_| reads.take(content(facts, kind, meta))) else { continue };
        let schema = rook_fields::schema(kind.group, kind.kind).unwrap_or_default();
        changes.extend(last_edits(object["spec"].clone(), &schema["properties"]["spec"], &own).into_iter().map(
            |(at, fields)| {
                let subject = Subject::Object(ObjectRef::new(kind, &meta.namespace, &meta.name));
                let record = Record::Log { ns: pod.ns.clone(), pod: pod.name.clone() };
                Change::new(at, author(meta, at), subject, record, fields)
            },
        ));
    }
    changes
}

/// The last edit of each field.
fn last_edits(mut spec: Value, schema: &Value, newest_first: &[&Entry<'_>]) -> Vec<(Timestamp, Vec<Field>)> {
    let all: Vec<_> = newest_first.iter().map(|it| (it.at, rewind(&mut spec, schema, &it.diff))).collect();
    let mut edits: Vec<(Timestamp, Vec<Field>)> = Vec::new();
    for (at, mut fields) in all.into_iter().rev() {
        for field in &mut fields {
            let earlier = edits.iter_mut().find_map(|(then, fields)| {
                Some((*then, fields.remove(fields.iter().position(|it| it.path == field.path)?)))
            });
            let Some((then, earlier)) = earlier else { continue };
            match field.after(&earlier) {
                None => field.is_correction = !earlier.is_correction,
                // The value in between was probably wrong too, unless it had been restored.
                Some(net) if at.duration_since(then) < time::MAINTENANCE && !earlier.is_correction => {
                    *field = Field { is_correction: true, ..net }
                }
                Some(_) => {}
            }
        }
        edits.push((at, fields));
    }
    edits
}
