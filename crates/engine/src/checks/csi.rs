//! CSI.

pub mod backend_missing;
pub mod client_fenced;
pub mod client_refused;
pub mod cluster_config_stale;
pub mod controller_unhealthy;
pub mod csi_addons_node_failed;
pub mod csi_addons_port_conflict;
pub mod csi_operator_down;
pub mod driver_missing;
pub mod driver_name_mismatch;
pub mod driver_not_registered;
pub mod host_port_conflict;
pub mod mount_failing;
pub mod mount_hangs;
pub mod node_plugin_unhealthy;
pub mod operation_pending;
pub mod plugin_off_host_network;
pub mod provisioner_caps;
pub mod provisioning_failing;
pub mod secret_reference_broken;
pub mod sidecar_mismatch;
pub mod snapshot_failing;
pub mod snapshot_support_missing;
pub mod support;
pub mod two_layouts;
pub mod volume_files_slow;
pub mod volume_operation_failing;
pub mod volume_stuck_attached;
pub mod volume_unusable;

#[doc(hidden)]
pub use crate::checks::common::csi_plugins::Plugin;
pub use crate::checks::common::csi_plugins::is_ceph_driver;
#[doc(hidden)]
pub use crate::checks::common::csi_plugins::is_plugin;
#[doc(hidden)]
pub use crate::checks::common::csi_plugins::plugins;
#[doc(hidden)]
#[doc(hidden)]
pub use crate::checks::common::operator::rook_version;
use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::de::DeserializeOwned;

use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::check::{ObjectRef, Place, Remedy};
use crate::checks::common::operator::restart;
use crate::checks::common::standalone_csi::is_ours;
pub(crate) use crate::checks::common::storage_class::recreate_class;
use crate::facts::{Facts, Gap, kinds};
use crate::knowledge::{Failure, Step};
use crate::objects::kube::{Container, ContainerStatus, Pod, StorageClass, condition};
use crate::products::ceph_csi::{MANAGER, family};
use crate::say;
use crate::shell::Command;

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

/// The command that lists what runs in the pod of a node plugin, ceph-fuse and rbd-nbd among it.
pub fn list_processes(ns: &str, pod: &str, driver: &str) -> String {
    let container = format!("csi-{}plugin", family(driver).unwrap_or("rbd"));
    format!("kubectl -n {ns} exec {pod} -c {container} -- sh -c 'cat /proc/[0-9]*/comm 2>/dev/null; true'")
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

/// The deployer of a driver: the Rook operator, or the ceph-csi-operator if present.
fn maker(facts: &Facts<'_>) -> Result<Remedy, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    if facts.csi_deployments()?.iter().any(|deployment| deployment.metadata.name == MANAGER) {
        let remedy = Remedy::open(say!(
            "fix what keeps the ceph-csi-operator from deploying the driver; if it reports nothing, restart it"
        ));
        return Ok(
            remedy.step(Command::from(Mutation::Restart(Object::deployment(ns, MANAGER))).when("if it names no error"))
        );
    }
    Ok(Remedy::open(say!("restart the Rook operator: it then redeploys the drivers")).step(restart(ns)))
}

/// The command that merges these fields into the specification of a Driver of the ceph-csi-operator.
fn patch_driver(ns: &str, driver: &str, spec: Value) -> Command {
    Mutation::patch(Object::new("drivers.csi.ceph.io", ns, driver), json!({"spec": spec})).into()
}

fn delete_pods<'n>(ns: &str, names: impl IntoIterator<Item = &'n str>) -> Command {
    Command::of(names.into_iter().map(|name| Mutation::Restart(Object::pod(ns, name))))
}

fn edit(kind: &str, ns: &str, name: &str) -> Command {
    Mutation::OpenEditor(Object::new(kind, ns, name)).into()
}

/// The command that keeps the data of a volume whatever happens to its objects.
fn retain(volume: &str) -> Command {
    let patch = json!({"spec": {"persistentVolumeReclaimPolicy": "Retain"}});
    Command::from(Mutation::patch(Object::new("pv", "", volume), patch)).preparing()
}

fn claim_place(ns: &str, pvc: &str) -> Place {
    Place::Volume(format!("{ns}/{pvc}"))
}

/// Reasons a step can fail, each with the variant that its name maps to.
fn named_reasons<T: DeserializeOwned>(step: Step) -> impl Iterator<Item = (T, &'static Failure)> {
    step.failures().filter_map(|failure| Some((serde_json::from_value(failure.name.as_str().into()).ok()?, failure)))
}
