mod stale_reports;

use std::collections::{BTreeMap, BTreeSet};

use jiff::SignedDuration;

use super::{mark_out, networks, unset_flag};
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::check::{Cause, Summary};
use crate::cluster::ceph::health::{daemons, osds_of, quoted_codes, raised, worst};
use crate::cluster::ceph::slow_ops::{DISKS, METADATA, WAITING};
use crate::cluster::osd::osds::names;
use crate::cluster::osd::{by_osd, deployment, nodes_by_osd};
use crate::cure::commands::ceph_call;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, LogLine, Settled, both, known};
use crate::findings::changed_options;
use crate::objects::ceph::{Health, HealthCheck};
use crate::products::ceph::SLOW_DISK;
use crate::say;
use crate::shell::{Command, Effect};
use crate::state::State;
use crate::time::older;

check! {
    /// # What it finds
    /// Requests to OSDs or mons are slow, or BlueStore reports a slow disk.
    ///
    /// # What it looks at
    /// SLOW_OPS, with the OSDs and monitors that it names, BlueStore's slow disk alerts (BLUESTORE_SLOW_OP_ALERT and
    /// stalled reads on the block, DB and WAL devices), and MDS_SLOW_METADATA_IO, an MDS that is waiting for OSDs. One
    /// OSD, the OSDs on one node, or many: that distinguishes a disk from a node and from the network.
    ///
    /// # Why it matters
    /// A request that waits longer than 30 seconds means a hung client. SLOW_OPS names the OSDs that are waiting, which
    /// are often not the slow one: a hung OSD is not among them. BlueStore's alerts name the disk itself, and persist
    /// for a day after its last slow response.
    ///
    /// # Confirm by hand
    /// `ceph health detail`, `ceph osd perf` for latencies, and in the OSD's pod `env -u CEPH_ARGS ceph --admin-daemon
    /// /run/ceph/ceph-osd.<id>.asok dump_blocked_ops`. Where a daemon spends its time is not observable from the API:
    /// in its pod `perf record -p <pid>`. `gdb` and `gcore` pause the daemon while they are attached.
    ///
    /// # Fix
    /// A slow disk: check its SMART values and the kernel log, and replace it. One node: its controller, memory or
    /// network. Many: the network between the nodes (MTU, a switch) or one hung OSD, which restarting its pod clears.
    /// If someone changed an option, such as osd_max_backfills, the finding names it: revert it. Before you replace a
    /// disk, mark its OSD out and wait until `safe-to-destroy` passes.
    ///
    /// # References
    /// Ceph: health codes SLOW_OPS, BLUESTORE_SLOW_OP_ALERT and MDS_SLOW_METADATA_IO, "Troubleshooting OSDs". Rook:
    /// Troubleshooting/ceph-common-issues.
    "OSD010" "osd-slow-ops" Osd,
    needs: [MonPods, MonSockets, Discovery, CephClusters, CephHealth, CephStatus, OsdPods, Logs, Objects],
    breaks: Requests,
}

/// So long ago an operation of BlueStore is past.
const LATELY: SignedDuration = SignedDuration::from_hours(1);

/// A slow disk or network lets a request go on before.
const HUNG: SignedDuration = SignedDuration::from_mins(30);

/// Where the trouble seems to be.
#[derive(Debug, PartialEq, Eq)]
enum Suspect<'n> {
    /// BlueStore itself says that these disks are slow.
    Disks(BTreeSet<i64>),
    One(i64),
    Node(&'n str),
    Many,
    Monitors,
    /// Only MDS complain.
    Metadata,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (health, pods) = both(facts.ceph_health(), facts.osd_pods().settled())?;
    let raised = raised(health, &[WAITING, DISKS, METADATA].concat());
    if raised.is_empty() {
        return Ok(Answered::passed());
    }
    // OSD locations narrow down the suspect; the finding holds without them.
    let mut gaps = Vec::new();
    let rows = known(pods, &mut gaps).unwrap_or_default();
    let nodes = nodes_by_osd(rows);
    let of = |codes: &[&str]| -> BTreeSet<i64> {
        raised.iter().filter(|(code, _)| codes.contains(code)).flat_map(|(_, check)| osds_of(check)).collect()
    };
    let (waiting, slow) = (of(WAITING), of(DISKS));
    let suspect = if raised.iter().all(|(code, _)| METADATA.contains(code)) {
        Suspect::Metadata
    } else if raised.iter().all(|(code, _)| DISKS.contains(code)) {
        Suspect::Disks(slow)
    } else {
        suspect(&waiting, slow, &nodes)
    };
    let finding = finding(facts.cluster()?, health, &raised, &suspect, &waiting);
    // Its message covers the last day; the OSD's own log shows whether anything is slow now.
    let latched = match &suspect {
        Suspect::Disks(osds) if raised.iter().all(|(code, _)| DISKS.contains(code)) => is_over(facts, osds, rows)?,
        _ => false,
    };
    let finding = if latched { over(finding) } else { finding };
    let is_of_osds = matches!(suspect, Suspect::One(_) | Suspect::Node(_) | Suspect::Many);
    let oldest = raised.iter().filter_map(|(_, check)| blocked_for(&check.summary.message)).max();
    let finding = match (oldest, waiting.first(), tellable(&suspect, &waiting, &finding)) {
        (Some(oldest), Some(osd), _) if is_of_osds && oldest >= HUNG && !is_hidden(health) => {
            hung(facts.cluster()?, finding, oldest, *osd)
        }
        (_, _, Some(broken)) if finding.severity > Severity::Info && !is_hidden(health) => {
            changed_options::blamed(facts, "SLOW_OPS", broken, None, finding)?
        }
        _ => finding,
    };
    let slow_mons: BTreeSet<&str> = raised.iter().flat_map(|(_, check)| monitors(check)).collect();
    let finding = match slow_mons.first().filter(|_| suspect == Suspect::Monitors && slow_mons.len() == 1) {
        Some(mon) if !facts.cluster()?.external => stale_reports::explain(facts, mon, finding)?,
        _ => finding,
    };
    // A monitor whose disk is slow loses its lease, and others then fall out of the quorum though they run.
    let fallen = match health.checks.get("MON_DOWN").filter(|_| suspect == Suspect::Monitors) {
        Some(check) => fallen(check, known(facts.mon_pods().settled()?, &mut gaps).unwrap_or_default()),
        None => Vec::new(),
    };
    let finding = if fallen.is_empty() { finding } else { finding.denies(State::MonStore).at(fallen).symptom() };
    let many = if suspect == Suspect::Many { networks(facts, &["public", "cluster"])? } else { vec![] };
    Ok(Answered::judged(vec![finding.at(many)]).blind(gaps))
}

/// The symptom without a guessed cause, for cases where OSD options may be to blame.
fn tellable(suspect: &Suspect<'_>, waiting: &BTreeSet<i64>, finding: &Finding) -> Option<Text> {
    match suspect {
        Suspect::Monitors => None,
        Suspect::Disks(_) | Suspect::Metadata => Some(finding.summary.sentence()),
        Suspect::One(_) | Suspect::Node(_) | Suspect::Many => {
            Some(say!("requests are blocked on {}", names(waiting.iter().copied())))
        }
    }
}

/// The monitors that run and are out of the quorum: `mon.c (rank 2) addr … is down (out of quorum)`.
fn fallen(check: &HealthCheck, pods: &[PodRow]) -> Vec<Place> {
    let names = check.details().filter_map(|detail| detail.split(' ').next()?.strip_prefix("mon."));
    // One that has just restarted has a fault of its own, and the others may be waiting for it.
    let steady = || pods.iter().filter(|row| row.is_well() && !row.has_just_restarted());
    let runs = |id: &&str| steady().any(|row| row.daemon_id("rook-ceph-mon-") == Some(id));
    names.filter(runs).map(|id| Place::daemon("mon", id)).collect()
}

/// Whether the logs of all these OSDs were read and none shows a slow operation in the last hour.
fn is_over(facts: &Facts<'_>, osds: &BTreeSet<i64>, rows: &[PodRow]) -> Result<bool, Gap> {
    let pods = by_osd(rows);
    let pods: Vec<&PodRow> = osds.iter().filter_map(|osd| pods.get(osd)?.rows.first().copied()).collect();
    if osds.is_empty() || pods.len() < osds.len() {
        return Ok(false);
    }
    let logs = facts.each(pods, |facts, row| facts.log(&row.ns, &row.name, "osd"))?;
    let is_slow =
        |line: &LogLine| !older(facts, line.at, LATELY) && SLOW_DISK.iter().any(|words| line.text.contains(words));
    Ok(logs.blind.is_empty() && !logs.seen.iter().any(|(_, log)| log.lines.iter().any(is_slow)))
}

/// `4 slow ops, oldest one blocked for 11254 sec, daemons [osd.2,osd.5] have slow ops.`
fn blocked_for(message: &str) -> Option<SignedDuration> {
    let (_, rest) = message.split_once("blocked for ")?;
    rest.split(' ').next()?.parse().ok().map(SignedDuration::from_secs)
}

/// The flag nodown keeps an OSD up that does not answer.
fn is_hidden(health: &Health) -> bool {
    health.raised("OSDMAP_FLAGS").is_some_and(|flags| flags.summary.message.contains("nodown"))
}

/// The same finding where a request waits longer than any disk takes: it is not slow, but lost.
fn hung(cluster: &Cluster, finding: Finding, oldest: SignedDuration, osd: i64) -> Finding {
    let summary = say!(
        "{}; the oldest has been stuck for {} minutes, so it will not complete on its own",
        finding.summary,
        oldest.as_mins()
    );
    let remedy = Remedy::proved(say!(
        "Mark these OSDs down one at a time, each time with all PGs clean: each comes back up in seconds and restarts its requests, while the other replicas serve I/O. If requests hang again: {}",
        finding.remedy.summary
    ))
    .step(ceph_call(Effect::Disrupts, cluster, &format!("osd down {osd}")));
    let remedy = remedy.steps(finding.remedy.steps.clone());
    finding.explained(summary, remedy)
}

/// The same finding where only the alert is left.
fn over(finding: Finding) -> Finding {
    let remedy = Remedy::advice(say!(
        "do nothing if it happened once (a deep scrub, snapshot trimming): the alert clears on its own 24 hours after the last slow operation; if it recurs often, check the disk"
    ));
    let remedy = remedy.steps(finding.remedy.steps.iter().filter(|step| step.precondition.is_none()).cloned());
    let summary = say!("{}; their logs show none in the last hour", finding.summary);
    Finding { severity: Severity::Info, ..finding.explained(summary, remedy) }
}

fn monitors(check: &HealthCheck) -> impl Iterator<Item = &str> {
    let texts = check.details().chain([check.summary.message.as_str()]);
    texts.flat_map(daemons).filter(|(kind, _)| *kind == "mon").map(|(_, id)| id)
}

/// `mds.shared-a(mds.0): 12 slow metadata IOs are blocked > 30 secs`: a server, and then its rank.
fn servers(check: &HealthCheck) -> impl Iterator<Item = &str> {
    check.details().filter_map(|detail| daemons(detail).find(|(kind, _)| *kind == "mds")).map(|(_, id)| id)
}

fn suspect<'n>(waiting: &BTreeSet<i64>, slow: BTreeSet<i64>, nodes: &BTreeMap<i64, &'n str>) -> Suspect<'n> {
    let of_node: BTreeSet<Option<&str>> = waiting.iter().map(|osd| nodes.get(osd).copied()).collect();
    let all: BTreeSet<&str> = nodes.values().copied().collect();
    match (waiting.len(), of_node.first()) {
        _ if !slow.is_empty() => Suspect::Disks(slow),
        (0, _) => Suspect::Monitors,
        (1, _) => Suspect::One(waiting.first().copied().unwrap_or_default()),
        (_, Some(Some(node))) if of_node.len() == 1 && all.len() > 1 => Suspect::Node(node),
        _ => Suspect::Many,
    }
}

fn finding(
    cluster: &Cluster,
    health: &Health,
    raised: &[(&str, &HealthCheck)],
    suspect: &Suspect<'_>,
    waiting: &BTreeSet<i64>,
) -> Finding {
    let mons: BTreeSet<&str> = raised.iter().flat_map(|(_, check)| monitors(check)).collect();
    let mds: BTreeSet<&str> = METADATA.iter().filter_map(|code| health.checks.get(*code)).flat_map(servers).collect();
    let hidden = health.raised("OSDMAP_FLAGS").filter(|_| is_hidden(health));
    let (summary, remedy) = match suspect {
        Suspect::Monitors => in_monitors(cluster, &mons),
        Suspect::Metadata => in_servers(cluster, &mds),
        _ => in_osds(cluster, suspect, waiting, hidden.is_some()),
    };
    let object = match suspect {
        _ if cluster.external => ObjectRef::cluster(cluster),
        Suspect::One(osd) => deployment(&cluster.ns, *osd),
        Suspect::Disks(osds) if osds.len() == 1 => deployment(&cluster.ns, osds.first().copied().unwrap_or_default()),
        Suspect::Node(node) => ObjectRef::node(node),
        _ => ObjectRef::cluster(cluster),
    };
    let blocked = waiting.first().filter(|_| !cluster.external).map(|osd| {
        format!(
            "kubectl -n {} exec deploy/rook-ceph-osd-{osd} -c osd -- env -u CEPH_ARGS ceph --admin-daemon /run/ceph/ceph-osd.{osd}.asok dump_blocked_ops",
            cluster.ns
        )
    });
    let remedy = remedy.step(ceph_call(Effect::Reads, cluster, "osd perf")).steps(blocked.map(Command::reads));
    let slow = if let Suspect::Disks(osds) = suspect { osds.clone() } else { BTreeSet::new() };
    let node = if let Suspect::Node(node) = suspect { Some(Place::node(*node)) } else { None };
    // Only BlueStore's own alert and the flag name a cause. Where requests wait is a symptom.
    let cause = if !slow.is_empty() || hidden.is_some() { Cause::Stated } else { Cause::Unstated };
    Finding::new(worst(raised, Severity::Warning), object, Summary::from(summary).with(cause), remedy)
        .at(waiting.union(&slow).map(|osd| Place::daemon("osd", osd)))
        .at(mons.iter().map(|mon| Place::daemon("mon", mon)))
        .at(mds.iter().map(|mds| Place::daemon("mds", mds)))
        .at(node)
        .evidence(quoted_codes(raised))
        .evidence(hidden.map(|flags| Evidence::ceph("health detail", &flags.summary.message)))
}

fn in_osds(cluster: &Cluster, suspect: &Suspect<'_>, waiting: &BTreeSet<i64>, nodown: bool) -> (Text, Remedy) {
    let osds = names(waiting.iter().copied());
    let spare = |remedy: Remedy, osd: &i64| {
        let reads = ceph_call(Effect::Changes, cluster, &format!("osd primary-affinity osd.{osd} 0"));
        let out = mark_out(cluster, &format!("osd.{osd}"));
        remedy
            .step(reads.when("while this disk is slow, so that reads go to other replicas (1 reverts it)"))
            .step(out.when("if it is failing, and the others have room for its data"))
    };
    match suspect {
        Suspect::Disks(slow) => {
            let remedy = Remedy::proved(say!(
                "check the latency, SMART data and kernel log for these disks; the alert persists for a day after its cause is gone"
            ));
            // Many disks do not fail at once.
            let remedy = slow.iter().filter(|_| slow.len() <= 2).fold(remedy, spare);
            if slow.is_empty() {
                return (say!("BlueStore reports a slow disk; `ceph health detail` names the OSD"), remedy);
            }
            (say!("slow disks: BlueStore complains about {}", names(slow.iter().copied())), remedy)
        }
        Suspect::One(osd) => (
            say!("requests are blocked only on {}, which points to its disk", osds),
            spare(Remedy::proved(say!("check what these requests are waiting for, and the latency of its disk")), osd),
        ),
        Suspect::Node(node) => (
            say!("requests are blocked on {}, all on node {}", osds, node),
            Remedy::proved(say!("check the node's network, disk controller and memory")),
        ),
        _ if nodown => (
            say!("requests are blocked on {}, and the nodown flag is hiding an unresponsive OSD", osds),
            Remedy::proved(say!("unset the nodown flag (ceph osd unset nodown); the hung OSD then shows as down"))
                .step(unset_flag(cluster, "nodown", None).when("when the maintenance is over")),
        ),
        _ => (
            say!("requests are blocked on {}, which points to the network or to one hung OSD", osds)
                .with_headline(say!("requests are blocked on {}: suspect the network or a hung OSD", osds)),
            Remedy::proved(say!(
                "look for an unresponsive OSD (it is not one of those with blocked requests), then check the network between the nodes"
            )),
        ),
    }
}

fn in_monitors(cluster: &Cluster, mons: &BTreeSet<&str>) -> (Text, Remedy) {
    let remedy = Remedy::proved(say!("check the monitor's disk and node; restarting its pod drops stuck requests"));
    let remedy = mons.iter().filter(|_| !cluster.external).fold(remedy, |remedy, mon| {
        let restart = Mutation::Restart(Object::deployment(&cluster.ns, &format!("rook-ceph-mon-{mon}")));
        remedy.step(Command::from(restart).when("if the requests stay, and only while all monitors are in quorum"))
    });
    let who = named("mon", mons).unwrap_or(say!("daemons that Ceph does not identify"));
    (say!("requests are blocked on {}", who), remedy)
}

fn in_servers(cluster: &Cluster, mds: &BTreeSet<&str>) -> (Text, Remedy) {
    let out = mark_out(cluster, "<id>");
    let remedy =
        Remedy::proved(say!("look for a slow disk among the OSDs of the metadata pool, and check the network to them"))
            .step(out.when("if the disk of one OSD is failing, and the others have room for its data"));
    let who = named("mds", mds).unwrap_or(say!("an MDS"));
    (say!("{} is waiting for OSDs that are slow to write its metadata", who), remedy)
}

fn named(kind: &str, ids: &BTreeSet<&str>) -> Option<Text> {
    let names: Vec<String> = ids.iter().map(|id| format!("{kind}.{id}")).collect();
    (!names.is_empty()).then(|| say!("{}", names.join(", ")))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_oldest_request_tells_its_age() {
        let told = "4 slow ops, oldest one blocked for 11254 sec, daemons [osd.2,osd.5] have slow ops.";
        assert_eq!(blocked_for(told), Some(SignedDuration::from_secs(11254)));
        assert_eq!(blocked_for("1 OSD(s) experiencing slow operations in BlueStore"), None);
    }

    #[test]
    fn a_server_is_named_and_not_its_rank() {
        let told = "mds.shared-a(mds.0): 12 slow metadata IOs are blocked > 30 secs, oldest blocked for 63 secs";
        let check = serde_json::from_value(json!({"detail": [{"message": told}]})).unwrap();
        assert_eq!(servers(&check).collect::<Vec<_>>(), ["shared-a"]);
    }

    #[test]
    fn one_disk_or_many() {
        let nodes = BTreeMap::from([(0, "w1"), (3, "w1"), (1, "w2")]);
        let no_disk = BTreeSet::new;
        for (waiting, slow, found) in [
            (vec![0], no_disk(), Suspect::One(0)),
            (vec![0, 3], no_disk(), Suspect::Node("w1")),
            (vec![0, 1], no_disk(), Suspect::Many),
            (vec![7, 8], no_disk(), Suspect::Many),
            (vec![0, 1], BTreeSet::from([3]), Suspect::Disks(BTreeSet::from([3]))),
            (vec![], no_disk(), Suspect::Monitors),
        ] {
            assert_eq!(suspect(&waiting.into_iter().collect(), slow, &nodes), found);
        }
        let single = BTreeMap::from([(0, "w1"), (3, "w1")]);
        assert_eq!(suspect(&BTreeSet::from([0, 3]), BTreeSet::new(), &single), Suspect::Many);
    }
}
