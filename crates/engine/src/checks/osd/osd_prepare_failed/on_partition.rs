//! New OSDs on partitions of a disk that another OSD uses whole: each overwrites the other.

use std::collections::BTreeSet;

use crate::action::Mutation;
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::checks::osd::osd_crashing::may_crash;
use crate::cluster::osd::env_of;
use crate::cluster::osd::prepare_log::disk_of;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, Unknown};
use crate::lang::listed;
use crate::objects::kube::Pod;
use crate::say;
use crate::shell::Command;
use crate::state::State;

/// Logged by a prepare job before it creates an OSD.
const TAKES: &str = "configuring new device \"";

/// Checks failed jobs and nodes where an OSD crashes. A job's log shows new OSDs; once they exist, their pods do.
pub(crate) fn found(
    facts: &Facts<'_>,
    failed: &[&PodRow],
    jobs: &[PodRow],
    osds: &[PodRow],
) -> Result<(Vec<Finding>, Vec<Unknown>), Gap> {
    let crashing: BTreeSet<&str> = osds.iter().filter(|row| may_crash(row)).map(|row| row.node.as_str()).collect();
    let is_failed = |job: &PodRow| failed.iter().any(|row| row.name == job.name);
    let suspects = jobs.iter().filter(|job| crashing.contains(job.node.as_str()) || is_failed(job));
    let logs = facts.each(suspects, |facts, job| facts.log(&job.ns, &job.name, "provision"))?;
    let taken = logs.seen.iter().map(|(job, log)| (*job, *log, partitions(log)));
    let taken: Vec<_> = taken.filter(|(.., partitions)| !partitions.is_empty()).collect();
    let nodes: BTreeSet<&str> = taken.iter().map(|(job, ..)| job.node.as_str()).chain(crashing).collect();
    let here = osds.iter().filter(|row| !row.node.is_empty() && nodes.contains(row.node.as_str()));
    let pods = facts.each(here, |facts, row| facts.pod(&row.ns, &row.name))?;
    let mut findings = Vec::new();
    for node in nodes {
        let logged = || taken.iter().filter(|(job, ..)| job.node == node);
        let here = || pods.seen.iter().filter(|(row, _)| row.node == node);
        let named = logged().flat_map(|(.., partitions)| partitions.iter().map(String::as_str));
        let named: BTreeSet<&str> = named.chain(here().filter_map(|(_, pod)| device(pod))).collect();
        for (row, pod) in here() {
            let is_of_it = |name: &&str| disk_of(name).is_some_and(|disk| device(pod) == Some(disk));
            let of_it: Vec<&str> = named.iter().copied().filter(is_of_it).collect();
            let Some(id) = row.daemon_id("rook-ceph-osd-").filter(|_| !of_it.is_empty()) else { continue };
            let quotes = logged().filter_map(|(job, log, _)| {
                let line = of_it.iter().find_map(|name| log.last(&format!("{TAKES}{name}\"")))?;
                Some(Evidence::log(&job.ns, &job.name, "provision", line))
            });
            let others = here().filter(|(_, pod)| device(pod).is_some_and(|name| of_it.contains(&name)));
            let blocks = [block(pod)].into_iter().chain(others.map(|(_, pod)| block(pod)));
            findings.push(finding(facts, node, id, &of_it)?.evidence(quotes).evidence(blocks));
        }
    }
    Ok((findings, [logs.blind, pods.blind].concat()))
}

/// The partitions on which a job created OSDs.
fn partitions(log: &Log) -> BTreeSet<String> {
    let names = log.lines.iter().filter_map(|line| line.text.split_once(TAKES)?.1.split('"').next());
    names.filter(|name| disk_of(name).is_some()).map(str::to_owned).collect()
}

/// The device of an OSD pod, by its kernel name.
fn device(pod: &Pod) -> Option<&str> {
    env_of(pod, "ROOK_BLOCK_PATH")?.strip_prefix("/dev/")
}

fn block(pod: &Pod) -> Evidence {
    Evidence::field(&ObjectRef::pod(pod), "ROOK_BLOCK_PATH", format!("/dev/{}", device(pod).unwrap_or_default()))
}

fn finding(facts: &Facts<'_>, node: &str, osd: &str, partitions: &[&str]) -> Result<Finding, Gap> {
    let cluster = facts.cluster()?;
    let disk = partitions.first().and_then(|name| disk_of(name)).unwrap_or_default();
    let summary = say!(
        "new OSDs on {} are overwriting a disk in use: they were created on {}, partitions of {}, which belongs to osd.{}",
        node,
        listed(partitions.iter().copied()),
        disk,
        osd
    );
    let remedy = Remedy::proved(
        say!("stop the operator immediately, so that it creates no more such OSDs. If nobody created these partitions, the kernel is mistaking data of osd.{} for a partition table (Atari), and Rook before 1.6.8 treats such partitions as disks: upgrade Rook before you start the operator again", osd)
        .then_losing(
            say!("wiping the disk destroys osd.{} too, so do one disk at a time, and only while all its data has another replica", osd),
            say!("Then remove the OSDs on {}, wipe it and let Rook create one new OSD there", disk),
        ),
    )
    .step(Mutation::scale(&cluster.operator_ns, OPERATOR, 0).into())
    .step(Command::reads(format!("lsblk /dev/{disk}")).on(node));
    Ok(Finding::critical(ObjectRef::node(node), summary, remedy)
        .denies(State::Selection)
        .detail(disk)
        .at([Place::node(node), Place::daemon("osd", osd)]))
}
