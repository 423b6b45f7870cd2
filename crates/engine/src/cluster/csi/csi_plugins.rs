//! The workloads of the Ceph CSI drivers.

use super::standalone_csi::served_family;
use crate::check::ObjectRef;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Kind, both, kinds};
use crate::objects::kube::{Container, DaemonSet, Meta, Template};
use crate::products::ceph_csi::family;

/// A Deployment or DaemonSet that serves a Ceph CSI driver: the controller, or the node plugin.
#[derive(Clone, Copy)]
pub struct Plugin<'s> {
    pub kind: Kind,
    pub metadata: &'s Meta,
    pub template: &'s Template,
    pub wanted: i32,
    pub ready: i32,
}

impl<'s> Plugin<'s> {
    pub(crate) fn of_daemon_set(node_plugin: &'s DaemonSet) -> Self {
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

    /// Whether the ceph-csi-operator created it rather than Rook: only the former names it after the driver.
    pub fn is_of_csi_operator(&self) -> bool {
        self.metadata.name.contains(".csi.ceph.com-")
    }

    /// `rook-ceph.rbd.csi.ceph.com`; the workload name if no container specifies it.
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

    pub(crate) fn container(&self, name: &str) -> Option<&'s Container> {
        self.template.spec.containers.iter().find(|container| container.name == name)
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

/// Workloads serving this operator's Ceph CSI drivers, in either layout.
pub fn plugins<'s>(facts: &Facts<'s>) -> Result<Vec<Plugin<'s>>, Gap> {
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
    // With a ceph-csi chart, the user chooses the names.
    let serves = |plugin: &Plugin<'_>| facts.is_without_rook() && served_family(plugin.template).is_some();
    let is_one = |plugin: &Plugin<'_>| is_plugin(&plugin.metadata.name) || serves(plugin);
    let here = controllers.chain(node_plugins).filter(|plugin| plugin.metadata.namespace == *ns);
    let found: Vec<Plugin<'s>> = here.filter(is_one).collect();
    if found.is_empty() {
        // If the operators are unreadable, their namespace is a guess, so nothing can be concluded.
        facts.operators()?;
    }
    Ok(found)
}

/// Rook's own names, and those that the ceph-csi-operator derives from the driver name.
pub fn is_plugin(name: &str) -> bool {
    let classic = ["csi-rbdplugin", "csi-cephfsplugin", "csi-nfsplugin"];
    name.contains(".csi.ceph.com-") || classic.iter().any(|prefix| name.starts_with(prefix))
}

pub fn is_ceph_driver(driver: &str) -> bool {
    family(driver).is_some()
}
