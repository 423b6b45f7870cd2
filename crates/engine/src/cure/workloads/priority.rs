//! A pod that is refused because its PriorityClass does not exist.

use serde_json::Value;

use super::Workload;
use super::setting::{Field, settings};
use crate::check::{Culprit, Flaw, Referent, ValueSource};
use crate::facts::{Facts, Gap};

/// `None` unless the API server's message names the class that the workload has now.
pub(crate) fn fix(facts: &Facts<'_>, workload: &Workload<'_>, message: &str) -> Result<Option<Culprit>, Gap> {
    let class = &workload.spec.priority_class_name;
    if !message.contains(&format!("no PriorityClass with name {class} was found")) {
        return Ok(None);
    }
    let set = settings(facts, workload, Field::PriorityClass)?.into_iter().find(|it| !it.value.is_null());
    let Some(setting) = set.filter(|it| it.value == **class) else { return Ok(None) };
    let known = workload.known_good(facts, |spec, _| {
        let other = &spec.priority_class_name;
        (other != class).then(|| Value::from(Some(other.as_str()).filter(|it| !it.is_empty())))
    })?;
    let culprit = workload.blame(
        facts,
        (&setting, &[], &Flaw::Missing),
        known.unwrap_or((Value::Null, ValueSource::Computed)),
    )?;
    Ok(culprit.map(|it| Culprit { referent: Some(Referent::PriorityClass), ..it }))
}
