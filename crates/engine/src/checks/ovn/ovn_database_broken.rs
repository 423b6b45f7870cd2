mod lost_ports;

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::database_nodes_disagree::misplaced;
use super::ovn_central_down::faults;
use super::{LogOf, leader_log, proof};
use crate::check;
use crate::check::Basis;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Severity};
use crate::cluster::net::networks::network;
use crate::cluster::ovn::{central, central_object, namespace};
use crate::cure::known::remedy_of;
use crate::facts::{Facts, Gap, Log, LogLine, Select, Unknown, both, optional};
use crate::knowledge::{Failure, Step};
use crate::lang::listed;
use crate::objects::kube::{Event, Pod};
use crate::say;
use crate::status::{self, Phase};
use crate::subject::Subject;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// An OVN database is corrupt, stuck or out of space, or lost a pod's port.
    ///
    /// # What it looks at
    /// If ovn-central has no leader or has a pod that is not Ready: its logs and the kubelet's probe messages, for a
    /// database that is corrupt, inconsistent, stuck joining the others, on a full disk, or that lists a member under
    /// an address it does not have. And always the last fifteen minutes of the kube-ovn-controller leader's log:
    /// `inconsistent data`, and `lsp lost for pod`. The controller also logs that once after its start for ports that
    /// exist, so each such port is looked up in the northbound database. So are those of all of Rook's pods, while one
    /// of them is not Ready or a request to Ceph waits.
    ///
    /// # Why it matters
    /// A database in this state accepts no new port, or never recovers on its own. A running pod whose port was lost,
    /// for example after an unclean shutdown or a restore from an old backup, has no network until it is recreated.
    ///
    /// # Confirm by hand
    /// In an ovn-central pod `ovn-appctl -t /var/run/ovn/ovnnb_db.ctl ovsdb-server/get-db-storage-status
    /// OVN_Northbound` (must be `status: ok`) and `… cluster/status OVN_Northbound`; the same for ovnsb_db.
    ///
    /// # Fix
    /// If the disk is full, free up space first, and restart the pod. The other repairs can lose part of the database,
    /// and with it the ports of running pods: first save `/etc/origin/ovn` of every member. One bad member of three,
    /// while the other two have a leader: remove it with `nb kick` of the `ko` plugin, move its database file away and
    /// let it rejoin. If the majority is bad: `nb restore`. Delete pods without a port one by one.
    ///
    /// # References
    /// Kube-OVN: operation manual, "OVN DB backup and recovery"; dist/images/start-db.sh, ovn-healthcheck.sh;
    /// kube-ovn #3919, #2943, #1968, #1573, #1299.
    "OVN011" "ovn-database-broken" Ovn,
    needs: [Discovery, CephClusters, OperatorPods, DaemonSets, PodTables, Objects, Logs],
    breaks: OvnCentral,
}

/// Evidence that a database is broken, and the node, if known.
struct Broken<'s> {
    known: &'static Failure,
    shown: Evidence,
    node: &'s str,
}

impl<'s> Broken<'s> {
    fn of(shown: Evidence, node: &'s str) -> Option<Self> {
        Some(Self { known: Step::OvnDatabase.failure(&shown.excerpt)?, shown, node })
    }
}

fn is_sign(words: &str) -> bool {
    Step::OvnDatabase.failure(words).is_some()
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let (pods, leader) = both(central(facts, ns), leader_log(facts, ns))?;
    let leaderless = !pods.is_empty() && !faults(pods).is_empty();
    let mut gaps = Vec::new();
    let starting =
        !status::select(facts, Phase::InProgress, pods, |it| Subject::of::<Pod>(&it.metadata), &mut gaps)?.is_empty();
    // OVN016 reports those that have no database.
    let misplaced = optional(misplaced(facts, pods))?.flatten().map(|it| it.pods).unwrap_or_default();
    let is_member = |pod: &&Pod| !misplaced.iter().any(|it| std::ptr::eq(*it, *pod));
    let suspects: Vec<&Pod> =
        pods.iter().filter(is_member).filter(|pod| !starting && (leaderless || !pod.is_ready())).collect();
    let lost = lost_ports::find(facts, ns, pods, leader);
    let ((mut broken, unread), (lost, untested)) =
        both(broken(facts, &central_object(ns, pods).namespace, &suspects), lost)?;
    gaps.extend(unread.into_iter().chain(untested));
    let refused = leader.and_then(|(pod, log)| Some((pod, *recent(facts, log, "inconsistent data").last()?)));
    broken.extend(refused.and_then(|(pod, line)| Broken::of(Evidence::log(ns, pod, "kube-ovn-controller", line), "")));
    let total = leaderless && !starting || refused.is_some();
    let findings = database(central_object(ns, pods), &broken, total).into_iter().chain(lost);
    Ok(Answered::judged(findings.collect()).blind(gaps))
}

/// The suspects' database messages, current or from before their last exit, and their probe output.
fn broken<'s>(facts: &Facts<'s>, ns: &str, suspects: &[&'s Pod]) -> Result<(Vec<Broken<'s>>, Vec<Unknown>), Gap> {
    if suspects.is_empty() {
        return Ok((Vec::new(), Vec::new()));
    }
    let logs = facts.each(suspects.iter().copied(), |facts, pod| {
        let now = LogOf { pod: &pod.metadata.name, container: "ovn-central", previous: false };
        let before = LogOf { previous: true, ..now };
        let restarted = pod.statuses().any(|status| status.name == "ovn-central" && status.restart_count > 0);
        let logs = if restarted { vec![now, before] } else { vec![now] };
        let since = said_since(pod, facts.now());
        proof(facts, ns, &logs, |line| is_sign(&line.text) && line.at.is_none_or(|at| at >= since))
    });
    let (logs, events) = both(logs, facts.list::<Event>(Some(ns), Select::field("reason=Unhealthy")))?;
    let of_logs = logs.seen.iter().filter_map(|(pod, shown)| Some((*pod, shown.clone()?)));
    let probed = suspects.iter().filter_map(|pod| {
        let is_it = |event: &&Event| event.is_about("Pod", ns, &pod.metadata.name) && is_sign(&event.message);
        let event = events.iter().find(|event| is_it(event) && !older(facts, event.last_seen(), time::POLL_REPEAT))?;
        Some((*pod, Evidence::event(event)))
    });
    let broken = of_logs.chain(probed).filter_map(|(pod, shown)| Broken::of(shown, &pod.spec.node_name));
    Ok((broken.collect(), logs.blind))
}

/// Time from which a pod's log counts: shortly before it stopped being Ready. A pod that repaired its file at startup and
/// is Ready has other problems.
fn said_since(pod: &Pod, now: Timestamp) -> Timestamp {
    pod.unready_since().filter(|_| !pod.is_ready()).unwrap_or(now).checked_sub(time::POLL_REPEAT).unwrap_or(now)
}

fn recent<'l>(facts: &Facts<'_>, log: &'l Log, text: &str) -> Vec<&'l LogLine> {
    let lately = |line: &&LogLine| time::is_within(facts, line.at, time::POLL_REPEAT);
    log.lines.iter().filter(|line| line.text.contains(text)).filter(lately).collect()
}

fn database(object: ObjectRef, broken: &[Broken<'_>], total: bool) -> Option<Finding> {
    // Knowledge has first what is behind the others: a full disk, before a file that it has damaged.
    let first =
        Step::OvnDatabase.failures().find_map(|known| broken.iter().find(|it| std::ptr::eq(it.known, known)))?;
    let means: BTreeMap<String, _> = broken.iter().map(|it| (it.known.why().english(), it.known.why())).collect();
    let means = listed(means.into_values());
    let (severity, summary) = match total {
        true => (Severity::Critical, say!("an ovn-central database {}: no pod gets a port", means)),
        false => (Severity::Warning, say!("an ovn-central database {}: the other members are serving", means)),
    };
    let words = [
        ("object_ns", &*object.namespace),
        ("object_kind", &object.kind),
        ("object", &object.name),
        ("node", first.node),
    ];
    let mut remedy = remedy_of(first.known, &words.map(|(name, word)| (name.into(), word.into())).into());
    remedy.summary = say!("{}; do not restart ovs-ovn on any node in the meantime", remedy.summary);
    // No other fix works on a full disk.
    remedy.basis = if first.known.name == "disk-full" { Basis::Tested } else { Basis::Likely };
    let finding = Finding::new(severity, object, summary, remedy)
        .detail("database")
        .at(broken.iter().map(|it| Place::node(it.node)))
        .at(total.then(|| network("ovn")));
    Some(finding.evidence(broken.iter().take(4).map(|it| it.shown.clone())))
}
