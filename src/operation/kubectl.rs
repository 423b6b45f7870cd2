//! The kubectl commands that `fix` can apply.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::{Edit, Operation, Target};
use crate::facts::{Kind, kinds};

/// The kinds that may be changed, with kubectl's short names.
const KINDS: &[(Kind, &str)] = &[
    (kinds::NODE, "no"),
    (kinds::NAMESPACE, "ns"),
    (kinds::POD, "po"),
    (kinds::DEPLOYMENT, "deploy"),
    (kinds::DAEMON_SET, "ds"),
    (kinds::CONFIG_MAP, "cm"),
    (kinds::RESOURCE_QUOTA, "quota"),
    (kinds::SERVICE_ACCOUNT, "sa"),
    (kinds::ROLE_BINDING, ""),
    (kinds::CLUSTER_ROLE_BINDING, ""),
    (kinds::CEPH_CLUSTER, ""),
    (kinds::BLOCK_POOL, ""),
    (kinds::FILESYSTEM, ""),
    (kinds::OBJECT_STORE, ""),
];

/// Name prefixes of the workloads that may be restarted. CSI node plugins and Open vSwitch are not among them: their restart
/// can break mounts and networks, and only the plans written for them have the guards for that.
const RESTARTABLE: &[&str] =
    &["rook-ceph-", "kube-multus", "multus", "whereabouts", "coredns", "kube-proxy", "ceph-csi-controller-manager"];

/// Fields whose change can destroy data, wipe a disk or lose the quorum, and that undoing the patch would not repair.
const PROTECTED: &[&str] = &[
    "finalizers",
    "cleanupPolicy",
    "dataDirHostPath",
    "storage",
    "network",
    "preservePoolsOnDelete",
    "preserveFilesystemOnDelete",
    "removeOSDsIfOutAndSafeToRemove",
    "skipUpgradeChecks",
    "continueUpgradeAfterChecksEvenIfNotHealthy",
    "security",
    "dataPools",
    "erasureCoded",
    "requireSafeReplicaSize",
];

/// Positional arguments, and flags with their values.
struct Arguments<'a> {
    words: Vec<&'a str>,
    flags: BTreeMap<&'a str, &'a str>,
}

impl<'a> Arguments<'a> {
    fn new(all: &[&'a str]) -> Option<Self> {
        let (mut words, mut flags, mut all) = (Vec::new(), BTreeMap::new(), all.iter().copied());
        while let Some(word) = all.next() {
            match word.split_once('=') {
                _ if word == "--overwrite" => {}
                _ if !word.starts_with('-') => words.push(word),
                Some((flag, value)) => drop(flags.insert(flag, value)),
                None => drop(flags.insert(word, all.next()?)),
            }
        }
        Some(Self { words, flags })
    }

    /// Takes `KIND NAME` or `KIND/NAME` from the front.
    fn target(&mut self) -> Option<Target> {
        let first = self.next()?;
        let (kind, name) = first.split_once('/').or_else(|| Some((first, self.next()?)))?;
        let kind = kind.split('.').next()?;
        let is_it =
            |(it, short): &&(Kind, &str)| it.kind.eq_ignore_ascii_case(kind) || it.plural == kind || *short == kind;
        self.named(KINDS.iter().find(is_it)?.0, name)
    }

    fn named(&mut self, kind: Kind, name: &str) -> Option<Target> {
        let ns = self.flags.remove("-n");
        let ns = if kind.namespaced { ns? } else { "" };
        kinds::is_name(name).then(|| Target { kind, ns: ns.to_owned(), name: name.to_owned() })
    }

    fn next(&mut self) -> Option<&'a str> {
        (!self.words.is_empty()).then(|| self.words.remove(0))
    }
}

pub(super) fn parse(words: &[&str]) -> Option<Operation> {
    let mut arguments = Arguments::new(words)?;
    let operation = match arguments.next()? {
        "delete" => match arguments.target().filter(|it| it.kind == kinds::POD)? {
            pod if is_restartable(&pod) => Operation::Restart(pod),
            pod if pod.name.contains("csi") || pod.name.contains("ovn") => return None,
            pod => Operation::RestartClient(pod),
        },
        "rollout" => match (arguments.next()?, arguments.target().filter(is_workload)?) {
            ("restart", target) => Operation::Restart(target),
            ("undo", target) if target.name == "rook-ceph-operator" => Operation::RollBack(target),
            _ => return None,
        },
        "create" => match arguments.target()? {
            target if target.kind == kinds::SERVICE_ACCOUNT => service_account(target)?,
            target => binding(target, &mut arguments)?,
        },
        verb @ ("cordon" | "uncordon") => {
            let name = arguments.next()?;
            Operation::Edit(arguments.named(kinds::NODE, name)?, Edit::Cordon(verb == "cordon"))
        }
        "set" => {
            let (field, target) = (arguments.next()?, arguments.target().filter(has_own_template)?);
            Operation::Edit(target, container(field, &mut arguments)?)
        }
        verb => {
            let target = arguments.target()?;
            let edit = edit(verb, &target, &mut arguments)?;
            Operation::Edit(target, edit)
        }
    };
    (arguments.words.is_empty() && arguments.flags.is_empty()).then_some(operation)
}

/// The one pipeline that is understood: it gives a StorageClass other parameters. Existing volumes keep theirs.
pub(super) fn recreate(words: &[&str]) -> Option<Operation> {
    const REPLACE: [&str; 9] = ["--dry-run=client", "-o", "yaml", "|", "kubectl", "replace", "--force", "-f", "-"];
    let ["kubectl", "patch", "storageclass", name, "--type", "merge", "-p", patch] = words.strip_suffix(&REPLACE)?
    else {
        return None;
    };
    let patch: Map<String, Value> = serde_json::from_str(patch).ok()?;
    let target = Target { kind: kinds::STORAGE_CLASS, ns: String::new(), name: (*name).to_owned() };
    (kinds::is_name(name) && patch.keys().eq(["parameters"])).then(|| Operation::Recreate(target, patch.into()))
}

fn is_restartable(target: &Target) -> bool {
    RESTARTABLE.iter().any(|prefix| target.name.starts_with(prefix)) && !target.name.contains("csi.ceph.com")
}

fn is_workload(target: &Target) -> bool {
    [kinds::DEPLOYMENT, kinds::DAEMON_SET].contains(&target.kind) && is_restartable(target)
}

/// Rook owns the templates of its daemons, and a change to the operator's image is an upgrade.
fn has_own_template(target: &Target) -> bool {
    is_workload(target) && !target.name.starts_with("rook-ceph-")
}

fn edit(verb: &str, target: &Target, arguments: &mut Arguments<'_>) -> Option<Edit> {
    match verb {
        "scale" if target.kind == kinds::DEPLOYMENT && is_restartable(target) => {
            Some(Edit::Scale(arguments.flags.remove("--replicas")?.parse().ok()?))
        }
        "label" | "annotate" if target.kind != kinds::POD && !arguments.words.is_empty() => {
            let pair = |word: &str| match word.split_once('=') {
                Some((key, value)) => Some((key.to_owned(), value.into())),
                None => Some((word.strip_suffix('-')?.to_owned(), Value::Null)),
            };
            let pairs: Map<String, Value> = arguments.words.drain(..).map(pair).collect::<Option<_>>()?;
            // Rook and its jobs take annotations as requests, such as to replace an OSD.
            let is_request =
                verb == "annotate" && pairs.iter().any(|(key, value)| key.contains("rook.io") && !value.is_null());
            let field = if verb == "label" { "labels" } else { "annotations" };
            (!is_request).then(|| Edit::Merge(json!({"metadata": {field: pairs}})))
        }
        "taint" if target.kind == kinds::NODE => {
            let taint = arguments.next()?.strip_suffix('-')?;
            let (pair, effect) = taint.split_once(':').unwrap_or((taint, ""));
            // Removing the taint of a lost node unfences it.
            let key = pair.split('=').next().filter(|key| *key != "node.kubernetes.io/out-of-service")?;
            Some(Edit::Untaint { key: key.to_owned(), effect: effect.to_owned() })
        }
        "patch" if is_patchable(target) => {
            let patch: Value = serde_json::from_str(arguments.flags.remove("-p")?).ok()?;
            match arguments.flags.remove("--type")? {
                _ if is_protected(&patch) => None,
                "merge" => Some(Edit::Merge(patch)),
                "json" => Some(Edit::JsonPatch(serde_json::from_value(patch).ok()?)),
                _ => None,
            }
        }
        _ => None,
    }
}

fn is_patchable(target: &Target) -> bool {
    match target.kind {
        kind if kind == kinds::CONFIG_MAP => target.name == "rook-ceph-operator-config",
        kind if kind == kinds::DEPLOYMENT || kind == kinds::DAEMON_SET => has_own_template(target),
        kind => ![kinds::POD, kinds::ROLE_BINDING, kinds::CLUSTER_ROLE_BINDING].contains(&kind),
    }
}

/// Whether a merge patch or JSON patch touches a protected field, or leaves a single replica.
fn is_protected(patch: &Value) -> bool {
    let is_unsafe = |key: &str, value: &Value| {
        PROTECTED.contains(&key) || (["size", "count"].contains(&key) && value.as_u64() < Some(2))
    };
    match patch {
        Value::Array(items) => items.iter().any(is_protected),
        Value::Object(fields) => {
            let path = fields.get("path").and_then(Value::as_str).unwrap_or_default();
            path.split('/').any(|key| is_unsafe(key, &patch["value"]))
                || fields.iter().any(|(key, value)| is_unsafe(key, value) || is_protected(value))
        }
        _ => false,
    }
}

fn container(field: &str, arguments: &mut Arguments<'_>) -> Option<Edit> {
    let (name, patch) = match field {
        "image" => arguments.next()?.split_once('=').map(|(name, image)| (name, json!({"image": image})))?,
        "resources" => {
            let (resource, limit) =
                arguments.flags.remove("--limits")?.split_once('=').filter(|(_, it)| !it.contains(','))?;
            (arguments.flags.remove("-c")?, json!({"resources": {"limits": {resource: limit}}}))
        }
        _ => return None,
    };
    Some(Edit::Container { name: name.to_owned(), patch })
}

fn service_account(target: Target) -> Option<Operation> {
    let metadata = json!({"name": target.name, "namespace": target.ns});
    let object = json!({"apiVersion": "v1", "kind": target.kind.kind, "metadata": metadata});
    target.name.starts_with("rook-").then_some(Operation::Create(target, object))
}

fn binding(target: Target, arguments: &mut Arguments<'_>) -> Option<Operation> {
    if ![kinds::ROLE_BINDING, kinds::CLUSTER_ROLE_BINDING].contains(&target.kind) {
        return None;
    }
    let mut role = |flag, kind| arguments.flags.remove(flag).map(|name| (kind, name));
    let (kind, role) = role("--role", "Role").or_else(|| role("--clusterrole", "ClusterRole"))?;
    let (ns, account) = arguments.flags.remove("--serviceaccount")?.split_once(':')?;
    let mut object = json!({
        "apiVersion": target.kind.api_version(), "kind": target.kind.kind, "metadata": {"name": target.name},
        "roleRef": {"apiGroup": target.kind.group, "kind": kind, "name": role},
        "subjects": [{"kind": "ServiceAccount", "name": account, "namespace": ns}],
    });
    if target.kind.namespaced {
        object["metadata"]["namespace"] = target.ns.clone().into();
    }
    // Only the roles of Rook are granted, and only to its accounts: the names may come from a log.
    (role.starts_with("rook-") && account.starts_with("rook-")).then_some(Operation::Create(target, object))
}
