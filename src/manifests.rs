//! Manifests for scheduled in-cluster diagnosis: a CronJob that runs `publish`, and its minimal permissions.
//!
//! [`objects`] builds the objects, [`guard`] those of a guard, [`kustomize`] a directory of them; [`alerts`] and
//! [`dashboard`] show its metrics. Names are fixed and namespaces are explicit, so overlays can name their patch targets.

pub mod alerts;
pub mod dashboard;
pub mod guard;
pub mod kustomize;
mod pod;
mod policy;

use serde_json::{Value, json};

use crate::publish::push::Gateway;
use crate::publish::{NAME as REPORT, store};
use crate::rbac::manifests::{Subject, Wanted as WantedRoles, manifests as roles};
use crate::rbac::{Places, Reach, Role};

/// The ServiceAccount, the CronJob, the NetworkPolicy.
pub const NAME: &str = "rookdoctor";
const RBAC: &str = "rbac.authorization.k8s.io";

/// Print options.
#[derive(Clone, Debug)]
pub struct Wanted {
    pub places: Places,
    /// The namespace that it runs in.
    pub into: String,
    pub create_namespace: bool,
    pub exec: bool,
    pub app_logs: bool,
    pub schedule: String,
    pub image: String,
    pub priority_class: Option<String>,
    pub timeout_seconds: u64,
    pub push: Option<Gateway>,
    pub textfile: Option<Textfile>,
    pub api_port: u16,
}

/// The directory from which a node exporter reads metrics, on the one node that the CronJob then runs on.
#[derive(Clone, Debug)]
pub struct Textfile {
    pub folder: String,
    pub node: String,
}

/// An object, and what one should know of it.
#[derive(Clone, Debug)]
pub struct Manifest {
    pub about: Vec<String>,
    pub object: Value,
}

/// All objects, each after what it needs.
pub fn objects(wanted: &Wanted) -> Vec<Manifest> {
    let mut all = Vec::new();
    all.extend(wanted.create_namespace.then(|| plain(namespace(wanted))));
    all.push(plain(account(&metadata(&wanted.into, NAME))));
    all.extend(roles(&read(wanted)).into_iter().map(plain));
    let report = metadata(&wanted.into, &format!("{NAME}-report"));
    let about = "Only this one ConfigMap may be written. It must be there before: the permission to create cannot be \
                 limited to a name, so it is not given.";
    all.push(Manifest { about: vec![about.into()], object: config_map_role(&report, REPORT) });
    all.push(plain(binding(&report, &wanted.into, NAME)));
    let events = metadata(&wanted.places.cluster, &format!("{NAME}-events"));
    all.push(Manifest {
        about: vec!["Events for the CephCluster are created in its namespace.".into()],
        object: role(&events, &json!([{"apiGroups": [""], "resources": ["events"], "verbs": ["create"]}])),
    });
    all.push(plain(binding(&events, &wanted.into, NAME)));
    all.push(Manifest {
        about: vec!["Empty here, so that applying it again takes nothing away: the data is written by publish.".into()],
        object: store::empty(&wanted.into, REPORT),
    });
    all.push(policy::policy(wanted, &metadata(&wanted.into, NAME)));
    all.push(pod::cron_job(wanted));
    all
}

fn plain(object: Value) -> Manifest {
    Manifest { about: Vec::new(), object }
}

fn read(wanted: &Wanted) -> WantedRoles {
    WantedRoles {
        places: wanted.places.clone(),
        roles: [Some(Role::Read), wanted.exec.then_some(Role::Exec), wanted.app_logs.then_some(Role::Logs)]
            .into_iter()
            .flatten()
            .collect(),
        reach: Reach::Cluster,
        subjects: vec![Subject::ServiceAccount { ns: wanted.into.clone(), name: NAME.into() }],
    }
}

fn labels() -> Value {
    json!({"app.kubernetes.io/name": "rookdoctor", "app.kubernetes.io/component": "publish"})
}

fn metadata(ns: &str, name: &str) -> Value {
    json!({"name": name, "namespace": ns, "labels": labels()})
}

fn namespace(wanted: &Wanted) -> Value {
    let mut labels = labels();
    // With a host directory, the pod meets only the privileged standard.
    let level = if wanted.textfile.is_some() { "privileged" } else { "restricted" };
    labels["pod-security.kubernetes.io/enforce"] = level.into();
    json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": wanted.into, "labels": labels}})
}

fn account(metadata: &Value) -> Value {
    // Only the pod that says so gets the token.
    json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata, "automountServiceAccountToken": false})
}

fn role(metadata: &Value, rules: &Value) -> Value {
    json!({"apiVersion": format!("{RBAC}/v1"), "kind": "Role", "metadata": metadata, "rules": rules})
}

/// A role that may update one ConfigMap.
fn config_map_role(metadata: &Value, name: &str) -> Value {
    let rule =
        json!({"apiGroups": [""], "resources": ["configmaps"], "resourceNames": [name], "verbs": ["get", "update"]});
    role(metadata, &json!([rule]))
}

/// Binds the role that has this metadata to a ServiceAccount.
fn binding(metadata: &Value, ns: &str, account: &str) -> Value {
    json!({"apiVersion": format!("{RBAC}/v1"), "kind": "RoleBinding", "metadata": metadata,
        "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": metadata["name"]},
        "subjects": [{"kind": "ServiceAccount", "namespace": ns, "name": account}]})
}
