mod slow_mons;
mod slow_osds;

use self::slow_mons::slow_mons;
use self::slow_osds::slow_osds;
use crate::action::{Mutation, Object};
use crate::activity::Replaced;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::ceph::gateway_logs;
use crate::cluster::ceph::health::daemons;
use crate::cluster::csi::node_mounts;
use crate::facts::query::MountState;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, Why, both, known, optional};
use crate::findings::inspections;
use crate::reads::{failures, has_failed, if_offered};
use crate::say;
use crate::shell::Command;
use crate::state::State;

check! {
    /// # What it finds
    /// An OSD, mon or MDS is frozen, or a mon or an OSD is slow.
    ///
    /// # What it looks at
    /// Only when I/O or an S3 request hangs, ops are slow, or Ceph misses a daemon whose pod runs: whether the admin sockets of up to eight OSDs, mons
    /// and MDSs each answer within three seconds. While clients write: each OSD's commit latency against the median of its device class. One
    /// that takes 100 ms and ten times as long is sampled again, with its load, its CPU throttling and its heartbeats. Always: whether a
    /// mon keeps `mon_status` waiting for two seconds, and how long a write to its store then takes.
    ///
    /// # Why it matters
    /// A frozen process keeps its ports open and its pod Ready, so it looks like a network fault. One slow OSD slows most volumes.
    ///
    /// # Confirm by hand
    /// `ceph osd perf`, and in the pod `ceph daemon <name> version`.
    ///
    /// # Fix
    /// Delete the pod of a frozen daemon. Check the disk and the CPU limit of a slow mon or OSD.
    ///
    /// # References
    /// Ceph: "Troubleshooting OSDs", OSDs are slow or unresponsive.
    "NODE020" "daemon-unresponsive" Node,
    needs: [Nodes, MonPods, OsdPods, MdsPods, CephStatus],
    breaks: PodLives,
}

const SAMPLE: usize = 8;

/// Health codes that a daemon which hangs can cause.
const CODES: [&str; 4] = ["SLOW_OPS", "PG_AVAILABILITY", "MDS_SLOW_METADATA_IO", "MDS_SLOW_REQUEST"];

/// The daemons that the symptoms name; `None` without a symptom.
fn suspects(facts: &Facts<'_>) -> Result<Option<Vec<String>>, Gap> {
    let clients =
        both(optional(node_mounts::sample(&facts.fresh())), optional(gateway_logs::has_slow_request(&facts.fresh())));
    let ((status, (nodes, is_s3_slow)), (osds, mons)) =
        both(both(facts.ceph_status().settled(), clients), both(facts.osd_pods(), facts.mon_pods()))?;
    let status = match status {
        Err(unknown) if unknown.why == Why::Timeout => return Ok(Some(Vec::new())),
        status => status.map_err(Gap::Unknown)?,
    };
    let hung: Vec<_> =
        nodes.into_iter().flat_map(|it| it.seen).flat_map(|(_, all)| all).filter(|it| node_mounts::hangs(it)).collect();
    let raised: Vec<_> = CODES.iter().filter_map(|code| status.health.raised(code)).collect();
    let ready = |rows: &[PodRow]| rows.iter().filter(|row| row.is_well()).count();
    let is_missed = ready(osds) > status.osdmap.num_up_osds as usize || ready(mons) > status.quorum.len();
    let is_laggy = status.pgmap.pgs_by_state.iter().any(|it| it.state_name.contains("laggy"));
    if hung.is_empty() && raised.is_empty() && !is_missed && !is_laggy && is_s3_slow != Some(true) {
        return Ok(None);
    }
    let down = optional(facts.fresh().osd_tree())?
        .into_iter()
        .flat_map(|it| it.osds())
        .filter(|it| it.is_down())
        .map(|it| it.name.clone());
    let awaited = hung
        .iter()
        .filter_map(|it| if let MountState::WaitsForOsd(id) = it.state { Some(format!("osd.{id}")) } else { None });
    let named = raised.iter().flat_map(|it| daemons(&it.summary.message)).map(|(kind, id)| format!("{kind}.{id}"));
    Ok(Some(down.chain(awaited).chain(named).collect()))
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    if facts.cluster()?.external {
        return Ok(Answered::NotApplicable("the daemons were not inspected"));
    }
    let slow = both(if_offered(slow_osds(&facts.fresh(), false)).settled(), optional(slow_mons(&facts.fresh())));
    let (suspects, (slow, mons)) = both(suspects(facts), slow)?;
    let (mons, mut gaps) = mons.unwrap_or_default();
    let Some(suspects) = suspects else {
        let clients = &facts.fresh();
        gaps.extend([failures(node_mounts::sample(clients))?, failures(gateway_logs::read(clients))?].concat());
        gaps.extend(clients.flaws().into_iter().filter(has_failed));
        let slow = known(slow, &mut gaps).flatten().unwrap_or_default();
        return Ok(Answered::judged([slow, mons].concat()).blind(gaps));
    };
    let nodes = facts.nodes()?;
    let mut daemons = Vec::new();
    for (kind, rows) in [("osd", facts.osd_pods()?), ("mon", facts.mon_pods()?), ("mds", facts.mds_pods()?)] {
        let running =
            rows.iter().filter(|row| row.is_well() && nodes.iter().any(|it| it.name == row.node && it.is_ready()));
        let mut all: Vec<_> =
            running.filter_map(|row| Some((row, kind, row.daemon_id(&format!("rook-ceph-{kind}-"))?))).collect();
        all.sort_by_cached_key(|(.., id)| !suspects.contains(&format!("{kind}.{id}")));
        daemons.extend(all.into_iter().take(SAMPLE));
    }
    let processes = facts.each(daemons, |facts, (row, kind, id)| match facts.process(row, kind, id) {
        // A daemon that is being replaced has no socket.
        Err(Gap::Unknown(_)) if Replaced::read(&facts.fresh())?.has(row) => {
            Err(Gap::NotOffered("it is being replaced".into()))
        }
        read => read,
    });
    let slow = slow_osds(&facts.fresh(), true);
    let (mut processes, _) = both(processes, optional(slow.clone()))?;
    let slow = slow.settled().ok().and_then(|it| known(it, &mut processes.blind));
    let is_inspected = !processes.seen.is_empty() || slow.is_some();
    let peers = processes.seen.iter().filter(|(_, it)| it.responds).count();
    // The socket of a slow mon may still be busy with the request that measured it.
    let is_slow = |kind: &str, id: &str| mons.iter().any(|it| it.at.contains(&Place::daemon(kind, id)));
    let silent = processes.seen.iter().filter(|((_, kind, id), it)| !it.responds && peers > 0 && !is_slow(kind, id));
    let tree = optional(facts.fresh().osd_tree())?;
    let is_up = |name: String| tree.iter().flat_map(|it| it.osds()).any(|it| it.name == name && !it.is_down());
    let findings = silent.map(|((row, kind, id), _)| match frozen(row, kind, id, peers) {
        // Until Ceph marks it down, its peers wait for it, and report the slow ops.
        finding if is_up(format!("{kind}.{id}")) => finding.denies(State::OsdHeard).lacks(Some(&[])),
        finding => finding,
    });
    let findings = Vec::from_iter(findings.chain(slow.into_iter().flatten()).chain(mons.iter().cloned()));
    // A frozen mon does not answer its sample either.
    processes.blind.extend(gaps.into_iter().filter(|_| findings.is_empty()));
    Ok(inspections::result(findings, processes.blind, is_inspected, "the daemons were not inspected"))
}

fn frozen(row: &PodRow, kind: &str, id: &str, peers: usize) -> Finding {
    let name = format!("{kind}.{id}");
    let restart = Command::from(Mutation::Restart(Object::pod(&row.ns, &row.name)));
    let remedy = Remedy::proved(say!(
        "delete its pod; if the pod does not exit, look for a hung disk in the kernel log of {}",
        row.node
    ))
    .step(if kind == "mds" { restart.when("if it hangs, and does not replay its journal") } else { restart });
    let summary = say!("{} on {} is frozen: its pod is Ready, but its admin socket does not answer", name, row.node);
    Finding::critical(ObjectRef::pod_row(row, &row.ns, format!("rook-ceph-{kind}-{id}")), summary, remedy)
        .at([Place::daemon(kind, id), Place::node(&row.node)])
        .evidence([
            Evidence::socket(&name, "version", format!("no answer in 3 s; {peers} other daemons answered")),
            Evidence::pod_row(row, &row.ns),
        ])
}
