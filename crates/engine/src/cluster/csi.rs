//! The CSI drivers, their volumes and their errors.

pub(crate) mod applications;
pub mod config;
pub mod csi_plugins;
pub mod events;
pub(crate) mod failing_apps;
pub(crate) mod fault;
pub mod node_mounts;
pub(crate) mod pending_mounts;
pub mod pending_pvcs;
pub(crate) mod pv_parameters;
pub(crate) mod standalone_csi;

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::de::DeserializeOwned;

use self::csi_plugins::is_ceph_driver;
use self::standalone_csi::is_ours;
use crate::check::{ObjectRef, Place};
use crate::facts::{Facts, Gap, kinds};
use crate::knowledge::{Failure, Step};
use crate::objects::kube::{Claim, Container, ContainerStatus, CsiDriver, Pod, StorageClass, condition};

/// The driver as an object, which is what a broken controller and a PVC that waits for it share.
pub(crate) fn driver_object(driver: &str) -> ObjectRef {
    ObjectRef::new(kinds::CSI_DRIVER, "", driver)
}

/// StorageClasses whose volumes come from Ceph, by name.
pub fn ceph_classes<'s>(facts: &Facts<'s>) -> Result<BTreeMap<&'s str, &'s StorageClass>, Gap> {
    let mut classes = BTreeMap::new();
    for class in facts.storage_classes()?.iter().filter(|class| is_ceph_driver(&class.provisioner)) {
        if is_ours(facts, &class.provisioner)? {
            classes.insert(class.metadata.name.as_str(), class);
        }
    }
    Ok(classes)
}

/// The CephFilesystem that volumes of this class lie in.
pub(crate) fn filesystem(ns: &str, class: &StorageClass) -> Option<ObjectRef> {
    class.parameters.get("fsName").map(|name| ObjectRef::new(kinds::FILESYSTEM, ns, name))
}

/// The containers that should run and are not ready; all of them while the pod has not started.
pub(crate) fn not_ready(pod: &Pod) -> Vec<(&Container, Option<&ContainerStatus>)> {
    let serving = |name: &str| pod.spec.containers.iter().any(|container| container.name == name);
    pod.containers()
        .filter(|(container, status)| serving(&container.name) && !status.is_some_and(|status| status.ready))
        .collect()
}

/// Volumes are created, attached and mounted without these.
pub(crate) fn is_auxiliary(container: &str) -> bool {
    matches!(container, "csi-addons" | "liveness-prometheus" | "log-rotator" | "log-collector" | "csi-omap-generator")
}

/// Since when a pod is not ready, or should be gone.
pub(crate) fn not_ready_since(pod: &Pod) -> Option<Timestamp> {
    let ready = condition(&pod.status.conditions, "Ready").filter(|ready| ready.status != "True");
    let since = ready.and_then(|ready| ready.last_transition_time);
    since.or(pod.metadata.deletion_timestamp).or(pod.metadata.creation_timestamp)
}

pub(crate) fn claim_place(ns: &str, pvc: &str) -> Place {
    Place::Volume(format!("{ns}/{pvc}"))
}

/// Reasons a step can fail, each with the variant that its name maps to.
pub(crate) fn named_reasons<T: DeserializeOwned>(step: Step) -> impl Iterator<Item = (T, &'static Failure)> {
    step.failures().filter_map(|failure| Some((serde_json::from_value(failure.name.as_str().into()).ok()?, failure)))
}

/// Whether only one node at a time may use the PVC.
pub(crate) fn is_exclusive(pvc: &Claim) -> bool {
    pvc.spec.access_modes.iter().all(|mode| mode.starts_with("ReadWriteOnce"))
}

/// Whether the driver's volumes get a VolumeAttachment.
pub(crate) fn attaches(drivers: &[CsiDriver], name: &str) -> bool {
    drivers.iter().any(|it| it.metadata.name == name && it.spec.attach_required != Some(false))
}
