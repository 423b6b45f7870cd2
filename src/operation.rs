//! The commands of a remedy that `fix` can apply, as typed operations.
//!
//! Remedies come from checks and from YAML, as the commands that a person would paste. Parsing those means that `fix` does
//! exactly what the report shows. The grammar is a small fixed subset; any other command is left to a person.

mod ceph;
mod kubectl;
mod steps;

use serde_json::Value;

pub(crate) use self::ceph::CephChange;
#[cfg(test)]
pub(crate) use self::steps::OWN_GUARDS;
pub(crate) use self::steps::{Answers, Question, RemedyStep, Resolved, can_apply, resolve, steps};
use crate::facts::Kind;

/// An object by name.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Target {
    pub kind: Kind,
    pub ns: String,
    pub name: String,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Operation {
    Edit(Target, Edit),
    /// Deletes a pod that its owner recreates, or the pods of a workload.
    Restart(Target),
    /// Deletes any other pod. It is applied only to a pod whose volume is unusable.
    RestartClient(Target),
    /// Gives the operator its previous image.
    RollBack(Target),
    /// Creates a ServiceAccount, RoleBinding or ClusterRoleBinding.
    Create(Target, Value),
    /// Deletes a StorageClass, whose parameters are immutable, and creates it again with this merge patch.
    Recreate(Target, Value),
    Ceph(CephChange),
}

/// A change to one object.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Edit {
    Scale(u64),
    Cordon(bool),
    /// Removes the taints with this key, and this effect if it is not empty.
    Untaint {
        key: String,
        effect: String,
    },
    Merge(Value),
    JsonPatch(json_patch::Patch),
    /// A merge patch for one container of the pod template.
    Container {
        name: String,
        patch: Value,
    },
}

impl Operation {
    /// Whether it ends something that people set up for maintenance.
    pub fn ends_maintenance(&self) -> bool {
        match self {
            Self::Edit(_, Edit::Scale(replicas)) => *replicas > 0,
            Self::Edit(_, Edit::Cordon(cordon)) => !cordon,
            Self::Ceph(change) => matches!(change, CephChange::Unset { .. } | CephChange::MarkIn(_)),
            _ => false,
        }
    }
}

/// The operations of a command line, which may join several with `&&`. `fill` replaces the placeholders in each argument.
/// `None` unless all of it is understood.
pub(crate) fn parse(line: &str, fill: &dyn Fn(&str) -> String) -> Option<Vec<Operation>> {
    if line.contains(['$', '`', '\n']) {
        return None;
    }
    let words: Vec<String> = shlex::split(line)?.iter().map(|word| fill(word)).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    if let Some(operation) = kubectl::recreate(&words) {
        return Some(vec![operation]);
    }
    if words.iter().any(|word| ["|", "||", ">", ">>", "<", "&"].contains(word) || word.ends_with(';')) {
        return None;
    }
    let mut operations = Vec::new();
    for command in words.split(|word| *word == "&&") {
        match command {
            [
                "kubectl",
                "-n",
                _,
                "exec",
                "deploy/rook-ceph-operator" | "deploy/rook-ceph-tools",
                "--",
                "ceph",
                rest @ ..,
            ] => {
                let rest: Vec<&str> = rest.iter().copied().filter(|word| !word.starts_with("--conf=")).collect();
                // The plan has this as a guard.
                if !rest.starts_with(&["osd", "ok-to-stop"]) {
                    operations.push(Operation::Ceph(ceph::parse(&rest)?));
                }
            }
            ["kubectl", "-n", ns, "delete", "pod", pods @ ..] if pods.len() > 1 => {
                for pod in pods {
                    let operation = kubectl::parse(&["-n", ns, "delete", "pod", pod]);
                    operations.push(operation.filter(|it| matches!(it, Operation::RestartClient(_)))?);
                }
            }
            ["kubectl", rest @ ..] => operations.push(kubectl::parse(rest)?),
            _ => return None,
        }
    }
    Some(operations).filter(|operations| !operations.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(line: &str) -> Option<Vec<Operation>> {
        parse(&line.replace("ceph!", "kubectl -n a exec deploy/rook-ceph-tools -- ceph"), &str::to_owned)
    }

    #[test]
    fn reversible_commands_are_parsed() {
        for line in [
            "kubectl -n a scale deploy rook-ceph-mon-a --replicas=1",
            "kubectl -n a scale deployment/rook-ceph-operator --replicas 1",
            "kubectl label namespace a pod-security.kubernetes.io/enforce=privileged --overwrite",
            "kubectl taint node w1 'dedicated=gpu:NoSchedule-'",
            "kubectl uncordon w1",
            r#"kubectl -n a patch cephblockpool p --type json -p '[{"op":"replace","path":"/spec/replicated/size","value":3}]'"#,
            "kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=256Mi",
            "kubectl -n a create rolebinding b --role rook-ceph-system --serviceaccount a:rook-ceph-system",
            "ceph! osd ok-to-stop 1 && kubectl -n a delete pod rook-ceph-osd-1-abc",
            "kubectl -n a create serviceaccount rook-ceph-osd",
            r#"kubectl -n a patch resourcequota q --type merge -p '{"spec":{"hard":{"pods":"50"}}}'"#,
            r#"kubectl patch storageclass c --type merge -p '{"parameters":{"pool":"p"}}' --dry-run=client -o yaml | kubectl replace --force -f -"#,
            "kubectl -n a rollout undo deployment rook-ceph-operator",
            "ceph! config set mon auth_allow_insecure_global_id_reclaim false",
            "ceph! fs subvolumegroup create shared csi",
            "ceph! osd set-full-ratio 0.95",
            "ceph! config rm osd osd_max_backfills",
        ] {
            assert_eq!(parsed(line).map(|operations| operations.len()), Some(1), "{line}");
        }
    }

    #[test]
    fn anything_else_is_left_to_a_person() {
        for line in [
            "kubectl -n a delete pvc data",
            r#"kubectl patch storageclass c --type merge -p '{"reclaimPolicy":"Delete"}' --dry-run=client -o yaml | kubectl replace --force -f -"#,
            r#"kubectl patch pv c --type merge -p '{"parameters":{"pool":"p"}}' --dry-run=client -o yaml | kubectl replace --force -f -"#,
            "kubectl -n a create serviceaccount admin",
            "kubectl -n a delete pod rook-ceph-osd-1-abc --force",
            "kubectl -n a delete pod csi-rbdplugin-x7k2p",
            "kubectl -n a delete pod rook-ceph-osd-1-abc rook-ceph-osd-2-abc",
            "kubectl -n kube-system rollout restart daemonset ovs-ovn",
            "kubectl -n a scale deploy postgres --replicas=0",
            "kubectl -n a rollout undo deployment rook-ceph-mon-a",
            "ceph! config set mon auth_allow_insecure_global_id_reclaim true",
            "kubectl scale deploy rook-ceph-operator --replicas=1",
            "kubectl taint node w1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
            r#"kubectl -n a patch cephcluster c --type merge -p '{"metadata":{"finalizers":null}}'"#,
            r#"kubectl -n a patch cephcluster c --type merge -p '{"spec":{"cleanupPolicy":{"confirmation":"x"}}}'"#,
            r#"kubectl -n a patch cephcluster c --type merge -p '{"spec":{"storage":{"useAllDevices":true}}}'"#,
            r#"kubectl -n a patch cephblockpool p --type merge -p '{"spec":{"replicated":{"size":1}}}'"#,
            r#"kubectl -n a patch configmap rook-ceph-mon-endpoints --type merge -p '{"data":{"data":""}}'"#,
            "kubectl uncordon w1; reboot",
            "kubectl uncordon $(hostname)",
            "kubectl uncordon w1 && reboot",
            "ceph! osd purge 1 --yes-i-really-mean-it",
            "ceph! osd pool set p min_size 1",
            "ceph! osd set-full-ratio 1.0",
            "ceph! config set mon mon_allow_pool_delete true",
        ] {
            assert_eq!(parsed(line), None, "{line}");
        }
    }
}
