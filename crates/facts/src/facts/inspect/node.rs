//! The output of an inspection of a node: one record per line, named by its first word.

use std::collections::{BTreeMap, BTreeSet};

use ipnet::IpNet;

use super::links::{Link, Parent, Route};
use crate::facts::redact::{keys, keys_within};

/// Kernel messages older than this many seconds are dropped.
const RECENT: f64 = 900.0;

/// The records of one inspection; those of the others are empty.
#[derive(Clone, Debug, Default)]
pub struct NodeOutput {
    pub links: Vec<Link>,
    pub routes: Vec<IpNet>,
    /// `None` unless the kernel was asked. Then the links lack their parents and addresses too.
    pub routing: Option<Vec<Route>>,
    /// The `external_ids` of Open vSwitch that OVN's tunnels depend on.
    pub tunnel: BTreeMap<String, String>,
    pub disks: Vec<Disk>,
    pub space: Option<Space>,
    /// Each file in name order, and whether it mentions Multus. `None` if the directory could not be listed.
    pub cni_configuration: Option<Vec<(String, bool)>>,
    /// Those of these files that do not end like a JSON object.
    pub cni_incomplete: BTreeSet<String>,
    /// The sockets of Multus, Kube-OVN and Open vSwitch, and the files of whereabouts.
    pub cni_paths: BTreeSet<String>,
    pub cni_binaries: BTreeSet<String>,
    /// The name of a pod, and the CNI configuration of one of its interfaces.
    pub attached: Vec<(String, String)>,
    pub modules: BTreeSet<String>,
    pub clients: Vec<Client>,
    pub kernel: Vec<String>,
    /// Whether the kernel's log could be read; otherwise a missing message proves nothing.
    pub has_kernel_log: bool,
    /// Whether blkid knows BlueStore's label; otherwise a missing signature proves nothing.
    pub detects_bluestore: bool,
    /// Devices without a signature that have a partition table or a holder.
    used: BTreeSet<String>,
    /// Socket inodes by listening port.
    ports: BTreeMap<u16, u64>,
    /// Processes by socket inode.
    sockets: BTreeMap<u64, (u32, String)>,
    cgroups: BTreeMap<u32, String>,
    read_routes: Vec<Route>,
    clock: Option<i64>,
    api_clock: Option<i64>,
    uptime: Option<f64>,
}

#[derive(Clone, Debug)]
pub struct Disk {
    pub name: String,
    pub sectors: u64,
    pub signature: Signature,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Signature {
    /// The pod cannot open the device.
    Unread,
    None,
    /// The type that blkid prints: `ceph_bluestore`, `LVM2_member`, `xfs`.
    Type(String),
}

/// A filesystem's bytes and inodes.
#[derive(Clone, Copy, Debug)]
pub struct Space {
    pub total: u64,
    pub available: u64,
    pub inodes: u64,
    pub free_inodes: u64,
}

impl Space {
    /// From what `stat -f -c '%S %b %a %c %d'` prints.
    pub(in crate::facts) fn parse(words: &[&str]) -> Option<Self> {
        let numbers: Vec<u64> = words.iter().map(|word| word.parse().ok()).collect::<Option<_>>()?;
        let [block, total, available, inodes, free_inodes] = numbers[..] else { return None };
        let bytes = |blocks: u64| blocks.checked_mul(block);
        Some(Self { total: bytes(total)?, available: bytes(available)?, inodes, free_inodes })
    }
}

/// A kernel client of Ceph.
#[derive(Clone, Debug)]
pub struct Client {
    pub name: String,
    pub is_blocklisted: bool,
    pub pending: u64,
}

pub struct Listener {
    /// Its PID and name, if the pod sees it.
    pub process: Option<(u32, String)>,
    /// A line of the process's `/proc/PID/cgroup`.
    pub cgroup: Option<String>,
}

impl NodeOutput {
    /// Output without its last line is incomplete, and would pass for a node that lacks something.
    pub fn parse(bytes: &[u8]) -> Result<Self, String> {
        let text = super::script::complete(bytes)?;
        let mut output = Self::default();
        for line in text.lines() {
            // A line that does not parse is a value that the node did not give.
            let _ = output.add(&if line.starts_with("attached ") { keys_within(line, line.len()) } else { keys(line) });
        }
        output.cni_configuration.iter_mut().for_each(|files| files.sort());
        Ok(output)
    }

    fn add(&mut self, line: &str) -> Option<()> {
        if let Some((stamp, message)) = line.strip_prefix('[').and_then(|line| line.split_once("] ")) {
            let age = self.uptime? - stamp.trim().parse::<f64>().ok()?;
            self.kernel.extend((age < RECENT).then(|| message.to_owned()));
            return Some(());
        }
        let number = |word: &str| word.parse::<u64>().ok();
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["link", name, mtu, state] => {
                let (mtu, is_down) = (number(mtu)?, state.ends_with("down"));
                self.links.push(Link { name: name.into(), mtu, is_down, parent: None, addresses: Vec::new() });
            }
            ["child", name, parent, kind, mode] => {
                self.link_mut(name)?.parent =
                    Some(Parent { name: parent.into(), kind: kind.into(), mode: mode.into() });
            }
            ["address", name, address] => self.link_mut(name)?.addresses.push(address.parse().ok()?),
            ["via", to, gateway, device, ref table @ ..] => self.read_routes.push(Route {
                to: to.parse().ok()?,
                gateway: gateway.parse().ok(),
                device: device.into(),
                is_of_address: gateway == "kernel",
                table: table.first().map(|it| it.parse()).transpose().ok()?,
            }),
            ["netlink"] => self.routing = Some(std::mem::take(&mut self.read_routes)),
            ["tunnel", key, value] => drop(self.tunnel.insert(key.into(), value.trim_matches('"').into())),
            ["cgroup", pid, line] => drop(self.cgroups.insert(pid.parse().ok()?, line.into())),
            ["route", destination, mask] => {
                let address = |hex| Some(u32::from_str_radix(hex, 16).ok()?.to_le_bytes().into());
                self.routes.push(IpNet::with_netmask(address(destination)?, address(mask)?).ok()?);
            }
            ["disk", name, sectors, signature] => {
                let signature = match signature {
                    "unread" => Signature::Unread,
                    "none" => Signature::None,
                    other => Signature::Type(other.into()),
                };
                self.disks.push(Disk { name: name.into(), sectors: number(sectors)?, signature });
            }
            ["space", ref numbers @ ..] => self.space = Some(Space::parse(numbers)?),
            ["used", name] => drop(self.used.insert(name.into())),
            ["detects", "bluestore"] => self.detects_bluestore = true,
            ["dmesg"] => self.has_kernel_log = true,
            ["listed"] => self.cni_configuration = Some(Vec::new()),
            ["conf", name, mentions] => self.cni_configuration.as_mut()?.push((name.into(), number(mentions)? > 0)),
            ["attached", pod, ref config @ ..] => self.attached.push((pod.into(), config.join(" "))),
            ["incomplete", name] => drop(self.cni_incomplete.insert(name.into())),
            ["path", path] => drop(self.cni_paths.insert(path.into())),
            ["bin", name] => drop(self.cni_binaries.insert(name.into())),
            ["module", name] => drop(self.modules.insert(name.into())),
            ["client", name, blocklisted, pending] => {
                let is_blocklisted = number(blocklisted)? > 0;
                self.clients.push(Client { name: name.into(), is_blocklisted, pending: number(pending)? });
            }
            ["listen", port, inode, ..] => drop(self.ports.insert(port.parse().ok()?, number(inode)?)),
            ["socket", inode, pid, name, ..] => {
                drop(self.sockets.insert(number(inode)?, (pid.parse().ok()?, name.into())))
            }
            ["clock", seconds] => self.clock = seconds.parse().ok(),
            ["api-clock", seconds] => self.api_clock = seconds.parse().ok(),
            ["uptime", seconds, ..] => self.uptime = seconds.parse().ok(),
            _ => {}
        }
        Some(())
    }

    fn link_mut(&mut self, name: &str) -> Option<&mut Link> {
        self.links.iter_mut().find(|it| it.name == name)
    }

    pub fn link(&self, name: &str) -> Option<&Link> {
        self.links.iter().find(|it| it.name == name)
    }

    /// Whether a device has partitions, a partition table, or a holder such as LVM or multipath.
    pub fn is_in_use(&self, name: &str) -> bool {
        let prefix = if name.ends_with(|c: char| c.is_ascii_digit()) { format!("{name}p") } else { name.to_owned() };
        let is_partition =
            |disk: &Disk| disk.name.strip_prefix(&prefix).is_some_and(|number| number.parse::<u32>().is_ok());
        self.used.contains(name) || self.disks.iter().any(is_partition)
    }

    /// The TCP ports that something listens on.
    pub fn ports(&self) -> impl Iterator<Item = u16> {
        self.ports.keys().copied()
    }

    pub fn listener(&self, port: u16) -> Option<Listener> {
        let process = self.sockets.get(self.ports.get(&port)?).cloned();
        Some(Listener { cgroup: process.as_ref().and_then(|(pid, _)| self.cgroups.get(pid)).cloned(), process })
    }

    /// Seconds by which the node's clock is ahead of the API server's; accurate to about two.
    pub fn clock_offset(&self) -> Option<i64> {
        self.clock?.checked_sub(self.api_clock?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn incomplete_output_is_an_error() {
        assert!(NodeOutput::parse(b"disk sda 100 xfs\n").is_err());
        assert_eq!(NodeOutput::parse(b"disk sda 100 xfs\ndisk sdb x\nend\n").unwrap().disks.len(), 1);
    }

    #[test]
    fn a_disk_with_a_partition_or_a_holder_is_in_use() {
        let disks = ["sda", "sda1", "sdb", "sdba", "nvme0n1", "nvme0n1p1", "loop1", "loop11"]
            .map(|it| format!("disk {it} 8 none\n"));
        let output = NodeOutput::parse((disks.concat() + "used sdc\nend\n").as_bytes()).unwrap();
        assert_eq!(
            ["sda", "nvme0n1", "sdc", "sdb", "loop1"].map(|it| output.is_in_use(it)),
            [true, true, true, false, false]
        );
    }

    #[test]
    fn old_kernel_messages_are_dropped() {
        let output = NodeOutput::parse(b"uptime 5000.1 1.0\n[   10.5] rbd: old\n[ 4990.0] rbd: new\nend\n").unwrap();
        assert_eq!(output.kernel, ["rbd: new"]);
    }
}
