//! A pod that is refused because its PriorityClass does not exist.

use serde_json::Value;

use super::setting::{Field, settings};
use super::{Fix, Origin, Workload};
use crate::facts::{Facts, Gap};

/// `None` unless the API server's message names the class that the workload has now.
pub(crate) fn fix(facts: &Facts<'_>, workload: &Workload<'_>, message: &str) -> Result<Option<Fix>, Gap> {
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
    Fix::new(facts, workload, (&setting, &[]), known.unwrap_or((Value::Null, Origin::Computed)))
}
