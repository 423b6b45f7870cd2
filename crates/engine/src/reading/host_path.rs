//! From a file that a program does not find to the directory of the node that it sees at another path.

use serde_json::json;

use super::mounted::misses_a_file;
use super::observations::Observation;
use crate::action::{Mutation, Object};
use crate::check::{ObjectRef, Remedy, Text};
use crate::facts::Facts;
use crate::objects::kube::{Container, Pod, VolumeMount, lies_in, paths};
use crate::operation::Edit;
use crate::say;

/// A directory of the node by the name that it has there, and where the container sees it.
struct Elsewhere<'p> {
    folder: &'p str,
    mount: &'p VolumeMount,
}

fn elsewhere<'p>(pod: &'p Pod, container: &'p Container, line: &str) -> Option<Elsewhere<'p>> {
    if !misses_a_file(line) || pod.volume_named(&container.name, line).is_some() {
        return None;
    }
    let mounts = container.volume_mounts.iter().filter_map(|mount| {
        let volume = pod.spec.volumes.iter().find(|volume| volume.name == mount.name)?;
        Some(Elsewhere { folder: volume.host_path.as_ref()?.path.as_str(), mount })
    });
    // The root of the node holds every path.
    let named = mounts.filter(|it| it.folder.len() > 1 && paths(line).any(|path| lies_in(path, it.folder)));
    named.max_by_key(|it| it.folder.len())
}

/// That a container takes a path of the node for one of its own, and how it gets the directory there.
pub(super) fn behind(facts: &Facts<'_>, observation: &Observation) -> Option<(Text, Remedy)> {
    let line = &observation.evidence.excerpt;
    let pod = if misses_a_file(line) { observation.pod(facts)? } else { return None };
    let containers = || pod.containers().map(|(container, _)| container);
    let container = containers().find(|it| observation.names().contains(&it.name.as_str()))?;
    let Elsewhere { folder: directory, mount } = elsewhere(pod, container, line)?;
    let (kind, name) = pod.workload()?;
    let ns = &pod.metadata.namespace;
    let at = &mount.mount_path;
    let is_init = pod.spec.init_containers.iter().any(|it| it.name == container.name);
    let (field, of_kind) =
        if is_init { ("initContainers", &pod.spec.init_containers) } else { ("containers", &pod.spec.containers) };
    let index = of_kind.iter().position(|it| it.name == container.name)?;
    let why = say!(
        "its container {} looks for {}, which is the path on the node; in the container that directory is mounted at {}",
        container.name,
        directory,
        at
    );
    let path = format!("/spec/template/spec/{field}/{index}/volumeMounts/-");
    let patch = json!([{"op": "add", "path": path, "value": {"name": mount.name, "mountPath": directory}}]);
    let object = ObjectRef { kind: kind.into(), name: name.into(), stable: None, ..ObjectRef::pod(pod) };
    let remedy = Remedy::proved(say!(
        "also mount the volume {} of {} at {}, or use {} in the setting that holds the path; do the same in the chart or manifest that defines it. The new pods then start on their own",
        mount.name,
        object,
        directory,
        at
    ))
    .step(Mutation::Edit(Object::new(kind, ns, name), Edit::JsonPatch(patch)).into());
    Some((why, remedy))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_folder_that_is_mounted_elsewhere_is_meant() {
        let mounts = json!([{"name": "conf", "mountPath": "/etc/cni/net.d"}, {"name": "root", "mountPath": "/host"}]);
        let volumes = json!([
            {"name": "conf", "hostPath": {"path": "/var/lib/rancher/cni/net.d"}},
            {"name": "root", "hostPath": {"path": "/"}},
        ]);
        let pod: Pod = serde_json::from_value(
            json!({"spec": {"containers": [{"name": "a", "volumeMounts": mounts}], "volumes": volumes}}),
        )
        .unwrap();
        for (line, expected) in [
            ("open /var/lib/rancher/cni/net.d/01-a.conflist: no such file or directory", Some("/etc/cni/net.d")),
            ("open /etc/cni/net.d/01-a.conflist: no such file or directory", None),
            ("open /var/lib/other/01-a.conflist: no such file or directory", None),
            ("open /var/lib/rancher/cni/net.d/01-a.conflist: permission denied", None),
        ] {
            let found = elsewhere(&pod, &pod.spec.containers[0], line);
            assert_eq!(found.map(|it| it.mount.mount_path.as_str()), expected, "{line}");
        }
    }
}
