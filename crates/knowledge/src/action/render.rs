//! The command line of a write, for every output.

use serde_json::Value;

use super::{CephTask, Kind, Mutation, Object, Pods};
use crate::operation::{CephChange, Edit, Resource, unquoted_placeholders};
use crate::quoting::{placeholder, quoted};

/// The place where Ceph's tools run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CephShell {
    /// `ns` is the namespace of the CephCluster.
    Operator {
        operator_ns: String,
        ns: String,
    },
    Toolbox {
        ns: String,
    },
    /// With Multus, only this container of the mgr is on the network of the OSDs.
    MgrProxy {
        ns: String,
    },
    /// On a host of the Ceph cluster.
    Host,
}

impl CephShell {
    /// The command line of a call such as `ceph osd tree`.
    pub fn line(&self, call: &str) -> String {
        match self {
            Self::Operator { operator_ns, ns } => format!(
                "kubectl -n {operator_ns} exec deploy/rook-ceph-operator -- {call} --conf=/var/lib/rook/{ns}/{ns}.config"
            ),
            Self::Toolbox { ns } => format!("kubectl -n {ns} exec deploy/rook-ceph-tools -- {call}"),
            Self::MgrProxy { ns } => format!("kubectl -n {ns} exec deploy/rook-ceph-mgr-a -c cmd-proxy -- {call}"),
            Self::Host => call.to_owned(),
        }
    }

    pub(crate) fn fill(&mut self, fill: &dyn Fn(&str) -> String) {
        match self {
            Self::Operator { operator_ns, ns } => [*operator_ns, *ns] = [fill(operator_ns), fill(ns)],
            Self::Toolbox { ns } | Self::MgrProxy { ns } => *ns = fill(ns),
            Self::Host => {}
        }
    }
}

/// One line for all. It first asks Ceph whether the OSDs of `stopped` can stop.
pub(crate) fn line(writes: &[Mutation], stopped: &[String], shell: &CephShell) -> String {
    let guard = (!stopped.is_empty()).then(|| shell.line(&format!("ceph osd ok-to-stop {}", words(stopped))));
    let commands = writes.chunk_by(|one, next| verb(one).is_some() && verb(one) == verb(next)).map(|alike| {
        let names = alike.iter().filter_map(Mutation::object).map(|it| &it.name);
        command(&alike[0], &words(names), shell)
    });
    Vec::from_iter(guard.into_iter().chain(commands)).join(" && ")
}

/// Equal for writes that kubectl takes in one command.
fn verb(write: &Mutation) -> Option<(&Kind, &str, Option<&Edit>)> {
    match write {
        Mutation::Restart(it) => Some((&it.kind, &it.ns, None)),
        Mutation::Edit(it, edit @ (Edit::Scale(_) | Edit::Cordon(_))) => Some((&it.kind, &it.ns, Some(edit))),
        _ => None,
    }
}

fn command(write: &Mutation, names: &str, shell: &CephShell) -> String {
    let kubectl = write.object().map_or_else(|| "kubectl".to_owned(), |it| kubectl(&it.ns));
    let kind = write.object().map(|it| word(it.kind.name())).unwrap_or_default();
    match write {
        Mutation::Edit(_, edit) => format!("{kubectl} {}", edited(&kind, names, edit)),
        Mutation::OpenEditor(_) => format!("{kubectl} edit {kind} {names}").trim_end().to_owned(),
        Mutation::Restart(it) if it.is(Resource::Pod) => format!("{kubectl} delete pod {names}"),
        Mutation::Restart(_) => format!("{kubectl} rollout restart {kind} {names}"),
        Mutation::RestartPods(pods) => restarted(pods),
        Mutation::RollBack(_, None) => format!("{kubectl} rollout undo {kind} {names}"),
        Mutation::RollBack(_, Some(revision)) => {
            format!("{kubectl} rollout undo {kind} {names} --to-revision={revision}")
        }
        Mutation::Create(object, whole) => created(&kubectl, object, whole),
        // One that has been bound meanwhile would take its data with it.
        Mutation::Recreate(it, patch) if matches!(it.kind, Kind::PersistentVolumeClaim | Kind::ObjectBucketClaim) => {
            let unbound = if it.kind == Kind::ObjectBucketClaim { "null" } else { r#""Pending""# };
            format!(
                "{kubectl} patch {kind} {names} --type merge -p {} --dry-run=client -o json | jq 'select(.status.phase == {unbound})' | kubectl replace --force -f -",
                json(patch)
            )
        }
        Mutation::Recreate(_, patch) => format!(
            "{kubectl} patch {kind} {names} --type merge -p {} --dry-run=client -o yaml | kubectl replace --force -f -",
            json(patch)
        ),
        Mutation::Delete(_) => format!("{kubectl} delete {kind} {names}"),
        Mutation::Drain(node) => format!("kubectl drain {} --ignore-daemonsets --delete-emptydir-data", word(node)),
        Mutation::RemoveShim { node, file, image } => format!(
            "kubectl debug node/{} -it --profile=sysadmin --image={} -- rm {}",
            word(node),
            word(image),
            word(&format!("/host{file}"))
        ),
        // Caps have spaces, also those that a person fills in.
        Mutation::Ceph(CephChange::Caps { entity, caps }) => shell.line(&format!(
            "ceph auth caps {} {}",
            word(entity),
            Vec::from_iter(caps.iter().map(|it| quoted(it))).join(" ")
        )),
        Mutation::Ceph(change) => shell.line(&format!("ceph {}", words(&change.words()))),
        // Ids are reused, and Ceph also removes the key of an OSD that is running.
        Mutation::CephTask(task @ CephTask::RemoveOsdKey(osd)) => format!(
            r"{} | tr -d '\n' | grep -vqw {osd} && {}",
            shell.line("ceph osd ls -f json"),
            shell.line(&format!("ceph {}", words(&task.words())))
        ),
        Mutation::CephTask(task) => shell.line(&format!("ceph {}", words(&task.words()))),
        Mutation::Upgrade(upgrade) => upgrade.command(),
    }
}

fn kubectl(ns: &str) -> String {
    if ns.is_empty() { "kubectl".to_owned() } else { format!("kubectl -n {}", word(ns)) }
}

fn edited(kind: &str, name: &str, edit: &Edit) -> String {
    let merge = |patch| format!("patch {kind} {name} --type merge -p {}", json(patch));
    match edit {
        Edit::Scale(replicas) => format!("scale {kind} {name} --replicas={replicas}"),
        Edit::Cordon(true) => format!("cordon {name}"),
        Edit::Cordon(false) => format!("uncordon {name}"),
        Edit::Untaint { key, effect } if effect.is_empty() => format!("taint node {name} {}-", word(key)),
        Edit::Untaint { key, effect } => format!("taint node {name} {}:{}-", word(key), word(effect)),
        Edit::Merge(patch) => labels(edit).map_or_else(|| merge(patch), |it| format!("label {kind} {name} {it}")),
        Edit::JsonPatch(patch) => format!("patch {kind} {name} --type json -p {}", json(patch)),
        Edit::Container { name: container, patch } => match &edit.fields()[..] {
            [(path, Value::String(image))] if path[5..] == ["image"] => {
                format!("set image {kind}/{name} {}={}", word(container), word(image))
            }
            [(path, Value::String(limit))] if path.len() == 8 && path[5..7] == ["resources", "limits"] => {
                let [container, resource, limit] = [container, &path[7], limit].map(|it| word(it));
                format!("set resources {kind} {name} -c {container} --limits={resource}={limit}")
            }
            _ => {
                let mut patch = patch.clone();
                json_patch::merge(&mut patch, &serde_json::json!({"name": container}));
                let patch = serde_json::json!({"spec": {"template": {"spec": {"containers": [patch]}}}});
                format!("patch {kind} {name} --type strategic -p {}", json(&patch))
            }
        },
    }
}

/// The arguments of `kubectl label`, if it changes nothing but labels.
fn labels(edit: &Edit) -> Option<String> {
    let fields = edit.fields();
    let label = |(path, value): &(Vec<String>, &Value)| match (&path[..], value) {
        ([metadata, labels, _], _) if metadata != "metadata" || labels != "labels" => None,
        ([_, _, key], Value::Null) => Some(format!("{}-", word(key))),
        ([_, _, key], Value::String(value)) => Some(format!("{}={}", word(key), word(value))),
        _ => None,
    };
    let overwrite = if fields.iter().all(|(_, value)| value.is_null()) { "" } else { " --overwrite" };
    Some(fields.iter().map(label).collect::<Option<Vec<_>>>()?.join(" ") + overwrite)
}

fn restarted(Pods { ns, label, apps, daemon, node }: &Pods) -> String {
    let daemon = daemon.as_ref().map(|(label, id)| format!(",{}={}", word(label), word(id))).unwrap_or_default();
    let selector = match &apps[..] {
        [app] => format!("{}={}{daemon}", word(label), word(app)),
        _ => quoted(&format!("{label} in ({})", apps.join(","))) + &daemon,
    };
    let node = node.as_ref().map(|it| format!(" --field-selector spec.nodeName={}", word(it))).unwrap_or_default();
    format!("{} delete pod {}-l {selector}{node}", kubectl(ns), if ns.is_empty() { "-A " } else { "" })
}

fn created(kubectl: &str, object: &Object, whole: &Value) -> String {
    let text = |value: &Value| word(value.as_str().unwrap_or_default());
    let create = format!("{kubectl} create {} {}", object.kind.name(), word(&object.name));
    match whole["subjects"].as_array().map(Vec::as_slice) {
        _ if object.is(Resource::ServiceAccount) => create,
        Some([account]) if account["kind"] == "ServiceAccount" => format!(
            "{create} --{}={} --serviceaccount={}:{}",
            text(&whole["roleRef"]["kind"]).to_lowercase(),
            text(&whole["roleRef"]["name"]),
            text(&account["namespace"]),
            text(&account["name"])
        ),
        _ => format!("echo {} | {kubectl} create -f -", json(whole)),
    }
}

/// Quoted for a shell. A `<placeholder>` needs no quotes, as its line is a comment.
pub(super) fn word(text: &str) -> String {
    let filled = placeholder::fill(text, |_| Some("x".to_owned()));
    if text.is_empty() || quoted(&filled) == filled { text.to_owned() } else { quoted(text) }
}

fn words<'w>(all: impl IntoIterator<Item = &'w String>) -> String {
    Vec::from_iter(all.into_iter().map(|it| word(it))).join(" ")
}

fn json(value: &Value) -> String {
    quoted(&unquoted_placeholders(value))
}
