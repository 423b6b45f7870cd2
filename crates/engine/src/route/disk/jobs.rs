//! The prepare job of a node, and whether it has failed.

use crate::check::ObjectRef;
use crate::facts::kinds;
use crate::facts::tables::{JobRow, PodRow};
use crate::objects::kube::OOM_KILLED;

/// The Job that created this pod.
pub(crate) fn job_of(pod: &PodRow) -> ObjectRef {
    ObjectRef::new(kinds::JOB, &pod.ns, pod.name.rsplit_once('-').map_or(&pod.name, |(job, _)| job))
}

/// Jobs are named after their node; a long name is hashed, and the pod then still runs there.
pub(crate) fn is_of(pod: &PodRow, node: &str) -> bool {
    pod.node == node || pod.is_of_daemon_set(&format!("rook-ceph-osd-prepare-{node}"))
}

/// A job that failed, or keeps failing, and its last pod.
pub(crate) fn failure<'r>(job: &'r JobRow, pods: &'r [PodRow]) -> Option<(&'r JobRow, Option<&'r PodRow>)> {
    let mut own = pods.iter().filter(|pod| pod.is_of_daemon_set(&job.name));
    let broken = |pod: &&PodRow| ["Error", "CrashLoop", OOM_KILLED].iter().any(|word| pod.status.contains(word));
    let pod = own.find(broken);
    let unfinished = job.completions.starts_with("0/") && pod.is_some();
    (job.status == "Failed" || unfinished).then_some((job, pod))
}
