//! Talos has no shell and no systemd: its API reads a node, and its machine configuration changes one.

use super::system::Host;
use crate::shell::Command;

/// A privileged debug pod has the node's `/proc`, `/sys` and devices, but not udev's links.
const HOST_DIRECTORIES: [&str; 9] =
    ["/boot", "/dev/disk", "/dev/mapper", "/etc", "/lib", "/opt", "/run", "/usr", "/var"];
/// Parts of changes that would reach only the debug pod, or that Talos ignores.
const NOT_FROM_A_POD: [&str; 8] =
    ["systemctl ", "/etc/systemd/", "/etc/fstab", "apt-get ", "dnf ", "zypper ", "umount ", "mount --make"];

pub(super) fn adapted(step: Command, host: &Host) -> Command {
    let words: Vec<&str> = step.text.split(' ').collect();
    let is_simple = !step.text.contains(['|', '&', ';', '>', '*', '$']);
    let (call, section) = (call(&words).filter(|_| is_simple), section(&words).filter(|_| !step.only_reads()));
    let talosctl = |call: &str| {
        step.clone().with_text(format!("talosctl -n {} {call}", host.address)).on("a workstation with talosctl")
    };
    match (call, section) {
        _ if words == ["systemctl", "restart", "containerd"] => talosctl("reboot").note(format!(
            "Talos cannot restart containerd alone; first run kubectl rookdoctor preflight --node {}",
            host.name
        )),
        (Some(call), _) => talosctl(&call),
        (None, Some(section)) => talosctl("edit machineconfig").note(format!("{section}, in place of {}", step.text)),
        (None, None) if !step.only_reads() && NOT_FROM_A_POD.iter().any(|it| step.text.contains(it)) => with_note(
            step,
            "not on Talos, which has no shell, systemd or packages: use its machine configuration, or reboot the node",
        ),
        (None, None) => {
            let shell = format!(
                "Talos has no shell; kubectl -n kube-system debug node/{} -it --profile=sysadmin --image=alpine has its files in /host",
                host.name
            );
            let text = in_debug_pod(&step.text);
            with_note(step.with_text(text), &shell)
        }
    }
}

fn with_note(step: Command, note: &str) -> Command {
    let note = step.note.as_ref().map_or(note.to_owned(), |own| format!("{own}. {note}"));
    step.note(note)
}

/// The command with the node's paths as a debug pod sees them. A backup in the pod's home directory would be lost with the pod.
fn in_debug_pod(text: &str) -> String {
    let is_of_host = |word: &str| {
        let mut rests = HOST_DIRECTORIES.iter().filter_map(|directory| word.strip_prefix(directory));
        rests.any(|rest| !rest.starts_with(char::is_alphanumeric))
    };
    let words = text.split_inclusive([' ', '\'', '"', '=']).map(|word| match word.strip_prefix("~/") {
        Some(rest) => format!("/host/var/{rest}"),
        None if is_of_host(word) => format!("/host{word}"),
        None => word.to_owned(),
    });
    words.collect()
}

fn call(words: &[&str]) -> Option<String> {
    let service = |unit: &str| match unit {
        "kubelet" => Some("kubelet"),
        "containerd" => Some("cri"),
        _ => None,
    };
    Some(match words {
        ["systemctl", verb @ ("restart" | "start"), "kubelet"] => format!("service kubelet {verb}"),
        ["systemctl", "status", unit] => format!("service {} status", service(unit)?),
        ["journalctl", "-u", unit, ..] => format!("logs {} --tail 50", service(unit)?),
        ["ls", path] | ["ls", "-l", path] => format!("list -l {path}"),
        ["cat", path] => format!("read {path}"),
        ["du", .., path] => format!("usage -H -d 3 {path}"),
        ["crictl", "pull", image] => format!("image pull {image}"),
        ["systemctl", "reboot"] | ["reboot"] => "reboot".into(),
        ["dmesg", ..] | ["journalctl", "-k", ..] => "dmesg".into(),
        ["lsblk", ..] => "get discoveredvolumes".into(),
        ["df", ..] => "mounts".into(),
        ["ps", ..] => "processes".into(),
        ["lsmod"] => "read /proc/modules".into(),
        ["ss", "-ltnp", ..] => "netstat -ltp".into(),
        ["ip", "-s", "link", ..] => "read /proc/net/dev".into(),
        ["ip", "-br", "link"] => "get links".into(),
        ["ip", "-br", "addr" | "address"] => "get addresses".into(),
        ["ip", "route"] | ["ip", "route", "get", _] => "get routes".into(),
        ["chronyc", "sources" | "tracking", ..] | ["date", ..] => "time".into(),
        _ => return None,
    })
}

/// The part of the machine configuration that replaces a command.
fn section(words: &[&str]) -> Option<&'static str> {
    let names = |path: &str| words.iter().any(|word| word.starts_with(path));
    Some(match words {
        _ if words.contains(&"modprobe") || names("/etc/modules-load.d") || names("/etc/modprobe.d") => {
            "machine.kernel.modules, or KernelModuleConfig as of Talos 1.14"
        }
        _ if words.contains(&"sysctl") || names("/etc/sysctl.") => "machine.sysctls, or SysctlConfig as of Talos 1.14",
        ["chronyc", ..] | ["systemctl", _, "chronyd" | "systemd-timesyncd"] => {
            "machine.time.servers, or TimeSyncConfig as of Talos 1.12"
        }
        ["ip", "link", "set", ..] | ["ip", "route" | "addr" | "address", "add", ..] => {
            "machine.network.interfaces, or LinkConfig as of Talos 1.12"
        }
        _ if names("/var/lib/kubelet/config.yaml") => "machine.kubelet.extraConfig",
        _ if names("/etc/resolv.conf") => "machine.network.nameservers",
        _ if names("hostnamectl") || names("/etc/hostname") => "machine.network.hostname",
        _ if names("/etc/kubernetes/manifests/kube-controller-manager") => "cluster.controllerManager.extraArgs",
        ["firewall-cmd", ..] => "a NetworkRuleConfig document",
        _ => return None,
    })
}
