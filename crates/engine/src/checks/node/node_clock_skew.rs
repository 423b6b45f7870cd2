mod clocks;

use std::collections::{BTreeMap, BTreeSet};

use self::clocks::{Wrong, is_off, offsets, raised, said_of, wrong_mons};
use super::node_not_ready::unreachable;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, Unknown, both, kinds, known};
use crate::objects::ceph::{Health, TimeSync};
use crate::say;
use crate::shell::Command;
use crate::state::State;

check! {
    /// # What it finds
    /// A node's or mon's clock is out of sync with the others.
    ///
    /// # What it looks at
    /// `ceph time-sync-status`, in which the leader monitor compares its clock with the others', the health code
    /// MON_CLOCK_SKEW (informational only if muted), and the Leases in kube-node-lease, which each kubelet renews using
    /// its own clock: compared with this run's clock and with the majority of nodes.
    ///
    /// # Why it matters
    /// Ceph warns above 0.05 s (`mon_clock_drift_allowed`). As the skew nears the 5 s lease, monitors lose their
    /// elections and the quorum flaps; far beyond that, cephx tickets and certificates are treated as expired or not
    /// yet valid. The leader's own row is always 0: if all the others are off by the same amount, it is the leader's
    /// clock that is wrong. A skew no larger than the latency shown next to it points to the network. On a new cluster,
    /// monitors that cannot keep a quorum block the operator: no mgr or OSD is created.
    ///
    /// # Confirm by hand
    /// `ceph time-sync-status`,
    /// `kubectl -n kube-node-lease get leases -o custom-columns=NODE:.metadata.name,RENEWED:.spec.renewTime`,
    /// and `chronyc tracking` on the node.
    ///
    /// # Fix
    /// Fix the time source on that node and step its clock. The warning clears within 30 s; a new one takes up to five
    /// minutes to appear. Do not raise `mon_clock_drift_allowed`.
    ///
    /// # References
    /// Ceph: rados/configuration/mon-config-ref, "Clock"; rados/operations/health-checks, MON_CLOCK_SKEW;
    /// Rook issues 2286, 4875 and 13465.
    "NODE004" "node-clock-skew" Node,
    needs: [TimeSync, CephHealth, MonPods, NodeLeases, Nodes],
    breaks: Clock,
}

/// `mon_lease`: from here on monitors fall out of the quorum.
const LEASE: f64 = 5.0;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let kube = both(facts.node_leases().settled(), facts.nodes().settled());
    let (told, (leases, nodes)) = both(of_ceph(facts), kube)?;
    let mut offsets = match (&leases, &nodes) {
        (Ok(leases), Ok(nodes)) => offsets(leases, nodes, facts.now()),
        _ => BTreeMap::new(),
    };
    let late = unreachable::leases(facts).settled()?.unwrap_or_default();
    let (undecided, gaps): (Vec<_>, Vec<_>) = late.undecided.into_iter().unzip();
    for lease in late.down.into_iter().chain(undecided) {
        offsets.remove(&lease.metadata.name);
    }
    let mut findings = of_mons(facts, &told, &offsets);
    let known: BTreeSet<Place> = findings.iter().flat_map(|finding: &Finding| finding.at.clone()).collect();
    let alone =
        offsets.iter().filter(|(node, offset)| is_off(**offset) && !known.contains(&Place::node(node.as_str())));
    findings.extend(alone.map(|(node, offset)| {
        let found = node_finding(node, *offset);
        // Ceph's own comparison is finer; without an answer of it the monitors may have no quorum because of this.
        let has_mon = told.mons.iter().any(|row| row.node == **node);
        if has_mon && told.sync.is_none() { found.denies(State::MonClock) } else { found }
    }));
    Ok(Answered::judged(findings).blind(told.blind).blind(leases.err()).blind(nodes.err()).blind(gaps))
}

/// Ceph's clock data and the locations of its monitors.
#[derive(Default)]
struct ClockData<'s> {
    sync: Option<&'s TimeSync>,
    health: Option<&'s Health>,
    mons: &'s [PodRow],
    blind: Vec<Unknown>,
}

/// The provider of an external cluster may keep its answers to itself; the Leases can still be compared.
fn of_ceph<'s>(facts: &Facts<'s>) -> Result<ClockData<'s>, Gap> {
    let ceph = both(facts.time_sync().settled(), facts.ceph_health().settled());
    let (sync, health, mons) = match both(ceph, facts.mon_pods().settled()) {
        Ok(((sync, health), mons)) => (sync, health, mons),
        Err(Gap::NotOffered(_)) => return Ok(ClockData::default()),
        Err(gap) => return Err(gap),
    };
    let mut gaps = Vec::new();
    let (sync, health) = (known(sync, &mut gaps), known(health, &mut gaps));
    let mons = known(mons, &mut gaps).unwrap_or_default();
    Ok(ClockData { sync, health, mons, blind: gaps })
}

/// By the monitors' own comparison, and what Ceph's health says beyond it.
fn of_mons(facts: &Facts<'_>, told: &ClockData<'_>, offsets: &BTreeMap<String, f64>) -> Vec<Finding> {
    let raised = told.health.and_then(raised);
    let muted = raised.is_some_and(|code| code.muted);
    let wrong = told.sync.map(wrong_mons).unwrap_or_default();
    let compared: Vec<Finding> = wrong.iter().map(|wrong| mon_finding(facts, told, wrong, offsets, muted)).collect();
    let seen = |mon: &str| wrong.iter().any(|wrong| wrong.mon == mon || wrong.proof.iter().any(|(it, _)| *it == mon));
    let details = raised.into_iter().flat_map(|code| code.details()).filter_map(|text| Some((text, said_of(text)?)));
    let more = details.filter(|(_, (mon, _))| !seen(mon)).map(|(text, (mon, skew))| {
        let summary = say!("clock on {} is off by {} s, according to Ceph", host_of(told, mon), format!("{skew:.2}"));
        let said = Evidence::ceph("health detail", format!("MON_CLOCK_SKEW: {text}"));
        placed(facts, told, mon, summary, severity(skew, muted)).evidence([said])
    });
    compared.into_iter().chain(more).collect()
}

fn mon_finding(
    facts: &Facts<'_>,
    told: &ClockData<'_>,
    wrong: &Wrong<'_>,
    offsets: &BTreeMap<String, f64>,
    muted: bool,
) -> Finding {
    let host = host_of(told, wrong.mon);
    let amount = format!("{:.2}", wrong.skew.abs());
    let amount = if wrong.skew > 0.0 { say!("{} s fast", amount) } else { say!("{} s slow", amount) };
    let summary = if wrong.latency >= wrong.skew.abs() / 2.0 {
        say!(
            "clock on {} appears {}, but the latency to it is {} s: check the network between the monitors first",
            host,
            amount,
            format!("{:.2}", wrong.latency)
        )
    } else if wrong.is_leader {
        say!("clock on {} is {}: all other monitors differ from this leader by the same amount", host, amount)
    } else {
        say!("clock on {} is {}", host, amount)
    };
    let evidence = wrong.proof.iter().map(|(mon, row)| {
        Evidence::ceph("time-sync-status", format!("mon.{mon}: skew {:.4} s, latency {:.4} s", row.skew, row.latency))
    });
    let lease = node_of(told, wrong.mon).and_then(|node| Some((node, *offsets.get(node)?)));
    let lease = lease.filter(|(_, offset)| *offset > 0.0).map(|(node, offset)| lease_evidence(node, offset));
    let found = placed(facts, told, wrong.mon, summary, severity(wrong.skew, muted)).evidence(evidence.chain(lease));
    if wrong.skew.abs() >= LEASE { found.denies(State::MonClock) } else { found }
}

/// A mute says that someone knows; but past the lease the quorum itself is at stake.
fn severity(skew: f64, muted: bool) -> Severity {
    match skew.abs() >= LEASE {
        true => Severity::Critical,
        false if muted => Severity::Info,
        false => Severity::Warning,
    }
}

fn node_of<'s>(told: &ClockData<'s>, mon: &str) -> Option<&'s str> {
    let is_it = |row: &&PodRow| row.daemon_id("rook-ceph-mon-") == Some(mon) && !row.node.is_empty();
    told.mons.iter().find(is_it).map(|row| row.node.as_str())
}

fn host_of(told: &ClockData<'_>, mon: &str) -> Text {
    match node_of(told, mon) {
        Some(node) => say!("node {} (mon.{})", node, mon),
        None => say!("the host of mon.{}", mon),
    }
}

fn placed(facts: &Facts<'_>, told: &ClockData<'_>, mon: &str, summary: Text, severity: Severity) -> Finding {
    let node = node_of(told, mon);
    let object = match (node, facts.cluster()) {
        (Some(node), _) => ObjectRef::node(node),
        (None, Ok(cluster)) => ObjectRef::cluster(cluster),
        (None, Err(_)) => ObjectRef::node(""),
    };
    Finding::new(severity, object, summary, remedy(host_of(told, mon), node.unwrap_or("that host")))
        .detail(format!("mon.{mon}"))
        .at([Place::daemon("mon", mon)].into_iter().chain(node.map(Place::node)))
}

fn node_finding(node: &str, offset: f64) -> Finding {
    let seconds = offset.abs().round();
    let summary = match offset > 0.0 {
        true => say!("clock on node {} is about {} s ahead of the other nodes", node, seconds),
        false => say!("clock on node {} is about {} s behind the other nodes", node, seconds),
    };
    Finding::warning(ObjectRef::node(node), summary, remedy(say!("node {}", node), node))
        .at([Place::node(node)])
        .evidence([lease_evidence(node, offset)])
}

fn lease_evidence(node: &str, offset: f64) -> Evidence {
    let object = ObjectRef::new(kinds::LEASE, "kube-node-lease", node);
    let side = if offset > 0.0 { "in the future" } else { "ago" };
    Evidence::field(&object, "spec.renewTime", format!("{:.1} s {side}", offset.abs()))
}

fn remedy(host: Text, node: &str) -> Remedy {
    Remedy::proved(say!(
        "fix the time source on {} and step its clock: run the commands on that host; the warning clears within 30 s; do not raise mon_clock_drift_allowed",
        host
    ))
    .step(Command::changes("chronyc makestep").on(node))
    .step(Command::reads("chronyc sources -v").on(node))
    .step(Command::disrupts("systemctl restart chronyd").on(node).when("if chrony does not run, or its sources were corrected"))
    .step(Command::disrupts("systemctl restart systemd-timesyncd").on(node).when("if the host has systemd-timesyncd instead"))
}
