//! The kubectl commands that are understood.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use regex::Regex;
use serde_json::{Map, Value, json};

use super::{Edit, Operation, Resource, Target, UNQUOTED, is_stateless_daemon};

impl Resource {
    /// Parses a name that kubectl takes: singular, plural or short, with or without the group.
    fn parse(name: &str) -> Option<Self> {
        let name = name.split('.').next()?.to_lowercase();
        let known = |name: &str| {
            Some(match name {
                "node" | "no" => Self::Node,
                "namespace" | "ns" => Self::Namespace,
                "pod" | "po" => Self::Pod,
                "deployment" | "deploy" => Self::Deployment,
                "daemonset" | "ds" => Self::DaemonSet,
                "configmap" | "cm" => Self::ConfigMap,
                "resourcequota" | "quota" => Self::ResourceQuota,
                "service" | "svc" => Self::Service,
                "serviceaccount" | "sa" => Self::ServiceAccount,
                "rolebinding" => Self::RoleBinding,
                "clusterrolebinding" => Self::ClusterRoleBinding,
                "cephcluster" => Self::CephCluster,
                "cephblockpool" => Self::CephBlockPool,
                "cephfilesystem" => Self::CephFilesystem,
                "cephobjectstore" => Self::CephObjectStore,
                _ => return None,
            })
        };
        known(&name).or_else(|| known(name.strip_suffix('s')?))
    }

    fn is_namespaced(self) -> bool {
        !matches!(self, Self::Node | Self::Namespace | Self::ClusterRoleBinding | Self::StorageClass)
    }
}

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
        self.named(Resource::parse(kind)?, name)
    }

    fn named(&mut self, resource: Resource, name: &str) -> Option<Target> {
        let ns = self.flags.remove("-n");
        let ns = if resource.is_namespaced() { ns? } else { "" };
        Some(Target { resource, ns: ns.to_owned(), name: name.to_owned() })
    }

    fn next(&mut self) -> Option<&'a str> {
        (!self.words.is_empty()).then(|| self.words.remove(0))
    }
}

pub(super) fn parse(words: &[&str]) -> Option<Operation> {
    let mut arguments = Arguments::new(words)?;
    let operation = match arguments.next()? {
        "delete" => Operation::Restart(arguments.target().filter(|it| it.resource == Resource::Pod)?),
        "rollout" => match (arguments.next()?, arguments.target()?) {
            ("restart", target) => Operation::Restart(target),
            ("undo", target) => {
                // The previous revision, named so that a second paste does not undo the first.
                if is_stateless_daemon(&target.name) {
                    arguments.flags.remove("--to-revision");
                }
                Operation::RollBack(target)
            }
            _ => return None,
        },
        "create" => create(arguments.target()?, &mut arguments)?,
        verb @ ("cordon" | "uncordon") => {
            let name = arguments.next()?;
            Operation::Edit(arguments.named(Resource::Node, name)?, Edit::Cordon(verb == "cordon"))
        }
        "set" => {
            let (field, target) = (arguments.next()?, arguments.target()?);
            Operation::Edit(target, container(field, &mut arguments)?)
        }
        verb => Operation::Edit(arguments.target()?, edit(verb, &mut arguments)?),
    };
    (arguments.words.is_empty() && arguments.flags.is_empty()).then_some(operation)
}

pub(super) fn edited(words: &[&str]) -> Option<Target> {
    let mut arguments = Arguments::new(words)?;
    arguments.next().filter(|verb| *verb == "edit").and_then(|_| arguments.target())
}

/// Creating an object from JSON, and giving a StorageClass other parameters.
pub(super) fn pipeline(words: &[&str]) -> Option<Operation> {
    const REPLACE: [&str; 9] = ["--dry-run=client", "-o", "yaml", "|", "kubectl", "replace", "--force", "-f", "-"];
    if let ["echo", object, "|", "kubectl", "-n", ns, "create", "-f", "-"] = *words {
        let mut object = json(object)?;
        let (resource, name) = (Resource::parse(object["kind"].as_str()?)?, object["metadata"]["name"].as_str()?);
        let target = Target { resource, ns: ns.to_owned(), name: name.to_owned() };
        object["metadata"]["namespace"] = ns.into();
        return Some(Operation::Create(target, object));
    }
    let ["kubectl", "patch", "storageclass", name, "--type", "merge", "-p", patch] = words.strip_suffix(&REPLACE)?
    else {
        return None;
    };
    let target = Target { resource: Resource::StorageClass, ns: String::new(), name: (*name).to_owned() };
    Some(Operation::Recreate(target, json(patch)?))
}

pub(crate) fn json(text: &str) -> Option<Value> {
    static PLACEHOLDER: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r#"": ?(<[a-z_-]+>|\{[a-z_]+\})"#).ok());
    serde_json::from_str(text)
        .ok()
        .or_else(|| serde_json::from_str(&PLACEHOLDER.as_ref()?.replace_all(text, format!(r#"":"{UNQUOTED}$1""#))).ok())
}

fn edit(verb: &str, arguments: &mut Arguments<'_>) -> Option<Edit> {
    Some(match verb {
        "scale" => Edit::Scale(arguments.flags.remove("--replicas")?.parse().ok()?),
        "label" | "annotate" if !arguments.words.is_empty() => {
            let pair = |word: &str| match word.split_once('=') {
                Some((key, value)) => Some((key.to_owned(), value.into())),
                None => Some((word.strip_suffix('-')?.to_owned(), Value::Null)),
            };
            let pairs: Map<String, Value> = arguments.words.drain(..).map(pair).collect::<Option<_>>()?;
            let field = if verb == "label" { "labels" } else { "annotations" };
            Edit::Merge(json!({"metadata": {field: pairs}}))
        }
        "taint" => {
            let taint = arguments.next()?.strip_suffix('-')?;
            let (pair, effect) = taint.split_once(':').unwrap_or((taint, ""));
            Edit::Untaint { key: pair.split('=').next()?.to_owned(), effect: effect.to_owned() }
        }
        "patch" => match (arguments.flags.remove("--type")?, json(arguments.flags.remove("-p")?)?) {
            ("merge", patch) => Edit::Merge(patch),
            ("json", patch) => Edit::JsonPatch(patch),
            _ => return None,
        },
        _ => return None,
    })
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

fn create(target: Target, arguments: &mut Arguments<'_>) -> Option<Operation> {
    let mut object = match target.resource {
        Resource::ServiceAccount => json!({"apiVersion": "v1", "kind": "ServiceAccount"}),
        Resource::RoleBinding => binding("RoleBinding", arguments)?,
        Resource::ClusterRoleBinding => binding("ClusterRoleBinding", arguments)?,
        _ => return None,
    };
    object["metadata"]["name"] = target.name.clone().into();
    if target.resource.is_namespaced() {
        object["metadata"]["namespace"] = target.ns.clone().into();
    }
    Some(Operation::Create(target, object))
}

fn binding(kind: &str, arguments: &mut Arguments<'_>) -> Option<Value> {
    let mut role = |flag, kind| arguments.flags.remove(flag).map(|name| (kind, name));
    let (role_kind, role) = role("--role", "Role").or_else(|| role("--clusterrole", "ClusterRole"))?;
    let (ns, account) = arguments.flags.remove("--serviceaccount")?.split_once(':')?;
    Some(json!({
        "apiVersion": "rbac.authorization.k8s.io/v1", "kind": kind,
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": role_kind, "name": role},
        "subjects": [{"kind": "ServiceAccount", "name": account, "namespace": ns}],
    }))
}
