//! Commands that remedies print for Ceph and the CephCluster.

use serde_json::{Value, json};

use crate::action::{CephShell, CephTask, Mutation, Object};
use crate::check::Remedy;
use crate::cluster::names::is_name;
use crate::facts::{Cluster, Facts, Gap, Settled};
use crate::objects::kube::Pod;
use crate::objects::kube::StorageClass;
use crate::objects::rook::CephCluster;
use crate::operation::{CephChange, Edit, Resource};
use crate::shell::{Command, Effect, quoted};

/// The script that exports the settings of an external cluster.
pub(crate) const EXPORT: &str = "python3 create-external-cluster-resources.py";

/// The operator, which needs no toolbox.
pub fn ceph_shell(cluster: &Cluster) -> CephShell {
    let Cluster { ns, operator_ns, external, .. } = cluster.clone();
    if external { CephShell::Host } else { CephShell::Operator { operator_ns, ns } }
}

/// The shell for a tool that talks to OSDs, such as `rados` and `rbd`. With Multus it would hang in the operator.
pub(crate) fn data_shell(facts: &Facts<'_>) -> Result<CephShell, Gap> {
    let cluster = facts.cluster()?;
    let on_multus = facts.ceph_cluster().settled()?.is_ok_and(|object| object.spec.network.provider == "multus");
    Ok(if on_multus && !cluster.external {
        CephShell::MgrProxy { ns: cluster.ns.clone() }
    } else {
        ceph_shell(cluster)
    })
}

/// The command line for these arguments of `ceph`, as a part of a longer one.
pub fn ceph_command(cluster: &Cluster, words: &str) -> String {
    ceph_shell(cluster).line(&format!("ceph {words}"))
}

/// A read, or advice, with these arguments of `ceph`.
pub(crate) fn ceph_call(effect: Effect, cluster: &Cluster, words: &str) -> Command {
    Command::ceph_tool(effect, ceph_shell(cluster), &format!("ceph {words}"), "")
}

/// The same for a call such as `rbd ls`.
pub(crate) fn data_call(effect: Effect, facts: &Facts<'_>, call: &str) -> Result<Command, Gap> {
    Ok(Command::ceph_tool(effect, data_shell(facts)?, call, ""))
}

/// In the zone of this gateway. `None` if its pod does not name that.
pub(crate) fn radosgw_admin(
    facts: &Facts<'_>,
    gateway: &Pod,
    effect: Effect,
    arguments: &str,
) -> Result<Option<Command>, Gap> {
    let flag = |name| {
        Some(format!(" --{name}={}", gateway.container("rgw")?.flag(&format!("--{name}")).filter(|it| is_name(it))?))
    };
    let zone: Option<String> = ["rgw-realm", "rgw-zonegroup", "rgw-zone"].into_iter().map(flag).collect();
    zone.map(|zone| data_call(effect, facts, &format!("radosgw-admin {arguments}{zone}"))).transpose()
}

pub fn ceph(cluster: &Cluster, change: CephChange) -> Command {
    Command::from(Mutation::Ceph(change)).in_shell(ceph_shell(cluster))
}

pub(crate) fn ceph_task(cluster: &Cluster, task: CephTask) -> Command {
    Command::from(Mutation::CephTask(task)).in_shell(ceph_shell(cluster))
}

pub(crate) fn cluster_object(cluster: &Cluster) -> Object {
    Object::of(Resource::CephCluster, &cluster.ns, &cluster.name)
}

/// Merges these fields into the specification of the CephCluster.
pub(crate) fn patch_spec(cluster: &Cluster, spec: Value) -> Command {
    Mutation::patch(cluster_object(cluster), json!({"spec": spec})).into()
}

/// Disables a mgr module in the CephCluster. A merge patch replaces the whole list, so it repeats the others.
pub(crate) fn disable_module(cluster: &Cluster, object: &CephCluster, name: &str) -> Command {
    let others = object.spec.all["mgr"]["modules"].as_array().into_iter().flatten().filter(|it| it["name"] != name);
    let modules = Vec::from_iter(others.cloned().chain([json!({"name": name, "enabled": false})]));
    patch_spec(cluster, json!({"mgr": {"modules": modules}}))
}

/// Applies a JSON patch to the CephCluster.
pub(crate) fn json_patch_cluster(cluster: &Cluster, patch: Value) -> Command {
    Mutation::Edit(cluster_object(cluster), Edit::JsonPatch(patch)).into()
}

/// For a change of the CephCluster that only a person can write.
pub(crate) fn edit_cluster(cluster: &Cluster) -> Command {
    Mutation::OpenEditor(cluster_object(cluster)).into()
}

/// Adds the two import steps: the provider's output, and the script that creates Secrets from it.
pub(crate) fn import_again(remedy: Remedy, ns: &str, class: Option<&StorageClass>) -> Remedy {
    let pool = class.filter(|class| !class.parameters.contains_key("fsName")).and_then(|it| it.parameters.get("pool"));
    let pool = pool.map_or("<pool>".to_owned(), |pool| quoted(pool));
    let export = format!("{EXPORT} --rbd-data-pool-name {pool} --namespace {ns} --format bash");
    remedy
        .step(Command::changes(export).on_external_ceph().when("with the flags of the first import"))
        .step(Command::changes(". import-external-cluster.sh").when("here, after pasting what that prints"))
}

/// The command that merges these fields into the specification of a Driver of the ceph-csi-operator.
pub(crate) fn patch_driver(ns: &str, driver: &str, spec: Value) -> Command {
    Mutation::patch(Object::new("drivers.csi.ceph.io", ns, driver), json!({"spec": spec})).into()
}
