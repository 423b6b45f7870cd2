use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;

use super::networks;
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::ceph::health::raised;
use crate::cluster::osd::nodes_by_osd;
use crate::cluster::osd::osds::names;
use crate::cure::commands::{ceph_shell, cluster_object};
use crate::facts::{Facts, Gap, Settled, both, known};
use crate::operation::CephChange;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// Heartbeats between OSDs are slow on the public or cluster network.
    ///
    /// # What it looks at
    /// The health codes OSD_SLOW_PING_TIME_FRONT (public network) and OSD_SLOW_PING_TIME_BACK (cluster network)
    /// and the pairs of OSDs in their details: which OSDs, which node, which network.
    ///
    /// # Why it matters
    /// Heartbeats that take a second delay every write, and slightly slower ones take OSDs down. One node in every pair
    /// points to that node's interface, cable or bond; only one network points to that network; pairs all over the
    /// cluster point to a switch, the MTU or load. Ceph keeps 1, 5 and 15 minute averages and reports the worst, so the
    /// code persists for up to fifteen minutes after the cause is gone; if every pair is "possibly improving" it is
    /// informational. An OSD that merely hung leaves the same trace.
    ///
    /// # Confirm by hand
    /// `ceph health detail`; on the active mgr `ceph daemon mgr.<id> dump_osd_network`; between two hosts
    /// `ping -M do -s 8972 <storage address>` where jumbo frames are used.
    ///
    /// # Fix
    /// Fix the node or network fault. Do not raise `mon_warn_on_slow_ping_time`.
    ///
    /// # References
    /// Ceph: health codes OSD_SLOW_PING_TIME_*, "Network Performance Checks".
    "OSD009" "osd-slow-heartbeat" Osd,
    needs: [Discovery, CephClusters, CephHealth, OsdPods],
    shows: Heartbeats,
}

const FRONT: &str = "OSD_SLOW_PING_TIME_FRONT";

/// `Slow OSD heartbeats on back from osd.3 [] to osd.5 [] (down) 21408.117 msec possibly improving`
struct Pair<'t> {
    from: i64,
    to: i64,
    text: &'t str,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (health, pods) = both(facts.ceph_health(), facts.osd_pods().settled())?;
    let raised = raised(health, &[FRONT, "OSD_SLOW_PING_TIME_BACK"]);
    if raised.is_empty() {
        return Ok(Answered::passed());
    }
    let mut gaps = Vec::new();
    let rows = known(pods, &mut gaps).unwrap_or_default();
    let nodes = nodes_by_osd(rows);
    let pairs: Vec<Pair<'_>> = raised.iter().flat_map(|(_, code)| code.details()).filter_map(pair).collect();
    let osds = suspects(&pairs);
    let node = common_node(&pairs, &nodes);
    let context = raised.iter().all(|(_, code)| code.muted)
        || (!pairs.is_empty() && pairs.iter().all(|pair| pair.text.contains("possibly improving")));
    let severity = if context { Severity::Info } else { Severity::Warning };
    let where_to = match node {
        Some(node) => say!("node {}", node),
        None if osds.is_empty() => say!("the OSDs"),
        None => say!("{}", names(osds.iter().copied())),
    };
    let roles: Vec<&str> = raised.iter().map(|(code, _)| if *code == FRONT { "public" } else { "cluster" }).collect();
    let over = match roles.as_slice() {
        ["public"] => say!("the public network (front)"),
        ["cluster"] => say!("the cluster network (back)"),
        _ => say!("both networks (front and back)"),
    };
    let summary = say!("heartbeats over {} to {} are slow", over, where_to);
    let remedy = say!("find what is slowing down {} to {}", over, where_to);
    // One thread of the OSD waits for the other's answers.
    let remedy = if roles.len() > 1 { say!("{}; a slow cluster network alone can slow both", remedy) } else { remedy };
    let remedy = Remedy::guided(say!(
        "{}. Check the links on these nodes: rising error or drop counters mean a faulty cable, port or driver; otherwise the link is saturated, or its MTU differs from the others",
        remedy
    ));
    let hosts: BTreeSet<&str> =
        osds.iter().filter_map(|osd| nodes.get(osd).copied()).filter(|_| node.is_none()).chain(node).collect();
    let remedy = remedy.steps(hosts.iter().take(4).map(|host| Command::reads("ip -s link").on(*host)));
    let remedy = if roles.contains(&"cluster") { without_cluster_network(facts, remedy)? } else { remedy };
    let finding = Finding::new(severity, ObjectRef::cluster(facts.cluster()?), summary, remedy)
        .at(osds.iter().map(|id| Place::daemon("osd", id)))
        .at(node.map(Place::node))
        .at(networks(facts, &roles)?)
        .evidence(raised.iter().map(|(_, code)| Evidence::ceph("health detail", &code.summary.message)))
        .evidence(pairs.iter().take(4).map(|pair| Evidence::ceph("health detail", pair.text)));
    Ok(Answered::judged(vec![finding]).blind(gaps))
}

/// On the host network the OSDs can give a second network up one by one, as each host stays on both.
fn without_cluster_network(facts: &Facts<'_>, remedy: Remedy) -> Result<Remedy, Gap> {
    let Ok(object) = facts.ceph_cluster().settled()? else { return Ok(remedy) };
    let (cluster, network) = (facts.cluster()?, &object.spec.network);
    let ranges = network.address_ranges.get("cluster").filter(|ranges| !ranges.is_empty());
    let is_apart = |ranges: &&Vec<String>| network.is_host() && network.address_ranges.get("public") != Some(*ranges);
    let Some(ranges) = ranges.filter(is_apart) else { return Ok(remedy) };
    let summary = remedy.summary.clone().then_interrupting(
        say!("changing the network restarts every OSD, and the public network then carries all traffic"),
        say!("If the cluster network ({}) stays unreliable, remove it from addressRanges and restart the OSDs one at a time. Restart each only when all PGs are active+clean", ranges.join(", ")),
    );
    let remove = Command::of([
        Mutation::patch(cluster_object(cluster), json!({"spec": {"network": {"addressRanges": {"cluster": null}}}})),
        Mutation::Ceph(CephChange::Config { section: "global".into(), name: "cluster_network".into(), value: None }),
    ]);
    let restart = Command::from(Mutation::Restart(Object::deployment(&cluster.ns, "rook-ceph-osd-<id>")));
    Ok(Remedy { summary, ..remedy }
        .step(remove.in_shell(ceph_shell(cluster)).when("to do without the cluster network"))
        .step(restart.next_when("then with the id of each OSD, one by one and with all PGs clean")))
}

fn pair(text: &str) -> Option<Pair<'_>> {
    let osd = |word: &str| {
        let rest = text.split(word).nth(1)?;
        rest.split_whitespace().next()?.parse().ok()
    };
    Some(Pair { from: osd(" from osd.")?, to: osd(" to osd.")?, text })
}

/// The fewest OSDs that every pair has one of, greedily: what most pairs share comes first.
fn suspects(pairs: &[Pair<'_>]) -> BTreeSet<i64> {
    let mut left: Vec<&Pair<'_>> = pairs.iter().collect();
    let mut found = BTreeSet::new();
    while !left.is_empty() {
        let mut counts: BTreeMap<i64, usize> = BTreeMap::new();
        for pair in &left {
            // The far end counts a little more: it is the one that was slow to answer.
            *counts.entry(pair.to).or_default() += 3;
            *counts.entry(pair.from).or_default() += 2;
        }
        let Some((&worst, _)) = counts.iter().max_by_key(|(_, count)| **count) else { break };
        found.insert(worst);
        left.retain(|pair| pair.to != worst && pair.from != worst);
    }
    found
}

/// The one node that every pair touches, if the pairs are more than one and the nodes are known.
fn common_node<'n>(pairs: &[Pair<'_>], nodes: &BTreeMap<i64, &'n str>) -> Option<&'n str> {
    let ends = |pair: &Pair<'_>| -> BTreeSet<&'n str> {
        [pair.from, pair.to].iter().filter_map(|osd| nodes.get(osd).copied()).collect()
    };
    let mut all = pairs.iter().map(ends);
    let first = all.next()?;
    let common = all.fold(first, |common, ends| common.intersection(&ends).copied().collect());
    let mut common = common.into_iter();
    common.next().filter(|_| common.next().is_none())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_end_that_most_pairs_share_is_suspected() {
        let texts = [
            "Slow OSD heartbeats on back from osd.3 [] to osd.5 [] (down) 21408.117 msec",
            "Slow OSD heartbeats on back from osd.0 [] to osd.5 [] (down) 19377.902 msec",
            "Slow OSD heartbeats on back from osd.2 [] to osd.1 [] 14119.006 msec possibly improving",
        ];
        let pairs: Vec<_> = texts.iter().filter_map(|text| pair(text)).collect();
        assert_eq!(suspects(&pairs), BTreeSet::from([1, 5]));
        let nodes = BTreeMap::from([(0, "w1"), (3, "w1"), (5, "w3"), (2, "w3"), (1, "w2")]);
        assert_eq!(common_node(&pairs, &nodes), Some("w3"));
        assert_eq!(common_node(&pairs, &BTreeMap::from([(5, "w3")])), None);
    }
}
