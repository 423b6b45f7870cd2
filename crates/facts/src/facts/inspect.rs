//! The fixed list of read-only commands that inspect a node or the network, from a pod that already runs there.
//!
//! None of them opens a file on a Ceph volume, so a hung mount cannot block them. Any may run in a CSI pod, so the shell
//! scripts filter with the shell and coreutils alone.

pub mod links;
pub mod network;
pub mod node;
pub(super) mod script;

use serde_json::json;

use super::places::file_name;

const NETWORK: &str = include_str!("inspect/network.py");
const LINKS: &str = include_str!("inspect/links.py");
/// The second to last argument of every such command. The last is the name of the inspection.
pub const MARK: &str = "rookdoctor-inspect";
/// Time limit of a command, in seconds.
pub const SECONDS: u32 = 4;
const BYTES: usize = 64 << 10;

/// Something to read on a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Inspection {
    /// Connects to each `ADDRESS PORT`; to those in `measure` it also sends full-size packets.
    Network {
        connect: Vec<String>,
        measure: Vec<String>,
    },
    /// Interfaces and routes; with Python also their parents and addresses, and with OVS the settings of its tunnels. From a pod on the host network.
    Links,
    /// Block devices, with their signatures if the pod is privileged.
    Disks,
    /// Free space on the filesystem of a directory.
    Space(String),
    /// The files in the directories of the CNI configuration and binaries.
    Cni {
        configuration: String,
        binaries: String,
    },
    /// The configurations with which Multus has attached the pods of this namespace, other than to the default network.
    Attached(String),
    /// Listening TCP sockets, with their process and its cgroup if the pod sees the host's.
    Listeners,
    /// Whether the kernel has the modules that Ceph volumes need.
    Modules,
    /// The kernel's Ceph clients: whether they are blocklisted, and their pending requests.
    Clients,
    Clock,
    /// The kernel's messages of the last 15 minutes about Ceph, disks and OOM kills.
    Kernel,
}

impl Inspection {
    pub fn name(&self) -> &'static str {
        match self {
            Self::Network { .. } => "network",
            Self::Links => "links",
            Self::Disks => "disks",
            Self::Space(_) => "space",
            Self::Cni { .. } => "cni",
            Self::Attached(_) => "attached",
            Self::Listeners => "listeners",
            Self::Modules => "modules",
            Self::Clients => "clients",
            Self::Clock => "clock",
            Self::Kernel => "kernel",
        }
    }

    /// The command to run in the container. Values from the cluster are arguments, never part of the script.
    pub fn command(&self) -> Vec<String> {
        let shell = |programs: &str, body: &str, arguments: &[&str]| {
            let body = format!(
                "require head {programs}; exec 2>/dev/null; export LC_ALL=C; (reap; {body}) | head -c {BYTES}; echo end"
            );
            script::command(SECONDS, &body, arguments)
        };
        let mut command: Vec<String> = match self {
            Self::Network { connect, measure } => network_script(
                &json!({"seconds": SECONDS, "quick": true, "name": DNS_NAME, "connect": connect, "measure": measure}),
            ),
            Self::Links => shell(
                "cat",
                r#"cd /sys/class/net; for i in *; do case $i in veth*|cali*|lxc*|*_h) ;; *) echo link $i $(exec cat $i/mtu $i/operstate);; esac; done; while read _ d _ _ _ _ _ m _; do echo route $d $m; done </proc/net/route; for k in ovn-encap-ip ovn-encap-type ovn-remote; do v=$(exec ovs-vsctl -t 1 get open . external_ids:$k) && echo tunnel $k $v; done; python3 -I -S -c "$1""#,
                &[&compact(LINKS)],
            ),
            // Without blkid the signatures are `unread`. An encrypted volume hangs with the RBD device below it.
            Self::Disks => shell(
                "cat ls",
                r#"cd /sys/class/block; for d in *; do for b in $d $d/slaves/*; do case ${b##*/} in rbd*|nbd*) continue 2;; esac; done; s=$(exec cat $d/size); t=unread; if [ "$s" -gt 0 ] && [ -r /dev/$d ]; then t=$(exec blkid -p -s TYPE -o value /dev/$d); [ $? -le 2 ] && head -c 1 /dev/$d >/dev/null || t=unread; fi; echo disk $d $s ${t:-none}; [ -z "$t" ] && [ -n "$(reap; ls $d/holders; ls $d/*/partition; blkid -p -s PTTYPE -o value /dev/$d)" ] && echo used $d; done; case $(exec blkid -k) in *ceph_bluestore*) echo detects bluestore;; esac"#,
                &[],
            ),
            Self::Space(directory) => shell("stat", r#"stat -f -c 'space %S %b %a %c %d' -- "$1""#, &[directory]),
            Self::Cni { configuration, binaries } => shell(
                "cat",
                r#"cd -- "$1" && echo listed && for f in *; do [ -f "$f" ] || continue; t=$(exec cat -- "$f") || echo unread; case $t in *multus*) echo conf "$f" 1;; *) echo conf "$f" 0;; esac; case $t in *\}*) t=${t##*\}};; *) t=x;; esac; case $t in *[![:space:]]*) echo incomplete "$f";; esac; done; for f in /host/run/multus/* /host/run/openvswitch/*; do [ -S "$f" ] && echo path "${f#/host}"; done; for f in whereabouts.d/*; do [ -s "$f" ] && echo path "$f"; done; cd -- "$2" && for f in *; do echo bin "$f"; done"#,
                &[configuration, binaries],
            ),
            Self::Attached(ns) => shell(
                "base64 cat tr",
                r#"cd /var/lib/cni/multus/results && for f in *; do case $f in *-eth0) continue;; esac; t=$(exec cat -- "$f"); case $t in *"\"K8S_POD_NAMESPACE\",\"$1\""*) p=${t#*\"K8S_POD_NAME\",\"}; c=${t#*\"config\":\"}; printf 'attached %s ' "${p%%\"*}"; echo "${c%%\"*}" | base64 -d | tr -d '\n'; echo;; esac; done"#,
                &[ns],
            ),
            Self::Listeners => shell(
                "cat ls",
                r#"all=$(reap; cat /proc/net/tcp /proc/net/tcp6 | while read _ l _ s _ _ _ _ _ i _; do [ "$s" = 0A ] && echo listen $((0x${l##*:})) $i .; done); echo "$all"; cd /proc; ls -l [0-9]*/fd | while read l; do case $l in */fd:) p=${l%%/*};; *socket:*) i=${l##*[}; case $all in *" ${i%]} ."*) read c <$p/comm; echo socket ${i%]} $p $c; g=; while read x; do case $x in *pod*) g=$x; break;; 0::*|*name=systemd*) g=$x;; esac; done <$p/cgroup; echo cgroup $p $g;; esac;; esac; done"#,
                &[],
            ),
            Self::Modules => {
                shell("", r#"for m in rbd ceph libceph nbd; do [ -d /sys/module/$m ] && echo module $m; done"#, &[])
            }
            Self::Clients => shell(
                "cat",
                r#"cd /sys/kernel/debug/ceph && for c in *.client*; do [ -d $c ] && cat $c/status $c/osdc $c/mdsc | { b=0; n=0; while read -r k v _; do case "$k $v" in "blocklisted: true") b=1;; [0-9]*" osd"*|[0-9]*" mds"*) n=$((n + 1));; esac; done; echo client ${c##*.} $b $n; }; done"#,
                &[],
            ),
            Self::Clock => shell("date", "date '+clock %s'", &[]),
            // Splitting into lines is much faster than `read`, which takes one byte at a time from a pipe.
            Self::Kernel => shell(
                "cat dmesg sort tac tail",
                r#"echo uptime $(exec cat /proc/uptime); log=$(reap; dmesg | tail -n 20000); [ "$log" ] && echo dmesg; set -f; IFS=$(printf '\n\r'); for l in $log; do case $l in *ceph*|*rbd*|*"I/O error"*|*oom-kill*|*"Killed process"*|*"blocked for more"*|*"blocked in I/O"*) printf '%s\n' "$l";; esac; done | tac | sort -su -t ']' -k 2 | sort -n -t '[' -k 2 | tail -n 100"#,
                &[],
            ),
        };
        command.extend([MARK, self.name()].map(str::to_owned));
        command
    }

    /// The command that shows a person the same on the node.
    pub fn by_hand(&self) -> &'static str {
        match self {
            Self::Network { .. } | Self::Links => "ip -s link",
            Self::Disks => "lsblk -f",
            Self::Space(_) => "df -h",
            Self::Cni { .. } => "ls -l /etc/cni/net.d /opt/cni/bin",
            Self::Attached(_) => "ls /var/lib/cni/multus/results",
            Self::Listeners => "ss -ltnp",
            Self::Modules => "lsmod",
            Self::Clients => "cat /sys/kernel/debug/ceph/*/status",
            Self::Clock => "timedatectl status",
            Self::Kernel => "dmesg -T",
        }
    }
}

/// The name that the network script resolves.
pub const DNS_NAME: &str = "kubernetes.default.svc";

/// The command that runs the network script with this request.
pub fn network_script(request: &serde_json::Value) -> Vec<String> {
    ["python3", "-I", "-S", "-c", &compact(NETWORK), &request.to_string()].map(str::to_owned).into()
}

/// A script without comments, and indented by one column.
pub fn compact(script: &str) -> String {
    let lines = script.lines().filter(|line| !line.trim().is_empty() && !line.trim_start().starts_with('#'));
    let lines = lines.map(|line| {
        let code = line.trim_start();
        format!("{}{code}\n", " ".repeat((line.len() - code.len()) / 4))
    });
    lines.collect()
}

/// The name of the inspection that a command runs, if it is one.
pub fn name_of(command: &[String]) -> Option<&str> {
    match command {
        [.., mark, name] if mark == MARK => Some(name),
        _ => None,
    }
}

/// Path prefix of the files that hold an inspection's output in a bundle.
pub fn path(ns: &str, pod: &str, container: &str, name: &str) -> String {
    format!("rookdoctor/exec/{ns}/{pod}/{container}/{}", file_name(&format!("inspect {name}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn network_script_fits_into_a_url() {
        let script = compact(NETWORK);
        assert!(script.len() < 6000 && !script.contains('#'), "{}", script.len());
    }

    #[cfg(target_os = "linux")]
    fn run(inspection: &Inspection) -> node::NodeOutput {
        let command = inspection.command();
        assert_eq!(name_of(&command), Some(inspection.name()));
        node::NodeOutput::parse(&std::process::Command::new(&command[0]).args(&command[1..]).output().unwrap().stdout)
            .unwrap()
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn commands_read_this_machine() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let found = run(&Inspection::Listeners).listener(listener.local_addr().unwrap().port()).unwrap();
        assert_eq!(found.process.map(|(pid, _)| pid), Some(std::process::id()));
        assert!(found.cgroup.is_some());
        assert!(run(&Inspection::Links).links.iter().any(|link| link.name == "lo" && link.mtu > 0));

        let directory = tempfile::Builder::new().prefix("$(touch x) ;").tempdir().unwrap();
        let path = directory.path().display().to_string();
        std::fs::write(directory.path().join("00-multus.conf"), r#"{"type": "multus-shim"}"#).unwrap();
        std::fs::write(directory.path().join("10-pods.conflist"), "{}").unwrap();
        std::fs::write(directory.path().join("20-cut.conf"), r#"{"a": {}, "type": "#).unwrap();
        std::fs::write(directory.path().join("30-windows.conf"), "{}\r\n").unwrap();
        std::fs::write(directory.path().join("40-empty.conf"), "").unwrap();
        let cni = run(&Inspection::Cni { configuration: path.clone(), binaries: path.clone() });
        let expected = [("00-multus.conf".to_owned(), true), ("10-pods.conflist".to_owned(), false)];
        assert_eq!(cni.cni_configuration.unwrap()[..2], expected);
        assert_eq!(Vec::from_iter(cni.cni_incomplete), ["20-cut.conf", "40-empty.conf"]);
        assert!(run(&Inspection::Space(path)).space.unwrap().total > 0);
        assert!(run(&Inspection::Space("/no/such/directory".into())).space.is_none());
    }
}
