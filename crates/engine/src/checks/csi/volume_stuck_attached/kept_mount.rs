//! Containers that keep the mount of a volume alive after its pod has gone: a container that sees directories of the host gets a
//! copy of every mount below them, and the end of the mount reaches that copy only with `mountPropagation`.

use jiff::Timestamp;

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::checks::csi::edit;
use crate::cluster::kube::pods::delete;
use crate::facts::{Facts, Gap, Select, Settled};
use crate::objects::kube::{Pod, VolumeMount};
use crate::say;

/// Where the kubelet mounts volumes.
const VOLUMES: &str = "/var/lib/kubelet/pods";

/// The volume through which the container of a pod sees the mounts of the host, without hearing of their end.
fn deaf_mount(pod: &Pod, mount: &VolumeMount) -> bool {
    let volume = pod.spec.volumes.iter().find(|volume| volume.name == mount.name);
    let path = volume.and_then(|volume| volume.host_path.as_ref()).map(|host| host.path.trim_end_matches('/'));
    let sees = path
        .is_some_and(|path| VOLUMES.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with('/')));
    sees && ["", "None"].contains(&mount.mount_propagation.as_str())
}

/// Pods of a node that may hold a volume which was mounted there since: those whose container started later.
fn keepers<'s>(facts: &Facts<'s>, node: &str, since: Option<Timestamp>) -> Result<Vec<(&'s Pod, &'s str)>, Gap> {
    let here: &[Pod] = facts.list(None, Select::field(format!("spec.nodeName={node}"))).settled()?.unwrap_or_default();
    let keeps = |pod: &'s Pod| {
        let mut containers = pod.containers().filter(|(container, status)| {
            let runs = status.and_then(|status| status.state.running.as_ref()).and_then(|running| running.started_at);
            let is_later = runs.is_some_and(|runs| since.is_none_or(|since| runs > since));
            is_later && container.volume_mounts.iter().any(|mount| deaf_mount(pod, mount))
        });
        containers.next().map(|(container, _)| (pod, container.name.as_str()))
    };
    Ok(here.iter().filter_map(keeps).collect())
}

/// Names the container, if there is just one kind of them.
pub(crate) fn explain(
    facts: &Facts<'_>,
    node: &str,
    since: Option<Timestamp>,
    finding: Finding,
) -> Result<Finding, Gap> {
    let keepers = keepers(facts, node, since)?;
    let [(pod, container)] = keepers.as_slice() else { return Ok(finding) };
    let object = ObjectRef::pod(pod);
    let summary = say!(
        "{}: most likely it is held by {}, which mounts host directories without mountPropagation and so keeps a copy of the volume's mount",
        finding.summary,
        object
    );
    let remedy = Remedy::proved(say!(
        "Delete that pod: the volume is released immediately and attached to the other node automatically. Set mountPropagation: HostToContainer for that mount in its workload, or it will happen again"
    ))
    .step(delete(pod))
.steps(pod.workload().map(|(kind, owner)| edit(kind, &pod.metadata.namespace, owner)));
    let told = Evidence::field(
        &object,
        format!("volumeMounts of {container}"),
        "a hostPath directory without mountPropagation",
    );
    Ok(finding.explained(summary, remedy).inferred().also([object]).at([Place::node(node)]).evidence([told]))
}
