use super::*;
use crate::action::fields::{self, Reach};
use crate::operation::allowlist::is_listed_option;
use crate::operation::keys;

action! {
    /// Sets or removes fields of one object. The table below lists them all; a rollback has no way around it. Of the
    /// ConfigMaps only `rook-ceph-operator-config`, that of the CSI images, and the counter of the mons' names are changed. Rook owns the pod templates of its daemons and of the CSI
    /// drivers, and another image of the operator is an upgrade. The exception is the tolerations of a mon, as Rook updates no mon without a quorum.
    /// Topology labels are not changed.
    ///
    /// **Reach.** That of the field.
    ///
    /// **Undo.** Set the old value, which `fix` keeps in its journal. A PVC cannot shrink again.
    cured: Some("pool-size-4"),
    examples: [
        Mutation::patch(Object::new("cephcluster", NS, NS), json!({"spec": {"resources": {"mgr": {"limits": {"memory": "1Gi"}}}}})),
        Mutation::patch(Object::new("configmap", NS, OPERATOR_CONFIG), json!({"data": {"ROOK_CSI_KUBELET_DIR_PATH": "/var/lib/k0s/kubelet"}})),
        Mutation::patch(Object::new("configmap", NS, OPERATOR_CONFIG), json!({"data": {"ROOK_CSI_PROVISIONER_IMAGE": null}})),
        Mutation::patch(Object::new("configmap", NS, OPERATOR_CONFIG), json!({"data": {"ROOK_CURRENT_NAMESPACE_ONLY": "false"}})),
        Mutation::patch(Object::new("cephobjectstore", NS, "s3"), json!({"spec": {"gateway": {"port": 8080}}})),
    ],
}

const OPERATOR_CONFIG: &str = "rook-ceph-operator-config";
const IMAGE_SET: &str = "rook-csi-operator-image-set-configmap";

const MULTUS: &[&str] = &["kube-multus", "multus", "whereabouts"];
/// A change of ovs-ovn would cut off the pods of one node after another.
const KUBE_OVN: &[&str] = &["kube-ovn-cni", "kube-ovn-controller"];

/// whereabouts ignores a `range_end` outside its range, and then assigns the whole subnet.
fn has_bad_range_end(config: &serde_json::Value) -> bool {
    let config: serde_json::Value = config.as_str().and_then(|it| serde_json::from_str(it).ok()).unwrap_or_default();
    [&config["ipam"], &config["plugins"][0]["ipam"]].into_iter().any(|ipam| {
        let range = ipam["range"].as_str().and_then(|it| it.rsplit('-').next()?.parse::<ipnet::IpNet>().ok());
        let end = ipam["range_end"].as_str().filter(|it| !it.starts_with('<'));
        end.is_some_and(|end| {
            !end.parse::<std::net::IpAddr>().is_ok_and(|end| range.is_some_and(|it| it.contains(&end)))
        })
    })
}

fn terms(write: &Mutation, is_rollback: bool) -> Option<Terms> {
    let Mutation::Edit(object, edit @ (Edit::Merge(_) | Edit::JsonPatch(_) | Edit::Container { .. })) = write else {
        return None;
    };
    if let Some([from, to]) = edit.moved() {
        return (object.is(Resource::CephCluster) && corrects_option(&from, &to)).then(|| Terms::applied(true));
    }
    // An object in a JSON patch replaces all that is at its path, not only its own fields.
    let is_plain = |it: &Value| match it["op"].as_str() {
        Some("add" | "replace") if it["value"].is_object() => fields::reach(&object.kind, &keys(&it["path"])).is_some(),
        op => matches!(op, Some("test" | "add" | "replace" | "remove")),
    };
    let fields = edit.fields();
    if fields.is_empty() || matches!(edit, Edit::JsonPatch(patch) if !patch.as_array()?.iter().all(is_plain)) {
        return None;
    }
    let mut is_applied = true;
    for (path, after) in &fields {
        fields::class(&object.kind, path, after, is_rollback)?;
        is_applied &=
            is_applied_to(object, path, is_rollback)? && (is_rollback || !fields::is_asked(&object.kind, path));
        if object.kind == Kind::NetworkAttachment && has_bad_range_end(after) {
            return None;
        }
    }
    // With this strategy a DaemonSet replaces no pod.
    let keeps_pods = fields.iter().any(|(path, after)| path.contains(&"updateStrategy".into()) && *after == "OnDelete");
    let restarts_plugins =
        !keeps_pods && fields.iter().any(|(path, _)| fields::reach(&object.kind, path) == Some(Reach::NodePlugins));
    let plugins = if object.kind == Kind::Driver { Scope::Driver(object.name.clone()) } else { Scope::AllNodes };
    // Ceph raises `min_size` with the size, which someone may have lowered to let I/O continue.
    let restores_size =
        is_rollback && fields.iter().any(|(path, _)| path.ends_with(&["replicated".into(), "size".into()]));
    let stops_cleanup = fields.iter().all(|(path, _)| path.starts_with(&["spec".into(), "cleanupPolicy".into()]));
    let can_reconcile = if stops_cleanup { Precondition::MonsAreKnown } else { Precondition::OperatorCanStart };
    let mon = object.name.strip_prefix("rook-ceph-mon-").filter(|_| object.is(Resource::Deployment));
    Some(
        Terms::applied(is_applied)
            .requiring(restarts_plugins.then_some(Precondition::MountsSurvive(plugins)))
            .requiring(
                (write.starts_reconcile() && !restarts_plugins && !stops_cleanup)
                    .then_some(Precondition::KeepsNodePlugins),
            )
            .requiring(
                mon.filter(|_| fields.iter().any(|(path, _)| path.ends_with(&["tolerations".into()])))
                    .map(|id| Precondition::MonCanStop(id.into())),
            )
            .requiring(write.starts_csi_operator().then_some(Precondition::CsiOperatorCanStart))
            .requiring(restores_size.then_some(Precondition::PgsAreWhole))
            .requiring(write.starts_reconcile().then_some(can_reconcile))
            .requiring(write.starts_operator().then_some(Precondition::OperatorHasCrds))
            .requiring(fields.iter().filter_map(|(path, after)| of_capacity_limit(object, path, after)))
            .requiring(
                fields.iter().filter(|_| !is_rollback).filter_map(|(path, after)| of_new_value(object, path, after)),
            ),
    )
}

/// A limit below what is in use stops writes or backfill.
fn of_capacity_limit(object: &Object, path: &[String], after: &Value) -> Option<Precondition> {
    let limit = after.as_str().map(str::to_owned).or_else(|| after.as_number().map(ToString::to_string))?;
    match Vec::from_iter(path.iter().map(String::as_str))[..] {
        ["spec", "storage", "fullRatio"] => Some(Precondition::IsAboveOsdUse(limit)),
        ["spec", "storage", "backfillFullRatio"] => Some(Precondition::KeepsBackfill(limit)),
        ["spec", "quotas", key] if object.is(Resource::CephBlockPool) && limit != "0" => {
            let field = if key == "maxObjects" { "max_objects" } else { "max_bytes" };
            Some(Precondition::IsAbovePoolUse { pool: object.name.clone(), field: field.into(), quota: limit })
        }
        _ => None,
    }
}

/// A setting that several nodes, gateways or clusters share may be right for the others. Another device class moves all data.
fn of_new_value(object: &Object, path: &[String], after: &Value) -> Option<Precondition> {
    match Vec::from_iter(path.iter().map(String::as_str))[..] {
        ["data", "ROOK_CSI_KUBELET_DIR_PATH"] | ["spec", .., "nodePlugin", "kubeletDirPath"] => Some(
            after.as_str().map_or(Precondition::NoDriverIsRegistered, |it| Precondition::IsKubeletDirectory(it.into())),
        ),
        ["data", "ROOK_CURRENT_NAMESPACE_ONLY"] if after != "true" => Some(Precondition::IsOnlyOperator),
        ["data", key] if key.ends_with("_IMAGE") => Some(Precondition::UsesPublicImages),
        ["spec", .., "deviceClass"] => Some(Precondition::HasNoData(object.clone())),
        ["spec", "gateway", "port" | "securePort"] => Some(Precondition::NoGatewayServes(object.clone())),
        _ => None,
    }
}

/// Whether `fix` sets this field for any remedy. `None` if the object's field is not changed at all.
fn is_applied_to(object: &Object, path: &[String], is_rollback: bool) -> Option<bool> {
    let key = |at: usize| path.get(at).map_or("", String::as_str);
    match object.kind {
        // Its earlier values are names that mons have taken.
        Kind::Common(Resource::ConfigMap) if key(1) == "maxMonId" => {
            (object.name == "rook-ceph-mon-endpoints" && !is_rollback).then_some(false)
        }
        Kind::Common(Resource::ConfigMap) if object.name == IMAGE_SET => Some(false),
        Kind::Common(Resource::ConfigMap) => (object.name == OPERATOR_CONFIG).then_some(true),
        Kind::Common(Resource::Node) if key(2).starts_with("topology.") || key(2).contains("failure-domain") => None,
        // Cordons and taints have actions of their own.
        Kind::Common(Resource::Node) => (key(0) == "metadata" || is_rollback).then_some(true),
        Kind::PersistentVolumeClaim => (key(1) == "resources").then_some(false),
        Kind::ObjectBucketClaim if key(1) == "storageClassName" => None,
        Kind::Common(Resource::StorageClass) => {
            ["allowVolumeExpansion", "mountOptions"].contains(&key(0)).then_some(false)
        }
        Kind::Common(Resource::Deployment | Resource::DaemonSet) | Kind::StatefulSet if key(0) != "metadata" => {
            let is_of_rook = object.name.starts_with("rook-");
            let is_placement = ["nodeSelector", "affinity", "tolerations"].contains(&key(3))
                || (key(3) == "priorityClassName" && object.is(Resource::Deployment));
            let is_named = |names: &[&str]| names.iter().any(|it| object.name.starts_with(it));
            match role::of(&object.name) {
                Role::Mon if key(3) == "tolerations" && !is_rollback => Some(false),
                _ if ["ovn-central", "kube-ovn-controller"].contains(&&*object.name)
                    && key(5) == "env"
                    && !is_rollback =>
                {
                    Some(false)
                }
                _ if key(3) == "dnsPolicy" && !is_rollback => (object.name == OPERATOR).then_some(false),
                _ if is_placement && !is_rollback => {
                    let is_operator = [OPERATOR, "ceph-csi-controller-manager"].contains(&&*object.name);
                    (is_operator || is_named(MULTUS) || is_named(KUBE_OVN)).then_some(false)
                }
                _ if is_named(KUBE_OVN) => {
                    (key(3) == "priorityClassName" || ["image", "resources"].contains(&key(5))).then_some(false)
                }
                _ if key(3) == "initContainers" && key(5) == "image" => is_named(MULTUS).then_some(false),
                _ if key(1) == "replicas" || (object.name == OPERATOR && key(5) != "resources") => None,
                Role::Unknown => (key(1) == "strategy" || key(4) == "fsGroupChangePolicy").then_some(false),
                Role::Controller | Role::NodeAgent
                    if role::is_restarted_by_fix(object) && !object.name.contains("plugin") =>
                {
                    Some(!is_of_rook)
                }
                _ => None,
            }
        }
        _ => Some(object.resource().is_some() && key(1) != "cleanupPolicy"),
    }
}

/// Whether a move renames an option in `spec.cephConfig` to one that may be set.
fn corrects_option(from: &[String], to: &[String]) -> bool {
    matches!((from, to), ([_, config, _, _], [_, _, _, new]) if config == "cephConfig" && from[..3] == to[..3] && is_listed_option(new))
}
