//! The parts of a write: the kinds of objects, their edits, and the commands of Ceph.

pub mod allowlist;
mod ceph;

use serde_json::Value;

pub use self::ceph::CephChange;

/// The kinds that `fix` changes for any remedy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    Node,
    Namespace,
    Pod,
    Deployment,
    DaemonSet,
    ConfigMap,
    ResourceQuota,
    Service,
    ServiceAccount,
    RoleBinding,
    ClusterRoleBinding,
    StorageClass,
    CephCluster,
    CephBlockPool,
    CephFilesystem,
    CephObjectStore,
}

/// The names that kubectl takes. The first is printed.
const NAMES: &[(Resource, &[&str])] = &[
    (Resource::Node, &["node", "no"]),
    (Resource::Namespace, &["namespace", "ns"]),
    (Resource::Pod, &["pod", "po"]),
    (Resource::Deployment, &["deployment", "deploy", "deployments.apps", "deployment.apps"]),
    (Resource::DaemonSet, &["daemonset", "ds", "daemonsets.apps", "daemonset.apps"]),
    (Resource::ConfigMap, &["configmap", "cm"]),
    (Resource::ResourceQuota, &["resourcequota", "quota"]),
    (Resource::Service, &["service", "svc"]),
    (Resource::ServiceAccount, &["serviceaccount", "sa"]),
    (Resource::RoleBinding, &["rolebinding", "rolebindings.rbac.authorization.k8s.io"]),
    (Resource::ClusterRoleBinding, &["clusterrolebinding", "clusterrolebindings.rbac.authorization.k8s.io"]),
    (Resource::StorageClass, &["storageclass", "sc", "storageclasses.storage.k8s.io"]),
    (Resource::CephCluster, &["cephcluster", "cephclusters.ceph.rook.io"]),
    (Resource::CephBlockPool, &["cephblockpool", "cephblockpools.ceph.rook.io"]),
    (Resource::CephFilesystem, &["cephfilesystem", "cephfilesystems.ceph.rook.io"]),
    (Resource::CephObjectStore, &["cephobjectstore", "cephobjectstores.ceph.rook.io"]),
];

impl Resource {
    pub(crate) fn named(name: &str) -> Option<Self> {
        NAMES.iter().find(|(_, names)| is_named(name, names)).map(|(resource, _)| *resource)
    }

    pub(crate) fn names(self) -> &'static [&'static str] {
        NAMES.iter().find(|(resource, _)| *resource == self).map_or(&[""], |(_, names)| names)
    }
}

/// The first name may also get an `s`.
pub(crate) fn is_named(name: &str, names: &[&str]) -> bool {
    names.contains(&name) || name.strip_suffix('s') == names.first().copied()
}

/// Whether a Deployment is that of an MDS or RGW, which stores nothing on its node.
pub fn is_stateless_daemon(name: &str) -> bool {
    ["rook-ceph-mds-", "rook-ceph-rgw-"].iter().any(|it| name.starts_with(it))
}

/// A change to one object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    Scale(u64),
    Cordon(bool),
    /// Removes the taints with this key, and this effect if it is not empty.
    Untaint {
        key: String,
        effect: String,
    },
    Merge(Value),
    JsonPatch(Value),
    /// A merge patch for one container of the pod template.
    Container {
        name: String,
        patch: Value,
    },
}

impl Edit {
    /// The fields that a patch sets, each with its value; null removes one.
    pub fn fields(&self) -> Vec<(Vec<String>, &Value)> {
        match self {
            Self::Merge(patch) => leaves(Vec::new(), patch),
            Self::Container { name, patch } => {
                leaves(["spec", "template", "spec", "containers", name].map(str::to_owned).into(), patch)
            }
            Self::JsonPatch(patch) => {
                let writes = patch.as_array().into_iter().flatten().filter(|it| it["op"] != "test");
                writes.flat_map(|it| leaves(keys(&it["path"]), &it["value"])).collect()
            }
            Self::Scale(_) | Self::Cordon(_) | Self::Untaint { .. } => Vec::new(),
        }
    }

    /// The old and the new path, if all that it does is to move a field.
    pub fn moved(&self) -> Option<[Vec<String>; 2]> {
        let Self::JsonPatch(Value::Array(patch)) = self else { return None };
        let [only] = &patch[..] else { return None };
        (only["op"] == "move").then(|| [keys(&only["from"]), keys(&only["path"])])
    }
}

pub(crate) fn keys(pointer: &Value) -> Vec<String> {
    pointer
        .as_str()
        .unwrap_or_default()
        .split('/')
        .skip(1)
        .map(|key| key.replace("~1", "/").replace("~0", "~"))
        .collect()
}

fn leaves(path: Vec<String>, patch: &Value) -> Vec<(Vec<String>, &Value)> {
    match patch.as_object().filter(|fields| !fields.is_empty()) {
        Some(fields) => {
            fields.iter().flat_map(|(key, it)| leaves([&path[..], std::slice::from_ref(key)].concat(), it)).collect()
        }
        None => vec![(path, patch)],
    }
}

/// The prefix of a JSON string that stands for an unquoted placeholder, as in `{"count":<number>}`.
pub(crate) const UNQUOTED: &str = "unquoted ";

/// The value of a patch that stands for a number which the user gives.
pub fn number_placeholder(name: &str) -> Value {
    format!("{UNQUOTED}<{name}>").into()
}

/// A patch as JSON, with such placeholders as they are written.
pub(crate) fn unquoted_placeholders(patch: &Value) -> String {
    let text = patch.to_string();
    let mut parts = text.split(&format!("\":\"{UNQUOTED}")).map(str::to_owned).collect::<Vec<_>>();
    parts.iter_mut().skip(1).for_each(|part| *part = part.replacen('"', "", 1));
    parts.join("\":")
}

/// A value of a patch as it is written in YAML or JSON.
pub fn displayed(value: &Value) -> String {
    value.as_str().and_then(|it| it.strip_prefix(UNQUOTED)).map_or_else(|| value.to_string(), str::to_owned)
}

pub(crate) fn fill_json(json: &mut Value, fill: &dyn Fn(&str) -> String) {
    match json {
        Value::String(text) => {
            let text = fill(text);
            let number = text.strip_prefix(UNQUOTED).and_then(|it| it.parse().ok());
            *json = number.map_or(Value::String(text), Value::Number);
        }
        Value::Array(items) => items.iter_mut().for_each(|item| fill_json(item, fill)),
        Value::Object(fields) => {
            for (key, mut value) in std::mem::take(fields) {
                fill_json(&mut value, fill);
                fields.insert(fill(&key), value);
            }
        }
        _ => {}
    }
}
