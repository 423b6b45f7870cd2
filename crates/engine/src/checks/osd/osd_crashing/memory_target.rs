//! OSDs whose memory limit leaves Ceph less than it takes: they abort before they open their disk.

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::checks::osd::of_osds;
use crate::cluster::kube::quantity::{MIB, bytes, text};
use crate::cluster::osd::osds::{id_of, names};
use crate::cure::commands::edit_cluster;
use crate::cure::workloads::memory;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap};
use crate::objects::kube::{ContainerStatus, Pod};
use crate::say;

/// Ceph takes so much of the container's limit (`osd_memory_target_cgroup_limit_ratio`) for `osd_memory_target` …
const RATIO: f64 = 0.8;
/// … of which it accepts no less, in MiB. It reads the limit from `POD_MEMORY_LIMIT`, and aborts where that fails.
const LEAST: f64 = 896.0;
/// Exit code of an abort: 128 plus the signal.
const ABORTED: i32 = 134;

/// An OSD that aborts, and its limit.
pub(crate) struct Starved<'s> {
    row: &'s PodRow,
    pod: &'s Pod,
    limit: String,
}

/// None if it ends for another reason, or has enough.
pub(crate) fn starved<'s>(row: &'s PodRow, pod: &'s Pod, status: &ContainerStatus) -> Option<Starved<'s>> {
    let aborted = status.terminated().is_some_and(|end| end.exit_code == ABORTED);
    let container = pod.container("osd").filter(|it| it.name == status.name)?;
    let limit = text(container.resources.limits.get("memory")?);
    let target = bytes(&limit)? * RATIO / MIB;
    (aborted && target < LEAST).then_some(Starved { row, pod, limit })
}

/// One limit is one fault, for however many OSDs.
pub(crate) fn finding(facts: &Facts<'_>, all: &[Starved<'_>]) -> Result<Option<Finding>, Gap> {
    let (cluster, Some(first)) = (facts.cluster()?, all.first()) else { return Ok(None) };
    let ids = || all.iter().filter_map(|it| id_of(it.row));
    let target = (bytes(&first.limit).unwrap_or_default() * RATIO / MIB) as u64;
    let summary = say!(
        "{} do not start: their memory limit of {} sets osd_memory_target to {} MiB, but Ceph needs at least {} MiB, so ceph-osd aborts before it opens its disk",
        names(ids()),
        first.limit,
        target,
        LEAST as u64
    );
    let by_hand = Remedy::proved(say!(
        "raise the memory limit of these OSDs from {} to 4Gi (at least 2Gi) where it is set in the CephCluster: in `spec.resources.osd`, in `spec.resources.osd-<class>`, or in the `resources` of their device set or node. Do not lower the limit of other OSDs",
        first.limit
    ));
    let remedy = memory::remedy(facts, first.pod, "osd")?.unwrap_or_else(|| by_hand.step(edit_cluster(cluster)));
    let limits = all.iter().take(4).flat_map(|it| {
        let field = Evidence::field(&ObjectRef::pod(it.pod), "container osd: limits.memory", &it.limit);
        [field, Evidence::pod_row(it.row, &cluster.ns)]
    });
    let finding = of_osds(cluster, Severity::Critical, ids(), summary, remedy)
        .detail("memory")
        .at(all.iter().map(|it| Place::node(&it.row.node)))
        .since(all.iter().filter_map(|it| it.pod.unready_since()).min())
        .evidence(limits);
    Ok(Some(finding))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_limit_below_the_minimum_starves_an_osd_that_aborts() {
        for (limit, code, expected) in
            [("1Gi", 134, true), ("1120Mi", 134, false), ("4Gi", 134, false), ("1Gi", 1, false), ("1G", 134, true)]
        {
            let container = json!({"name": "osd", "resources": {"limits": {"memory": limit}}});
            let pod: Pod = serde_json::from_value(json!({"spec": {"containers": [container]}})).unwrap();
            let ended = json!({"name": "osd", "lastState": {"terminated": {"exitCode": code}}});
            let status: ContainerStatus = serde_json::from_value(ended).unwrap();
            assert_eq!(starved(&PodRow::default(), &pod, &status).is_some(), expected, "{limit} {code}");
        }
    }
}
