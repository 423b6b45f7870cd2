//! The field whose value causes a fault.

use schemars::JsonSchema;
use serde::Serialize;
use serde_json::Value;

use super::Object;
use crate::check::{self, ValueSource};
use crate::clean::sentence;
use crate::redact;

/// The field whose value causes a fault.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Culprit {
    /// For a value in Ceph, its kind is `pool`, `config` or `osdmap`.
    pub object: Object,
    pub field: String,
    /// Null if it is not set. Absent if it was not read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value: Option<Value>,
    /// The value that cures the fault; null removes the field. Absent if it is not known, or you must choose.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub right_value: Option<Value>,
    /// The values to choose from.
    pub candidates: Vec<Value>,
    /// The Helm release or GitOps resource that would revert a change in the cluster.
    pub owner: Option<String>,
}

impl From<&check::Culprit> for Culprit {
    fn from(culprit: &check::Culprit) -> Self {
        // Whether a value is a secret depends on its key.
        let key = culprit.field.rsplit('.').next().unwrap_or_default();
        let shown = |value: &Value| redact::value(serde_json::json!({key: value}))[key].take();
        let (candidates, right): (Vec<_>, Vec<_>) = culprit.fits.iter().partition(|it| it.source == ValueSource::User);
        Self {
            object: Object::of(&culprit.object),
            field: sentence(&culprit.field),
            value: culprit.value.as_ref().map(shown),
            right_value: right.first().map(|it| shown(&it.value)),
            candidates: candidates.iter().map(|it| shown(&it.value)).collect(),
            owner: culprit.owner.as_ref().map(|it| sentence(it.to_string())),
        }
    }
}
