use super::mount_failing::{Mounts, failing_mounts};
use super::support::class_missing;
use super::{ceph_classes, driver_object, may_pass, provisioning_failing};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::checks::ceph::bucket_claim_pending;
use crate::checks::common::csi_plugins::plugins;
use crate::checks::common::findings::{about, class_objects, name_some};
use crate::checks::common::pods::is_starting;
use crate::checks::node::rook_pods;
use crate::facts::tables::PodRow;
use crate::facts::{Each, Facts, Gap, Select, Settled, Unknown, Why, both, known};
use crate::objects::kube::{Claim, Pod, StorageClass};
use crate::{say, time};

check! {
    /// # What it looks at
    /// PVCs, OBCs, mounts, gateways and CSI pods that are not ready, but have had less than two minutes and show no lasting error.
    ///
    /// # Why it matters
    /// They are not faults yet, but they do not work yet either. The exit status stays 0. If someone has just changed what a
    /// PVC or a mount depends on, CSI010 or CSI011 reports it after 15 seconds.
    ///
    /// # Confirm by hand
    /// `kubectl rookdoctor why <object>` does not wait.
    ///
    /// # Fix
    /// Diagnose again in two minutes.
    ///
    /// # References
    /// Kubernetes: "Persistent Volumes", lifecycle of a volume and claim.
    "CSI028" "operation-pending" Csi,
    needs: [Claims, StorageClasses, Objects],
    breaks: Advised,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let others = &facts.fresh();
    let young = both(settled(bucket_claim_pending::young(others)), settled(class_missing::young(others)));
    let starting = both(settled(starting_plugins(others)), settled(starting_gateways(others)));
    let (((pvcs, _, mut gaps), mounts), (((obcs, classless), (plugins, gateways)), silent)) = both(
        both(provisioning_failing::pending(facts), settled(failing_mounts(others).map(Some))),
        both(both(young, starting), settled(unmounted(others))),
    )?;
    let (mounts, silent) = (known(mounts, &mut gaps).flatten(), known(silent, &mut gaps));
    let waiting = [classless, obcs, gateways, plugins].map(|it| known(it, &mut gaps));
    let pvcs = pvcs.iter().filter(|it| it.progresses(facts)).map(|it| ObjectRef::of::<Claim>(&it.claim.metadata));
    let mut mounts: Vec<ObjectRef> = match mounts {
        Some(Mounts { groups, progressing, .. }) => {
            let is_failing =
                |pod: &Pod| groups.values().flatten().any(|it| ObjectRef::pod(it.pod) == ObjectRef::pod(pod));
            let silent = silent.into_iter().flatten().map(|(pod, _)| pod).filter(|it| !is_failing(it));
            progressing.into_iter().chain(silent).map(ObjectRef::pod).collect()
        }
        None => Vec::new(),
    };
    mounts.sort_by_key(ObjectRef::to_string);
    mounts.dedup();
    let objects: Vec<ObjectRef> = pvcs.chain(mounts).chain(waiting.into_iter().flatten().flatten()).collect();
    let summary = say!("waiting for {}", name_some(&objects, 0));
    let finding = about(
        Severity::Info,
        &objects,
        summary,
        Remedy::advice(say!("nothing, unless it is still reported in a few minutes")),
    );
    let evidence =
        objects.iter().take(4).map(|it| Evidence::field(it, "status", "not ready for less than two minutes"));
    Ok(Answered::judged(Vec::from_iter(finding.map(|it| it.evidence(evidence)))).blind(gaps))
}

/// What waits, or why that is unknown. Nothing waits for what this cluster does not offer.
fn settled<T: Default>(read: Result<T, Gap>) -> Result<Result<T, Unknown>, Gap> {
    match read {
        Err(Gap::NotOffered(_)) => Ok(Ok(T::default())),
        read => read.settled(),
    }
}

fn open<'s, 'r>(facts: &Facts<'s>, rows: impl Iterator<Item = &'r PodRow>) -> Result<Vec<&'s Pod>, Gap> {
    let Each { seen, blind } = facts.each(rows, |facts, row| facts.pod(&row.ns, &row.name))?;
    // A pod that is gone waits for nothing.
    match blind.into_iter().find(|it| it.why != Why::pod_is_gone()) {
        Some(unknown) => Err(Gap::Unknown(unknown)),
        None => Ok(seen.into_iter().map(|(_, pod)| pod).collect()),
    }
}

/// The findings for pods that still get time, but wait longer than a mount takes.
pub(crate) fn overdue_mounts(facts: &Facts<'_>) -> Result<Vec<Finding>, Gap> {
    let (pods, Mounts { groups, .. }) = both(unmounted(facts), failing_mounts(facts))?;
    let failing: Vec<ObjectRef> = groups.values().flatten().map(|it| ObjectRef::pod(it.pod)).collect();
    let pods = pods.into_iter().filter(|(pod, _)| !failing.contains(&ObjectRef::pod(pod)));
    let findings = pods.map(|(pod, class)| {
        let (object, node) = (ObjectRef::pod(pod), &pod.spec.node_name);
        let evidence = Evidence::field(&object, "status.phase", "Pending");
        let summary = say!("{} on {} waits for its Ceph volume", object, node);
        Finding::warning(object, summary, Remedy::open(say!("test the path from {} to Ceph", node)))
            .also([driver_object(&class.provisioner)])
            .also(class_objects([class]))
            .at([Place::node(node)])
            .since(pod.unready_since())
            .evidence([evidence])
            .symptom()
    });
    Ok(findings.collect())
}

/// Pods that are on a node and may wait for a Ceph volume. A mount that hangs has no Event for two minutes.
fn unmounted<'s>(facts: &Facts<'s>) -> Result<Vec<(&'s Pod, &'s StorageClass)>, Gap> {
    let pods = facts.list::<Pod>(None, Select::field("status.phase=Pending,spec.nodeName!="));
    let (pods, (volumes, classes)) = both(pods, both(facts.volumes(), ceph_classes(facts)))?;
    let waits = |pod: &&Pod| {
        let since = pod.unready_since();
        !pod.has_sandbox() && time::older(facts, since, time::FIRST_RETRIES) && time::is_young(facts, since)
    };
    let class_of = |pod: &Pod| {
        let pvcs: Vec<String> = pod.claims().map(|it| format!("{}/{it}", pod.metadata.namespace)).collect();
        let mut bound = volumes.iter().filter(|it| pvcs.contains(&it.claim));
        bound.find_map(|it| classes.get(it.storage_class.as_str()).copied())
    };
    Ok(pods.iter().filter(waits).filter_map(|pod| Some((pod, class_of(pod)?))).collect())
}

fn starting_plugins(facts: &Facts<'_>) -> Result<Vec<ObjectRef>, Gap> {
    let (plugins, rows) = both(plugins(facts), facts.csi_pods())?;
    let rows = rows.iter().filter(|row| !row.is_well() && !row.is_replaced() && plugins.iter().any(|it| it.owns(row)));
    Ok(open(facts, rows)?
        .into_iter()
        .filter(|pod| !pod.is_ready() && may_pass(facts, pod))
        .map(ObjectRef::pod)
        .collect())
}

/// Ceph's health does not show a gateway that is starting, although its clients fail.
fn starting_gateways(facts: &Facts<'_>) -> Result<Vec<ObjectRef>, Gap> {
    let mut pods = rook_pods(facts)?;
    if let Some(unknown) = pods.blind.pop() {
        return Err(Gap::Unknown(unknown));
    }
    let rows = pods.rows.into_iter().filter(|row| !row.is_well() && !row.is_replaced());
    let rows = rows.filter(|row| ["rook-ceph-rgw-", "rook-ceph-nfs-"].iter().any(|it| row.name.starts_with(it)));
    Ok(open(facts, rows)?.into_iter().filter(|pod| is_starting(pod, facts.now())).map(ObjectRef::pod).collect())
}
