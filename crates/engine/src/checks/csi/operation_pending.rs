use super::mount_failing::failing_mounts;
use super::{may_pass, provisioning_failing};
use crate::check;
use crate::check::{Answered, Evidence, ObjectRef, Remedy, Severity};
use crate::checks::ceph::bucket_claim_pending;
use crate::checks::common::csi_plugins::plugins;
use crate::checks::common::findings::{about, name_some};
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::kube::Claim;
use crate::say;

check! {
    /// # What it looks at
    /// PVCs, OBCs, mounts and CSI pods that are not ready, but have had less than two minutes and show no lasting error.
    ///
    /// # Why it matters
    /// They are not faults yet, but they do not work yet either. The exit status stays 0.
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
    // The checks of these objects report what cannot be read.
    let others = &facts.fresh();
    let (((pvcs, _, gaps), mounts), (obcs, pods)) = both(
        both(provisioning_failing::pending(facts), optional(failing_mounts(others))),
        both(optional(bucket_claim_pending::young(others)), optional(starting_plugins(others))),
    )?;
    let pvcs = pvcs.iter().filter(|it| it.progresses(facts)).map(|it| ObjectRef::of::<Claim>(&it.claim.metadata));
    let mounts = mounts.into_iter().flat_map(|it| it.progressing).map(ObjectRef::pod);
    let objects: Vec<ObjectRef> = pvcs.chain(mounts).chain(obcs.into_iter().chain(pods).flatten()).collect();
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

fn starting_plugins(facts: &Facts<'_>) -> Result<Vec<ObjectRef>, Gap> {
    let (plugins, rows) = both(plugins(facts), facts.csi_pods())?;
    let rows = rows.iter().filter(|row| !row.is_well() && !row.is_replaced() && plugins.iter().any(|it| it.owns(row)));
    let pods = facts.each(rows, |facts, row| facts.pod(&row.ns, &row.name))?.seen;
    Ok(pods
        .iter()
        .filter(|(_, pod)| !pod.is_ready() && may_pass(facts, pod))
        .map(|(_, pod)| ObjectRef::pod(pod))
        .collect())
}
