//! Procedures that give up a daemon or its data. Each is one option of a remedy: a step with a precondition, and the steps
//! that follow it. `fix` walks a person through them, and never runs one that can lose data.

use super::commands::json_patch_cluster;
use crate::action::{Mutation, Object};
use crate::facts::{Cluster, Facts, Gap, optional};
use crate::objects::ceph::MonStatus;
use crate::shell::{Command, Platform, quoted};

/// A command of the plugin rook-ceph.
pub(crate) fn plugin(cluster: &Cluster, words: &str) -> String {
    format!("kubectl rook-ceph --operator-namespace {} -n {} {words}", cluster.operator_ns, cluster.ns)
}

/// The monitors that respond, the one with the newest store first.
pub(crate) fn survivors<'s>(responding: &[&'s MonStatus]) -> Vec<&'s str> {
    let mut all = responding.to_vec();
    all.sort_by_key(|mon| std::cmp::Reverse((mon.monmap.epoch, mon.election_epoch)));
    all.into_iter().map(|mon| mon.name.as_str()).collect()
}

/// Backs up every surviving store, as the plugin deletes all but one, and makes the first survivor the only monitor. Rook then adds
/// new monitors. No steps for a stretch cluster: the plugin does not know stretch mode, and the tiebreaker cannot lead.
pub(crate) fn restore_quorum(facts: &Facts<'_>, survivors: &[&str], precondition: &str) -> Result<Vec<Command>, Gap> {
    let cluster = facts.cluster()?;
    let is_flat =
        optional(facts.ceph_cluster())?.is_some_and(|it| it.spec.all["mon"]["stretchCluster"]["zones"].is_null());
    let Some(newest) = survivors.first().filter(|_| is_flat) else { return Ok(Vec::new()) };
    let backups = survivors.iter().map(|mon| {
        let (ns, file) = (&cluster.ns, format!("mon-{mon}.tar.gz"));
        let backup = format!("(umask 077; kubectl -n {ns} exec deploy/rook-ceph-mon-{mon} -c mon -- tar -C /var/lib/ceph/mon -cz ceph-{mon} > {file})");
        let backup = Command::changes(backup).backs_up_to(file).note("the backup contains all keys");
        if mon == newest { backup.when(precondition) } else { backup.after_that() }
    });
    let restore = Command::destroys(plugin(cluster, &format!("mons restore-quorum {newest}")));
    Ok(backups.chain([restore.after_that().note("it needs the toolbox")]).collect())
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_survivor_with_the_newest_store_comes_first() {
        let [a, b, c] = [("a", 5, 40), ("b", 9, 30), ("c", 9, 31)].map(|(name, monmap, election)| {
            serde_json::from_value(
                serde_json::json!({"name": name, "election_epoch": election, "monmap": {"epoch": monmap}}),
            )
            .unwrap()
        });
        assert_eq!(survivors(&[&a, &b, &c]), ["c", "b", "a"]);
    }
}
