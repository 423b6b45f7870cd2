//! Changes of a NAD and of the DaemonSet of Multus.

use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::check::{Culprit, Flaw, ObjectRef, Remedy, Text, ValueSource};
use crate::cluster::kube::pods::delete;
use crate::cluster::net::networks::StorageNetwork;
use crate::hop::port::{Owner, RunsIn};
use crate::json_text::{Part, replaced};
use crate::objects::kube::{LAST_APPLIED, Pod};
use crate::objects::multus::NetworkAttachment;
use crate::say;
use crate::shell::Command;

impl StorageNetwork<'_> {
    /// With the commands that save the NAD and change it: to this configuration, or else by hand.
    pub(crate) fn changed(&self, remedy: Remedy, config: Option<&str>) -> Remedy {
        change_nad(remedy, &self.selection.ns, &self.selection.name, config)
    }
}

pub(crate) fn change_nad(remedy: Remedy, ns: &str, name: &str, config: Option<&str>) -> Remedy {
    let object = Object::new("net-attach-def", ns, name);
    let patch = config.map(|config| Command::from(Mutation::patch(object, json!({"spec": {"config": config}}))));
    // A patch too long to show is useless to the reader.
    let patch = patch.filter(|patch| patch.text.len() <= crate::clean::COMMAND);
    remedy
        .step(Command::reads(format!("kubectl -n {ns} get net-attach-def {name} -o yaml > {name}.backup.yaml")))
        .step(patch.unwrap_or_else(|| edit_nad(ns, name)))
}

/// The NAD as `kubectl apply` has last set it, if it was changed in another way since.
pub(crate) fn last_applied(nad: &NetworkAttachment) -> Option<NetworkAttachment> {
    let applied: NetworkAttachment = serde_json::from_str(nad.metadata.annotations.get(LAST_APPLIED)?).ok()?;
    (applied.spec.config != nad.spec.config && !applied.spec.config.trim().is_empty()).then_some(applied)
}

/// A field in the configuration of a NAD's first plugin, with the patch that sets it, if it has a right value.
pub(crate) fn nad_culprit(
    nad: &NetworkAttachment,
    path: &[&str],
    why: Text,
    right: Option<(Value, ValueSource)>,
) -> Option<Culprit> {
    let (config, key) = (&nad.spec.config, path.join("."));
    let root = Part::parse(config)?;
    let first = root.get("plugins").map_or(Some(&root), |it| it.parts.first())?;
    let part = path.iter().try_fold(first, |part, key| part.get(key))?;
    let (object, value) =
        (ObjectRef::of::<NetworkAttachment>(&nad.metadata), serde_json::from_str(part.text(config)).ok()?);
    let culprit = Culprit::new(object.clone(), format!("spec.config.{key}"), value, Flaw::WrongKind(why));
    let Some((right, source)) = right else { return Some(culprit) };
    let patch = json!({"spec": {"config": replaced(config, vec![(part.value.clone(), right.to_string())])}});
    let step = Command::from(Mutation::patch(Object::new("net-attach-def", &object.namespace, &object.name), patch));
    let does = say!("set {} in {} to {}", key, object, right.as_str().map_or_else(|| right.to_string(), str::to_owned));
    Some(culprit.fitting((right, source), does, step))
}

/// Without a right value, a person edits the NAD.
pub(crate) fn nad_remedy(culprit: &Culprit) -> Remedy {
    let ObjectRef { namespace, name, .. } = &culprit.object;
    match culprit.right() {
        Some(_) => culprit.remedy(),
        None => Remedy::proved(say!("correct {} in {}", culprit.field, culprit.object))
            .step(edit_nad(namespace, name))
            .blaming(culprit),
    }
}

pub(crate) fn edit_nad(ns: &str, name: &str) -> Command {
    Mutation::OpenEditor(Object::new("net-attach-def", ns, name)).into()
}

/// A remedy that changes the DaemonSet of a pod, and replaces that pod. The update strategy stays: OnDelete is someone's decision.
pub(crate) fn change_daemon_set(remedy: Remedy, pod: &Pod, change: Command) -> Remedy {
    let summary = say!("{}; the pods on other nodes follow the DaemonSet's updateStrategy", remedy.summary);
    Remedy { summary, ..remedy }.step(change).step(delete(pod).note("a rolling update may have replaced it already"))
}

/// Opens Ceph's ports on the hosts of an external cluster.
pub(crate) fn open_provider_ports() -> [Command; 2] {
    [
        Command::changes("firewall-cmd --add-service=ceph-mon --add-service=ceph && firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph").on("each host of the provider").when("if firewalld closes them"),
        Command::changes("pvesh create /cluster/firewall/rules --type in --action ACCEPT --macro Ceph --source <network of the nodes> --enable 1").on_external_ceph().when("with the firewall of Proxmox VE"),
    ]
}

/// For a port that none of the settings in the cluster can move. Only a process outside Kubernetes gets a step on the host.
pub(crate) fn free_port(owner: &Owner<'_>) -> Remedy {
    let (node, port) = (&owner.node, owner.port);
    let look = Command::reads(format!("ss -ltnpe 'sport = :{port}'")).on(node);
    match &owner.runs_in {
        RunsIn::Pod(pod) => {
            let (kind, name) = pod.workload().unwrap_or(("Pod", &pod.metadata.name));
            Remedy::proved(say!("give {} {}/{} another port than {}, or keep it off the nodes that need that one", kind, pod.metadata.namespace, name, port))
        }
        RunsIn::Host(unit) => {
            let stop = unit.as_ref().map(|it| Command::disrupts(format!("systemctl disable --now {it}")));
            let stop = stop.or_else(|| owner.process.as_ref().map(|(pid, _)| Command::disrupts(format!("kill {pid}"))));
            const NEEDED: [&str; 14] = ["ceph", "pve", "corosync", "etcd", "k3s", "k0s", "rke2", "kube", "containerd", "docker", "crio", "user@", "systemd", "ssh"];
            let names = [unit.as_deref(), owner.process.as_ref().map(|(_, name)| name.as_str())];
            if names.into_iter().flatten().any(|name| NEEDED.iter().any(|it| name.contains(it))) {
                let does = say!("the cluster may need that process: give the pod another port, or keep it off {}", node);
                return Remedy::proved(does).step(look);
            }
            Remedy::proved(say!("give that process another port, or stop it; the pod then starts on its own"))
                .step(look)
                .steps(stop.map(|it| it.on(node).when("if the node does not need it")))
        }
        RunsIn::Unknown => Remedy::proved(say!(
            "move one of the two to another port; the pod then starts on its own. The process may belong to another pod, such as a CSI plugin, and stopping it would break that one: its cgroup shows whose it is"
        ))
        .step(look),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn service_that_the_cluster_needs_is_never_stopped() {
        let steps = |unit: &str| {
            let runs_in = RunsIn::Host(Some(format!("{unit}.service")));
            free_port(&Owner { node: "a".into(), port: 3300, process: None, runs_in }).steps.len()
        };
        // The first step only reads.
        assert_eq!(["ceph-mon@a", "pveproxy", "etcd", "kubelet", "nginx"].map(steps), [1, 1, 1, 1, 2]);
    }
}
