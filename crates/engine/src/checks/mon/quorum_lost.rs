use std::collections::BTreeSet;

use crate::activity::recovering;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::mon::{Lost, Quorum, assigned_nodes, daemon, list, majority, mons, node_of, own, quorum};
use crate::cure::restore;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap};
use crate::objects::ceph::MonStatus;
use crate::shell::Command;
use crate::{say, time};

check! {
    /// # What it finds
    /// The mons cannot form a quorum, so Ceph commands and I/O hang.
    ///
    /// # What it looks at
    /// Whether more than half of the monitors in the monmap form a quorum: `ceph status` responds only if they do. If
    /// it does not respond, each running monitor is queried on its admin socket (`mon_status`), which needs no quorum;
    /// pod and node status show which of the others cannot respond. A forbidden exec proves nothing: if no socket
    /// responded, the result is unknown.
    ///
    /// # Why it matters
    /// Without a quorum every Ceph command hangs, no client gets a map, and I/O stops. Rook cannot fail a monitor over
    /// either, as that is itself a change to the monmap.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get pods -l app=rook-ceph-mon -o wide`, then in each running one
    /// `ceph --admin-daemon /run/ceph/ceph-mon.<id>.asok mon_status`: `state` probing or electing, an empty
    /// `quorum`, and `monmap.mons` for how many count.
    ///
    /// # Fix
    /// Bring the missing monitors back with their data; the quorum then forms on its own and nothing is lost. Restoring
    /// the quorum makes one monitor the only one and destroys what the others hold. Across a network partition, the
    /// missing side may hold the majority and be serving; two old monitors that boot again form the old quorum. So use
    /// the rook-ceph plugin's `mons restore-quorum` only if they are lost for good, and only after each of their nodes
    /// is confirmed to be powered off.
    ///
    /// # References
    /// Rook: Troubleshooting/disaster-recovery, "Restoring Mon Quorum"; Ceph: rados/troubleshooting-mon.
    "MON001" "quorum-lost" Mon,
    needs: [Discovery, CephClusters, CephStatus, MonPods, MonSockets, Nodes, Objects],
    shows: Quorum,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    own(facts)?;
    match quorum(facts)? {
        Quorum::Holds { .. } => Ok(Answered::passed()),
        Quorum::Lost(lost) if elects_new_mon(facts, &lost)? => {
            Ok(Answered::judged(vec![recovering(finding(facts, &lost)?)]))
        }
        Quorum::Lost(lost) => Ok(Answered::judged(vec![finding(facts, &lost)?])),
        Quorum::Open(gaps) => Ok(Answered::passed().blind(gaps)),
    }
}

/// A mon that is added to the monmap starts an election, which waits some seconds for it.
fn elects_new_mon(facts: &Facts<'_>, lost: &Lost<'_>) -> Result<bool, Gap> {
    let electing = lost.answered.iter().filter(|it| it.state == "electing").count();
    let is_new = |it: &PodRow| it.restarts == 0 && it.has_started_within(time::FIRST_RETRIES);
    Ok(electing >= majority(lost.map.len()) && facts.mon_pods()?.iter().any(is_new))
}

fn finding<'s>(facts: &Facts<'s>, lost: &Lost<'s>) -> Result<Finding, Gap> {
    let cluster = facts.cluster()?;
    let (pods, assigned) = (mons(facts)?, assigned_nodes(facts)?);

    let nodes: Vec<(&str, &str)> =
        lost.missing.iter().filter_map(|id| Some((*id, node_of(id, &pods, &assigned)?))).collect();
    let needed = majority(lost.map.len());

    let missing = match lost.missing.as_slice() {
        [] => say!("none"),
        missing => say!("{}", list(missing.iter().copied())),
    };
    let summary = say!(
        "no quorum: {} of {} monitors respond ({}), {} are needed; missing: {}",
        lost.answered.len(),
        lost.map.len(),
        lost.states(),
        needed,
        missing
    );
    let sockets = lost
        .answered
        .iter()
        .map(|status| Evidence::socket(&format!("mon.{}", status.name), "mon_status", state(status)));
    let unheard = pods.iter().filter(|mon| lost.missing.contains(&mon.id));
    let survivor = restore::survivor(facts, lost)?;
    let restore = survivor
        .map_or(Ok(Vec::new()), |it| restore::steps(facts, lost, it, "only if they are powered off for good"))?;
    Ok(Finding::critical(ObjectRef::cluster(cluster), summary, remedy(lost, &nodes, survivor, restore))
        .at(lost.map.iter().map(|id| daemon(id)).chain(nodes.iter().map(|(_, node)| Place::node(*node))))
        .evidence(sockets)
        .evidence(unheard.map(|mon| Evidence::pod_row(mon.pod, &cluster.ns)))
        .evidence([Evidence::unknown(&lost.asked)]))
}

fn state(status: &MonStatus) -> String {
    let map = &status.monmap;
    format!("state {}, quorum {:?}, monmap of {} (epoch {})", status.state, status.quorum, map.mons.len(), map.epoch)
}

/// A monitor on an unreachable node is not proven dead; report that before any destructive step.
fn remedy(lost: &Lost<'_>, nodes: &[(&str, &str)], survivor: Option<&str>, restore: Vec<Command>) -> Remedy {
    let needed = majority(lost.map.len());
    let far: Vec<&str> = nodes.iter().map(|(_, node)| *node).filter(|node| lost.gone.contains(node)).collect();
    if far.is_empty() {
        let whom = match lost.missing.as_slice() {
            [] => say!("the network between the monitors"),
            missing => say!("{}", list(missing.iter().copied())),
        };
        return Remedy::advice(say!(
            "bring {} back and check again in two minutes: as soon as {} monitors can reach each other, quorum forms on its own, then mgr, OSDs, PGs, MDS and consumers follow; no monitor is lost, so do not restore quorum manually, delete a monitor or change the monmap",
            whom,
            needed
        ));
    }
    let names = far.iter().copied().collect::<BTreeSet<_>>().into_iter().collect::<Vec<_>>().join(" ");
    let serving = if far.len() >= needed {
        say!("the unreachable side has the majority of the monitors: they may be in quorum and serving there")
    } else {
        say!("unreachable monitors are not confirmed dead")
    };
    let Some(survivor) = survivor.filter(|_| !restore.is_empty()) else {
        return Remedy::advice(say!(
            "bring {} back (power, console): the monitors return with their disks and nothing is lost; {}. The rook-ceph plugin cannot restore the quorum of a stretch cluster, or without a running monitor whose store is current",
            names,
            serving
        ));
    };
    let back = say!(
        "first bring {} back (power, console): the monitors return with their disks and nothing is lost; {}",
        names,
        serving
    );
    Remedy::guided(back.then_losing(
        say!("restoring the quorum destroys the other monitors' data, so back up mon.{}'s data directory first", survivor),
        say!("Only if they can never come back: check that {} is powered off and never let it boot again with its old data directory, and only then run the rook-ceph plugin's `mons restore-quorum {}`. Never do both", names, survivor),
    ))
    .steps(restore)
}
