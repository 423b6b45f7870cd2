//! Parses the command of a fact, once, when it is loaded. Names and values are filled into the result, so none of them can
//! change what kind of write it is. Being understood does not make a command an action.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use regex::Regex;
use serde_json::{Map, Value, json};

use super::command::Body;
use super::{CephShell, CephTask, Kind, Mutation, Object, Pods};
use crate::operation::{CephChange, Edit, Resource, UNQUOTED};
use crate::quoting::placeholder;

/// The tools of Ceph, which run in the toolbox unless the cluster has none.
const TOOLS: [&str; 4] = ["ceph", "rados", "rbd", "radosgw-admin"];
const TOOLBOX: &str = " exec deploy/rook-ceph-tools -- ";

/// `may_write` is false for a command that only reads, or can lose data.
pub(crate) fn parse(line: &str, may_write: bool) -> (Body, CephShell) {
    let writes = may_write.then(|| writes(line)).flatten();
    writes.or_else(|| tool_call(line)).unwrap_or((Body::Text, CephShell::Host))
}

fn tool_call(line: &str) -> Option<(Body, CephShell)> {
    let (start, rest) = line.split_once(TOOLBOX)?;
    let (before, ns) = start.rsplit_once("kubectl -n ").filter(|(_, ns)| !ns.contains(' '))?;
    let (call, after) = rest.split_at(end(rest));
    let body = Body::CephTool { before: before.into(), call: call.into(), after: after.into() };
    TOOLS.contains(&call.split_once(' ')?.0).then(|| (body, CephShell::Toolbox { ns: ns.into() }))
}

/// End of the first command on a line. Quoted text is part of the command.
fn end(line: &str) -> usize {
    let mut quote = None;
    for (at, c) in line.char_indices() {
        match quote {
            Some(open) => quote = quote.filter(|_| c != open),
            None if c == '\'' || c == '"' => quote = Some(c),
            None if [" | ", " > ", " && ", "; "].iter().any(|end| line[at..].starts_with(end)) => return at,
            None => {}
        }
    }
    line.len()
}

/// A line may join several commands with `&&`. `None` unless all of it is understood.
fn writes(line: &str) -> Option<(Body, CephShell)> {
    // The spaces of a `<place holder>` end no word.
    let joined = placeholder::fill(line, |name| Some(format!("<{}>", name.replace(' ', "\0"))));
    let words = shlex::split(&joined).filter(|_| !line.contains(['$', '`', '\n', '\0']))?;
    let words = Vec::from_iter(words.iter().map(|word| word.replace('\0', " ")));
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let (mut writes, mut asks_about, mut shell) = (Vec::new(), Vec::new(), CephShell::Host);
    if let Some(write) = pipeline(&words) {
        return Some((Body::Writes { writes: vec![write], asks_about }, shell));
    }
    if words.iter().any(|word| ["|", "||", ">", ">>", "<", "&"].contains(word) || word.ends_with(';')) {
        return None;
    }
    for mut command in words.split(|word| *word == "&&").map(<[_]>::to_vec) {
        if let ["kubectl", "-n", ns, "exec", pod, "--", "ceph", ..] = command[..] {
            let conf = command.pop_if(|word| word.starts_with("--conf=/var/lib/rook/"));
            shell = match (pod, conf) {
                ("deploy/rook-ceph-tools", None) => CephShell::Toolbox { ns: ns.into() },
                ("deploy/rook-ceph-operator", Some(conf)) => {
                    CephShell::Operator { operator_ns: ns.into(), ns: conf.rsplit('/').nth(1)?.into() }
                }
                _ => return None,
            };
            command.drain(..6);
        }
        match &command[..] {
            ["ceph", "osd", "ok-to-stop", osds @ ..] if writes.is_empty() => {
                asks_about.extend(osds.iter().map(|id| id.trim_start_matches("osd.").to_owned()));
            }
            ["ceph", "mgr", "module", "disable", name] => {
                writes.push(Mutation::CephTask(CephTask::DisableModule((*name).into())))
            }
            ["ceph", "health", "mute", code, "1w", "--sticky"] => {
                writes.push(Mutation::CephTask(CephTask::Mute((*code).into())))
            }
            ["ceph", "health", "unmute", code] => writes.push(Mutation::CephTask(CephTask::Unmute((*code).into()))),
            ["ceph", "fs", "set", name, "standby_count_wanted", count] => {
                let (filesystem, count) = ((*name).into(), count.parse().ok()?);
                writes.push(Mutation::CephTask(CephTask::StandbysWanted { filesystem, count }));
            }
            ["ceph", rest @ ..] => writes.push(Mutation::Ceph(CephChange::parse(rest)?)),
            ["kubectl", "debug", node, "-it", "--profile=sysadmin", image, "--", "rm", file] => {
                let (node, file) = (node.strip_prefix("node/")?.into(), file.strip_prefix("/host")?.into());
                writes.push(Mutation::RemoveShim { node, file, image: image.strip_prefix("--image=")?.into() });
            }
            ["kubectl", "-n", ns, "delete", "pod", pods @ ..] if !pods.iter().any(|it| it.starts_with('-')) => {
                writes.extend(pods.iter().map(|pod| Mutation::Restart(Object::pod(ns, pod))));
            }
            ["kubectl", "-n", ns, "scale", "deployment", names @ .., replicas]
                if names.len() > 1 && !names.iter().any(|it| it.starts_with('-')) =>
            {
                let replicas = replicas.strip_prefix("--replicas=")?.parse().ok()?;
                writes.extend(names.iter().map(|name| Mutation::scale(ns, name, replicas)));
            }
            ["kubectl", rest @ ..] => writes.push(kubectl(rest)?),
            _ => return None,
        }
    }
    (!writes.is_empty()).then_some((Body::Writes { writes, asks_about }, shell))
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
                _ if word == "-A" => drop(flags.insert("-n", "")),
                _ if !word.starts_with('-') => words.push(word),
                Some((flag, value)) => drop(flags.insert(flag, value)),
                None => drop(flags.insert(word, all.next()?)),
            }
        }
        Some(Self { words, flags })
    }

    /// Takes `KIND NAME` or `KIND/NAME` from the front.
    fn object(&mut self) -> Option<Object> {
        let first = self.next()?;
        let (kind, name) = first.split_once('/').or_else(|| Some((first, self.next()?)))?;
        let (kind, ns) = (Kind::named(kind), self.flags.remove("-n").unwrap_or_default());
        let ns = if kind.is_namespaced() || matches!(kind, Kind::Other(_)) { ns } else { "" };
        Some(Object { kind, ns: ns.to_owned(), name: name.to_owned() })
    }

    /// Takes the flags that select pods by their application.
    fn pods(&mut self) -> Option<Pods> {
        let mut labels = self.flags.remove("-l")?.split(',').map(|it| it.split_once('='));
        let (label, app) = labels.next()?.filter(|(label, _)| ["app", "k8s-app"].contains(label))?;
        let daemon = match Vec::from_iter(labels)[..] {
            [] => None,
            [Some((label @ ("mon" | "mgr" | "osd" | "ceph-osd-id"), id))] => Some((label.to_owned(), id.to_owned())),
            _ => return None,
        };
        let node = match self.flags.remove("--field-selector") {
            Some(selector) => Some(selector.strip_prefix("spec.nodeName=").filter(|it| !it.contains(','))?),
            None => None,
        };
        Some(Pods { daemon, ..Pods::new(self.flags.remove("-n")?, label, &[app], node) })
    }

    fn next(&mut self) -> Option<&'a str> {
        (!self.words.is_empty()).then(|| self.words.remove(0))
    }
}

fn kubectl(words: &[&str]) -> Option<Mutation> {
    let mut arguments = Arguments::new(words)?;
    let write = match arguments.next()? {
        "delete" if arguments.words == ["pod"] => arguments.next().and(arguments.pods()).map(Mutation::RestartPods)?,
        "delete" => Mutation::Restart(arguments.object().filter(|it| it.is(Resource::Pod))?),
        "edit" => Mutation::OpenEditor(arguments.object()?),
        "rollout" => match (arguments.next()?, arguments.object().filter(|it| !it.is(Resource::Pod))?) {
            ("restart", object) => Mutation::Restart(object),
            ("undo", object) => {
                Mutation::RollBack(object, arguments.flags.remove("--to-revision").map(str::parse).transpose().ok()?)
            }
            _ => return None,
        },
        "create" => create(arguments.object()?, &mut arguments)?,
        verb @ ("cordon" | "uncordon") => {
            Mutation::Edit(Object::node(arguments.next()?), Edit::Cordon(verb == "cordon"))
        }
        "set" => {
            let (field, object) = (arguments.next()?, arguments.object()?);
            Mutation::Edit(object, container(field, &mut arguments)?)
        }
        verb => Mutation::Edit(arguments.object()?, edit(verb, &mut arguments)?),
    };
    (arguments.words.is_empty() && arguments.flags.is_empty()).then_some(write)
}

/// Creating an object from JSON, and giving a StorageClass other parameters.
fn pipeline(words: &[&str]) -> Option<Mutation> {
    const REPLACE: [&str; 9] = ["--dry-run=client", "-o", "yaml", "|", "kubectl", "replace", "--force", "-f", "-"];
    if let ["echo", whole, "|", "kubectl", "-n", ns, "create", "-f", "-"] = *words {
        let mut whole = json(whole)?;
        let object = Object::new(whole["kind"].as_str()?, ns, whole["metadata"]["name"].as_str()?);
        whole["metadata"]["namespace"] = ns.into();
        return Some(Mutation::Create(object, whole));
    }
    let ["kubectl", "patch", "storageclass", name, "--type", "merge", "-p", patch] = words.strip_suffix(&REPLACE)?
    else {
        return None;
    };
    Some(Mutation::Recreate(Object::of(Resource::StorageClass, "", name), json(patch)?))
}

fn json(text: &str) -> Option<Value> {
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
        "patch" => match (arguments.flags.remove("--type"), arguments.flags.remove("-p")?) {
            (Some("merge"), patch) => Edit::Merge(json(patch)?),
            // A strategic patch differs only for lists.
            (None, patch) if !patch.contains('[') => Edit::Merge(json(patch)?),
            (Some("json"), patch) => Edit::JsonPatch(json(patch)?),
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

fn create(object: Object, arguments: &mut Arguments<'_>) -> Option<Mutation> {
    let mut whole = match object.resource()? {
        Resource::ServiceAccount => json!({"apiVersion": "v1", "kind": "ServiceAccount"}),
        Resource::RoleBinding => binding("RoleBinding", arguments)?,
        Resource::ClusterRoleBinding => binding("ClusterRoleBinding", arguments)?,
        _ => return None,
    };
    whole["metadata"]["name"] = object.name.clone().into();
    if object.kind.is_namespaced() {
        whole["metadata"]["namespace"] = object.ns.clone().into();
    }
    Some(Mutation::Create(object, whole))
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
