//! Runs the lookups that a known message calls for: the value that its fix corrects, the pods that it points to.

use serde_json::Value;

use super::decided;
use super::observations::{PODS, of_pod};
use crate::check::{Culprit, Evidence, Finding, Flaw, NamedField, ObjectRef};
use crate::cluster::names::is_name;
use crate::cure::known::quoted_field;
use crate::facts::{Facts, Gap, both, kinds};
use crate::knowledge::{Condition, Look, Message, Subject, Words, filled};
use crate::log_lines::is_fault;

/// Results of the lookups. One that cannot run yields nothing.
pub(super) fn at(
    facts: &Facts<'_>,
    finding: &Finding,
    said: &Evidence,
    message: &Message,
    words: &Words,
) -> Result<Vec<Evidence>, Gap> {
    let or_nothing = |gap| if matches!(gap, Gap::Wanted(_)) { Err(gap) } else { Ok(Vec::new()) };
    let fields =
        facts.each(message.fields(), |facts, it| of_field(facts, finding, said, it, words).or_else(or_nothing));
    let looks = facts.each(&message.look, |facts, look| {
        let seen = match look {
            Look::Field(field) => of_field(facts, finding, said, field, words),
            Look::Pods { ns, labels } => of_pods(facts, &filled(ns, words), &filled(labels, words)),
        };
        seen.or_else(or_nothing)
    });
    let (fields, looks) = both(fields, looks)?;
    Ok(fields.seen.into_iter().flat_map(|it| it.1).chain(looks.seen.into_iter().flat_map(|it| it.1)).collect())
}

/// The first of its fields that is in an object which `at` has read.
pub(super) fn field(
    facts: &Facts<'_>,
    finding: &Finding,
    said: &Evidence,
    message: &Message,
    words: &Words,
) -> Option<NamedField> {
    let (at, culprit) = message.fields().enumerate().find_map(|(at, field)| {
        let (_, whole) = decided::subject(facts, finding, said, &field.subject, words).ok()??;
        let object = match &field.subject {
            Subject::CephCluster if !whole.is_null() => ObjectRef::cluster(facts.cluster().ok()?),
            Subject::Named { kind, .. } => {
                let kind = kinds::ALL.iter().find(|it| it.kind == kind)?;
                let metadata = &whole["metadata"];
                ObjectRef::new(*kind, metadata["namespace"].as_str().unwrap_or_default(), metadata["name"].as_str()?)
            }
            Subject::Node => ObjectRef::node(whole["metadata"]["name"].as_str()?),
            _ => return None,
        };
        let (field, value) = field.outermost(&whole);
        Some((at, Culprit::new(object, field, value, Flaw::Differs)))
    })?;
    Some(NamedField { culprit: Box::new(culprit), is_blamed: at == 0 && message.field.is_some() && !message.weak })
}

fn of_field(
    facts: &Facts<'_>,
    finding: &Finding,
    said: &Evidence,
    field: &Condition,
    words: &Words,
) -> Result<Vec<Evidence>, Gap> {
    let Some((from, whole)) = decided::subject(facts, finding, said, &field.subject, words)? else {
        return Ok(Vec::new());
    };
    // The fields of an object that was not found are unknown.
    if *whole == Value::Null {
        return Ok(Vec::new());
    }
    let field = &field.filled(words);
    let values = field.values(&whole);
    // The broken object may be of a different kind than the fact expects, and then has no such field.
    let is_reported = !values.is_empty() || field.subject != Subject::Object;
    Ok(is_reported.then(|| quoted_field(from, field, &values)).into_iter().collect())
}

/// The first unhealthy pods, each with its last reported fault.
fn of_pods(facts: &Facts<'_>, ns: &str, labels: &str) -> Result<Vec<Evidence>, Gap> {
    if !is_name(ns) || !labels.split([',', '=', '/']).all(is_name) {
        return Ok(Vec::new());
    }
    let rows = facts.pods_where(ns, labels)?;
    let unhealthy = rows.iter().filter(|row| !row.is_well() && !row.is_done() && !row.is_replaced()).take(PODS);
    let said = facts.each(unhealthy.clone(), |facts, row| of_pod(facts, ns, &row.name))?;
    let faults = said.seen.into_iter().filter_map(|(_, said)| {
        said.into_iter().rev().find(|observation| !observation.is_of_log() || is_fault(&observation.evidence.excerpt))
    });
    Ok(faults.map(|observation| observation.evidence).chain(unhealthy.map(|row| Evidence::pod_row(row, ns))).collect())
}
