//! Snapshots that wait for a driver whose controller runs without `csi-snapshotter`.

use serde_json::json;

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::snapshot_failing::{snapshots, source};
use crate::cluster::csi::csi_plugins::Plugin;
use crate::cluster::names::grouped;
use crate::cluster::rook::operator::configure;
use crate::cure::commands::patch_driver;
use crate::facts::{Facts, Gap, both};
use crate::objects::kube::Claim;
use crate::objects::snapshot::VolumeSnapshot;
use crate::say;
use crate::status::{Obstacle, status};
use crate::subject::Subject;

/// Snapshots of one driver that are named.
const NAMED: usize = 3;

/// Findings for the drivers of these controllers, none of which creates snapshots. Reads the snapshots only if such a
/// driver exists.
pub(crate) fn findings(facts: &Facts<'_>, controllers: &[Plugin<'_>]) -> Result<Vec<Finding>, Gap> {
    let all = if controllers.is_empty() { &[] } else { snapshots(facts)? };
    let sources = facts.each(all.iter().filter(|it| !it.is_ready()), |facts, it| {
        let status = status(facts, &Subject::of::<VolumeSnapshot>(&it.metadata))?;
        if status.obstacle.map_err(Gap::Unknown)? != Some(Obstacle::NoSnapshotter) {
            return Ok(None);
        }
        let pvc = facts.object::<Claim>(&it.metadata.namespace, &it.spec.source.persistent_volume_claim_name);
        let (pvc, classes) = both(pvc, facts.storage_classes())?;
        Ok(pvc.and_then(|pvc| classes.iter().find(|class| class.metadata.name == pvc.spec.storage_class_name)))
    })?;
    let by_driver = grouped(sources.seen.into_iter().filter_map(|(it, class)| Some((class?.provisioner.as_str(), it))));
    let found: Vec<Finding> = controllers.iter().filter_map(|it| finding(it, by_driver.get(it.driver())?)).collect();
    // Whose driver is not known may be one of these.
    match sources.blind.into_iter().next().filter(|_| found.is_empty()) {
        Some(unknown) => Err(Gap::Unknown(unknown)),
        None => Ok(found),
    }
}

fn finding(controller: &Plugin<'_>, waiting: &[&VolumeSnapshot]) -> Option<Finding> {
    let first = waiting.first()?;
    let (driver, ns) = (controller.driver(), &controller.metadata.namespace);
    let summary = say!(
        "the {} controller is running without csi-snapshotter: {} VolumeSnapshots are waiting for it, including {}",
        driver,
        waiting.len(),
        first.metadata.name
    )
    .with_headline(say!(
        "VolumeSnapshot {} cannot become ready: the controller of {} has no csi-snapshotter sidecar",
        first.metadata.name,
        driver
    ));
    let remedy = if controller.is_of_csi_operator() {
        Remedy::proved(say!(
            "set snapshotPolicy in Driver {} to volumeSnapshot; if the ceph-csi-drivers chart created it, do so in the chart values",
            driver
        ))
        .step(patch_driver(ns, driver, json!({"snapshotPolicy": "volumeSnapshot"})))
    } else {
        let key = if controller.is_of_family("cephfs") { "CEPHFS" } else { "RBD" };
        let key = format!("CSI_ENABLE_{key}_SNAPSHOTTER");
        Remedy::proved(say!("set {} to true in the rook-ceph-operator-config ConfigMap (or in the chart values)", key))
            .step(configure(ns, json!({key: "true"})))
    };
    let containers: Vec<&str> = controller.template.spec.containers.iter().map(|it| it.name.as_str()).collect();
    let object = controller.object();
    let unready = waiting.iter().take(NAMED).map(|snapshot| {
        let object = ObjectRef::of::<VolumeSnapshot>(&snapshot.metadata);
        Evidence::field(&object, "status.readyToUse", "false").at(snapshot.metadata.creation_timestamp)
    });
    let finding = Finding::warning(object.clone(), summary, remedy)
        .also(waiting.iter().take(NAMED).map(|it| ObjectRef::of::<VolumeSnapshot>(&it.metadata)))
        .detail("snapshots")
        .at(waiting.iter().take(NAMED).map(|snapshot| source(snapshot)))
        .since(waiting.iter().filter_map(|snapshot| snapshot.metadata.creation_timestamp).min());
    Some(finding.evidence([Evidence::field(&object, "containers", containers.join(", "))]).evidence(unready))
}
