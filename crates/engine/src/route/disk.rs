//! The way of a disk to an OSD, by the latest prepare job of its node.

pub(crate) mod jobs;
pub(crate) mod node_names;
pub(crate) mod selection;

use self::jobs::{failure, is_of, job_of};
use self::node_names::unknown_nodes;
use self::selection::{expected_on, host_osds, refusal};
use super::{Outcome, Route};
use crate::cluster::osd::prepare_error;
use crate::cluster::osd::prepare_log::{CONTAINER, Verdict, parse};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::kube::Node;
use crate::say;
use crate::status::{Phase, reconcile};
use crate::subject::Subject;

/// `None` if the node has every OSD that the CephCluster asks for.
pub(super) fn walk(facts: &Facts<'_>, node: &str) -> Result<Option<Route>, Gap> {
    let ((jobs, pods), before) =
        both(both(facts.prepare_jobs(), facts.prepare_pods()), optional(before_job(facts, node)))?;
    let pod = pods.iter().filter(|it| is_of(it, node)).min_by_key(|it| it.is_done());
    let (Some(pod), None) = (pod, before.as_ref().and_then(Option::as_ref)) else { return Ok(before.flatten()) };
    let has_failed = jobs.iter().any(|job| job.name == job_of(pod).name && failure(job, pods).is_some());
    let start = |subject| Route::new(subject).then(say!("node selected"), || Ok(Outcome::Passed));
    let at_job = || {
        let job = || if has_failed { Ok(Outcome::Failed) } else { Outcome::unfinished(facts, &Subject::pod(pod)) };
        start(say!("a disk on {}", node))?.then(say!("prepare job ran"), job).map(Some)
    };
    if !pod.is_done() && !has_failed {
        return if pod.is_well() && pod.is_new() { Ok(None) } else { at_job() };
    }
    let Some(log) = optional(facts.log(&pod.ns, &pod.name, CONTAINER))? else {
        return if has_failed { at_job() } else { Ok(None) };
    };
    let read = parse(log);
    let after_job =
        |device: &str| start(say!("{} on {}", device, node))?.then(say!("prepare job ran"), || Ok(Outcome::Passed));
    let accepted = |device: &str| after_job(device)?.then(say!("device accepted"), || Ok(Outcome::Passed));
    if has_failed {
        let free = Vec::from_iter(read.devices.iter().filter(|it| it.verdict == Verdict::Free));
        let [device] = free[..] else { return at_job() };
        let step = match prepare_error::last_command(log) {
            Some(command) if !command.contains(" osd new ") => say!("disk prepared"),
            None if !prepare_error::lacks_bootstrap_key(log) => return at_job(),
            _ => say!("ID and key created"),
        };
        return accepted(&device.name)?.then(step, || Ok(Outcome::Failed)).map(Some);
    }
    // With all devices, one that is skipped may be the host's own.
    let skipped =
        read.devices.iter().find(|it| read.is_asked(it) && (read.lists(&it.name) || it.verdict == Verdict::Unlisted));
    match (skipped, read.absent.first()) {
        (Some(it), _) if it.verdict == Verdict::Unlisted => {
            accepted(&it.name)?.then(say!("OSD listed"), || Ok(Outcome::Failed))
        }
        (Some(it), _) if matches!(it.verdict, Verdict::SomeOsd { .. }) => return Ok(None),
        (Some(it), _) => after_job(&it.name)?.then(say!("device accepted"), || Ok(Outcome::Failed)),
        (None, Some(name)) => after_job(name)?.then(say!("device found"), || Ok(Outcome::Failed)),
        (None, None) => return Ok(None),
    }
    .map(Some)
}

/// Of a node that lacks OSDs, and has had no prepare job for all of its devices.
fn before_job(facts: &Facts<'_>, name: &str) -> Result<Option<Route>, Gap> {
    let ((cluster, node), (present, prepare)) =
        both(both(facts.ceph_cluster(), facts.object::<Node>("", name)), both(host_osds(facts), facts.prepare_pods()))?;
    let storage = &cluster.spec.storage;
    let walk = Route::new(say!("a disk on {}", name));
    let hostname = node.and_then(|it| it.metadata.labels.get("kubernetes.io/hostname")).map_or(name, String::as_str);
    let (unknown, _) = unknown_nodes(facts, storage, prepare, &present)?;
    if unknown.iter().any(|it| it.name == name || it.meant.as_deref() == Some(hostname)) {
        return walk.then(say!("node selected"), || Ok(Outcome::Failed)).map(Some);
    }
    let entry = storage.nodes.iter().find(|it| it.name == hostname && !storage.use_all_nodes);
    let (Some(entry), Some(node)) = (entry, node) else { return Ok(None) };
    let is_of_set = |pod: &PodRow| {
        let mut sets = storage.storage_class_device_sets.iter();
        sets.any(|set| pod.name.starts_with(&format!("rook-ceph-osd-prepare-{}-", set.name)))
    };
    let pod = prepare.iter().filter(|it| is_of(it, name) && !is_of_set(it)).min_by_key(|it| it.is_done());
    let is_untried = match pod {
        Some(pod) if pod.is_done() => {
            let tried = parse(facts.log(&pod.ns, &pod.name, CONTAINER)?).listed;
            !tried.is_empty() && entry.devices.len() > tried.len()
        }
        Some(_) => false,
        // Jobs are deleted after a while, and the pod of an OSD has no node while that is drained.
        None => {
            let here = present.values().filter(|it| it.node().is_none_or(|node| node == name)).count();
            here < expected_on(storage, entry).max(1)
        }
    };
    if !is_untried {
        return Ok(None);
    }
    let is_valid = || Ok(Outcome::of(refusal(facts, node)?.is_none()));
    let job = || Ok(if reconcile(facts)?.phase == Phase::InProgress { Outcome::InProgress } else { Outcome::Failed });
    walk.then(say!("node selected"), is_valid)?.then(say!("prepare job ran"), job).map(Some)
}
