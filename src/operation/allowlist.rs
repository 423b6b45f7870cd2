//! The operations that `fix` may apply. Any other is left to a person.

pub(crate) use rookdoctor_knowledge::operation::allowlist::{is_allowed_in_ceph, is_listed_option};
use rookdoctor_knowledge::operation::is_stateless_daemon;
use serde_json::Value;

use super::fields::{Changed, corrects_option};
use super::{CephChange, Edit, Operation, Resource, Target, kind};
use crate::facts::kinds::is_name;

/// Name prefixes of the workloads that may be restarted. CSI node plugins and Open vSwitch are not among them: their restart
/// can break mounts and networks, and only the plans written for them have the guards for that.
const RESTARTABLE: &[&str] =
    &["rook-ceph-", "kube-multus", "multus", "whereabouts", "coredns", "kube-proxy", "ceph-csi-controller-manager"];

pub(super) fn is_allowed(operation: &Operation) -> bool {
    let (target, is_allowed) = match operation {
        Operation::Ceph(change) => return !operation.pauses() && is_allowed_in_ceph(change),
        Operation::Edit(target, edit) => (target, may_edit(target, edit)),
        Operation::Restart(target) => (target, is_restartable(target) || is_csi_controller(target)),
        Operation::RollBack(target) => (target, target.name == "rook-ceph-operator"),
        Operation::Create(target, object) => (target, may_create(object)),
        Operation::Recreate(target, patch) => (target, may_set(target, &Edit::Merge(patch.clone()))),
    };
    is_allowed && is_name(&target.name) && (target.ns.is_empty() || is_name(&target.ns))
}

/// A rollback may do more, since it returns to values that the cluster has run with.
pub(super) fn may_restore(operation: &Operation) -> bool {
    match operation {
        Operation::Edit(target, edit)
            if target.resource != Resource::ConfigMap || target.name == "rook-ceph-operator-config" =>
        {
            let mut fields =
                edit.fields().into_iter().map(|(path, after)| Changed { path, before: &Value::Null, after });
            is_allowed(operation)
                || (kind(target).group != "apps" && fields.all(|it| it.class_in_rollback(kind(target)).is_some()))
        }
        Operation::Ceph(CephChange::Config { value: None, .. }) => true,
        Operation::RollBack(target) if is_stateless_daemon(&target.name) => true,
        _ => is_allowed(operation),
    }
}

/// Only Rook's own objects are created, and only its roles are granted, to its accounts.
pub(crate) fn may_create(object: &Value) -> bool {
    let is_of_rook = |named: &Value| named["name"].as_str().is_some_and(|name| name.starts_with("rook-"));
    match object["kind"].as_str() {
        Some("ServiceAccount" | "Service") => is_of_rook(&object["metadata"]),
        Some("RoleBinding" | "ClusterRoleBinding") => {
            is_of_rook(&object["roleRef"])
                && object["subjects"].as_array().is_some_and(|all| all.iter().all(is_of_rook))
        }
        _ => false,
    }
}

fn is_restartable(target: &Target) -> bool {
    matches!(target.resource, Resource::Pod | Resource::Deployment | Resource::DaemonSet)
        && RESTARTABLE.iter().any(|prefix| target.name.starts_with(prefix))
        && !target.name.contains("csi.ceph.com")
}

fn is_csi_controller(target: &Target) -> bool {
    target.resource == Resource::Deployment
        && ["csi.ceph.com-ctrlplugin", "plugin-provisioner"].iter().any(|suffix| target.name.ends_with(suffix))
}

/// Rook owns the templates of its daemons, and a change to the operator's image is an upgrade.
fn has_own_template(target: &Target) -> bool {
    target.resource != Resource::Pod && is_restartable(target) && !target.name.starts_with("rook-ceph-")
}

fn may_edit(target: &Target, edit: &Edit) -> bool {
    match edit {
        Edit::Scale(_) => target.resource == Resource::Deployment && is_restartable(target),
        Edit::Cordon(_) => true,
        // Removing the taint of a lost node unfences it.
        Edit::Untaint { key, .. } => key != "node.kubernetes.io/out-of-service",
        Edit::Container { .. } => has_own_template(target),
        Edit::Merge(_) => may_set(target, edit),
        Edit::JsonPatch(patch) => match edit.moved() {
            Some([from, to]) => target.resource == Resource::CephCluster && corrects_option(&from, &to),
            None => {
                let is_plain = |it: &Value| matches!(it["op"].as_str(), Some("test" | "add" | "replace" | "remove"));
                patch.as_array().is_some_and(|all| all.iter().all(is_plain)) && may_set(target, edit)
            }
        },
    }
}

fn may_set(target: &Target, edit: &Edit) -> bool {
    edit.fields().into_iter().all(|(path, after)| {
        let field = Changed { path, before: &Value::Null, after };
        let is_metadata = field.path.first().is_some_and(|key| key == "metadata");
        field.class(kind(target)).is_some()
            && match target.resource {
                Resource::ConfigMap => target.name == "rook-ceph-operator-config",
                Resource::Deployment | Resource::DaemonSet => is_metadata || has_own_template(target),
                // Cordons and taints have operations of their own.
                Resource::Node => is_metadata,
                _ => true,
            }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn allows(line: &str) -> bool {
        let command =
            crate::shell::Command::changes(line.replace("ceph!", "kubectl -n a exec deploy/rook-ceph-tools -- ceph"));
        !command.operations().is_empty() && command.operations().iter().all(is_allowed)
    }

    #[test]
    fn reversible_commands_are_allowed() {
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
            assert!(allows(line), "{line}");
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
            r#"kubectl patch clusterrolebinding b --type json -p '[{"op":"replace","path":"/subjects/0/namespace","value":"a"}]'"#,
            r#"kubectl patch node w1 --type merge -p '{"spec":{"taints":[{"key":"a"}]}}'"#,
            r#"kubectl -n a patch cephcluster c --type merge -p '{"spec":{"aFutureField":1}}'"#,
            r#"kubectl -n a patch cephcluster c --type json -p '[{"op":"move","from":"/spec/storage","path":"/spec/resources/a"}]'"#,
            r#"kubectl -n a patch cm rook-ceph-operator-config --type merge -p '{"data":{"CSI_DRIVER_NAME_PREFIX":"x"}}'"#,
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
            assert!(!allows(line), "{line}");
        }
    }
}
