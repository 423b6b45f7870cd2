use std::collections::BTreeSet;

use super::restart_osds;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Text};
use crate::cluster::ceph::health::acting;
use crate::cluster::names::grouped;
use crate::cluster::osd::heartbeats::silences;
use crate::cluster::osd::osds::names;
use crate::cluster::osd::{OsdPods, by_osd};
use crate::facts::{Cluster, Facts, Gap, Settled, both};
use crate::findings::shared_ports;
use crate::lang::listed;
use crate::objects::ceph::HealthCheck;
use crate::shell::Command;
use crate::{say, time};

check! {
    /// # What it finds
    /// An OSD is up but does not answer its peers, so PGs are stuck peering.
    ///
    /// # What it looks at
    /// Placement groups that are stuck peering or activating although every OSD is up; then the logs of the OSDs that
    /// they share, for `heartbeat_check: no reply from`, which shows which OSD is not responding and on which network.
    ///
    /// # Why it matters
    /// The monitors consider an OSD up as long as too few others report it. So Ceph shows no OSD as down, and yet the
    /// data in these PGs cannot be read or written.
    ///
    /// # Confirm by hand
    /// `ceph pg <id> query`, and `kubectl -n <ns> logs deploy/rook-ceph-osd-<id> -c osd | grep 'no reply'`. From one
    /// OSD's pod, test the other's address as shown in that line.
    ///
    /// # Fix
    /// Fix the path between the nodes that cannot reach each other: interface, cable, switch port, routes, MTU,
    /// firewall. If only one node is unreachable, check what changed there: a reboot, a different kernel.
    ///
    /// # References
    /// Ceph: "Troubleshooting PGs", "Monitor/OSD Interaction", "Network Performance Checks".
    "OSD017" "osd-unheard" Osd,
    needs: [CephHealth, CephStatus, OsdPods, Logs, OsdDump, Nodes],
    breaks: OsdHeard,
}

/// Logs that are read: of the OSDs that most of these groups share.
const READ: usize = 4;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (health, status) = both(facts.ceph_health(), facts.ceph_status())?;
    let stuck = health.checks.get("PG_AVAILABILITY").map(sharers).unwrap_or_default();
    if stuck.is_empty() || status.osdmap.num_up_osds < status.osdmap.num_osds {
        return Ok(Answered::passed());
    }
    let osds = by_osd(facts.osd_pods()?);
    let rows = stuck.iter().filter_map(|id| osds.get(id)?.rows.first()).take(READ);
    let logs = facts.each(rows, |facts, row| facts.log(&row.ns, &row.name, "osd"))?;
    let all = logs.seen.iter().flat_map(|(row, log)| silences(row, log));
    // An OSD repeats it every second.
    let recent = all.filter(|(_, it)| !time::older(facts, it.at, time::RECOVERY));
    let silent = grouped(recent.map(|said| (said.0.osd, said)));
    if silent.is_empty() {
        return Ok(Answered::passed().blind(logs.blind));
    }
    let node = |id: &i64| osds.get(id).and_then(OsdPods::node);
    // The OSD most peers cannot reach; both sides, if mutual.
    let most = silent.values().map(Vec::len).max().unwrap_or_default();
    let unheard: Vec<i64> = silent.iter().filter(|(_, by)| by.len() == most).map(|(id, _)| *id).collect();
    let nodes: BTreeSet<&str> = unheard.iter().filter_map(node).collect();
    let all = || unheard.iter().filter_map(|id| silent.get(id)).flatten();
    let only_back = all().all(|(silence, _)| silence.only_back);
    let network = if only_back { say!("cluster network") } else { say!("storage network") };
    let who = names(unheard.iter().copied());
    let summary = say!(
        "other OSDs get no response from {} on {} ({}), although Ceph reports all as up: placement groups cannot become active",
        who,
        listed(nodes.iter().copied()),
        network
    );
    let odd = match nodes.iter().next() {
        Some(node) if nodes.len() == 1 => odd_kernel(facts, node, &osds.values().filter_map(OsdPods::node).collect())?,
        _ => None,
    };
    let remedy = remedy(facts.cluster()?, &unheard, &nodes, odd.as_ref());
    let finding = Finding::critical(ObjectRef::cluster(facts.cluster()?), summary, remedy)
        .inferred()
        .at(unheard.iter().map(|id| Place::daemon("osd", id)))
        .at(nodes.iter().map(|node| Place::node(*node)))
        .evidence(odd.map(|odd| odd.evidence))
        .evidence(all().map(|(_, evidence)| evidence.clone()).take(4));
    Ok(Answered::judged(vec![shared_ports::explain(facts, finding)?]).blind(logs.blind))
}

/// The OSDs of groups that are stuck on their way to be active, those that most share first.
fn sharers(code: &HealthCheck) -> Vec<i64> {
    let on_the_way = |text: &&str| text.contains("stuck") && (text.contains("peering") || text.contains("activating"));
    let groups = grouped(code.details().filter(on_the_way).flat_map(|text| acting(text).map(move |osd| (osd, text))));
    let mut osds: Vec<i64> = groups.keys().copied().collect();
    osds.sort_by_key(|osd| std::cmp::Reverse(groups[osd].len()));
    osds
}

/// A kernel that the node runs and the others do not.
struct Odd {
    here: String,
    elsewhere: String,
    evidence: Evidence,
}

fn odd_kernel(facts: &Facts<'_>, node: &str, with_osds: &BTreeSet<&str>) -> Result<Option<Odd>, Gap> {
    let rows = facts.nodes().settled()?.unwrap_or_default().iter().filter(|row| with_osds.contains(row.name.as_str()));
    let kernels = rows.map(|row| (row.name == node, shared_ports::release(row)));
    let (here, others): (BTreeSet<_>, BTreeSet<_>) = kernels.partition(|(is_here, _)| *is_here);
    let (Some((_, here)), [(_, elsewhere)]) = (here.first(), &Vec::from_iter(others)[..]) else { return Ok(None) };
    let evidence = Evidence::field(&ObjectRef::node(node), "status.nodeInfo.kernelVersion", here);
    Ok((here != elsewhere).then(|| Odd { here: (*here).to_owned(), elsewhere: (*elsewhere).to_owned(), evidence }))
}

fn remedy(cluster: &Cluster, osds: &[i64], nodes: &BTreeSet<&str>, odd: Option<&Odd>) -> Remedy {
    let restart = |remedy: Remedy| match osds {
        [osd] if odd.is_none() => remedy.step(restart_osds(cluster, [*osd]).when("if the network is healthy")),
        [osd] => remedy.step(restart_osds(cluster, [*osd])),
        _ => remedy,
    };
    let names: Text = say!("{}", listed(nodes.iter().copied()));
    match odd {
        Some(Odd { here, elsewhere, .. }) => restart(Remedy::proved(say!(
            "restart the OSD once. If it still does not respond, the node is at fault: only {} runs kernel {}, the others run {}. Boot its previous kernel and hold updates until a newer one is known to work. Before a reboot, check that Ceph can spare the node, and drain it",
            names,
            here,
            elsewhere
        ))),
        None if nodes.len() > 1 => Remedy::proved(say!(
            "fix the network between {}: check the interface, cable, switch port, routes, MTU and firewall on each; do not restart any OSD or mark any as lost. The placement groups become active on their own",
            names
        ))
        .steps(nodes.iter().map(|node| Command::reads("ip -s link").on(*node).note("state, MTU, errors and drops"))),
        None => restart(Remedy::proved(say!(
            "fix the network on {}: check its interface, cable, switch port, routes, MTU and firewall; if they are fine, restart the OSD once",
            names
        ))),
    }
}
