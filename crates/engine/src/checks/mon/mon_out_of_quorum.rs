mod flapping;

use serde_json::json;

use super::is_expected;
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, Remedy, Severity};
use crate::cluster::kube::probes;
use crate::cluster::mon::{
    Mon, Quorum, assigned_nodes, deployment, list, majority, mons, node_of, outside, own, places, quorum,
};
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::cure::commands::patch_spec;
use crate::facts::{Facts, Gap, Settled, both, known};
use crate::reads::if_offered;
use crate::say;

check! {
    /// # What it finds
    /// Ceph still has a quorum, but some mons are not in it.
    ///
    /// # What it looks at
    /// There is a quorum, but some monitors in the monmap are not in it: `ceph status` and `ceph quorum_status`, or the
    /// socket of a monitor that is a member. The operator's log shows how long until Rook replaces one: ten minutes out
    /// of quorum, twice as long while its pod is unscheduled, never with `timeout: "0"`. One that started less than two
    /// minutes ago is informational only. A member is reported if the operator has seen it leave three times in half an
    /// hour without a restart, and that goes on.
    ///
    /// # Why it matters
    /// The cluster is serving with fewer monitors than it was designed for: lose one or two more, and everything stops.
    ///
    /// # Confirm by hand
    /// `ceph quorum_status` (compare `quorum_names` with `monmap.mons`) and `ceph health detail` (`MON_DOWN`).
    ///
    /// # Fix
    /// Bring its pod or its node back; it rejoins automatically. If that takes longer than the timeout, Rook creates a
    /// new monitor elsewhere, which needs a free node. Do not delete a monitor by hand in the meantime.
    ///
    /// # References
    /// Rook: Storage-Configuration/Advanced/ceph-mon-health; pkg/operator/ceph/cluster/mon/health.go.
    "MON002" "mon-out-of-quorum" Mon,
    needs: [
        CephStatus, QuorumStatus, CephHealth, MonPods, MonSockets, Nodes, OperatorPods, Logs, Objects, ClusterEvents,
    ],
    breaks: InQuorum,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    own(facts)?;
    let quorum = quorum(facts)?;
    let outside = outside(facts, &quorum)?;
    let (inside, total) = match quorum {
        Quorum::Holds { inside, mons, .. } => (inside, mons),
        // With no quorum, no monitor is out of it; MON001 reports that.
        Quorum::Lost(_) => return Ok(Answered::passed()),
        Quorum::Open(gaps) => return Ok(Answered::passed().blind(gaps)),
    };
    let mut gaps = Vec::new();
    let mons = known(mons(facts).settled()?, &mut gaps).unwrap_or_default();
    gaps.retain(|_| !facts.is_without_rook());
    let findings = outside.iter().map(|id| finding(facts, id, &inside, total, &mons));
    let members = mons.iter().filter(|mon| inside.contains(&mon.id));
    let flapping = facts.fresh().each(members, |facts, mon| if_offered(flapping::finding(facts, mon)));
    let (mut findings, flapping) = both(findings.collect::<Result<Vec<_>, _>>(), flapping)?;
    findings.extend(flapping.seen.into_iter().filter_map(|(_, finding)| finding.flatten()));
    Ok(Answered::judged(findings).blind(gaps).blind(flapping.blind))
}

fn finding(facts: &Facts<'_>, id: &str, inside: &[&str], total: usize, mons: &[Mon<'_>]) -> Result<Finding, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let mon = mons.iter().find(|mon| mon.id == id);
    let assigned = assigned_nodes(facts)?;
    let node = node_of(id, mons, &assigned);
    let spare = inside.len().saturating_sub(majority(total));
    let risk = match spare {
        0 => say!("losing one more takes the cluster down"),
        spare => say!("{} more can be lost", spare),
    };
    let summary = Summary::quoting(
        say!("mon.{} is out of quorum; {} of {} are in ({})", id, inside.len(), total, list(inside.iter().copied())),
        &risk,
    );
    let remedy = Remedy::advice(say!(
        "bring the mon.{} pod (or its node) back: it rejoins automatically. After its timeout Rook creates a new monitor instead, which needs a free node; do not delete any monitor manually",
        id
    ));
    let probe = mon.map_or(Ok(None), |mon| probes::failed(facts, ns, &mon.pod.name, probes::LIVENESS))?;
    let patient = json!({"probe": {"timeoutSeconds": 10, "failureThreshold": 6}});
    let (summary, remedy) = match probe {
        Some(_) => (
            say!(
                "mon.{} is out of quorum, as the kubelet restarted it: its liveness probe failed. {} of {} are in",
                id,
                inside.len(),
                total
            ).into(),
            Remedy::proved(say!(
                "it rejoins automatically once it has started. Find out why it did not respond in time: usually its data disk or its node's CPU is briefly too slow. If this keeps happening, let the probe wait longer: timeoutSeconds 10 and failureThreshold 6 in spec.healthCheck.livenessProbe.mon.probe in the CephCluster"
            ))
            .step(patch_spec(facts.cluster()?, json!({"healthCheck": {"livenessProbe": {"mon": patient}}})).when("if it happens again and again, once all are in quorum")),
        ),
        None => (summary, remedy),
    };
    let calm = probe.is_none() && is_expected(facts, mon, node)?;
    let severity = if calm { Severity::Info } else { Severity::Warning };
    Ok(Finding::new(severity, deployment(ns, id), summary, remedy)
        .at(places(id, node))
        .evidence(probe.map(Evidence::event))
        .evidence(health(facts, id)?)
        .evidence(mon.map(|mon| Evidence::pod_row(mon.pod, ns)))
        .evidence(timer(facts, id)?))
}

/// Ceph's report on this monitor. Supporting evidence only: the finding holds without it.
fn health(facts: &Facts<'_>, id: &str) -> Result<Option<Evidence>, Gap> {
    let Ok(health) = facts.ceph_health().settled()? else { return Ok(None) };
    let begin = format!("mon.{id} ");
    let detail = health.checks.get("MON_DOWN").and_then(|down| down.details().find(|text| text.starts_with(&begin)));
    Ok(detail.map(|detail| Evidence::ceph("health detail", format!("MON_DOWN: {detail}"))))
}

/// The operator's failover countdown. Supporting evidence only: the finding holds without it.
fn timer(facts: &Facts<'_>, id: &str) -> Result<Option<Evidence>, Gap> {
    let Ok(Some((pod, log))) = operator_log(facts).settled()? else { return Ok(None) };
    let named = format!("mon \"{id}\" ");
    let about = |text: &str| text.contains(&named) && text.to_lowercase().contains("not found in quorum");
    let line = log.lines.iter().rev().find(|line| about(&line.text));
    Ok(line.map(|line| Evidence::log(&pod.ns, &pod.name, OPERATOR, line)))
}
