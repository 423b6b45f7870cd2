use crate::check;
use crate::check::{Answered, Evidence, Finding, FixKind, ObjectRef, Place, Remedy, Severity, Text};
use crate::checks::node::service_proxy_down::restart_proxy;
use crate::cluster::ceph::health::unless_muted;
use crate::cluster::mon::{Lost, Mon, Quorum, deployment, list, majority, mons, outside, own, places, quorum};
use crate::facts::{Cluster, Facts, Gap, MonPod, Settled, Unknown, both};
use crate::lang::clauses;
use crate::objects::ceph::{HealthCheck, MonStatus};
use crate::say;
use crate::shell::Command;
use crate::status::status;
use crate::subject::Subject;
use crate::time;

check! {
    /// # What it finds
    /// Mons are running but cannot reach each other.
    ///
    /// # What it looks at
    /// Monitors that are running but cannot see each other: Ceph's `MON_NETSPLIT` (Ceph 20, election strategy
    /// `connectivity`); a monitor that is outside an existing quorum while its own socket reports `probing` or
    /// `electing`; and, without a quorum, enough monitors to form one whose sockets all report those states. Nothing is
    /// evaluated for two minutes after a start.
    ///
    /// # Why it matters
    /// `probing` means that nothing responds at the addresses in the monmap, `electing` that votes are lost in transit.
    /// Restarts do not help, and new monitors hit the same network problem.
    ///
    /// # Confirm by hand
    /// In the pod of each monitor `ceph --admin-daemon /run/ceph/ceph-mon.<id>.asok mon_status`, and from one to the addresses of the
    /// others `curl -s --max-time 5 <address>:3300`, which must print `ceph v2`.
    ///
    /// # Fix
    /// Fix the path between these nodes: the pod network, the Service proxy, NetworkPolicies and firewalls on 3300 and
    /// 6789, the MTU, storage network routes, clocks that differ by seconds. Do not delete any monitor.
    ///
    /// # References
    /// Ceph: "Health checks", MON_NETSPLIT; rados/troubleshooting/troubleshooting-mon, states of a monitor.
    "MON014" "mon-netsplit" Mon,
    needs: [Discovery, CephClusters, CephHealth, CephStatus, QuorumStatus, MonPods, MonSockets, Nodes],
    breaks: MonHeard,
}

const CODE: &str = "MON_NETSPLIT";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = own(facts)?;
    let (quorum, health) = both(quorum(facts), facts.ceph_health().settled())?;
    let mons = mons(facts)?;
    let (mut findings, mut gaps) = (Vec::new(), Vec::new());
    match health {
        Ok(health) => findings.extend(health.checks.get(CODE).map(|check| reported(cluster, &mons, check))),
        // Without a quorum Ceph reports nothing, so query the sockets.
        Err(unknown) => gaps.extend((!matches!(quorum, Quorum::Lost(_))).then_some(unknown)),
    }
    match &quorum {
        Quorum::Open(more) => gaps.extend(more.iter().cloned()),
        Quorum::Lost(lost) => {
            let answered: Vec<&str> = lost.answered.iter().map(|status| status.name.as_str()).collect();
            let settled = settled(facts, &mons, &answered, &mut gaps)?;
            findings.extend(is_apart(lost, settled.len()).then(|| nobody_sees(cluster, &settled, lost)));
        }
        Quorum::Holds { .. } => {
            let settled = settled(facts, &mons, &outside(facts, &quorum)?, &mut gaps)?;
            let asked =
                facts.each(settled, |facts, mon| facts.mon_socket(&MonPod { id: mon.id, pod: &mon.pod.name }))?;
            gaps.extend(asked.blind);
            let lonely = asked.seen.iter().filter(|(_, status)| is_lonely(status));
            findings.extend(lonely.map(|(mon, status)| out_of_reach(cluster, mon, status)));
        }
    }
    if !findings.is_empty()
        && let Ok(object) = facts.ceph_cluster().settled()?
    {
        findings.iter_mut().for_each(|finding| open_the_way(finding, object.spec.network.is_host()));
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// On the host network a node's firewall sees the ports of a monitor; otherwise monitors meet at their Service addresses.
fn open_the_way(finding: &mut Finding, is_on_host: bool) {
    const OPEN: &str = "firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon";
    finding.remedy = finding.at.iter().filter_map(Place::as_node).fold(finding.remedy.clone(), |remedy, node| {
        let remedy = Remedy { fix: FixKind::Guided, ..remedy };
        if is_on_host {
            remedy.step(Command::changes(OPEN).on(node).when("if firewalld closes 3300 and 6789"))
        } else {
            remedy.step(restart_proxy(node).when("if only the Service address does not answer from there"))
        }
    });
}

/// Those of these monitors that run, and had their time to join.
fn settled<'m, 's>(
    facts: &Facts<'s>,
    mons: &'m [Mon<'s>],
    ids: &[&str],
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<&'m Mon<'s>>, Gap> {
    let running = mons.iter().filter(|mon| mon.runs() && ids.contains(&mon.id));
    let opened = facts.each(running, |facts, mon| status(facts, &Subject::pod(mon.pod)))?;
    gaps.extend(opened.blind);
    Ok(opened
        .seen
        .into_iter()
        .filter(|(_, pod)| !pod.is_starting(facts, time::POD_START))
        .map(|(mon, _)| mon)
        .collect())
}

/// It looks for others; one that synchronizes has found one.
fn is_lonely(status: &MonStatus) -> bool {
    matches!(status.state.as_str(), "probing" | "electing")
}

/// Whether enough monitors for a quorum had their time to find each other.
fn is_apart(lost: &Lost<'_>, settled: usize) -> bool {
    let needed = majority(lost.map.len());
    needed > 1 && settled >= needed && lost.answered.iter().all(|status| is_lonely(status))
}

fn remedy(whom: &Text) -> Remedy {
    Remedy::advice(say!(
        "fix the network between {}: pod network, Service proxy, NetworkPolicies and firewalls on ports 3300 and 6789, MTU, storage network routes, clocks; do not restart or delete monitors for this. From one monitor's pod, try port 3300 on another: if its pod address responds and its Service address does not, that node's Service proxy is at fault; if neither does, a policy, a firewall or the pod network; if both do, the MTU or the clocks",
        whom
    ))
}

/// Ceph's report: `Netsplit detected between mon.b and mon.c`, or between two CRUSH locations.
fn reported(cluster: &Cluster, mons: &[Mon<'_>], check: &HealthCheck) -> Finding {
    let details: Vec<&str> = check.details().collect();
    let named: Vec<&Mon<'_>> = mons.iter().filter(|mon| details.iter().any(|detail| names(detail, mon.id))).collect();
    let message = if details.is_empty() { clauses([check.summary.message.as_str()]) } else { clauses(&details) };
    let summary = say!("quorum holds, but monitors cannot see each other: {}", message);
    let whom = match named.as_slice() {
        [] => say!("these places"),
        named => say!("{}", list(named.iter().map(|mon| mon.id))),
    };
    let remedy = remedy(&whom);
    Finding::new(unless_muted(check, Severity::Warning), ObjectRef::cluster(cluster), summary, remedy)
        .detail(CODE)
        .at(named.into_iter().flat_map(|mon| places(mon.id, mon.node)))
        .evidence(details.iter().map(|detail| Evidence::ceph("health detail", format!("{CODE}: {detail}"))))
}

fn names(detail: &str, id: &str) -> bool {
    detail.split_whitespace().any(|word| word.strip_prefix("mon.") == Some(id))
}

fn nobody_sees(cluster: &Cluster, settled: &[&Mon<'_>], lost: &Lost<'_>) -> Finding {
    let summary = say!(
        "{} of {} monitors are running and responding, but none can reach enough others ({})",
        lost.answered.len(),
        lost.map.len(),
        lost.states()
    );
    let whom = say!("{}", list(settled.iter().map(|mon| mon.id)));
    let told = lost
        .answered
        .iter()
        .map(|status| Evidence::socket(&format!("mon.{}", status.name), "mon_status", state(status)));
    Finding::critical(ObjectRef::cluster(cluster), summary, remedy(&whom))
        .at(settled.iter().flat_map(|mon| places(mon.id, mon.node)))
        .evidence(told)
}

fn out_of_reach(cluster: &Cluster, mon: &Mon<'_>, status: &MonStatus) -> Finding {
    let summary = say!("mon.{} is running but cannot reach the quorum ({})", mon.id, status.state);
    let whom = say!("mon.{} and the others", mon.id);
    Finding::warning(deployment(&cluster.ns, mon.id), summary, remedy(&whom)).at(places(mon.id, mon.node)).evidence([
        Evidence::socket(&format!("mon.{}", mon.id), "mon_status", state(status)),
        Evidence::pod_row(mon.pod, &cluster.ns),
    ])
}

fn state(status: &MonStatus) -> String {
    let addresses = status.monmap.mons.iter().filter_map(|mon| Some((&mon.name, mon.public_addrs.addrvec.first()?)));
    let addresses: Vec<String> = addresses.map(|(name, address)| format!("{name}={}", address.addr)).collect();
    format!("state {}, quorum {:?}, monmap {}", status.state, status.quorum, addresses.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_detail_names_whole_ids() {
        let detail = "Netsplit detected between mon.b and mon.ac";
        assert_eq!(["a", "b", "c", "ac"].map(|id| names(detail, id)), [false, true, false, true]);
        assert!(!names("Netsplit detected between dc1 and dc2", "dc1"));
    }

    #[test]
    fn who_synchronizes_has_found_another() {
        let in_state = |state: &str| MonStatus { state: state.into(), ..MonStatus::default() };
        let states = ["probing", "electing", "synchronizing", "peon"];
        assert_eq!(states.map(|state| is_lonely(&in_state(state))), [true, true, false, false]);
    }
}
