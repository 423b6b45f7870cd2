//! The restore of a lost quorum: the mon that it may start from, and the backups before it.

use serde_json::json;

use super::recovery::plugin;
use crate::action::{Mutation, Object};
use crate::cluster::mon::{ENDPOINTS, Lost, assigned_nodes, mons, node_of};
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::ceph::MonStatus;
use crate::objects::kube::{Claim, ConfigMap};
use crate::shell::{Command, Platform, quoted};

/// The mon to restore the quorum from. `None` unless one responds whose store has data, and is not known to be outdated.
pub(crate) fn survivor<'s>(facts: &Facts<'s>, lost: &Lost<'s>) -> Result<Option<&'s str>, Gap> {
    let endpoints = optional(facts.object::<ConfigMap>(&facts.cluster()?.ns, ENDPOINTS))?.flatten();
    // `a=10.0.0.1:6789,b=10.0.0.2:6789`, and `a,b`
    let names = |key: &str| {
        let entries = endpoints.and_then(|it| it.data.get(key)).into_iter().flat_map(|it| it.split(','));
        Vec::from_iter(entries.filter_map(|it| it.split('=').next()).filter(|it| !it.is_empty()))
    };
    Ok(newest(&lost.answered, &names("data"), &names("outOfQuorum")))
}

/// `listed` are the mons that Rook has created, and `behind` those that were not in the last quorum that it saw.
fn newest<'s>(answered: &[&'s MonStatus], listed: &[&str], behind: &[&str]) -> Option<&'s str> {
    let epoch = answered.iter().map(|it| it.monmap.epoch).max().filter(|it| *it > 0)?;
    let never_joined = |id: &str| answered.iter().any(|it| it.name == id && it.monmap.epoch == 0);
    let is_current = |mon: &&&MonStatus| {
        let knows = |id: &str| mon.monmap.mons.iter().any(|it| it.name == id);
        // A mon clears its store before it synchronizes.
        let has_store = mon.monmap.epoch == epoch && mon.state != "synchronizing" && knows(&mon.name);
        has_store && !behind.contains(&mon.name.as_str()) && listed.iter().all(|id| knows(id) || never_joined(id))
    };
    answered.iter().filter(is_current).min_by_key(|it| std::cmp::Reverse(it.election_epoch)).map(|it| it.name.as_str())
}

/// Backs up every store, as the plugin gives up all but one, and makes the survivor the only monitor. Rook then adds new
/// monitors. No steps for a stretch cluster: the plugin does not know stretch mode, and the tiebreaker cannot lead.
pub(crate) fn steps(
    facts: &Facts<'_>,
    lost: &Lost<'_>,
    survivor: &str,
    precondition: &str,
) -> Result<Vec<Command>, Gap> {
    let cluster = facts.cluster()?;
    let spec = optional(facts.ceph_cluster())?.map(|it| &it.spec.all);
    let Some(spec) = spec.filter(|it| it["mon"]["stretchCluster"]["zones"].is_null()) else { return Ok(Vec::new()) };
    let ns = &cluster.ns;
    let of_running = |mon: &str| {
        let file = format!("mon-{mon}.tar.gz");
        let backup = format!(
            "(umask 077; kubectl -n {ns} exec deploy/rook-ceph-mon-{mon} -c mon -- tar -C /var/lib/ceph/mon -cz ceph-{mon} > {file})"
        );
        Command::changes(backup).backs_up_to(file).note("the backup contains all keys")
    };
    let others = lost.answered.iter().filter(|it| it.name != survivor && it.monmap.epoch > 0);
    let mut backups = Vec::from_iter(others.map(|it| of_running(&it.name)));

    let pvcs = facts.each(&lost.missing, |facts, id| facts.object::<Claim>(ns, &format!("rook-ceph-mon-{id}")));
    let (pvcs, (pods, assigned)) = both(pvcs, both(mons(facts), assigned_nodes(facts)))?;
    let uses_pvcs = spec["mon"].to_string().contains("volumeClaimTemplate");
    for id in &lost.missing {
        let pvc = pvcs.seen.iter().find(|(it, _)| *it == id).map(|(_, pvc)| *pvc);
        let node = node_of(id, &pods, &assigned);
        backups.extend(match pvc {
            Some(Some(pvc)) => Some(&pvc.spec.volume_name).filter(|it| !it.is_empty()).map(|it| retain(it)),
            None if uses_pvcs => Some(retain(&format!("<volume-of-mon-{id}>"))),
            // The plugin deletes nothing on a host, and this one cannot be reached.
            _ if node.is_some_and(|it| lost.gone.contains(it)) => None,
            _ => node.map(|node| on_host(spec["dataDirHostPath"].as_str().unwrap_or("/var/lib/rook"), id).on(node)),
        });
    }
    let restore = Command::destroys(plugin(cluster, &format!("mons restore-quorum {survivor}")));
    let rest = backups.into_iter().chain([restore.note("it needs the toolbox")]).map(Command::after_that);
    Ok([of_running(survivor).when(precondition)].into_iter().chain(rest).collect())
}

fn retain(volume: &str) -> Command {
    let patch = json!({"spec": {"persistentVolumeReclaimPolicy": "Retain"}});
    Command::from(Mutation::patch(Object::new("pv", "", volume), patch)).note("the restore deletes the PVC of this mon")
}

fn on_host(directory: &str, mon: &str) -> Command {
    let (directory, store) = (quoted(directory), quoted(&format!("mon-{mon}")));
    Command::changes(format!("(umask 077; tar -C {directory} -czf {store}.tar.gz {store})"))
        .needs(Platform::Rook)
        .note("the backup contains all keys")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mon(name: &str, state: &str, epoch: u64, election: u64) -> MonStatus {
        let monmap = json!({"epoch": epoch, "mons": [{"name": "a"}, {"name": "b"}, {"name": "c"}]});
        serde_json::from_value(json!({"name": name, "state": state, "election_epoch": election, "monmap": monmap}))
            .unwrap()
    }

    #[test]
    fn survivor_has_the_newest_store() {
        let [a, b, c] =
            [("a", 5, 40), ("b", 9, 30), ("c", 9, 31)].map(|(name, map, vote)| mon(name, "probing", map, vote));
        assert_eq!(newest(&[&a, &b, &c], &["a", "b", "c"], &[]), Some("c"));
        assert_eq!(newest(&[&a, &b, &c], &[], &["c"]), Some("b"));
    }

    #[test]
    fn empty_or_outdated_store_is_no_survivor() {
        let old = mon("a", "probing", 5, 40);
        assert_eq!(newest(&[&mon("a", "probing", 0, 0)], &[], &[]), None);
        assert_eq!(newest(&[&old, &mon("b", "synchronizing", 9, 50)], &[], &[]), None);
        assert_eq!(newest(&[&mon("d", "probing", 5, 40)], &[], &[]), None);
        assert_eq!(newest(&[&old], &[], &["a"]), None);
        // It has missed the failover of c to d, unless d has never joined.
        assert_eq!(newest(&[&old], &["a", "b", "d"], &[]), None);
        assert_eq!(newest(&[&old, &mon("d", "probing", 0, 0)], &["a", "b", "d"], &[]), Some("a"));
    }
}
