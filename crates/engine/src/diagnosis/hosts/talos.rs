//! Talos has no shell and no systemd: its API reads a node, and its machine configuration changes one.

use super::system::Host;
use crate::shell::Command;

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
        (None, None) => {
            let shell = format!(
                "Talos has no shell; kubectl -n kube-system debug node/{} -it --profile=sysadmin --image=alpine has its files in /host",
                host.name
            );
            let note = step.note.as_ref().map_or(shell.clone(), |own| format!("{own}. {shell}"));
            step.note(note)
        }
    }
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
    Some(match words {
        ["modprobe", module, ..] if !module.starts_with('-') => {
            "machine.kernel.modules, or KernelModuleConfig as of Talos 1.14"
        }
        ["sysctl", ..] => "machine.sysctls, or SysctlConfig as of Talos 1.14",
        ["chronyc", ..] | ["systemctl", _, "chronyd" | "systemd-timesyncd"] => {
            "machine.time.servers, or TimeSyncConfig as of Talos 1.12"
        }
        ["ip", "link", "set", ..] | ["ip", "route", "add", ..] => {
            "machine.network.interfaces, or LinkConfig as of Talos 1.12"
        }
        ["firewall-cmd", ..] => "a NetworkRuleConfig document",
        _ => return None,
    })
}
