//! The mons and their quorum.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{ObjectRef, Place};
use crate::cluster::names::grouped;
use crate::facts::tables::PodRow;
use crate::facts::{CephCommand, Cluster, Fact, Facts, Gap, MonPod, Settled, Unknown, Why, kinds};
use crate::objects::ceph::{Mon as MapMon, MonStatus};
use crate::objects::kube::{ConfigMap, Deployment, PodSpec};
use crate::objects::rook::CephCluster;
pub use crate::products::rook::MON_ENDPOINTS as ENDPOINTS;
use crate::time;
use crate::time::older;

/// Name prefix of all monitor Deployments.
pub(crate) const PREFIX: &str = "rook-ceph-mon-";

/// Why the checks of monitors do not apply to an external cluster.
pub(crate) const EXTERNAL: &str = "the monitors of an external cluster live elsewhere";

/// The cluster, if its monitors run here: to any other the checks of this area do not apply.
pub(crate) fn own<'s>(facts: &Facts<'s>) -> Result<&'s Cluster, Gap> {
    Some(facts.cluster()?).filter(|it| !it.external).ok_or_else(|| Gap::NotOffered(EXTERNAL.into()))
}

/// A monitor that has pods here.
#[derive(Clone)]
pub struct Mon<'s> {
    pub id: &'s str,
    /// The pod that counts: not one that was replaced, if there is another.
    pub pod: &'s PodRow,
    /// Where one of its pods is or was; none if none was ever placed.
    pub node: Option<&'s str>,
}

impl Mon<'_> {
    pub fn runs(&self) -> bool {
        self.pod.status == "Running"
    }
}

/// The monitors by id. Canaries (`a-canary`) are Rook's probes for a place and maintenance pods
/// (`a-maintenance`) only sleep: neither is a monitor.
pub fn mons<'s>(facts: &Facts<'s>) -> Result<Vec<Mon<'s>>, Gap> {
    let rows = facts.mon_pods()?.iter();
    let pods = grouped(rows.filter_map(|row| Some((row.daemon_id(PREFIX).filter(|id| !id.contains('-'))?, row))));
    let mon = |(id, mut pods): (&'s str, Vec<&'s PodRow>)| {
        pods.sort_by_key(|pod| pod.is_replaced());
        let node = pods.iter().map(|pod| pod.node.as_str()).find(|node| !node.is_empty());
        Some(Mon { id, pod: pods.first()?, node })
    };
    Ok(pods.into_iter().filter_map(mon).collect())
}

/// A monitor as a place and as the object that Rook keeps for it.
pub(crate) fn daemon(id: &str) -> Place {
    Place::daemon("mon", id)
}

pub(crate) fn places(id: &str, node: Option<&str>) -> impl Iterator<Item = Place> + use<> {
    [daemon(id)].into_iter().chain(node.map(Place::node))
}

pub(crate) fn deployment(ns: &str, id: &str) -> ObjectRef {
    ObjectRef::new(kinds::DEPLOYMENT, ns, &format!("{PREFIX}{id}"))
}

/// Rook's Deployments of monitors by id, without canaries and maintenance.
pub(crate) fn by_id(deployments: &[Deployment]) -> BTreeMap<&str, &Deployment> {
    let named = deployments.iter().filter_map(|it| Some((it.metadata.name.strip_prefix(PREFIX)?, it)));
    named.filter(|(id, _)| !id.contains('-')).collect()
}

/// The word of a monitor's command line behind this flag.
pub(crate) fn flag<'p>(pod: &'p PodSpec, flag: &str) -> Option<&'p str> {
    pod.containers.iter().find(|container| container.name == "mon")?.flag(flag)
}

/// Whether a monitor was added a moment ago: until it has joined and the old one is gone, lists differ.
pub(crate) fn failing_over(facts: &Facts<'_>, deployments: &BTreeMap<&str, &Deployment>) -> bool {
    deployments.values().any(|it| is_new(facts, it))
}

/// Whether this monitor may still be joining.
pub(crate) fn is_new(facts: &Facts<'_>, deployment: &Deployment) -> bool {
    !older(facts, deployment.metadata.creation_timestamp, time::MON_FAILOVER)
}

/// Whether this cluster ever had a quorum: only then could Rook write down its fsid and the daemons' versions.
pub(crate) fn existed(cluster: &CephCluster) -> bool {
    let ceph = &cluster.status.ceph;
    !ceph.fsid.is_empty() || !ceph.versions.is_empty()
}

pub(crate) fn wanted_count(cluster: &CephCluster) -> usize {
    if cluster.spec.mon.count == 0 { 3 } else { cluster.spec.mon.count }
}

/// Quorum size for this many monitors.
pub(crate) fn majority(mons: usize) -> usize {
    mons / 2 + 1
}

/// The known quorum state.
pub(crate) enum Quorum<'s> {
    /// Ceph answers, which it does only with a quorum; or a monitor that is a member says so.
    Holds { inside: Vec<&'s str>, mons: usize, map: Option<&'s [MapMon]> },
    /// Too few of the monmap can be members.
    Lost(Box<Lost<'s>>),
    /// Ceph does not answer, and what would decide was not seen.
    Open(Vec<Unknown>),
}

/// A quorum that is lost: who counts, who answers, and who does not.
pub(crate) struct Lost<'s> {
    /// The newest map a monitor reported.
    pub monmap: &'s [MapMon],
    pub map: Vec<&'s str>,
    pub answered: Vec<&'s MonStatus>,
    pub missing: Vec<&'s str>,
    /// Nodes that are not Ready.
    pub gone: BTreeSet<&'s str>,
    /// Why Ceph did not answer.
    pub asked: Unknown,
}

impl Lost<'_> {
    /// `mon.a probing, mon.c electing`
    pub(crate) fn states(&self) -> String {
        self.answered.iter().map(|it| format!("mon.{} {}", it.name, it.state)).collect::<Vec<_>>().join(", ")
    }
}

/// Asks Ceph, and if it does not answer, each running monitor's own socket, which answers without a quorum.
pub(crate) fn quorum<'s>(facts: &Facts<'s>) -> Result<Quorum<'s>, Gap> {
    let asked = match facts.ceph_status().settled()? {
        Ok(status) if !status.quorum_names.is_empty() => {
            let inside = status.quorum_names.iter().map(String::as_str).collect();
            return Ok(Quorum::Holds { inside, mons: status.monmap.num_mons, map: None });
        }
        // An answer that names no monitor leaves the question open.
        Ok(_) => Unknown {
            fact: Fact::Ceph { ns: facts.cluster()?.ns.clone(), command: CephCommand::Status },
            why: Why::Malformed("it names no monitor in quorum".into()),
        },
        Err(unknown) => unknown,
    };
    let mons = mons(facts)?;
    let running = mons.iter().filter(|mon| mon.runs()).map(|mon| MonPod { id: mon.id, pod: &mon.pod.name });
    let sockets = facts.each(running, |facts, mon| facts.mon_socket(mon))?;
    let answered: Vec<&MonStatus> = sockets.seen.into_iter().map(|(_, status)| status).collect();
    if let Some(status) = answered.iter().find(|status| is_member(status)) {
        let map = &status.monmap.mons;
        let inside = map.iter().filter(|mon| status.quorum.contains(&mon.rank)).map(|mon| mon.name.as_str());
        return Ok(Quorum::Holds { inside: inside.collect(), mons: map.len(), map: Some(map) });
    }
    let gone = gone_nodes(facts)?;
    Ok(match lost(&mons, answered, gone, asked.clone()) {
        Some(lost) => Quorum::Lost(Box::new(lost)),
        None => Quorum::Open(sockets.blind.into_iter().chain([asked]).collect()),
    })
}

/// Those of the monmap that a quorum which holds is without.
pub(crate) fn outside<'s>(facts: &Facts<'s>, quorum: &Quorum<'s>) -> Result<Vec<&'s str>, Gap> {
    let Quorum::Holds { inside, mons, map } = quorum else { return Ok(Vec::new()) };
    if inside.len() >= *mons {
        return Ok(Vec::new());
    }
    let map = match map {
        Some(map) => *map,
        None => facts.quorum_status()?.monmap.mons.as_slice(),
    };
    Ok(map.iter().map(|mon| mon.name.as_str()).filter(|id| !inside.contains(id)).collect())
}

/// Counts possible members: monitors that run on a reachable node and did not respond. Epoch 0 is a monitor's initial map:
/// it never had a quorum and cannot report a lost one. But if all monitors in that map had enough time and report this,
/// there never was one.
pub(crate) fn lost<'s>(
    mons: &[Mon<'s>],
    answered: Vec<&'s MonStatus>,
    gone: BTreeSet<&'s str>,
    asked: Unknown,
) -> Option<Lost<'s>> {
    let newest = answered.iter().map(|status| &status.monmap).max_by_key(|map| map.epoch)?;
    let map: Vec<&str> = newest.mons.iter().map(|mon| mon.name.as_str()).collect();
    let silent = |id: &&str| answered.iter().all(|status| status.name != **id);
    let missing: Vec<&str> = map.iter().copied().filter(silent).collect();
    let in_sight = |mon: &&Mon<'_>| mon.runs() && !mon.node.is_some_and(|node| gone.contains(node));
    let may_serve = mons.iter().filter(in_sight).filter(|mon| missing.contains(&mon.id)).count();
    let never_met = missing.is_empty() && mons.iter().all(|mon| !mon.pod.is_new());
    let decided = (newest.epoch > 0 || never_met) && may_serve < majority(map.len());
    decided.then_some(Lost { monmap: &newest.mons, map, answered, missing, gone, asked })
}

/// Nodes that are not Ready. If nodes cannot be read none is called gone, and the question stays open.
pub(crate) fn gone_nodes<'s>(facts: &Facts<'s>) -> Result<BTreeSet<&'s str>, Gap> {
    let Ok(nodes) = facts.nodes().settled()? else { return Ok(BTreeSet::new()) };
    Ok(nodes.iter().filter(|node| !node.is_ready()).map(|node| node.name.as_str()).collect())
}

/// Whether this monitor counts itself among a majority of its map.
pub(crate) fn is_member(status: &MonStatus) -> bool {
    let needed = majority(status.monmap.mons.len());
    matches!(status.state.as_str(), "leader" | "peon") && status.quorum.len() >= needed
}

/// The nodes that Rook assigned its monitors to; empty for those that the scheduler places. Only for places in
/// findings: an unreadable map costs a link, never a finding.
pub(crate) fn assigned_nodes(facts: &Facts<'_>) -> Result<BTreeMap<String, String>, Gap> {
    let map = facts.object::<ConfigMap>(&facts.cluster()?.ns, ENDPOINTS).settled()?.unwrap_or_default();
    Ok(map.and_then(|map| map.data.get("mapping")).map(|text| assigned(text)).unwrap_or_default())
}

/// Where a monitor is or was, or else belongs.
pub(crate) fn node_of<'s>(id: &str, mons: &[Mon<'s>], assigned: &'s BTreeMap<String, String>) -> Option<&'s str> {
    mons.iter().find(|mon| mon.id == id).and_then(|mon| mon.node).or_else(|| assigned.get(id).map(String::as_str))
}

pub(crate) fn assigned(mapping: &str) -> BTreeMap<String, String> {
    let Ok(mapping) = serde_json::from_str::<serde_json::Value>(mapping) else { return BTreeMap::new() };
    let nodes = mapping.get("node").and_then(serde_json::Value::as_object);
    let name = |(id, node): (&String, &serde_json::Value)| Some((id.clone(), node.get("Name")?.as_str()?.to_owned()));
    nodes.map(|nodes| nodes.iter().filter_map(name).collect()).unwrap_or_default()
}

/// `mon.a, mon.c`
pub(crate) fn list<'i>(ids: impl IntoIterator<Item = &'i str>) -> String {
    ids.into_iter().map(|id| format!("mon.{id}")).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_majority_is_more_than_half() {
        assert_eq!([1, 2, 3, 4, 5].map(majority), [1, 2, 2, 3, 3]);
    }

    #[test]
    fn a_monitor_without_a_node_is_not_assigned() {
        let nodes = assigned(r#"{"node":{"a":{"Name":"w1","Hostname":"w1"},"b":null}}"#);
        assert_eq!(nodes.into_iter().collect::<Vec<_>>(), [("a".to_owned(), "w1".to_owned())]);
        assert!(assigned("{").is_empty());
    }
}
