//! A prepare job's log output for each device on its node.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::Evidence;
use crate::facts::tables::PodRow;
use crate::facts::{Log, LogLine};

/// The reason a device did not become an OSD.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It is an OSD of this cluster.
    Ours {
        osd: String,
    },
    /// It is an OSD of the Ceph cluster with this fsid.
    Foreign {
        osd: String,
        fsid: String,
    },
    /// It holds OSDs of the Ceph cluster with this fsid on logical volumes.
    ForeignLvm {
        fsid: String,
    },
    /// It is an OSD of this cluster, whose number another one on this node has by now.
    Old {
        osd: String,
        node: String,
    },
    /// It was prepared for this cluster once, and no OSD of that number runs.
    Leftover {
        osd: String,
    },
    /// It is an OSD, and the log does not say whose.
    SomeOsd {
        uuid: String,
    },
    Filesystem(String),
    Mounted(String),
    /// Reasons from ceph-volume, or from Rook when it rejects a requested device.
    Rejected(Vec<String>),
    /// It is called too small, and has as many GB: the kernel takes it for removable.
    Removable {
        gb: u64,
    },
    /// The CephCluster does not request it.
    NotListed,
    /// Nothing is on it: it becomes an OSD.
    Free,
    /// An OSD was created on it, but the subsequent OSD scan does not list it.
    Unlisted,
}

/// ceph-volume of a partition whose label has the word ceph in it.
pub(crate) const CEPH_DISK: &str = "Used by ceph-disk";

/// A device, what became of it, and the lines that say so.
pub struct Device<'l> {
    pub name: String,
    pub verdict: Verdict,
    pub line: &'l LogLine,
    /// Whose OSD it is comes in a later line.
    pub proof: Option<&'l LogLine>,
}

impl Device<'_> {
    /// UUID of the OSD on it, if its log line has one.
    pub fn uuid(&self) -> Option<&str> {
        self.line.text.split_once("UUID=")?.1.split_whitespace().next()
    }

    /// A whole disk that LVM has. A partition with LVM is the host's own.
    fn is_of_lvm(&self) -> bool {
        matches!(&self.verdict, Verdict::Filesystem(kind) if kind == "LVM2_member") && !is_partition(&self.name)
    }
}

/// The job's requested and skipped devices.
pub struct PrepareLog<'l> {
    /// Names as written in the CephCluster; empty if it selects by filter or uses all devices.
    pub listed: BTreeSet<String>,
    pub devices: Vec<Device<'l>>,
    /// Of those that are listed, the ones that the job did not come across: the node does not have them.
    pub absent: BTreeSet<String>,
    /// The line that says that nothing on the node is to be used.
    pub nothing: Option<&'l LogLine>,
}

impl<'l> PrepareLog<'l> {
    /// The last verdict on a device wins: it is logged as available before the CephCluster's filter is applied. A filter
    /// mismatch for a requested, already rejected device adds nothing.
    fn judge(&mut self, device: Device<'l>) {
        match self.devices.iter_mut().find(|known| known.name == device.name) {
            Some(Device { verdict: Verdict::Rejected(_), .. }) if device.verdict == Verdict::NotListed => {}
            Some(known) => *known = device,
            None => self.devices.push(device),
        }
    }

    /// The log does not name the disk of each foreign OSD on a logical volume. If no LVM disk is left for anything else, it
    /// is these.
    fn know_foreign_lvm(&mut self, log: &'l Log, whose: &BTreeMap<String, Verdict>) {
        let told = whose.values().filter_map(|verdict| match verdict {
            Verdict::Foreign { fsid, .. } => Some(fsid),
            _ => None,
        });
        let told: Vec<&String> = told.collect();
        let held: Vec<_> = self.devices.iter_mut().filter(|device| device.is_of_lvm()).collect();
        if let Some(fsid) = told.first().filter(|_| told.len() >= held.len()) {
            for device in held {
                device.verdict = Verdict::ForeignLvm { fsid: (*fsid).clone() };
                device.proof = log.last(fsid);
            }
        }
    }

    /// An OSD on a logical volume appears as an LVM disk. Only the node's final count of such OSDs shows who owns it.
    fn know_own(&mut self, log: &Log) {
        const COUNTS: &[&str] = &[" ceph-volume osd devices configured", " ceph-volume lvm osd devices configured"];
        let Some(count @ 1..) = COUNTS.iter().find_map(|words| count(log, words)) else { return };
        let is_listed = |name: &str| self.listed.iter().any(|it| it.trim_start_matches("/dev/") == name);
        let is_held = |it: &Device<'_>| {
            it.is_of_lvm() || (is_listed(&it.name) && it.verdict == Verdict::Filesystem("LVM2_member".into()))
        };
        let held: Vec<_> = self.devices.iter_mut().filter(|device| is_held(device)).collect();
        let verdict = if count >= held.len() {
            Verdict::Ours { osd: "an OSD".to_owned() }
        } else {
            Verdict::SomeOsd { uuid: "unknown".to_owned() }
        };
        held.into_iter().for_each(|device| device.verdict = verdict.clone());
    }

    /// Where the node has as many OSDs in the end as devices hold one, these are its own.
    fn know_raw(&mut self, log: &Log) {
        let told = count(log, " ceph-volume raw osd devices configured");
        let ours = self.devices.iter().filter(|device| matches!(device.verdict, Verdict::Ours { .. })).count();
        let is_some_osd = |device: &&mut Device<'_>| matches!(device.verdict, Verdict::SomeOsd { .. });
        let held: Vec<_> = self.devices.iter_mut().filter(is_some_osd).collect();
        if told.is_some_and(|count| count >= held.len() + ours) {
            held.into_iter().for_each(|device| device.verdict = Verdict::Ours { osd: "an OSD".to_owned() });
        }
    }

    /// The devices that the CephCluster requests, and that were not used.
    pub(crate) fn asked(&self) -> impl Iterator<Item = &Device<'l>> {
        self.devices.iter().filter(|device| self.is_asked(device))
    }

    /// The names of the devices that the CephCluster does not request.
    pub(crate) fn not_listed(&self) -> Vec<&str> {
        self.devices.iter().filter(|it| it.verdict == Verdict::NotListed).map(|it| it.name.as_str()).collect()
    }

    /// Usable whole disks that the CephCluster does not list.
    pub fn unnamed(&self) -> impl Iterator<Item = &Device<'_>> {
        let is_disk = |name: &str| !is_partition(name) && !is_no_disk(name) && !name.contains('/');
        self.devices.iter().filter(move |device| device.verdict == Verdict::NotListed && is_disk(&device.name))
    }

    /// ceph-volume leaves removable disks out of its list, and then has no size of them.
    fn know_removable(&mut self, log: &Log) {
        const LEAST: u64 = 5;
        let is_small = |device: &&mut Device<'_>| match &device.verdict {
            Verdict::Rejected(why) => matches!(why.as_slice(), [why] if why.contains("(<5GB)")),
            _ => false,
        };
        for device in self.devices.iter_mut().filter(is_small) {
            let gb = size(log, &device.name).unwrap_or_default() / 1_000_000_000;
            if gb > LEAST {
                device.verdict = Verdict::Removable { gb };
            }
        }
    }

    pub(crate) fn lists(&self, name: &str) -> bool {
        self.listed.contains(name) || self.listed.contains(&format!("/dev/{name}"))
    }

    /// Whether the CephCluster requests this device, as far as the log shows. With no list, or a list of links
    /// (`/dev/disk/by-id/…`), which the log lines do not repeat, any device may be meant except mounted ones, which belong
    /// to the host.
    pub fn is_asked(&self, device: &Device<'_>) -> bool {
        match device.verdict {
            Verdict::Ours { .. } | Verdict::NotListed | Verdict::Free => false,
            Verdict::Unlisted => true,
            _ if self.lists(&device.name) => true,
            Verdict::Mounted(_) => false,
            _ if is_no_disk(&device.name) => false,
            // With a filesystem of its own a partition is the host's, though its mount is not to be seen from the pod.
            Verdict::Filesystem(ref kind) if kind != "ceph_bluestore" && is_partition(&device.name) => false,
            _ => self.listed.is_empty() || self.listed.iter().any(|name| name.starts_with("/dev/disk/")),
        }
    }
}

pub(crate) fn is_partition(name: &str) -> bool {
    disk_of(name).is_some()
}

/// The disk of a partition: `sda` of `sda1`, `nvme0n1` of `nvme0n1p1`.
pub(crate) fn disk_of(name: &str) -> Option<&str> {
    let disk = name.trim_end_matches(|c: char| c.is_ascii_digit());
    let numbered = disk.strip_suffix('p').filter(|disk| disk.ends_with(|c: char| c.is_ascii_digit()));
    let is_lettered = ["sd", "vd", "hd", "xvd"].iter().any(|kind| disk.starts_with(kind));
    numbered.or(is_lettered.then_some(disk)).filter(|_| disk.len() < name.len())
}

/// Optical drives, loop devices and other disk-like devices that nobody intends to use.
fn is_no_disk(name: &str) -> bool {
    let kinds = ["sr", "loop", "zram", "ram", "rbd", "nbd", "fd"];
    let number =
        |kind: &&str| name.strip_prefix(*kind).is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
    kinds.iter().any(number)
}

/// The container of a prepare job that does the work.
pub(crate) const CONTAINER: &str = "provision";

/// A line of its log.
pub(crate) fn quote(job: &PodRow, line: &LogLine) -> Evidence {
    Evidence::log(&job.ns, &job.name, CONTAINER, line)
}

/// The number before the last occurrence of this text in the log.
fn count(log: &Log, words: &str) -> Option<usize> {
    log.last(words)?.text.split_once(words)?.0.rsplit(' ').next()?.parse().ok()
}

/// Logged by ceph-volume, before the device name, after it creates an OSD.
const MADE: &str = "ceph-volume raw prepare successful for: ";

/// Reads the log of a container `provision`.
pub fn parse(log: &Log) -> PrepareLog<'_> {
    let nothing = log.last("skipping OSD configuration as no devices matched the storage settings");
    let mut read = PrepareLog { listed: BTreeSet::new(), devices: Vec::new(), absent: BTreeSet::new(), nothing };
    let whose = owners(log);
    let leftover = log.last("since no instance of ").and_then(|line| line.text.split("since no instance of ").nth(1));
    let leftover = leftover.and_then(|rest| rest.split_whitespace().next()).map(str::to_owned);
    for line in &log.lines {
        if line.text.contains("desired devices to configure osds: [") {
            read.listed = listed(&line.text);
        }
        if let Some((name, verdict)) = verdict(&line.text, &whose) {
            // An incomplete prepare is logged without the device's UUID, so it is the unowned one.
            let verdict = match (verdict, &leftover) {
                (Verdict::SomeOsd { .. }, Some(osd)) => Verdict::Leftover { osd: osd.clone() },
                (verdict, _) => verdict,
            };
            let proof = match &verdict {
                Verdict::Foreign { fsid, .. } => log.last(fsid),
                Verdict::Leftover { .. } => log.last("since no instance of "),
                _ => None,
            };
            read.judge(Device { name: name.to_owned(), verdict, line, proof });
        }
    }
    read.know_raw(log);
    read.know_own(log);
    read.know_removable(log);
    // Ceph 20.2 lists nothing where one device of the node is a tiny partition, and Rook then deploys no OSD.
    let empty = log.last(" 0 ceph-volume raw osd devices configured on this node");
    let made = log.lines.iter().filter_map(|line| Some((line.text.split_once(MADE)?.1.trim(), line)));
    for (path, line) in made.filter(|_| empty.is_some()) {
        let name = path.trim_start_matches("/dev/").to_owned();
        read.judge(Device { name, verdict: Verdict::Unlisted, line, proof: empty });
    }
    // An OSD of another cluster may show itself only when all is done, by the list that then follows.
    for (uuid, verdict) in whose.iter().filter(|(_, verdict)| matches!(verdict, Verdict::Foreign { .. })) {
        let tells =
            |line: &&LogLine| line.text.contains(uuid.as_str()) && line.text.contains(" a different ceph cluster ");
        let line = log.lines.iter().rev().find(tells);
        if let (Some(line), Some(device)) = (line, device_of(log, uuid)) {
            read.judge(Device { name: device.to_owned(), verdict: verdict.clone(), line, proof: None });
        }
    }
    read.know_foreign_lvm(log, &whose);
    // Each device is logged when found; a log missing its start does not show that.
    if log.first("discovering hardware").is_some() {
        read.absent = read.listed.iter().filter(|name| !is_met(log, name)).cloned().collect();
    }
    read
}

/// The device of an OSD in what `ceph-volume raw list` and `lvm list` print: JSON, a key or an item in each line, the
/// UUID after the device.
fn device_of<'l>(log: &'l Log, uuid: &str) -> Option<&'l str> {
    let value = |text: &'l str, key: &str| text.split_once(key)?.1.trim_end_matches(',').split('"').nth(1);
    let lines = || log.lines.iter().map(|line| line.text.as_str());
    let keys = ["\"osd_uuid\":", "\"ceph.osd_fsid\":"];
    let at = lines().position(|text| keys.iter().any(|key| value(text, key) == Some(uuid)))?;
    let before: Vec<&str> = lines().take(at).collect();
    let item =
        |text: &'l str| text.trim().strip_prefix('"')?.strip_suffix(['"', ',']).filter(|it| it.starts_with("/dev/"));
    let device = before.iter().rev().take(24).find_map(|text| value(text, "\"device\":").or_else(|| item(text)))?;
    Some(device.trim_start_matches("/dev/"))
}

/// In bytes, as `lsblk` reported it: `SIZE="256060514304" … NAME="/dev/sda"`, with or without backslashes.
pub(crate) fn size(log: &Log, device: &str) -> Option<u64> {
    let value = |text: &str, key: &str| {
        let rest = text.split_once(key)?.1.trim_start_matches('\\').strip_prefix('"')?;
        Some(rest.split(['"', '\\']).next()?.to_owned())
    };
    let is_its = |text: &str| value(text, " NAME=").is_some_and(|name| name.trim_start_matches("/dev/") == device);
    let line = log.lines.iter().find(|line| line.text.contains("SIZE=") && is_its(&line.text))?;
    value(&line.text, "SIZE=")?.parse().ok()
}

/// Whether a line mentions this device (`sdb`, `/dev/disk/by-id/…`), other than lines that echo the request.
fn is_met(log: &Log, device: &str) -> bool {
    let name = device.rsplit('/').next().unwrap_or(device);
    let word = |c: char| c.is_ascii_alphanumeric() || "-_.:+".contains(c);
    let lines = log.lines.iter().map(|line| line.text.as_str()).filter(|text| !text.contains("{Name:"));
    let lines = lines.filter_map(|text| text.split(" the device filter/list ").next());
    lines.flat_map(|text| text.split(move |c| !word(c))).any(|found| found.trim_end_matches(['.', ':']) == name)
}

/// The devices requested by name.
fn listed(text: &str) -> BTreeSet<String> {
    let entries = text.split("{Name:").skip(1).filter(|entry| {
        !entry.contains("IsFilter:true") && !entry.contains("IsDevicePathFilter:true") && !entry.starts_with("all ")
    });
    entries.filter_map(|entry| Some(entry.split_whitespace().next()?.to_owned())).collect()
}

/// Whose OSD each UUID is, from the lines that come after the devices.
fn owners(log: &Log) -> BTreeMap<String, Verdict> {
    let mut whose = BTreeMap::new();
    for line in log.lines.iter().map(|line| line.text.as_str()) {
        for entry in line.split("devices = [").skip(1).flat_map(|list| list.split("{ID:").skip(1)) {
            let id = entry.split_whitespace().next().unwrap_or_default();
            let uuid = entry.split(" UUID:").nth(1).and_then(|rest| rest.split_whitespace().next());
            whose.insert(uuid.unwrap_or_default().to_owned(), Verdict::Ours { osd: format!("osd.{id}") });
        }
        let foreign = ["belonging to a different ceph cluster \"", "running on a different ceph cluster \""];
        if let Some(fsid) =
            foreign.iter().find_map(|words| line.split(words).nth(1)).and_then(|rest| rest.split('"').next())
            && let Some(uuid) = line.split('"').nth(1)
        {
            let told = line.split("skipping ").nth(1).and_then(|rest| rest.split(':').next()).unwrap_or_default();
            // Of logical volumes it writes `osd0`.
            let osd = format!("osd.{}", told.trim_start_matches("osd").trim_start_matches('.'));
            whose.insert(uuid.to_owned(), Verdict::Foreign { osd, fsid: fsid.to_owned() });
        }
    }
    whose
}

fn verdict<'t>(text: &'t str, whose: &BTreeMap<String, Verdict>) -> Option<(&'t str, Verdict)> {
    if let Some((name, _)) = text.split_once("\" is available").filter(|_| !text.contains("skipping ")) {
        return Some((name.rsplit('"').next()?, Verdict::Free));
    }
    if let Some((device, why)) = text.split_once("\" is not picked ") {
        // By a filter or `useAllDevices` it is only not meant; because of a setting it cannot be used.
        let refused = why.strip_prefix("because ").map(|reason| Verdict::Rejected(vec![reason.to_owned()]));
        return Some((device.rsplit('"').next()?, refused.unwrap_or(Verdict::NotListed)));
    }
    let rest = text.split("skipping device \"").nth(1)?;
    let (name, why) = rest.split_once('"')?;
    let quoted = |text: &str| text.split('"').nth(1).unwrap_or_default().to_owned();
    let verdict = if let Some(uuid) = why.strip_prefix(", detected an existing OSD. UUID=") {
        let uuid = uuid.trim();
        whose.get(uuid).cloned().unwrap_or_else(|| Verdict::SomeOsd { uuid: uuid.to_owned() })
    } else if why.starts_with(" with mountpoint ") {
        Verdict::Mounted(quoted(why))
    } else if why.starts_with(" because it contains a filesystem ") {
        Verdict::Filesystem(quoted(why))
    } else if [" that does not match the device filter/list", " until the admin specifies it can be used"]
        .iter()
        .any(|words| why.starts_with(words))
    {
        Verdict::NotListed
    } else if let Some(reasons) = why.strip_prefix(": ") {
        rejected(reasons.trim_end_matches('.'))
    } else if let Some(error) = why.strip_prefix(", failed to get OSD information. ") {
        Verdict::Rejected(vec![error.to_owned()])
    } else if let Some(reason) = why.strip_prefix(" because it is a partition and ") {
        Verdict::Rejected(vec![format!("it is a partition and {reason}")])
    } else if why.starts_with(" because 'lsblk' failed. exit status 2") {
        // Rook reads the partition table before: lsblk knows no such status, sgdisk does.
        Verdict::Rejected(vec!["the GPT partition table is damaged (sgdisk exits with status 2)".to_owned()])
    } else {
        return None;
    };
    Some((name, verdict))
}

/// A list as ceph-volume writes it, or a sentence of Rook's.
fn rejected(reasons: &str) -> Verdict {
    if reasons.starts_with("already in use by a raw OSD") {
        return Verdict::Ours { osd: "an OSD".to_owned() };
    }
    let list = reasons.starts_with('[').then(|| reasons.split('"').skip(1).step_by(2).map(str::to_owned).collect());
    Verdict::Rejected(list.unwrap_or_else(|| vec![reasons.to_owned()]))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(lines: &[&str]) -> Log {
        Log { lines: lines.iter().map(|text| LogLine { at: None, text: (*text).to_owned() }).collect() }
    }

    #[test]
    fn a_disk_that_is_too_small_for_no_reason_is_removable() {
        let verdict = |bytes: &str| {
            let size = format!(
                r#"D | sys: lsblk output: "SIZE=\\"{bytes}\\" TYPE=\\"disk\\" NAME=\\"/dev/sda\\" KNAME=\\"/dev/sda\\"""#
            );
            let log = log(&[&size, r#"I | cephosd: skipping device "sda": ["Insufficient space (<5GB)"]."#]);
            parse(&log).devices.remove(0).verdict
        };
        assert_eq!(verdict("256060514304"), Verdict::Removable { gb: 256 });
        assert_eq!(verdict("4000000000"), Verdict::Rejected(vec!["Insufficient space (<5GB)".to_owned()]));
    }

    #[test]
    fn an_existing_osd_is_ours_or_of_another_cluster() {
        let log = log(&[
            r#"I | cephcmd: desired devices to configure osds: [{Name:sdb OSDsPerDevice:1 IsFilter:false IsDevicePathFilter:false} {Name:sdd OSDsPerDevice:1 IsFilter:false IsDevicePathFilter:false}]"#,
            r#"I | cephosd: skipping device "sda1" with mountpoint "/boot/efi""#,
            r#"I | cephosd: skipping device "sdb", detected an existing OSD. UUID=1898d3e3-54e2"#,
            r#"I | cephosd: skipping device "sdd", detected an existing OSD. UUID=960f266f-d3a5"#,
            r#"I | cephosd: skipping device "sde", detected an existing OSD. UUID=00000000-0000"#,
            r#"I | cephosd: skipping osd.2: "960f266f-d3a5" belonging to a different ceph cluster "caae1f5e-4ca3""#,
            r#"I | cephosd: devices = [{ID:0 Cluster:ceph UUID:1898d3e3-54e2 DevicePartUUID: BlockPath:/dev/sdb}]"#,
        ]);
        let read = parse(&log);
        let verdicts: Vec<_> =
            read.devices.iter().map(|device| (device.name.as_str(), &device.verdict, read.is_asked(device))).collect();
        let foreign = Verdict::Foreign { osd: "osd.2".into(), fsid: "caae1f5e-4ca3".into() };
        assert_eq!(
            verdicts,
            [
                ("sda1", &Verdict::Mounted("/boot/efi".into()), false),
                ("sdb", &Verdict::Ours { osd: "osd.0".into() }, false),
                ("sdd", &foreign, true),
                ("sde", &Verdict::SomeOsd { uuid: "00000000-0000".into() }, false),
            ]
        );
    }

    #[test]
    fn a_foreign_osd_may_show_only_in_the_list_at_the_end() {
        // Rook has two wordings.
        for words in ["belonging to", "running on"] {
            foreign_in_the_end(words);
        }
    }

    fn foreign_in_the_end(words: &str) {
        let last =
            format!(r#"I | cephosd: skipping osd.0: "b7c29cf1-9bfa" {words} a different ceph cluster "92ee57f6-43e3""#);
        let log = log(&[
            r#"I | cephosd: device "sdb" is available."#,
            "I | cephosd: --> Raw device /dev/sdb is already prepared.",
            r#"D | cephosd: {"#,
            r#"    "b7c29cf1-9bfa": {"#,
            r#"        "ceph_fsid": "92ee57f6-43e3","#,
            r#"        "device": "/dev/sdb","#,
            r#"        "osd_id": 0,"#,
            r#"        "osd_uuid": "b7c29cf1-9bfa","#,
            &last,
        ]);
        let read = parse(&log);
        let foreign = Verdict::Foreign { osd: "osd.0".into(), fsid: "92ee57f6-43e3".into() };
        assert_eq!((read.devices.len(), &read.devices[0].verdict), (1, &foreign));
        assert!(read.is_asked(&read.devices[0]));
    }

    #[test]
    fn a_foreign_osd_on_lvm_is_more_than_a_filesystem() {
        let log = log(&[
            r#"I | cephosd: skipping device "sdb" because it contains a filesystem "LVM2_member""#,
            r#"D | cephosd: {"#,
            r#"    "2": ["#,
            r#"            "devices": ["#,
            r#"                "/dev/sdb""#,
            r#"            ],"#,
            r#"            "lv_path": "/dev/ceph-6353521c/osd-block-b1c51486","#,
            r#"                "ceph.osd_fsid": "b1c51486-a827","#,
            r#"I | cephosd: skipping osd.2: "b1c51486-a827" running on a different ceph cluster "cb69d07c-5c72""#,
        ]);
        let foreign = Verdict::Foreign { osd: "osd.2".into(), fsid: "cb69d07c-5c72".into() };
        let read = parse(&log);
        assert_eq!((read.devices.len(), &read.devices[0].verdict), (1, &foreign));
    }

    #[test]
    fn a_listed_partition_can_hold_an_osd_on_lvm() {
        let log = log(&[
            "I | cephcmd: desired devices to configure osds: [{Name:/dev/sdb1 IsFilter:false IsDevicePathFilter:false}]",
            r#"I | cephosd: skipping device "sda3" because it contains a filesystem "LVM2_member""#,
            r#"I | cephosd: skipping device "sdb1" because it contains a filesystem "LVM2_member""#,
            "I | cephosd: 1 ceph-volume lvm osd devices configured on this node",
        ]);
        let read = parse(&log);
        assert!(read.devices.len() == 2 && read.devices.iter().all(|it| !read.is_asked(it)));
    }

    #[test]
    fn what_is_listed_and_never_met_is_absent() {
        let lines = [
            r#"I | cephcmd: desired devices to configure osds: [{Name:sdb IsFilter:false IsDevicePathFilter:false} {Name:sdz IsFilter:false IsDevicePathFilter:false} {Name:/dev/disk/by-id/wwn-0x5 IsFilter:false IsDevicePathFilter:false}]"#,
            "I | cephosd: discovering hardware",
            "D | exec: Running command: lsblk /dev/sdb --bytes --nodeps",
            r#"I | cephosd: skipping device "sdd" that does not match the device filter/list ([{sdz 1  0   false false}]). <nil>"#,
            r#"I | cephosd: "sdc" found in the desired devices (matched by link: "/dev/disk/by-id/wwn-0x5")"#,
        ];
        assert_eq!(parse(&log(&lines)).absent, BTreeSet::from(["sdz".to_owned()]));
        assert!(parse(&log(&[lines[0], lines[2]])).absent.is_empty());
    }

    #[test]
    fn a_device_says_why_it_was_left() {
        let log = log(&[
            r#"I | cephosd: skipping device "sda2" with mountpoint "/rootfs""#,
            r#"I | cephosd: skipping device "sdc" because it contains a filesystem "ext4""#,
            r#"I | cephosd: skipping device "nvme0n1": ["LVM detected", "Insufficient space (<10 extents) on vgs"]."#,
            r#"I | cephosd: skipping device "sdf" that does not match the device filter/list ([{sd[b-e] 1  0   true false}]). <nil>"#,
            r#"I | cephosd: skipping device "sr0": ["Insufficient space (<5GB)", "removable"]."#,
            r#"I | cephosd: skipping device "loop3": ["Insufficient space (<5GB)"]."#,
            r#"I | cephosd: device "sdg" is available."#,
        ]);
        let read = parse(&log);
        let asked: Vec<_> = read.devices.iter().map(|device| (device.name.as_str(), read.is_asked(device))).collect();
        assert_eq!(
            asked,
            [
                ("sda2", false),
                ("sdc", true),
                ("nvme0n1", true),
                ("sdf", false),
                ("sr0", false),
                ("loop3", false),
                ("sdg", false)
            ]
        );
        let reasons = ["LVM detected", "Insufficient space (<10 extents) on vgs"].map(str::to_owned).to_vec();
        assert_eq!(read.devices[2].verdict, Verdict::Rejected(reasons));
    }

    #[test]
    fn an_osd_that_was_made_and_is_not_listed_is_no_missing_disk() {
        let lines = [
            r#"I | cephosd: device "sdb" is available."#,
            "I | cephosd: --> ceph-volume raw prepare successful for: /dev/sdb",
            "I | cephosd: 0 ceph-volume raw osd devices configured on this node",
        ];
        let verdict = |lines: &[&str]| parse(&log(lines)).devices[0].verdict.clone();
        assert_eq!(verdict(&lines), Verdict::Unlisted);
        assert_eq!(verdict(&[lines[0], lines[1], &lines[2].replace(" 0 ", " 1 ")]), Verdict::Free);
    }

    #[test]
    fn the_last_word_about_a_device_counts() {
        let filter = "that does not match the device filter/list ([{^nvme 1  0   true false}]). <nil>";
        let lines = [
            r#"I | cephosd: device "sdb" is available."#.to_owned(),
            format!(r#"I | cephosd: skipping device "sdb" {filter}"#),
            r#"I | cephosd: device "vg/a" is available."#.to_owned(),
            r#"I | cephosd: logical volume "vg/a" is not picked by `deviceFilter`. please specify the exact device name"#.to_owned(),
            r#"I | cephosd: device "vg/b" is available."#.to_owned(),
            r#"I | cephosd: logical volume "vg/b" is not picked because encrypted OSD on LV is not allowed"#.to_owned(),
            format!(r#"I | cephosd: skipping device "vg/b" {filter}"#),
            r#"I | cephosd: skipping device "sdd": failed to check if the device "sdd" is available. exit status 1."#.to_owned(),
        ];
        let log = log(&lines.each_ref().map(String::as_str));
        let read = parse(&log);
        let verdicts: Vec<_> =
            read.devices.iter().map(|device| (device.name.as_str(), device.verdict.clone())).collect();
        let refused = |reason: &str| Verdict::Rejected(vec![reason.to_owned()]);
        assert_eq!(
            verdicts,
            [
                ("sdb", Verdict::NotListed),
                ("vg/a", Verdict::NotListed),
                ("vg/b", refused("encrypted OSD on LV is not allowed")),
                ("sdd", refused("failed to check if the device \"sdd\" is available. exit status 1")),
            ]
        );
    }
}
