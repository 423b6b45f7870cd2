//! Changes of a NAD and of the DaemonSet of Multus.

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::Remedy;
use crate::cluster::kube::pods::delete;
use crate::cluster::net::networks::StorageNetwork;
use crate::objects::kube::Pod;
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
