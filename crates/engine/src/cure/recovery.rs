//! Procedures that give up a daemon or its data. Each is one option of a remedy: a step with a precondition, and the steps
//! that follow it. `fix` walks a person through them, and never runs one that can lose data.

use super::commands::json_patch_cluster;
use crate::action::{Mutation, Object};
use crate::facts::{Cluster, Facts, Gap};
use crate::shell::{Command, Platform, quoted};

/// A command of the plugin rook-ceph.
pub(crate) fn plugin(cluster: &Cluster, words: &str) -> String {
    format!("kubectl rook-ceph --operator-namespace {} -n {} {words}", cluster.operator_ns, cluster.ns)
}

/// Sets a monitor's damaged store aside. The monitor then copies a new one from the others.
pub(crate) fn resynchronize_mon(ns: &str, pod: &str, node: &str, store: &str) -> [Command; 2] {
    let (store, aside) = (quoted(store), quoted(&format!("{store}.damaged")));
    [
        Command::changes(format!("mv -T {store} {aside}"))
            .on(node)
            .needs(Platform::Rook)
            .when("if the disk is healthy, to copy the store from the other monitors"),
        Command::from(Mutation::Restart(Object::pod(ns, pod))).after_that(),
    ]
}

/// Removes a node and its OSDs. Rook then fails its monitor over.
pub(crate) fn remove_node(facts: &Facts<'_>, node: &str, host: &str, purge: Vec<Command>) -> Result<Vec<Command>, Gap> {
    let cluster = facts.cluster()?;
    let listed = facts.ceph_cluster()?.spec.all.pointer("/storage/nodes").and_then(|nodes| nodes.as_array());
    let at = listed.and_then(|nodes| nodes.iter().position(|it| it["name"] == host));
    let unlist = at.map(|at| {
        let path = format!("/spec/storage/nodes/{at}");
        let patch = serde_json::json!([{"op": "test", "path": format!("{path}/name"), "value": host}, {"op": "remove", "path": path}]);
        json_patch_cluster(cluster, patch).after_that()
    });
    let delete = Command::disrupts(format!("kubectl delete node {node}")).when("only if it is gone for good");
    Ok([delete].into_iter().chain(unlist).chain(purge).collect())
}
