//! From a port of a node to its owner: the socket, its process, that one's cgroup, and the pod or unit.

use crate::check::{Evidence, ObjectRef, Text};
use crate::cluster::node::node_access::{Access, find};
use crate::facts::inspect::node::NodeOutput;
use crate::facts::{Facts, Gap, Inspection, Select, optional};
use crate::objects::kube::Pod;
use crate::say;

pub struct Owner<'s> {
    pub(crate) node: String,
    pub(crate) port: u16,
    /// Its PID and name, if a pod of the node sees the host's processes.
    pub(crate) process: Option<(u32, String)>,
    pub(crate) runs_in: RunsIn<'s>,
}

pub(crate) enum RunsIn<'s> {
    Pod(&'s Pod),
    /// With its systemd unit.
    Host(Option<String>),
    Unknown,
}

pub(crate) fn listeners<'s>(facts: &Facts<'s>, node: &str) -> Result<Option<&'s NodeOutput>, Gap> {
    let facts = &facts.fresh();
    let sees_all = find(facts, node, |it| it.is_on_host_network() && it.pod.spec.host_pid)?;
    match sees_all.or(find(facts, node, Access::is_on_host_network)?) {
        Some(it) => optional(facts.inspect(it.pod, &it.container.name, Inspection::Listeners)),
        None => Ok(None),
    }
}

/// `None` if nothing is seen to listen.
pub(crate) fn owner<'s>(facts: &Facts<'s>, node: &str, port: u16) -> Result<Option<Owner<'s>>, Gap> {
    let Some(listener) = listeners(facts, node)?.and_then(|it| it.listener(port)) else { return Ok(None) };
    let runs_in = match listener.cgroup.as_deref() {
        None => RunsIn::Unknown,
        Some(cgroup) => {
            let pods = optional(facts.fresh().list::<Pod>(None, Select::field(format!("spec.nodeName={node}"))))?;
            let unit = cgroup.rsplit('/').find(|it| it.ends_with(".service") && it.chars().all(is_of_unit));
            match pods.into_iter().flatten().find(|it| is_in(cgroup, it)) {
                Some(pod) => RunsIn::Pod(pod),
                // The cgroup of a pod that was not listed may be below the runtime's unit.
                None if cgroup.contains("pod") || pods.is_none() => RunsIn::Unknown,
                None => RunsIn::Host(unit.map(str::to_owned)),
            }
        }
    };
    Ok(Some(Owner { node: node.to_owned(), port, process: listener.process, runs_in }))
}

fn is_of_unit(c: char) -> bool {
    c.is_ascii_alphanumeric() || "-_.@".contains(c)
}

/// systemd writes a UID with underscores. From another container of the same pod, a cgroup has only the ID of the container.
fn is_in(cgroup: &str, pod: &Pod) -> bool {
    let ids = pod.statuses().filter_map(|it| it.container_id.rsplit('/').next());
    let uid = &pod.metadata.uid;
    [uid.as_str(), &uid.replace('-', "_")].into_iter().chain(ids).any(|it| !it.is_empty() && cgroup.contains(it))
}

impl Owner<'_> {
    pub(crate) fn name(&self) -> Text {
        let process =
            self.process.as_ref().map_or_else(|| say!("another process"), |(pid, name)| say!("{} (PID {})", name, pid));
        match &self.runs_in {
            RunsIn::Pod(pod) => say!("{} in {}", process, ObjectRef::pod(pod)),
            RunsIn::Host(Some(unit)) => say!("{} in {}", process, unit),
            RunsIn::Host(None) => say!("{}, outside Kubernetes", process),
            RunsIn::Unknown => process,
        }
    }

    pub(crate) fn evidence(&self) -> Evidence {
        Evidence::field(&ObjectRef::node(&self.node), "/proc/net/tcp", format!("LISTEN on port {}", self.port))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cgroup_names_its_pod_with_either_driver() {
        let pod = serde_json::json!({"metadata": {"uid": "12-ab"}, "status": {"containerStatuses": [{"containerID": "containerd://9f3c"}]}});
        let pod: Pod = serde_json::from_value(pod).unwrap();
        let lines = [
            "4:memory:/kubepods/pod12-ab/77",
            "0::/kubepods-pod12_ab.slice/cri-77.scope",
            "0::/../9f3c",
            "0::/system.slice/x.service",
        ];
        assert_eq!(lines.map(|it| is_in(it, &pod)), [true, true, true, false]);
    }
}
