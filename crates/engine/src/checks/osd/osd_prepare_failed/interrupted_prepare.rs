//! OSDs whose making was broken off: the disk then looks used, and the number is in Ceph's map without a daemon.

use std::collections::BTreeSet;

use serde_json::json;

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::kube::quantity::{MIB, bytes, text};
use crate::cluster::osd::prepare_log::{CONTAINER, Verdict, parse};
use crate::cluster::rook::operator;
use crate::cure::commands::patch_spec;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Log, LogLine, Settled, Unknown, both, known};
use crate::objects::ceph::OsdDump;
use crate::objects::rook::CephCluster;
use crate::route::disk::jobs::job_of;
use crate::say;
use crate::shell::Command;
use crate::state::State;

/// Sets the memory limit of the prepare jobs, or removes it.
fn set_limit(cluster: &Cluster, memory: Option<&str>) -> Command {
    patch_spec(cluster, json!({"resources": {"prepareosd": {"limits": {"memory": memory}}}})).preparing()
}

/// The OSD that the previous run started to create.
struct Begun<'l> {
    /// Unknown where the run was killed before it had a number.
    osd: Option<i64>,
    disk: &'l str,
}

/// Jobs that succeeded after a killed run, which nothing else shows; and the reads that failed.
pub(crate) fn half_made(
    facts: &Facts<'_>,
    pods: &[PodRow],
    osds: &BTreeSet<i64>,
) -> Result<(Vec<Finding>, Vec<Unknown>), Gap> {
    let restarted = pods.iter().filter(|pod| pod.is_done() && pod.restarts > 0);
    let looked = facts.each(restarted, |facts, row| {
        let before = facts.previous_log(&row.ns, &row.name, CONTAINER).settled();
        both(facts.pod(&row.ns, &row.name), both(before, facts.log(&row.ns, &row.name, CONTAINER).settled()))
    })?;
    let (mut findings, mut gaps) = (Vec::new(), looked.blind);
    for (row, (pod, (before, now))) in looked.seen {
        let Some(mut begun) = known(before, &mut gaps).and_then(begun) else { continue };
        if begun.osd.is_none() {
            let Some(verdict) = known(now, &mut gaps).and_then(|log| left_on(log, begun.disk)) else { continue };
            begun.osd = known(facts.osd_dump().settled()?, &mut gaps).and_then(|dump| never_started(dump, osds));
            // An OSD's label may belong to one that was completed and runs.
            if begun.osd.is_none() && matches!(verdict, Verdict::SomeOsd { .. }) {
                continue;
            }
        }
        let status = pod.statuses().find(|status| status.name == CONTAINER);
        let end = status.and_then(|status| status.last_state.terminated.as_ref()).filter(|end| end.exit_code != 0);
        let Some(end) = end.filter(|_| begun.osd.is_none_or(|osd| !osds.contains(&osd))) else { continue };
        let (object, was_killed) = (ObjectRef::pod(pod), end.is_oom_killed());
        let ended = format!("{} exit code {}", end.reason, end.exit_code);
        let ended = Evidence::field(&object, format!("last state of container {CONTAINER}"), ended).at(end.finished_at);
        let limit = pod.container(CONTAINER).and_then(|it| it.resources.limits.get("memory")).filter(|_| was_killed);
        let killed_at = limit.and_then(|limit| bytes(&text(limit)));
        let limit = limit.map(|limit| Evidence::field(&object, "resources.limits.memory", text(limit)));
        findings.push(finding(facts, row, &begun, was_killed, killed_at)?.evidence([ended]).evidence(limit));
    }
    Ok((findings, gaps))
}

/// The nodes and OSDs that [`half_made`] reports, so that other checks leave them alone; and the reads that failed.
pub(crate) fn places(
    facts: &Facts<'_>,
    pods: &[PodRow],
    osds: &BTreeSet<i64>,
) -> Result<(BTreeSet<Place>, Vec<Unknown>), Gap> {
    let (findings, gaps) = half_made(facts, pods, osds)?;
    Ok((findings.into_iter().flat_map(|finding| finding.at).collect(), gaps))
}

/// If the killed pods are gone, a low limit is the only sign.
pub(crate) fn by_limit(cluster: &Cluster, object: &CephCluster, finding: Finding) -> Finding {
    /// The minimum that Rook's charts give for a job that prepares a large disk.
    const ENOUGH: f64 = 1200.0 * MIB;
    let limit = object.spec.resources.get("prepareosd").and_then(|it| it.pointer("/limits/memory")).map(text);
    let Some(limit) = limit.filter(|limit| bytes(limit).is_some_and(|limit| limit < ENOUGH)) else { return finding };
    let summary = say!("{}; inferred from its limit of {}: the prepare job was OOMKilled", finding.summary, limit);
    let mut remedy = finding.remedy.clone();
    remedy.summary =
        say!("remove the job's memory limit (spec.resources.prepareosd in the CephCluster). Then {}", remedy.summary);
    remedy.steps.insert(0, set_limit(cluster, None));
    let set = Evidence::field(&ObjectRef::cluster(cluster), "spec.resources.prepareosd.limits.memory", limit);
    finding.explained(summary, remedy).inferred().evidence([set])
}

/// The contents that made the next run skip the disk, if any.
fn left_on(log: &Log, disk: &str) -> Option<Verdict> {
    let name = disk.trim_start_matches("/dev/");
    let mut verdicts = parse(log).devices.into_iter().filter(|device| device.name == name).map(|device| device.verdict);
    verdicts.find(|it| matches!(it, Verdict::Rejected(_) | Verdict::Leftover { .. } | Verdict::SomeOsd { .. }))
}

/// The one OSD that has a number and never ran.
fn never_started(dump: &OsdDump, osds: &BTreeSet<i64>) -> Option<i64> {
    let mut new = dump.osds.iter().filter(|osd| osd.is_new() && !osds.contains(&osd.osd)).map(|osd| osd.osd);
    new.next().filter(|_| new.next().is_none())
}

/// The last OSD that a run began; `None` if it was created.
fn begun(log: &Log) -> Option<Begun<'_>> {
    let (at, disk) = log.lines.iter().enumerate().rev().find_map(|(at, line)| Some((at, new_device(&line.text)?)))?;
    let after = &log.lines[at..];
    if after.iter().any(|line| line.text.contains("prepare successful for")) {
        return None;
    }
    let number = |line: &LogLine| line.text.split_once("--mkfs -i ")?.1.split_whitespace().next()?.parse().ok();
    Some(Begun { osd: after.iter().find_map(number), disk })
}

/// The disk that Rook or ceph-volume says it turns to.
fn new_device(text: &str) -> Option<&str> {
    const TURNS: &[&str] = &["configuring new raw device \"", "configuring new device \""];
    let told = TURNS.iter().find_map(|words| text.split_once(words)?.1.split('"').next());
    told.or_else(|| text.split_once("ln -s ")?.1.strip_suffix("/block")?.split(' ').next())
}

fn finding(
    facts: &Facts<'_>,
    row: &PodRow,
    begun: &Begun<'_>,
    was_killed: bool,
    killed_at: Option<f64>,
) -> Result<Finding, Gap> {
    let (cluster, node, Begun { osd, disk }) = (facts.cluster()?, &row.node, begun);
    let what = osd.map_or_else(|| say!("an OSD"), |osd| say!("osd.{}", osd));
    let how = if was_killed {
        say!("was OOMKilled while creating {} on {}", what, disk)
    } else {
        say!("was interrupted while creating {} on {}", what, disk)
    };
    let summary = say!("the prepare job for {} {}, so the disk counts as in use and the OSD never starts", node, how);
    let unused = osd.map_or_else(|| say!("the OSD that never started"), |osd| say!("osd.{}", osd));
    let check =
        say!("check that {} on {} holds nothing else: it must be wiped before it can become an OSD", disk, node);
    let mut remedy = Remedy::proved(check.then_losing(
        say!("wiping destroys all data on a disk, so check that it is the right one"),
        say!(
            "Then purge {}, which never held data, wipe {} on {}, and restart the operator: it creates a new OSD",
            unused,
            disk,
            node
        ),
    ));
    if was_killed {
        let own = facts.ceph_cluster()?.spec.resources.get("prepareosd").and_then(|own| own.pointer("/limits/memory"));
        // Without a limit of Rook's, a LimitRange of the namespace gave one.
        let gibibytes = (2.0 * killed_at.unwrap_or_default() / (1024.0 * MIB)).ceil().max(2.0) as u64;
        let limit = own.is_none().then(|| format!("{gibibytes}Gi"));
        let steps = say!(
            "raise or remove the job's memory limit (spec.resources.prepareosd in the CephCluster). Then {}",
            remedy.summary
        );
        remedy = Remedy::proved(steps).step(set_limit(cluster, limit.as_deref()));
    }
    let remedy = remedy.step(operator::restart(&cluster.operator_ns).when("when the disk is wiped"));
    let detail = osd.map_or_else(|| disk.trim_start_matches("/dev/").to_owned(), |osd| format!("osd.{osd}"));
    Ok(Finding::warning(job_of(row), summary, remedy)
        .detail(detail)
        .at([Place::node(node)])
        .at(osd.map(|osd| Place::daemon("osd", osd)))
        .denies(State::Disks))
}
