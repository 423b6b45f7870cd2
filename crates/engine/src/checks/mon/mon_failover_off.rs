use jiff::SignedDuration;
use serde_json::json;

use super::is_expected;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity, Text};
use crate::cluster::mon::{Quorum, assigned_nodes, daemon, list, mons, node_of, outside, own, quorum};
use crate::cluster::rook::operator::{OPERATOR, operator, operator_log};
use crate::cure::commands::patch_spec;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, LogLine, Settled, both};
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::Command;
use crate::time::older;

check! {
    /// # What it finds
    /// Rook would not replace a lost mon: failover is disabled or no node fits.
    ///
    /// # What it looks at
    /// Whether Rook would replace a lost monitor: `healthCheck.daemonHealth.mon` in the CephCluster (disabled, or a
    /// timeout of 0), the operator's `ROOK_MON_OUT_TIMEOUT`, which takes precedence, and, while a monitor is out of
    /// quorum, what the operator logged in the last half hour about a failover that cannot be placed.
    ///
    /// # Why it matters
    /// Rook creates a new monitor when one has been out of quorum for ten minutes. With that disabled, or with no
    /// eligible node, the cluster stays one monitor short until someone notices, and the next loss stops it. As long as
    /// all are in quorum this is someone's choice, and informational only.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephcluster <name> -o jsonpath='{.spec.healthCheck.daemonHealth.mon}'` and, in the operator's log, `health
    /// timeout is 0, mon will never fail over` or `unsuccessful, cleaning up replacement mon`.
    ///
    /// # Fix
    /// Bring the monitor back; or re-enable failover (the default is `timeout: 10m`) and make sure that a node without
    /// a monitor is available for it. `cannot reduce mon quorum size from 2 to 1` is not a fault: specify three
    /// monitors instead.
    ///
    /// # References
    /// Rook: Storage-Configuration/Advanced/ceph-mon-health; pkg/operator/ceph/cluster/mon/health.go.
    "MON013" "mon-failover-off" Mon,
    needs: [
        Discovery, CephClusters, Operators, CephStatus, QuorumStatus, MonPods, MonSockets, Nodes, OperatorPods, Logs,
        Objects,
    ],
    breaks: MonSpare,
    is_risk: true,
}

/// Operator messages for a blocked failover.
pub(crate) const BLOCKED: &[&str] = &[
    "unsuccessful, cleaning up replacement mon",
    "failed to schedule mon",
    "failed to schedule canary pod(s)",
    "when allowMultiplePerNode is false",
];
const NOT_TO_ONE: &str = "cannot reduce mon quorum size from 2 to 1";
const VARIABLE: &str = "ROOK_MON_OUT_TIMEOUT";
const RECENT: SignedDuration = SignedDuration::from_mins(30);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let here = own(facts)?;
    let cluster = facts.ceph_cluster()?;
    let quorum = quorum(facts)?;
    // Without a quorum no failover is possible, whatever the settings say.
    let members = match &quorum {
        Quorum::Open(gaps) => return Ok(Answered::passed().blind(gaps.iter().cloned())),
        Quorum::Lost(_) => 0,
        Quorum::Holds { mons, .. } => *mons,
    };
    let out = missing(facts, outside(facts, &quorum)?)?;
    let mut findings: Vec<Finding> =
        off(facts, cluster)?.map(|(what, said)| switched_off(here, &what, said, &out)).into_iter().collect();
    let texts = match (out.is_empty(), members) {
        (false, _) => BLOCKED,
        (true, 2) if cluster.spec.mon.count == 1 => &[NOT_TO_ONE],
        _ => return Ok(Answered::judged(findings)),
    };
    let log = match operator_log(facts).settled()? {
        Ok(log) => log,
        Err(unknown) => return Ok(Answered::judged(findings).blind([unknown])),
    };
    let line =
        log.and_then(|(pod, log)| Some((pod, log.last_of(texts).filter(|line| !older(facts, line.at, RECENT))?)));
    findings.extend(line.map(|(pod, line)| blocked(here, pod, line, &out)));
    Ok(Answered::judged(findings))
}

/// Those out of quorum, unless that is expected.
fn missing<'s>(facts: &Facts<'s>, outside: Vec<&'s str>) -> Result<Vec<&'s str>, Gap> {
    let (mons, assigned) = both(mons(facts), assigned_nodes(facts))?;
    let mut missing = Vec::new();
    for id in outside {
        let mon = mons.iter().find(|mon| mon.id == id);

        missing.extend((!is_expected(facts, mon, node_of(id, &mons, &assigned))?).then_some(id));
    }
    Ok(missing)
}

/// The setting that disables failover, and where it is set.
fn off(facts: &Facts<'_>, cluster: &CephCluster) -> Result<Option<(Text, Evidence)>, Gap> {
    let mon = &cluster.spec.health_check.daemon_health.mon;
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let operator = operator(facts)?;
    if mon.disabled {
        let said = Evidence::field(&object, "spec.healthCheck.daemonHealth.mon.disabled", true);
        return Ok(Some((say!("the monitor health check is disabled"), said)));
    }
    let containers = operator.into_iter().flat_map(|it| &it.spec.template.spec.containers);
    let variable = containers.flat_map(|it| &it.env).find(|it| it.name == VARIABLE && !it.value.is_empty());
    if let Some((operator, variable)) = operator.zip(variable) {
        let object = ObjectRef::of::<crate::objects::kube::Deployment>(&operator.metadata);
        let said = Evidence::field(&object, format!("env {VARIABLE}"), &variable.value);
        return Ok(is_zero(&variable.value).then(|| (say!("the operator's {} is 0", VARIABLE), said)));
    }
    let said = Evidence::field(&object, "spec.healthCheck.daemonHealth.mon.timeout", &mon.timeout);
    Ok(is_zero(&mon.timeout).then(|| (say!("the monitor timeout is 0"), said)))
}

/// `0`, `0s`, `0h0m`: a duration that Go takes for nothing.
fn is_zero(duration: &str) -> bool {
    duration.contains('0') && !duration.contains(|c: char| ('1'..='9').contains(&c))
}

fn switched_off(cluster: &Cluster, what: &Text, said: Evidence, out: &[&str]) -> Finding {
    let (severity, summary) = if out.is_empty() {
        (Severity::Info, say!("Rook does not replace lost monitors: {}", what))
    } else {
        let names = list(out.iter().copied());
        (Severity::Warning, say!("Rook will not replace {} (out of quorum): {}", names, what))
    };
    let switch_on = if said.field.ends_with(VARIABLE) {
        Command::disrupts(format!("kubectl -n {} set env deployment/{OPERATOR} {VARIABLE}-", cluster.operator_ns))
    } else {
        patch_spec(cluster, json!({"healthCheck": {"daemonHealth": {"mon": {"disabled": false, "timeout": "10m"}}}}))
    };
    let remedy = Remedy::advice(say!("bring the monitor back, or let Rook replace lost monitors again (after ten minutes by default; the operator's variable overrides the CephCluster)"))
        .step(switch_on);
    Finding::new(severity, ObjectRef::cluster(cluster), summary, remedy)
        .at(out.iter().map(|id| daemon(id)))
        .evidence([said])
}

fn blocked(cluster: &Cluster, pod: &PodRow, line: &LogLine, out: &[&str]) -> Finding {
    let object = ObjectRef::cluster(cluster);
    let quoted = Evidence::log(&pod.ns, &pod.name, OPERATOR, line);
    if out.is_empty() {
        let summary = say!("one monitor is requested but two exist: Rook does not scale down from two to one");
        let remedy = Remedy::advice(say!(
            "request three monitors (or two again): with two, losing either takes the cluster down"
        ))
        .step(patch_spec(cluster, json!({"mon": {"count": 3}})).when("if there is a node for each monitor"));
        return Finding::info(object, summary, remedy).detail("two").evidence([quoted]);
    }
    let names = list(out.iter().copied());
    let summary =
        say!("Rook cannot replace {} (out of quorum): the new monitor cannot be scheduled or does not start", names);
    let remedy = Remedy::advice(say!(
        "bring {} back, or give Rook a node that has no monitor and that its placement allows (uncordoned, untainted, with spare capacity); allowMultiplePerNode only trades one risk for another",
        names
    ));
    let state = Evidence::ceph("status", format!("out of quorum: {names}"));
    Finding::warning(object, summary, remedy)
        .detail("blocked")
        .at(out.iter().map(|id| daemon(id)))
        .evidence([quoted, state])
}

#[cfg(test)]
mod tests {
    use super::is_zero;

    #[test]
    fn only_nothing_is_zero() {
        assert_eq!(["0", "0s", "0h0m", "0.0s"].map(is_zero), [true; 4]);
        assert_eq!(["", "10m", "600s", "1m0s", "never"].map(is_zero), [false; 5]);
    }
}
