//! The command that wipes a disk which a prepare job has skipped. It first tests the UUID that the job has seen.

use crate::cluster::osd::prepare_log::{Device, Verdict, size};
use crate::cure::osd_removal::erase_labels;
use crate::facts::Log;
use crate::shell::Command;
use crate::usage;

/// Any other signature may be that of an OSD, or of a device below one: LUKS, RAID, multipath.
const FILESYSTEMS: &[&str] = &["ext2", "ext3", "ext4", "xfs", "btrfs", "swap"];
const LVM: &str = "LVM2_member";

/// `None` if the log has no UUID of the disk's contents. `wipefs` refuses a disk that is in use.
pub(crate) fn command(log: &Log, node: &str, device: &Device<'_>) -> Option<Command> {
    let path = stable_name(log, &device.name).map_or_else(|| format!("/dev/{}", device.name), str::to_owned);
    let is_plain = |text: &str| text.chars().all(|c| c.is_ascii_alphanumeric() || "/_-.:".contains(c));
    let is_uuid = |text: &&str| text.len() >= 36 && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    let of_osd = |content: String| {
        let uuid = device.uuid().or_else(|| device.line.text.split('"').nth(1)).filter(is_uuid)?;
        let erase = erase_labels(&path, uuid);
        Some((content, format!("head -c 4096 {path} | grep -qa {uuid} && wipefs -a {path} && {erase}")))
    };
    let (content, wipe) = match &device.verdict {
        Verdict::Filesystem(kind) if FILESYSTEMS.contains(&kind.as_str()) || (kind == LVM && has_no_lvm_osd(log)) => {
            let uuid = udev_property(log, &device.name, "ID_FS_UUID").filter(is_uuid)?;
            (kind.clone(), format!("blkid -p -o value -s UUID {path} | grep -q {uuid} && wipefs -a {path}"))
        }
        Verdict::Foreign { osd, fsid } => of_osd(format!("{osd} of the Ceph cluster {fsid}"))?,
        Verdict::Old { osd, .. } => of_osd(format!("an old {osd}"))?,
        _ => return None,
    };
    let size = size(log, &device.name).map(|it| format!(", {}", usage::size(it as f64))).unwrap_or_default();
    let condition = format!("if nothing on {} ({content}{size}) is needed", device.name);
    (is_plain(&path) && content.split(' ').all(is_plain)).then(|| Command::destroys(wipe).on(node).when(condition))
}

/// The log does not show all physical volumes of an OSD, of this cluster or another.
fn has_no_lvm_osd(log: &Log) -> bool {
    log.last(" 0 ceph-volume lvm osd devices configured").is_some()
        && log.last_of(&["ceph.osd_fsid", "a different ceph cluster"]).is_none()
}

/// Rook logs all properties in one line, with escaped line breaks.
fn udev_property<'l>(log: &'l Log, device: &str, key: &str) -> Option<&'l str> {
    let line = log.last(&format!(r"DEVNAME=/dev/{device}\n"))?;
    line.text.trim_end_matches('"').split(r"\n").find_map(|it| it.strip_prefix(key)?.strip_prefix('='))
}

/// The links to a device under `/dev/disk`.
pub(crate) fn links<'l>(log: &'l Log, device: &str) -> impl Iterator<Item = &'l str> + use<'l> {
    let line = log.last(&format!("&{{Name:{device} Parent:"));
    let links = line.and_then(|it| Some(it.text.split_once(" DevLinks:")?.1.split_once(" Size:")?.0));
    links.unwrap_or_default().split_whitespace()
}

/// A link that names the disk itself. The kernel's names can change at boot.
fn stable_name<'l>(log: &'l Log, device: &str) -> Option<&'l str> {
    let by_id = links(log, device).filter(|it| it.starts_with("/dev/disk/by-id/") && !it.contains("/lvm-pv-uuid-"));
    by_id.min_by_key(|it| (!it.contains("/wwn-") && !it.contains("/nvme-eui."), *it))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::osd::prepare_log::parse;
    use crate::facts::LogLine;

    const UUID: &str = "6a5c1f0e-0f1e-4f0a-9a55-8a4f8c7d2f11";

    fn command_for(links: &str, kind: &str, uuid: &str) -> Option<String> {
        command_after("", links, kind, uuid)
    }

    fn command_after(more: &str, links: &str, kind: &str, uuid: &str) -> Option<String> {
        let lines = [
            more.to_owned(),
            format!(r#"D | sys: udevadm info output: "DEVNAME=/dev/sdb\nID_FS_UUID_ENC=x\nID_FS_UUID={uuid}""#),
            r#"D | sys: udevadm info output: "DEVNAME=/dev/sdb1\nID_FS_UUID=other""#.to_owned(),
            format!("D | inventory: &{{Name:sdb Parent: HasChildren:false DevLinks:{links} Size:1000 UUID:}}"),
            format!(r#"I | cephosd: skipping device "sdb" because it contains a filesystem "{kind}""#),
        ];
        let log = Log { lines: lines.map(|text| LogLine { at: None, text }).into() };
        command(&log, "w1", &parse(&log).devices[0]).map(|it| it.text)
    }

    #[test]
    fn disk_is_named_by_its_id_and_tested_before_it_is_wiped() {
        let links = "/dev/disk/by-id/lvm-pv-uuid-a /dev/disk/by-id/ata-X /dev/disk/by-path/p /dev/disk/by-id/wwn-0x5";
        let expected = |disk| Some(format!("blkid -p -o value -s UUID {disk} | grep -q {UUID} && wipefs -a {disk}"));
        assert_eq!(command_for(links, "xfs", UUID), expected("/dev/disk/by-id/wwn-0x5"));
        assert_eq!(command_for("", "xfs", UUID), expected("/dev/sdb"));
    }

    #[test]
    fn physical_volume_is_wiped_only_on_a_node_without_lvm_osds() {
        let is_wiped = |more: &str| command_after(more, "", LVM, UUID).is_some();
        let none = "I | cephosd: 0 ceph-volume lvm osd devices configured on this node";
        let foreign = format!("{none} running on a different ceph cluster");
        assert_eq!([none, &none.replace(" 0 ", " 1 "), &foreign, ""].map(is_wiped), [true, false, false, false]);
    }

    #[test]
    fn disk_that_may_be_an_osd_or_cannot_be_recognized_gets_no_command() {
        let kinds = ["ceph_bluestore", "crypto_LUKS", "mpath_member"];
        assert_eq!(kinds.map(|it| command_for("", it, UUID)), [None, None, None]);
        assert_eq!(command_for("/dev/disk/by-id/$(reboot)", "xfs", UUID), None);
        assert_eq!(command_for("", "xfs", ""), None);
    }
}
