//! Finds a container that already runs on a node, from which the node can be inspected.

use crate::cluster::net::multus::multus_pods;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Inspection, both, optional};
use crate::objects::kube::{Container, Pod, lies_in};

/// The log collector has Ceph's image and its own memory limit, so a command there takes nothing from the daemon.
const LOG_COLLECTOR: &str = "log-collector";

/// A running container.
#[derive(Clone, Copy)]
pub(crate) struct Access<'s> {
    pub pod: &'s Pod,
    pub container: &'s Container,
}

impl<'s> Access<'s> {
    /// The running containers of a pod, the log collector first. A hanging init container counts.
    pub fn all_of(pod: &'s Pod) -> impl Iterator<Item = Self> {
        let running = pod.containers().filter(|(_, status)| status.is_some_and(|it| it.state.running.is_some()));
        let mut all: Vec<Self> = running.map(|(container, _)| Self { pod, container }).collect();
        all.sort_by_key(|access| access.container.name != LOG_COLLECTOR);
        all.into_iter().filter(|_| pod.metadata.deletion_timestamp.is_none())
    }

    pub fn is_on_host_network(self) -> bool {
        self.pod.spec.host_network
    }

    pub fn is_privileged(self) -> bool {
        self.container.security_context.privileged
    }

    /// The first hostPath mount that matches: its path on the node, and in the container.
    pub fn mount(self, is_wanted: impl Fn(&str) -> bool) -> Option<(&'s str, &'s str)> {
        self.container.volume_mounts.iter().find_map(|mount| {
            let volume = self.pod.spec.volumes.iter().find(|volume| volume.name == mount.name)?;
            let path = volume.host_path.as_ref()?.path.trim_end_matches('/');
            is_wanted(path).then_some((path, mount.mount_path.as_str()))
        })
    }

    /// Whether it is privileged and mounts the node's `/sys`, as the CSI node plugin does.
    pub fn has_sys(self) -> bool {
        self.is_privileged() && self.mount(|path| path == "/sys").is_some()
    }

    /// The inspection of the node's CNI files, if the container mounts their configuration.
    pub fn cni(self) -> Option<Inspection> {
        let (_, configuration) = self.mount(|path| path.ends_with("cni/net.d"))?;
        let (_, binaries) = self.mount(|path| path.ends_with("/bin")).unwrap_or(("", "/opt/cni/bin"));
        Some(Inspection::Cni { configuration: configuration.into(), binaries: binaries.into() })
    }

    /// Where the container sees this directory of the node, or one inside it.
    pub fn mount_within(self, directory: &str) -> Option<&'s str> {
        self.mount(|path| lies_in(path, directory)).map(|(_, inside)| inside)
    }
}

/// The first suitable container of Ceph's daemons, Multus, CSI or Kube-OVN on a Ready node.
pub(crate) fn find<'s>(
    facts: &Facts<'s>,
    node: &str,
    is_suitable: impl Fn(Access<'s>) -> bool,
) -> Result<Option<Access<'s>>, Gap> {
    let is_ready = optional(facts.nodes())?.unwrap_or_default().iter().any(|it| it.name == node && it.is_ready());
    if !is_ready {
        return Ok(None);
    }
    // The other pods of the operator's namespace, CSI controllers among them, see nothing of their node.
    let is_node_plugin = |row: &&PodRow| {
        row.name.contains("plugin") && !["-provisioner-", "-ctrlplugin-"].iter().any(|it| row.name.contains(it))
    };
    let node_plugins = facts.csi_pods().map(|rows| rows.iter().filter(is_node_plugin).collect());
    let tables = [facts.osd_pods(), facts.mon_pods(), facts.mgr_pods()];
    let tables = tables.into_iter().chain([facts.pods_where("kube-system", "app=kube-ovn-cni")]);
    let tables = tables.map(|rows| rows.map(Vec::from_iter)).chain([node_plugins, multus_pods(facts)]);
    let mut rows: Result<Vec<&PodRow>, Gap> = Ok(Vec::new());
    for table in tables {
        rows = both(rows, optional(table)).map(|(mut rows, table)| {
            rows.extend(table.into_iter().flatten().find(|row| row.node == node && row.status == "Running"));
            rows
        });
    }
    // The images of these sidecars hold one program.
    let has_shell = |it: &Access<'_>| !["driver-registrar", "csi-addons"].contains(&it.container.name.as_str());
    let pods = facts.each(rows?, |facts, row| facts.pod(&row.ns, &row.name))?;
    Ok(pods
        .seen
        .into_iter()
        .flat_map(|(_, pod)| Access::all_of(pod))
        .find(|access| has_shell(access) && is_suitable(*access)))
}
