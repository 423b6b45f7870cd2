use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::csi::ceph_classes;
use crate::cluster::names::is_name;
use crate::cluster::unread::is_skipped;
use crate::cure::commands::data_call;
use crate::facts::query::volumes::{HeldImage, VolumeList};
use crate::facts::{Facts, Gap, both};
use crate::findings::inspections::{self, Incomplete};
use crate::lang::listed;
use crate::products::ceph_csi::family;
use crate::say;
use crate::shell::Effect;

check! {
    /// # What it finds
    /// The RBD image of a deleted volume stays in the trash, and keeps its space.
    ///
    /// # What it looks at
    /// If a cluster has an RBD StorageClass and a pool has images in its trash: the mgr's tasks that fail to remove one,
    /// for half a second, and whether that image has snapshots that were not made through Kubernetes.
    /// An image that a VolumeSnapshot or a clone still needs is no fault. External clusters are not inspected.
    ///
    /// # Why it matters
    /// The PVC and the PV are gone, and Ceph reports nothing, but the space never comes back. Backup tools leave such snapshots.
    ///
    /// # Confirm by hand
    /// `ceph rbd task list`, then `rbd snap ls --all --pool <pool> --image-id <id>`.
    ///
    /// # Fix
    /// Find out who needs the snapshots, which may be the last copy of the volume. Once they are unprotected and deleted, the mgr removes the image.
    ///
    /// # References
    /// ceph-csi: issue 3416. Ceph: src/pybind/mgr/rbd_support/task.py.
    "CSI031" "image-not-removed" Csi,
    needs: [Discovery, CephClusters, Claims, StorageClasses, MonPods],
    breaks: Advised,
}

const NOT_LISTED: &str = "the trash was not listed";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, (pvcs, classes)) = (facts.cluster()?, both(facts.claims(), ceph_classes(facts))?);
    let has_images = classes.values().any(|it| family(&it.provisioner) == Some("rbd"));
    if cluster.external || cluster.without_rook || !has_images {
        return Ok(Answered::NotApplicable(NOT_LISTED));
    }
    let has_volumes = pvcs.iter().any(|it| it.status == "Bound" && classes.contains_key(it.storage_class.as_str()));
    let lists = match facts.volume_lists() {
        // Only the trash is then not verified.
        Err(Gap::Unknown(unknown)) if !has_volumes && !is_skipped(&unknown) => {
            return Ok(Answered::NotApplicable(Incomplete::Volumes.reason()));
        }
        Err(Gap::Unknown(unknown)) => return Ok(inspections::result(Vec::new(), vec![unknown], false, NOT_LISTED)),
        lists => lists?,
    };
    let is_inspected = |it: &VolumeList| it.error.is_none() && (it.trash.is_empty() || it.held.is_some());
    let is_complete = lists.pools.values().all(|it| it.as_ref().is_some_and(is_inspected));
    let mut findings = Vec::new();
    for (pool, list) in &lists.pools {
        findings.extend(finding(facts, pool, list.as_ref().and_then(|it| it.held.as_deref()).unwrap_or_default())?);
    }
    Ok(inspections::result(findings, Vec::new(), is_complete, Incomplete::Volumes.reason()))
}

fn finding(facts: &Facts<'_>, pool: &str, images: &[HeldImage]) -> Result<Option<Finding>, Gap> {
    let Some(HeldImage { namespace, id, .. }) = images.first() else { return Ok(None) };
    let summary = say!(
        "deleted RBD image {} keeps its space in pool {}, because it has snapshots that were not made through Kubernetes",
        listed(images.iter().map(|it| it.id.as_str())),
        pool
    );
    let mut remedy = Remedy::proved(
        say!("find out who needs the snapshots. The mgr removes the image once it has none").then_losing(
            say!("the snapshots may be the last copy of the volume, and the base of the next incremental backup"),
            say!("Delete those that nobody needs"),
        ),
    );
    if [pool, id].into_iter().all(is_name) && (namespace.is_empty() || is_name(namespace)) {
        let within = if namespace.is_empty() { String::new() } else { format!(" --namespace={namespace}") };
        let image = format!("--pool={pool}{within} --image-id={id}");
        let purge = data_call(Effect::Destroys, facts, &format!("rbd snap purge {image}"))?;
        remedy = remedy.step(data_call(Effect::Reads, facts, &format!("rbd snap ls --all {image}"))?);
        remedy = remedy.step(purge.when("if nobody needs any of them"));
    }
    let tasks = images.iter().take(3).map(|HeldImage { id, snapshots, error, .. }| {
        Evidence::ceph("rbd task list", format!("trash remove {pool}/{id}: {error}; snapshots of users: {snapshots}"))
    });
    let finding = Finding::warning(ObjectRef::cluster(facts.cluster()?), summary, remedy).detail(pool);
    Ok(Some(finding.at([Place::Pool(pool.to_owned())]).evidence(tasks)))
}
