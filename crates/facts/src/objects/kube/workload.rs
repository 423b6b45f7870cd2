//! Workloads and their pod selectors.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;

use super::{Condition, Meta, PodSpec};

/// The pod template of Deployments, DaemonSets, StatefulSets and ReplicaSets.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Template {
    pub metadata: Meta,
    pub spec: PodSpec,
}

/// A version of a DaemonSet's pod template.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct ControllerRevision {
    pub metadata: Meta,
    pub revision: u64,
    /// A patch that restores `spec.template`.
    pub data: Value,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Deployment {
    pub metadata: Meta,
    pub spec: DeploymentSpec,
    pub status: DeploymentStatus,
}

impl Deployment {
    /// The tag of the first container's image, such as a registry takes; it ends up in commands.
    pub fn image_tag(&self) -> Option<&str> {
        let image = self.spec.template.spec.containers.first()?.image.split('@').next()?;
        let tag = image.rsplit_once(':')?.1;
        tag.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte)).then_some(tag)
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct DeploymentSpec {
    /// Absent means one, as the server writes it.
    pub replicas: Option<i32>,
    pub template: Template,
    pub selector: LabelSelector,
    pub strategy: Strategy,
}

impl DeploymentSpec {
    /// Whether an update keeps every old pod until a new one is Ready. Shares of pods are rounded down.
    pub fn keeps_old_pods(&self) -> bool {
        let replicas = self.replicas.unwrap_or(1).max(0);
        let unavailable = match &self.strategy.rolling_update.max_unavailable {
            Value::Number(number) => number.as_i64(),
            Value::String(share) => {
                share.strip_suffix('%').and_then(|share| Some(i64::from(replicas) * share.parse::<i64>().ok()? / 100))
            }
            _ => Some(i64::from(replicas) / 4),
        };
        // One of the two must be more than none, so without a surplus pod an old one goes first.
        let is_none = |value: &Value| value == &Value::from(0) || value == &Value::from("0%");
        self.strategy.kind == "RollingUpdate"
            && unavailable == Some(0)
            && !is_none(&self.strategy.rolling_update.max_surge)
    }
}

/// How the pods of before are replaced.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Strategy {
    /// `RollingUpdate`, or `Recreate`.
    #[serde(rename = "type")]
    pub kind: String,
    pub rolling_update: RollingUpdate,
}

/// Numbers of pods, or shares like `25%`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct RollingUpdate {
    pub max_unavailable: Value,
    pub max_surge: Value,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct LabelSelector {
    pub match_labels: BTreeMap<String, String>,
    pub match_expressions: Vec<Requirement>,
}

impl LabelSelector {
    /// Whether every requirement holds; an empty selector selects everything.
    pub fn matches(&self, labels: &BTreeMap<String, String>) -> bool {
        let equal = self.match_labels.iter().all(|(key, value)| labels.get(key) == Some(value));
        equal && self.match_expressions.iter().all(|requirement| requirement.holds(labels))
    }

    /// The same as the API and the command line write it, so that the server chooses.
    pub fn query(&self) -> String {
        let labels = self.match_labels.iter().map(|(key, value)| format!("{key}={value}"));
        let more = self.match_expressions.iter().map(Requirement::query);
        labels.chain(more).collect::<Vec<_>>().join(",")
    }
}

/// An entry of `matchExpressions`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Requirement {
    pub key: String,
    /// `In`, `NotIn`, `Exists`, `DoesNotExist`; the server takes no other.
    pub operator: String,
    pub values: Vec<String>,
}

impl Requirement {
    fn holds(&self, labels: &BTreeMap<String, String>) -> bool {
        let value = labels.get(&self.key);
        let among = value.is_some_and(|value| self.values.contains(value));
        match self.operator.as_str() {
            "In" => among,
            "NotIn" => !among,
            "Exists" => value.is_some(),
            _ => value.is_none(),
        }
    }

    pub fn query(&self) -> String {
        let Self { key, values, .. } = self;
        match self.operator.as_str() {
            "In" => format!("{key} in ({})", values.join(",")),
            "NotIn" => format!("{key} notin ({})", values.join(",")),
            "Exists" => key.clone(),
            _ => format!("!{key}"),
        }
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct DeploymentStatus {
    pub observed_generation: i64,
    pub replicas: i32,
    pub updated_replicas: i32,
    pub ready_replicas: i32,
    pub conditions: Vec<Condition>,
}

/// A Deployment's two newest show what a rollout changed, so the full template is kept.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ReplicaSet {
    pub metadata: Meta,
    pub spec: ReplicaSetSpec,
    pub status: ReplicaSetStatus,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ReplicaSetStatus {
    pub replicas: i32,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ReplicaSetSpec {
    pub replicas: Option<i32>,
    pub template: Value,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct DaemonSet {
    pub metadata: Meta,
    pub spec: DaemonSetSpec,
    pub status: DaemonSetStatus,
}

impl DaemonSet {
    /// The label selector of its pods, as the command line writes it.
    pub fn pod_labels(&self) -> String {
        self.spec.selector.query()
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct DaemonSetSpec {
    pub template: Template,
    pub selector: LabelSelector,
    pub update_strategy: UpdateStrategy,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct UpdateStrategy {
    /// `RollingUpdate`, or `OnDelete`.
    #[serde(rename = "type")]
    pub kind: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct DaemonSetStatus {
    pub desired_number_scheduled: i32,
    pub current_number_scheduled: i32,
    pub number_ready: i32,
    pub updated_number_scheduled: i32,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Job {
    pub metadata: Meta,
    pub spec: JobSpec,
    pub status: JobStatus,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct JobSpec {
    pub template: Template,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct JobStatus {
    pub active: i32,
    pub failed: i32,
    pub succeeded: i32,
    pub start_time: Option<Timestamp>,
    pub conditions: Vec<Condition>,
}

#[cfg(test)]
mod tests {
    use super::DeploymentSpec;
    use serde_json::json;

    #[test]
    fn an_update_keeps_the_old_pods_where_none_may_be_missing() {
        let rolling = |replicas: i32, unavailable: serde_json::Value, surge: serde_json::Value| {
            let update = json!({"maxUnavailable": unavailable, "maxSurge": surge});
            json!({"replicas": replicas, "strategy": {"type": "RollingUpdate", "rollingUpdate": update}})
        };
        for (spec, keeps) in [
            (rolling(1, json!("25%"), json!("25%")), true),
            (rolling(2, json!("25%"), json!("25%")), true),
            (rolling(4, json!("25%"), json!("25%")), false),
            (rolling(2, json!(0), json!(1)), true),
            (rolling(2, json!(1), json!(0)), false),
            (rolling(1, json!("25%"), json!(0)), false),
            (json!({"replicas": 1, "strategy": {"type": "Recreate"}}), false),
        ] {
            let parsed: DeploymentSpec = serde_json::from_value(spec.clone()).unwrap();
            assert_eq!(parsed.keeps_old_pods(), keeps, "{spec}");
        }
    }
}
