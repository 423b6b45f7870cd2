//! The distribution of a node, with its units and paths.

use super::talos;
use crate::objects::kube::Node;
use crate::shell::{Command, quoted};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum System {
    Talos,
    OpenShift,
    K3s { is_server: bool },
    Rke2 { is_server: bool },
    MicroK8s,
    Other,
}

/// A node, with its name and address quoted for a shell.
pub(super) struct Host {
    pub name: String,
    pub address: String,
    pub is_down: bool,
}

impl System {
    pub fn of(node: &Node) -> Self {
        let (info, has) = (&node.status.node_info, |label| node.metadata.labels.contains_key(label));
        let is_server = has("node-role.kubernetes.io/control-plane") || has("node-role.kubernetes.io/etcd");
        let marks = [
            (info.os_image.starts_with("Talos"), Self::Talos),
            (has("node.openshift.io/os_id"), Self::OpenShift),
            (info.kubelet_version.contains("+k3s"), Self::K3s { is_server }),
            (info.kubelet_version.contains("+rke2"), Self::Rke2 { is_server }),
            (has("microk8s.io/cluster"), Self::MicroK8s),
        ];
        marks.into_iter().find(|(is_it, _)| *is_it).map_or(Self::Other, |(_, system)| system)
    }

    pub fn adapted(self, step: Command, host: &Host) -> Command {
        let text = self.rewritten(&step.text);
        // A debug pod needs the kubelet and the runtime.
        let needs_ssh = host.is_down || (!step.only_reads() && text.contains("systemctl"));
        match self {
            Self::Talos => talos::adapted(step, host),
            Self::OpenShift if needs_ssh => step.with_text(text),
            Self::OpenShift => step
                .with_text(format!("oc debug node/{} -- chroot /host sh -c {}", host.name, quoted(&text)))
                .on("a workstation with oc"),
            Self::MicroK8s if text.contains("crictl") && step.note.is_none() => {
                step.with_text(text).note("install crictl first: MicroK8s has none")
            }
            Self::Rke2 { .. } if text.starts_with("journalctl -u rke2") && step.note.is_none() => {
                step.with_text(text).note("the kubelet logs to /var/lib/rancher/rke2/agent/logs/kubelet.log")
            }
            _ => step.with_text(text),
        }
    }

    fn rewritten(self, text: &str) -> String {
        let [kubelet, runtime] = self.units();
        let mut takes_units = false;
        let words = text.split(' ').map(|word| {
            takes_units = ["systemctl", "journalctl"].contains(&word) || (takes_units && !["&&", "|"].contains(&word));
            let path = self.paths().iter().find_map(|(usual, own)| Some(format!("{own}{}", word.strip_prefix(usual)?)));
            path.unwrap_or_else(|| match word {
                "kubelet" if takes_units => kubelet.to_owned(),
                "containerd" if takes_units => runtime.to_owned(),
                word => word.to_owned(),
            })
        });
        words.collect::<Vec<_>>().join(" ")
    }

    /// The units of the kubelet and of the container runtime.
    fn units(self) -> [&'static str; 2] {
        match self {
            Self::K3s { is_server } => [if is_server { "k3s" } else { "k3s-agent" }; 2],
            Self::Rke2 { is_server } => [if is_server { "rke2-server" } else { "rke2-agent" }; 2],
            Self::MicroK8s => ["snap.microk8s.daemon-kubelite", "snap.microk8s.daemon-containerd"],
            Self::OpenShift => ["kubelet", "crio"],
            Self::Talos | Self::Other => ["kubelet", "containerd"],
        }
    }

    /// Programs and directories that are elsewhere. The CNI directories of k3s are not among them: they depend on the CNI.
    fn paths(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Self::K3s { .. } => {
                &[("crictl", "k3s crictl"), ("/var/lib/containerd", "/var/lib/rancher/k3s/agent/containerd")]
            }
            Self::Rke2 { .. } => &[
                ("crictl", "/var/lib/rancher/rke2/bin/crictl --config /var/lib/rancher/rke2/agent/etc/crictl.yaml"),
                ("/var/lib/containerd", "/var/lib/rancher/rke2/agent/containerd"),
            ],
            Self::MicroK8s => &[
                ("crictl", "crictl -r unix:///var/snap/microk8s/common/run/containerd.sock"),
                ("/var/lib/containerd", "/var/snap/microk8s/common/var/lib/containerd"),
                ("/var/lib/kubelet", "/var/snap/microk8s/common/var/lib/kubelet"),
                ("/etc/cni/net.d", "/var/snap/microk8s/current/args/cni-network"),
                ("/opt/cni/bin", "/var/snap/microk8s/current/opt/cni/bin"),
            ],
            Self::OpenShift => &[("/etc/cni/net.d", "/etc/kubernetes/cni/net.d"), ("/opt/cni/bin", "/var/lib/cni/bin")],
            Self::Talos | Self::Other => &[],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(system: System, step: Command, is_down: bool) -> String {
        system.adapted(step.on("w1"), &Host { name: "w1".into(), address: "192.0.2.1".into(), is_down }).line()
    }

    #[test]
    fn restart_uses_the_unit_of_the_system_and_stays_a_comment() {
        let restart = |system| line(system, Command::disrupts("systemctl restart containerd"), false);
        assert_eq!(restart(System::Other), "# on w1: systemctl restart containerd");
        assert_eq!(restart(System::K3s { is_server: false }), "# on w1: systemctl restart k3s-agent");
        assert_eq!(restart(System::Rke2 { is_server: true }), "# on w1: systemctl restart rke2-server");
        assert_eq!(restart(System::OpenShift), "# on w1: systemctl restart crio");
        assert!(restart(System::Talos).starts_with("# on a workstation with talosctl: talosctl -n 192.0.2.1 reboot"));
    }

    #[test]
    fn only_units_and_whole_paths_are_replaced() {
        let text = "journalctl -u kubelet | grep kubelet /etc/cni/net.d/a /host/etc/cni/net.d";
        assert_eq!(
            System::MicroK8s.rewritten(text),
            "journalctl -u snap.microk8s.daemon-kubelite | grep kubelet /var/snap/microk8s/current/args/cni-network/a /host/etc/cni/net.d"
        );
    }

    #[test]
    fn oc_debug_needs_a_ready_node() {
        let read = |is_down| line(System::OpenShift, Command::reads("lsblk -f"), is_down);
        assert!(read(false).starts_with("oc debug node/w1 -- chroot /host sh -c 'lsblk -f'"));
        assert_eq!(read(true), "lsblk -f  # on w1");
    }

    #[test]
    fn talos_keeps_a_command_that_talosctl_lacks() {
        let erase = line(System::Talos, Command::destroys("ls /a && wipefs -a /dev/sdb"), false);
        assert!(
            erase.starts_with("# this can lose data: ls /a && wipefs") && erase.contains("debug node/w1"),
            "{erase}"
        );
    }
}
