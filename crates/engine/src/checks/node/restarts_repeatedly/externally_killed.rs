//! Pods that someone kills as a whole: not the kubelet, which ends one container after its probe, and not the kernel at a
//! limit, which calls it OOMKilled.

use jiff::{SignedDuration, Timestamp};

use super::{LATELY, NAMED};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::names::grouped;
use crate::cluster::rook::daemons::daemon_of;
use crate::cure::commands::edit_cluster;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts};
use crate::findings::about;
use crate::lang::listed;
use crate::objects::kube::Pod;
use crate::say;
use crate::shell::Command;
use crate::time::is_within;

const AT_ONCE: SignedDuration = SignedDuration::from_secs(3);

/// When all containers of a pod were killed at once, of several.
fn killed_at(pod: &Pod) -> Option<Timestamp> {
    let ends = pod.status.container_statuses.iter().map(|status| {
        let end = status.last_state.terminated.as_ref()?;
        end.finished_at.filter(|_| end.got_sigkill() && end.reason == "Error")
    });
    let ends: Vec<Timestamp> = ends.collect::<Option<_>>()?;
    let (first, last) = (*ends.iter().min()?, *ends.iter().max()?);
    (ends.len() > 1 && last.duration_since(first) <= AT_ONCE).then_some(last)
}

/// The kubelet gives such a pod the class BestEffort, or one that is hardly better.
fn has_no_memory(pod: &Pod) -> bool {
    let resources = || pod.spec.containers.iter().map(|container| &container.resources);
    resources().all(|it| !it.requests.contains_key("memory") && !it.limits.contains_key("memory"))
}

/// One finding per node, with the pods it covers.
pub(crate) fn found<'s>(
    facts: &Facts<'_>,
    cluster: &Cluster,
    pods: &[(&'s PodRow, &'s Pod)],
) -> Vec<(Vec<&'s str>, Finding)> {
    let is_killed = |pod: &Pod| has_no_memory(pod) && is_within(facts, killed_at(pod), LATELY);
    let nodes = grouped(pods.iter().filter(|(_, pod)| is_killed(pod)).map(|&(row, pod)| (&row.node, (row, pod))));
    let told = nodes.into_iter().filter_map(|(node, pods)| {
        let names: Vec<&str> = pods.iter().map(|(row, _)| row.name.as_str()).collect();
        Some((names, finding(cluster, node, &pods)?))
    });
    told.collect()
}

fn finding(cluster: &Cluster, node: &str, pods: &[(&PodRow, &Pod)]) -> Option<Finding> {
    let times = pods.iter().flat_map(|(_, pod)| pod.statuses()).map(|status| status.restart_count).max()?;
    let summary = say!(
        "entire pods on {} keep getting killed ({} times, exit status 137): when the node runs low on memory, those without memory requests go first, such as {}",
        node,
        times,
        listed(pods.iter().take(NAMED).map(|(row, _)| &row.name))
    );

    let remedy = Remedy::proved(say!(
        "set memory requests and limits for the daemons in spec.resources in the CephCluster (mon, mgr and osd). The host's OOM handler (Talos and systemd each have one) then kills others first. Limit or move whatever is using up the memory on {}. Keep each limit well above what the daemon uses now: Rook restarts the daemons with it",
        node
    ))
    .step(Command::reads("kubectl top pods -A --sort-by=memory"))
    .step(edit_cluster(cluster));
    let ended = pods.iter().take(NAMED).map(|(_, pod)| {
        let object = ObjectRef::pod(pod);
        Evidence::field(&object, "last state of all containers", "Error exit code 137").at(killed_at(pod))
    });
    let objects: Vec<ObjectRef> = pods.iter().map(|(_, pod)| ObjectRef::pod(pod)).collect();
    Some(
        about(Severity::Warning, &objects, summary, remedy)?
            .detail("killed")
            .at([Place::node(node)])
            .at(pods.iter().filter_map(|(row, _)| daemon_of(row)))
            .evidence(ended),
    )
}
