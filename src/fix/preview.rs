//! A plan as a document: each step as text, as an equivalent command, and as a diff of the object.

use std::collections::BTreeSet;

use rookdoctor_knowledge::action::{CephTask, Mutation};
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::{Value, json};
use similar::TextDiff;

use super::hazard::Hazard;
use super::planner::object::is_request;
use super::{Act, Condition, Object, Plan, Risk, Step, Warning};
use crate::check::Text;
use crate::cure::commands::{ceph_command, ceph_shell};
use crate::diagnosis::owners::is_set_by_hand;
use crate::facts::{Cluster, kinds};
use crate::objects::kube::Meta;
use crate::operation::fields::changes;
use crate::report::ApiVersion;
use crate::say;
use crate::shell::{Command, quoted};

/// A plan and the state seen when it was built: `-o json`.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Shown {
    pub api_version: ApiVersion,
    pub kind: PlanKind,
    /// The finding that it repairs.
    pub finding: String,
    pub code: String,
    pub name: String,
    /// The problem.
    pub summary: String,
    pub does: Text,
    pub risk: Risk,
    pub interrupts: Vec<Text>,
    pub warnings: Vec<Warning>,
    pub steps: Vec<ShownStep>,
    /// Preconditions for each step that changes something.
    pub guards: Vec<Text>,
    /// Permissions the user needs.
    pub permissions: Vec<ShownPermission>,
    /// Guards that do not hold now, and what the user may not do; the plan is not applied while there is one.
    pub refusals: Vec<Text>,
    /// Next steps if this does not help.
    pub next: Vec<Text>,
    /// Effects that the user must accept by name.
    pub hazards: Vec<Hazard>,
}

/// The dry-run result for a change that the server would accept.
pub const ACCEPTED: &str = "accepted";

#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
pub enum PlanKind {
    Plan,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ShownStep {
    pub does: Text,
    /// `patch`, `delete`, `evict`, `create`, `ceph`, `wait`
    pub act: &'static str,
    /// The object that it changes.
    pub object: Option<Object>,
    /// Its preconditions, on top of the plan's guards.
    pub guards: Vec<Text>,
    /// A patch's changes, as JSON Patch (RFC 6902).
    pub changes: Option<Value>,
    /// A wait's condition and timeout.
    pub until: Option<Text>,
    pub at_most_seconds: Option<u64>,
    /// The commands that do the same.
    pub commands: Vec<String>,
    pub diff: Option<String>,
    /// The server's dry-run response; null if not run or not possible.
    pub dry_run: Option<String>,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct ShownPermission {
    pub rule: String,
    /// Null if it is not known.
    pub allowed: Option<bool>,
}

impl ShownStep {
    pub fn new(step: &Step, cluster: &Cluster) -> Self {
        let (act, object) = match &step.act {
            Act::Patch { object, .. } => ("patch", Some(object)),
            Act::Delete { object, .. } => ("delete", Some(object)),
            Act::Evict { object } => ("evict", Some(object)),
            Act::Create { object, .. } => ("create", Some(object)),
            Act::Ceph { .. } => ("ceph", None),
            Act::Wait { .. } => ("wait", None),
        };
        let (until, at_most_seconds) = match &step.act {
            Act::Wait { until, at_most_seconds } => (Some(until.text()), Some(*at_most_seconds)),
            _ => (None, None),
        };
        let changes = match &step.act {
            Act::Patch { before, after, .. } => serde_json::to_value(json_patch::diff(before, after)).ok(),
            _ => None,
        };
        Self {
            does: step.does.clone(),
            act,
            object: object.cloned(),
            guards: step.guards.iter().map(Condition::text).collect(),
            changes,
            until,
            at_most_seconds,
            commands: commands(&step.act, cluster),
            diff: diff(&step.act),
            dry_run: None,
        }
    }
}

/// The commands that do the same as a step, to be pasted.
pub fn commands(act: &Act, cluster: &Cluster) -> Vec<String> {
    match act {
        Act::Patch { object, before, after } => {
            let operations = serde_json::to_string(&json_patch::diff(before, after)).unwrap_or_default();
            let target = format!("kubectl {}patch {}", object.in_namespace(), object.kubectl_name());
            vec![format!("{target} --type=json -p {}", quoted(&operations))]
        }
        // Only the version that was Pending may be deleted.
        Act::Delete { object, saved: Some(pvc) } if is_request(&object.kind) => {
            let options =
                json!({"preconditions": {"uid": object.uid, "resourceVersion": pvc["metadata"]["resourceVersion"]}});
            let (api, plural) = match object.kind == kinds::CLAIM.kind {
                true => ("api/v1", kinds::CLAIM.plural),
                false => ("apis/objectbucket.io/v1alpha1", kinds::BUCKET_CLAIM.plural),
            };
            let path = format!("/{api}/namespaces/{}/{plural}/{}", object.namespace, object.name);
            vec![
                format!("echo {} | kubectl delete --raw {path} -f -", quoted(&options.to_string())),
                format!("kubectl {}wait {} --for=delete --timeout=30s", object.in_namespace(), object.kubectl_name()),
            ]
        }
        Act::Delete { object, .. } => {
            vec![format!("kubectl {}delete {}", object.in_namespace(), object.kubectl_name())]
        }
        Act::Evict { object: Object { namespace, name, .. } } => {
            let eviction = format!(
                r#"{{"apiVersion":"policy/v1","kind":"Eviction","metadata":{{"name":"{name}","namespace":"{namespace}"}}}}"#
            );
            let path = format!("/api/v1/namespaces/{namespace}/pods/{name}/eviction");
            vec![format!("echo '{eviction}' | kubectl create --raw {path} -f -")]
        }
        Act::Create { whole, .. } => vec![format!("echo {} | kubectl create -f -", quoted(&whole.to_string()))],
        Act::Ceph { words, .. } if let Some(task) = CephTask::removal(words) => {
            vec![Command::from(Mutation::CephTask(task)).in_shell(ceph_shell(cluster)).text]
        }
        Act::Ceph { words, .. } => {
            let words: Vec<String> = words.iter().map(|word| quoted(word)).collect();
            vec![ceph_command(cluster, &words.join(" "))]
        }
        Act::Wait { until, .. } => until.command(cluster).into_iter().collect(),
    }
}

/// Changes to an object, as a unified diff of its YAML.
pub fn diff(act: &Act) -> Option<String> {
    let Act::Patch { before, after, .. } = act else { return None };
    let (before, after) = (yaml(before)?, yaml(after)?);
    let diff = TextDiff::from_lines(&before, &after);
    Some(diff.unified_diff().context_radius(3).to_string())
}

/// Without what the server keeps for itself.
fn yaml(object: &Value) -> Option<String> {
    let mut object = object.clone();
    object.as_object_mut()?.remove("status");
    if let Some(metadata) = object["metadata"].as_object_mut() {
        for own in ["managedFields", "resourceVersion", "uid", "generation", "creationTimestamp"] {
            metadata.remove(own);
        }
    }
    serde_saphyr::to_string(&crate::redact::value(object)).ok()
}

/// Plans say which object they change, and who will put it back.
pub fn owners(plan: &Plan) -> Vec<Warning> {
    let warning = |(object, whole, _)| {
        let owner = Object::owner_outside(whole)?;
        Some(say!(
            "{} is managed by {}, which reverts the change at the next sync: make the same change there",
            object,
            owner
        ))
    };
    reverted(plan).filter_map(warning).map(Warning::Reverted).collect()
}

/// The objects whose owner, if they have one, would revert the plan: each once, before and after its patch.
pub(super) fn reverted(plan: &Plan) -> impl Iterator<Item = (&Object, &Value, Option<&Value>)> {
    let changed = plan.steps.iter().filter_map(|step| match &step.act {
        Act::Patch { before, after, .. } if reverts_manual_change(before, after) => None,
        Act::Patch { object, before, after } => Some((object, before, Some(after))),
        Act::Delete { object, saved: Some(saved) } => Some((object, saved, None)),
        _ => None,
    });
    let mut seen = BTreeSet::new();
    changed.filter(move |(object, ..)| seen.insert(object.to_string()))
}

fn reverts_manual_change(before: &Value, after: &Value) -> bool {
    let meta: Meta = serde_json::from_value(before["metadata"].clone()).unwrap_or_default();
    changes(&[], before, after).iter().all(|it| is_set_by_hand(&meta, &it.path))
}
