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
pub mod image_not_removed;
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
pub mod snapshot_missing;
pub mod snapshot_support_missing;
pub mod two_layouts;
pub mod volume_files_slow;
pub mod volume_missing;
pub mod volume_operation_failing;
pub mod volume_stuck_attached;
pub mod volume_unusable;

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::Remedy;
use crate::cluster::rook::operator::restart;
use crate::facts::{Facts, Gap};
use crate::products::ceph_csi::{MANAGER, family};
use crate::say;
use crate::shell::Command;

/// The command that lists what runs in the pod of a node plugin, ceph-fuse and rbd-nbd among it.
pub fn list_processes(ns: &str, pod: &str, driver: &str) -> String {
    let container = format!("csi-{}plugin", family(driver).unwrap_or("rbd"));
    format!("kubectl -n {ns} exec {pod} -c {container} -- sh -c 'cat /proc/[0-9]*/comm 2>/dev/null; true'")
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
