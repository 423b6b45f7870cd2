//! CSI.

pub(crate) mod alone;
pub mod backend_missing;
mod by_hand;
pub(crate) mod clash;
mod class_missing;
pub mod client_fenced;
pub mod client_refused;
pub mod cluster_config_stale;
mod controller_network;
pub mod controller_unhealthy;
mod copied;
pub mod csi_addons_node_failed;
pub mod csi_addons_port_conflict;
pub mod csi_operator_down;
mod dead_mount;
pub mod driver_missing;
pub mod driver_name_mismatch;
pub mod driver_not_registered;
pub(crate) mod errors;
mod failing_apps;
mod fault;
mod file_limits;
pub mod host_port_conflict;
mod kept_away;
mod kept_claim;
mod kept_mount;
mod kernel_client;
mod kubelet_directory;
pub mod mount_failing;
mod mount_options;
pub mod node_plugin_unhealthy;
mod old_address;
mod old_provisioner;
mod own_config;
pub mod plugin_off_host_network;
mod pool_tags;
pub(crate) mod ports;
pub mod provisioning_failing;
mod refused_driver;
mod refused_pods;
pub mod secret_reference_broken;
mod settings;
pub mod sidecar_mismatch;
pub mod snapshot_failing;
pub mod snapshot_support_missing;
mod snapshots_unserved;
pub mod two_layouts;
mod unmounted;
mod unregistered;
mod used_twice;
mod volume_fault;
pub mod volume_files_slow;
pub mod volume_operation_failing;
pub mod volume_stuck_attached;
pub mod volume_unusable;
mod way;

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};

use self::alone::{is_ours, served_family};
use self::clash::Clash;
use crate::check::{ObjectRef, Remedy};
use crate::checks::opr::{restart, upgrade};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Kind, Settled, both, kinds};
use crate::lang::{Listed, listed};
use crate::objects::kube::{Container, ContainerStatus, DaemonSet, Meta, Pod, StorageClass, Template, condition};
use crate::products::ceph_csi::{MANAGER, family};
use crate::say;
use crate::shell::quoted;

/// A Deployment or DaemonSet that serves a Ceph CSI driver: the controller, or the node plugin.
#[derive(Clone, Copy)]
pub(crate) struct Plugin<'s> {
    pub kind: Kind,
    pub metadata: &'s Meta,
    pub template: &'s Template,
    pub wanted: i32,
    pub ready: i32,
}

impl<'s> Plugin<'s> {
    fn of_daemon_set(node_plugin: &'s DaemonSet) -> Self {
        Self {
            kind: kinds::DAEMON_SET,
            metadata: &node_plugin.metadata,
            template: &node_plugin.spec.template,
            wanted: node_plugin.status.desired_number_scheduled,
            ready: node_plugin.status.number_ready,
        }
    }

    /// Creates, deletes, resizes and attaches volumes; a node plugin mounts them.
    pub fn is_controller(&self) -> bool {
        self.kind == kinds::DEPLOYMENT
    }

    /// Whether the ceph-csi-operator made it, and not Rook itself: only that one names it after the driver.
    pub fn is_of_csi_operator(&self) -> bool {
        self.metadata.name.contains(".csi.ceph.com-")
    }

    /// `rook-ceph.rbd.csi.ceph.com`; the name of the workload where no container tells.
    pub fn driver(&self) -> &'s str {
        let told = self.template.spec.containers.iter().find_map(|container| container.flag("--drivername"));
        told.unwrap_or(&self.metadata.name)
    }

    /// Whether it serves volumes of `rbd` or `cephfs`, in either layout.
    pub fn is_of_family(&self, family: &str) -> bool {
        let name = &self.metadata.name;
        let is_named_so =
            name.starts_with(&format!("csi-{family}plugin")) || name.contains(&format!(".{family}.csi.ceph.com-"));
        is_named_so || served_family(self.template) == Some(family)
    }

    /// Whether it mounts: not one of the helpers that CSI-Addons and Multus add as DaemonSets.
    pub fn is_node_plugin(&self) -> bool {
        let name = &self.metadata.name;
        !self.is_controller() && !name.ends_with("-csi-addons") && !name.contains("plugin-holder-")
    }

    pub fn owns(&self, row: &PodRow) -> bool {
        let name = &self.metadata.name;
        if self.is_controller() { row.is_of_deployment(name) } else { row.is_of_daemon_set(name) }
    }

    pub fn object(&self) -> ObjectRef {
        ObjectRef::new(self.kind, &self.metadata.namespace, &self.metadata.name)
    }

    /// One of its pods, named so that the name lasts.
    pub fn pod_object(&self, row: &PodRow) -> ObjectRef {
        let node = if row.node.is_empty() { &row.name } else { &row.node };
        ObjectRef::pod_row(row, &self.metadata.namespace, format!("{}@{node}", self.metadata.name))
    }
}

/// What serves the Ceph CSI drivers of this operator, in either layout.
pub(crate) fn plugins<'s>(facts: &Facts<'s>) -> Result<Vec<Plugin<'s>>, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let (deployments, daemon_sets) = both(facts.csi_deployments(), facts.daemon_sets())?;
    let controllers = deployments.iter().map(|controller| Plugin {
        kind: kinds::DEPLOYMENT,
        metadata: &controller.metadata,
        template: &controller.spec.template,
        wanted: controller.spec.replicas.unwrap_or(1),
        ready: controller.status.ready_replicas,
    });
    let node_plugins = daemon_sets.iter().map(Plugin::of_daemon_set);
    // Whoever installs a chart of ceph-csi chooses the names.
    let serves = |plugin: &Plugin<'_>| facts.is_without_rook() && served_family(plugin.template).is_some();
    let is_one = |plugin: &Plugin<'_>| is_plugin(&plugin.metadata.name) || serves(plugin);
    let here = controllers.chain(node_plugins).filter(|plugin| plugin.metadata.namespace == *ns);
    let found: Vec<Plugin<'s>> = here.filter(is_one).collect();
    if found.is_empty() {
        // Where the operators cannot be read their namespace is only guessed, and nothing can be said of it.
        facts.operators()?;
    }
    Ok(found)
}

/// Rook's own names, and those that the ceph-csi-operator makes from the name of the driver.
pub(crate) fn is_plugin(name: &str) -> bool {
    let classic = ["csi-rbdplugin", "csi-cephfsplugin", "csi-nfsplugin"];
    name.contains(".csi.ceph.com-") || classic.iter().any(|prefix| name.starts_with(prefix))
}

/// The driver as an object, which is what a broken controller and a claim that waits for it share.
pub(crate) fn driver_object(driver: &str) -> ObjectRef {
    ObjectRef {
        api_version: "storage.k8s.io/v1".into(),
        kind: "CSIDriver".into(),
        namespace: String::new(),
        name: driver.into(),
        stable: None,
    }
}

/// StorageClasses whose volumes come from Ceph, by name.
pub(crate) fn ceph_classes<'s>(facts: &Facts<'s>) -> Result<BTreeMap<&'s str, &'s StorageClass>, Gap> {
    let mut classes = BTreeMap::new();
    for class in facts.storage_classes()?.iter().filter(|class| is_ceph_driver(&class.provisioner)) {
        if is_ours(facts, &class.provisioner)? {
            classes.insert(class.metadata.name.as_str(), class);
        }
    }
    Ok(classes)
}

/// StorageClasses as objects: what a claim that fails shares with the reason why it does.
pub(crate) fn class_objects<'c>(classes: impl IntoIterator<Item = &'c StorageClass>) -> Vec<ObjectRef> {
    let names: BTreeSet<&str> = classes.into_iter().map(|class| class.metadata.name.as_str()).collect();
    names.into_iter().map(|name| ObjectRef::new(kinds::STORAGE_CLASS, "", name)).collect()
}

/// The CephFilesystem that volumes of this class lie in.
pub(crate) fn filesystem(ns: &str, class: &StorageClass) -> Option<ObjectRef> {
    class.parameters.get("fsName").map(|name| ObjectRef::new(kinds::FILESYSTEM, ns, name))
}

pub(crate) fn is_ceph_driver(driver: &str) -> bool {
    family(driver).is_some()
}

/// The command that lists what runs in the pod of a node plugin, ceph-fuse and rbd-nbd among it.
pub(crate) fn list_processes(ns: &str, pod: &str, driver: &str) -> String {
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

/// Whether a pod that was not well a moment ago is ready by now, or may well become so by itself.
pub(crate) fn may_pass(facts: &Facts<'_>, pod: &Pod) -> bool {
    let is_ready = pod.is_ready() && pod.metadata.deletion_timestamp.is_none();
    is_ready || is_young(facts, not_ready_since(pod))
}

/// What a roll-out, a restart or a first provisioning may take before it counts as a fault.
pub(crate) const PATIENCE: SignedDuration = SignedDuration::from_mins(2);

/// Whether this began so recently that it may well pass by itself. What has no time is not young.
pub(crate) fn is_young(facts: &Facts<'_>, since: Option<Timestamp>) -> bool {
    since.is_some_and(|since| facts.now().duration_since(since) < PATIENCE)
}

/// What says why a driver is not deployed, and makes it: the operator of Rook, or the ceph-csi-operator where that one is
/// there, whose Driver resources carry the reason.
pub(crate) fn maker(facts: &Facts<'_>) -> Result<Remedy, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    if facts.csi_deployments()?.iter().any(|deployment| deployment.metadata.name == MANAGER) {
        return Ok(Remedy::open(say!("read the status of the Driver and the log of the ceph-csi-operator: they say why the driver is not deployed (for example, a CSIDriver of the same name belongs to another installation)"))
            .command(format!("kubectl -n {ns} get drivers.csi.ceph.io -o yaml"))
            .command(format!("kubectl -n {ns} logs deployment/{MANAGER} --tail=100"))
.later("if they name no error", &format!("kubectl -n {ns} rollout restart deployment {MANAGER}")));
    }
    Ok(Remedy::open(say!("restart the Rook operator: it then deploys the drivers, or its log says why it cannot"))
        .command(restart(ns))
        .command(format!("kubectl -n {ns} logs deployment/rook-ceph-operator | grep -i csi")))
}

/// Rook's version as (major, minor, patch).
pub(crate) type Version = (u32, u32, u32);

/// The version in the tag of the operator's image; none if there is no tag, or the operator cannot be read:
/// it only decides what a remedy says.
pub(crate) fn rook_version(facts: &Facts<'_>) -> Result<Option<Version>, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let operators = match facts.operators().settled()? {
        Ok(operators) => operators,
        Err(_unreadable) => return Ok(None),
    };
    let operator = operators.iter().find(|operator| operator.metadata.namespace == *ns);
    let image = operator.and_then(|operator| operator.spec.template.spec.containers.first());
    Ok(image.and_then(|container| version(&container.image)))
}

fn version(image: &str) -> Option<Version> {
    let tag = image.split('@').next()?.rsplit_once(':')?.1;
    let mut numbers = tag.strip_prefix('v')?.splitn(3, '.').map(|part| {
        let digits = part.find(|c: char| !c.is_ascii_digit()).map_or(part, |end| &part[..end]);
        digits.parse().ok()
    });
    Some((numbers.next()??, numbers.next()??, numbers.next()??))
}

/// The command that sets keys of the operator's ConfigMap: `"CSI_ENABLE_CSIADDONS":"false"`.
pub(crate) fn configure(ns: &str, data: &str) -> String {
    format!("kubectl -n {ns} patch configmap rook-ceph-operator-config --type merge -p '{{\"data\":{{{data}}}}}'")
}

/// The command that recreates a StorageClass with this change, as none of its fields can be changed. Its volumes stay.
pub(crate) fn class_anew(class: &str, change: &serde_json::Value) -> String {
    format!("{} | kubectl replace --force -f -", class_with(class, change))
}

/// The command that prints a StorageClass with this change.
fn class_with(class: &str, change: &serde_json::Value) -> String {
    let change = quoted(&change.to_string());
    format!("kubectl patch storageclass {class} --type merge -p {change} --dry-run=client -o yaml")
}

/// Adds how the controller plugins of the ceph-csi-operator leave the host network, in the releases where that is known.
pub(crate) fn off_host_network(remedy: Remedy, ns: &str, version: Option<Version>, clash: &Clash<'_>) -> Remedy {
    const WHEN: &str = "if pods reach monitors and OSDs from the pod network";
    match version {
        Some(version) if version >= (1, 20, 0) => {
            clash.plugins().filter(Plugin::is_controller).fold(remedy, |remedy, plugin| {
                let patch = r#"--type merge -p '{"spec":{"controllerPlugin":{"hostNetwork":false}}}'"#;
                remedy.later(WHEN, &format!("kubectl -n {ns} patch drivers.csi.ceph.io {} {patch}", plugin.driver()))
            })
        }
        Some(version) if version < (1, 18, 3) => {
            remedy.later(WHEN, &configure(ns, r#""ROOK_ENFORCE_HOST_NETWORK":"false""#))
        }
        _ => remedy,
    }
}

/// What ends a clash of metrics ports in the layout of the ceph-csi-operator, where a Driver has one port for both
/// its plugins.
pub(crate) fn without_liveness(ns: &str, version: Option<Version>, clash: &Clash<'_>) -> Remedy {
    let summary = match version {
        Some(version) if version >= (1, 20, 0) => say!(
            "take `liveness` out of the Drivers and the OperatorConfig, or take the controller plugins off the host network: a Driver has one metrics port for both its plugins"
        ),
        Some(version) if version >= (1, 18, 3) => say!(
            "take `liveness` out of the Drivers: Rook v1.18.3 and later does not set it, so what is there was left or set by hand"
        ),
        _ => say!(
            "upgrade Rook to v1.18.3 or later, which no longer sets `liveness` on the Drivers. Until then take the controller plugins off the host network (ROOK_ENFORCE_HOST_NETWORK), but only if pods reach monitors and OSDs from the pod network: this moves every other pod of Rook as well. Do not edit a Driver: Rook overwrites it"
        ),
    };
    let remedy = Remedy::proved(summary);
    // Before that Rook writes it back.
    if version.is_none_or(|version| version < (1, 18, 3)) {
        let remedy = remedy.later("by Rook's upgrade guide, to v1.18.3 or later", &upgrade(ns, "<release>"));
        return off_host_network(remedy, ns, version, clash);
    }
    let drivers: BTreeSet<&str> = clash.plugins().map(|plugin| plugin.driver()).collect();
    drivers.into_iter().fold(remedy, |remedy, driver| {
        let patch = r#"--type merge -p '{"spec":{"liveness":null}}'"#;
        remedy.command(format!("kubectl -n {ns} patch drivers.csi.ceph.io {driver} {patch}"))
    })
}

/// A text among the fields that a structured log line ends with: `{"error": "…"}`.
pub(crate) fn quoted_json(line: &str, key: &str) -> Option<String> {
    let fields: serde_json::Value = serde_json::from_str(&line[line.find('{')?..]).ok()?;
    Some(fields.get(key)?.as_str()?.to_owned())
}

/// `Pod apps/a and 3 more`: some of these objects, and how many more there are.
pub(crate) fn name_some(objects: &[ObjectRef], unopened: usize) -> Listed {
    const SHOWN: usize = 4;
    let names = objects.iter().take(SHOWN).map(|object| say!("{}", object));
    let more = objects.len().saturating_sub(SHOWN) + unopened;
    listed(names.chain((more > 0).then(|| say!("{} more", more))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tag_tells_the_version() {
        for (image, expected) in [
            ("docker.io/rook/ceph:v1.16.3", Some((1, 16, 3))),
            ("rook/ceph:v1.17.0-beta.1", Some((1, 17, 0))),
            ("registry:5000/rook/ceph@sha256:00", None),
            ("rook/ceph:v1.18.2@sha256:00", Some((1, 18, 2))),
            ("rook/ceph:master", None),
        ] {
            assert_eq!(version(image), expected, "{image}");
        }
    }
}
