//! Prepare jobs that run and do nothing: a command that they wait for does not return.

use jiff::SignedDuration;

use super::prepare_jobs::once_more;
use crate::check::{Finding, Place, Remedy};
use crate::cluster::age::ago;
use crate::cluster::names::grouped;
use crate::cluster::osd::prepare_log::quote;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, LogLine, Unknown};
use crate::route::disk::jobs::job_of;
use crate::say;
use crate::time::older;

/// The longest command of a prepare job, wiping a large disk, is done by then.
const PATIENCE: SignedDuration = SignedDuration::from_mins(20);
/// Rook logs this before it starts a command, then nothing until it exits.
const STARTS: &str = "exec: Running command: ";

/// One finding for all nodes where the same command hangs.
pub(crate) fn hanging(facts: &Facts<'_>, pods: &[PodRow], gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let cluster = facts.cluster()?;
    // A pod that is younger than some minutes has had no time to hang.
    let running = pods.iter().filter(|pod| pod.status == "Running" && !pod.has_started_within(PATIENCE));
    let logs = facts.each(running, |facts, pod| facts.log(&cluster.ns, &pod.name, "provision"))?;
    gaps.extend(logs.blind);
    let groups = grouped(logs.seen.iter().filter_map(|(pod, log)| {
        let last = log.lines.last().filter(|line| older(facts, line.at, PATIENCE))?;
        Some((last.text.split_once(STARTS)?.1.trim(), (*pod, last)))
    }));
    Ok(groups.iter().filter_map(|(command, group)| finding(facts, cluster, command, group)).collect())
}

fn finding(facts: &Facts<'_>, cluster: &Cluster, command: &str, group: &[(&PodRow, &LogLine)]) -> Option<Finding> {
    let (pod, line) = group.first()?;
    let device = command.split(|c: char| c.is_whitespace() || c == '\'').find(|word| word.starts_with("/dev/"));
    let what = say!("{} has not returned for {}", command, ago(facts, line.at?));
    let what = device.map_or(what.clone(), |device| say!("{} is not responding, and {}", device, what));
    let remedy = Remedy::guided(match device {
        Some(device) if device.starts_with("/dev/fd") => say!(
            "Remove the floppy drive {} from the virtual machine or in the firmware; until then, unload its module (rmmod floppy) and blacklist it. Then delete the job and restart the operator",
            device
        ),
        Some(device) => say!(
            "Detach {} from the node, or repair it: the node's kernel log shows what it is waiting for. Only a node reboot clears a command that is stuck in the kernel. Then delete the job and restart the operator. Before a reboot, check that Ceph can spare the node, and drain it",
            device
        ),
        None => say!(
            "On the node, find out what this command is waiting for; if it is stuck in the kernel, only a reboot clears it. Then delete the job and restart the operator. Before a reboot, check that Ceph can spare the node, and drain it"
        ),
    });
    let summary = say!("device discovery is stuck on {}: {}", pod.node, what);
    let finding = Finding::warning(job_of(pod), summary, once_more(remedy, cluster, &job_of(pod).name, true))
        .also(group.iter().skip(1).map(|(pod, _)| job_of(pod)))
        .at(group.iter().map(|(pod, _)| Place::node(&pod.node)));
    Some(finding.since(line.at).evidence(group.iter().take(3).map(|(pod, line)| quote(pod, line))))
}
