mod claimed_device;
pub(crate) mod own_fsid;
mod reused_ids;
mod wipe;

use std::collections::{BTreeMap, BTreeSet};

use super::osd_prepare_failed::prepare_jobs::{behind_others, is_wanted, of_few, short};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::osd::prepare_log::{CEPH_DISK, Device, PrepareLog, Verdict, disk_of, parse};
use crate::cluster::osd::{by_osd, prepare_log};
use crate::cluster::rook::operator;
use crate::cluster::unread::failed;
use crate::cure::commands::edit_cluster;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Settled, Unknown, both};
use crate::knowledge::Step;
use crate::lang::{Listed, clauses, listed};
use crate::objects::rook::Storage;
use crate::route::disk::jobs::is_of;
use crate::say;
use crate::shell::{Command, quoted};

check! {
    /// # What it finds
    /// A requested device got no OSD, for example because it is not empty.
    ///
    /// # What it looks at
    /// The logs of the prepare jobs (container `provision`) on nodes that have fewer OSDs than the CephCluster lists
    /// devices, or none: a verdict for each device that was requested and not used. "Detected an existing OSD" alone is
    /// not conclusive: with the UUID of a running OSD it is that OSD; with a later line "belonging to a different ceph
    /// cluster" it is a foreign one, unless that cluster is this one, in which case the fsid in the Secret
    /// `rook-ceph-mon` is wrong. With a different UUID from the running OSD of the same ID, it is an old one.
    ///
    /// # Why it matters
    /// Rook never uses a device that has anything on it. The job still succeeds, so a third of the planned capacity can
    /// be missing while everything is green. Devices and nodes that the CephCluster names are a warning, as are a
    /// cluster without any OSD and a disk that used to be an OSD of this cluster; a node without OSDs is informational
    /// if all devices on all nodes may be used. If all devices may be used, the log of a node with fewer OSDs than the
    /// others is read too: an empty USB disk, which ceph-volume has rejected since Ceph 18.2.4, shows up only there.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> logs -l app=rook-ceph-osd-prepare -c provision --tail=-1 | grep 'skipping'`; on the host `lsblk
    /// -f` and `wipefs /dev/<device>` (which only lists, without `-a`). Partitions that nobody created (`sdX2` of 48G,
    /// no `sdX1`), which Rook 1.6.0 to 1.6.7 mistook for Atari partitions, show up only in `lsblk`.
    ///
    /// # Fix
    /// Check what is on the device, and remove it from the list if any of it is needed: wiping destroys all data on it.
    /// Otherwise wipe it on the host (`blkdiscard`, or `sgdisk --zap-all` and `dd` over 200 KiB each at 0, 1, 10, 100
    /// and 1000 GiB, where BlueStore keeps its labels) and restart the operator, which reruns the jobs. For a
    /// device that the CephCluster names, `fix` shows the command, which first tests the UUID of its contents. You
    /// run it: this tool wipes nothing.
    ///
    /// # References
    /// Rook: "OSD pods are not created on my devices", `pkg/daemon/ceph/osd/daemon.go` (wording of v1.17); Ceph:
    /// rejected reasons of `ceph-volume inventory`.
    "OSD003" "device-skipped" Osd,
    needs: [Discovery, CephClusters, PreparePods, OsdPods, Logs, Objects, StorageClasses, CephStatus, OsdDump],
    breaks: Selection,
}

/// The reason of ceph-volume for an empty disk that hangs on a bus which it does not like.
const BUS: &str = "id_bus";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(Answered::NotApplicable("no OSD is prepared for an external cluster"));
    }
    let ((object, prepare), osds) = both(both(facts.ceph_cluster(), facts.prepare_pods()), facts.osd_pods())?;
    let storage = &object.spec.storage;
    let present = by_osd(osds);
    let short = short(storage, prepare, &present).chain(behind_others(storage, prepare, &present));
    // Nobody misses anything on the others: what is seen there is only worth knowing.
    let few =
        facts.each(of_few(storage, prepare), |facts, pod| facts.log(&cluster.ns, &pod.name, "provision").settled());
    let (logs, few) = both(facts.each(short, |facts, pod| facts.log(&cluster.ns, &pod.name, "provision")), few)?;
    let unread = few.seen.iter().filter_map(|(_, log)| log.as_ref().err().cloned());
    let mut unread: Vec<Unknown> = failed(unread.collect()).collect();
    let short_of = logs.seen.len();
    let is_read = |pod: &PodRow| logs.seen.iter().any(|(other, _)| other.name == pod.name);
    let others = few.seen.iter().filter(|(pod, _)| !is_read(pod));
    let others = others.filter_map(|(pod, log)| Some((*pod, parse(log.as_ref().ok()?))));
    let mut read: Vec<(&PodRow, PrepareLog<'_>)> =
        logs.seen.iter().map(|(pod, log)| (*pod, parse(log))).chain(others).collect();
    let misjudged = own_fsid::found(facts, &mut read, &present)?;
    unread.extend(reused_ids::mark(facts, &mut read, &present)?);
    let neighbours = neighbours(facts)?;
    let is_unknown_osd = |device: &Device<'_>| matches!(device.verdict, Verdict::SomeOsd { .. });
    let half_made = if read.iter().any(|(_, log)| log.devices.iter().any(is_unknown_osd)) {
        super::osd_prepare_failed::interrupted_prepare::places(facts, prepare, &present.keys().copied().collect())?.0
    } else {
        BTreeSet::new()
    };
    for (pod, log) in &mut read {
        let is_half_made = |device: &Device<'_>| is_unknown_osd(device) && half_made.contains(&Place::node(&pod.node));
        log.devices.retain(|device| !belongs_to(&device.verdict, &neighbours) && !is_half_made(device));
    }
    let (short, others) = read.split_at(short_of);
    let is_missed = |pod: &PodRow, log: &PrepareLog<'_>| {
        let are_all_asked = storage.use_all_devices == Some(true);
        let is_idle = present.values().all(|osd| osd.node() != Some(pod.node.as_str()));
        log.asked().any(|device| is_missed(device, are_all_asked, is_idle) || is_named(storage, pod, device))
    };
    let notes = others.iter().filter_map(|(pod, log)| {
        let severity = if is_missed(pod, log) { Severity::Warning } else { Severity::Info };
        finding(facts, cluster, pod, log, severity).filter(|_| severity > Severity::Info || are_many(log))
    });
    let (formatted, told) = claimed_device::formatted(facts, short)?;
    let findings = short.iter().filter(|(pod, _)| !told.contains(&pod.name.as_str())).filter_map(|(pod, log)| {
        let is_wanted = is_wanted(storage, pod, &present) || is_missed(pod, log);
        let severity = if is_wanted { Severity::Warning } else { Severity::Info };
        // A list of nodes that is ignored is OSD004's, and so is a name that no disk has.
        let is_listed = !storage.use_all_nodes && log.absent.is_empty();
        finding(facts, cluster, pod, log, severity)
            .or_else(|| unnamed(cluster, pod, log).filter(|_| is_wanted && is_listed))
    });
    Ok(Answered::judged(findings.chain(notes).chain(formatted).chain(misjudged).collect())
        .blind(logs.blind)
        .blind(unread))
}

/// When all devices are requested, one that holds data may belong to the host. Definitely missed: an empty device rejected
/// for its type, and a former OSD of this cluster. Another cluster's OSD may be kept on purpose, unless the node provides
/// nothing else.
fn is_missed(device: &Device<'_>, are_all_asked: bool, is_idle: bool) -> bool {
    match &device.verdict {
        Verdict::Rejected(why) => why.iter().all(|why| why == BUS),
        Verdict::Removable { .. } => true,
        Verdict::Old { .. } => are_all_asked,
        Verdict::Foreign { .. } | Verdict::ForeignLvm { .. } => are_all_asked && is_idle,
        _ => false,
    }
}

/// Whether the CephCluster names this exact device; if so, it is missed whatever else the node has. For links, this is
/// known only if the partition is rejected for its label.
fn is_named(storage: &Storage, pod: &PodRow, device: &Device<'_>) -> bool {
    let is_labelled = matches!(&device.verdict, Verdict::Rejected(why) if why.iter().any(|why| why == CEPH_DISK));
    listed_names(storage, pod).any(|name| {
        let by_label = name.strip_prefix("/dev/disk/by-partlabel/").is_some_and(|label| label.contains("ceph"));
        name.trim_start_matches("/dev/") == device.name || (is_labelled && by_label)
    })
}

fn listed_names<'s>(storage: &'s Storage, pod: &PodRow) -> impl Iterator<Item = &'s str> + use<'s> {
    let own = storage.nodes.iter().find(|node| is_of(pod, &node.name) && !node.devices.is_empty());
    own.map_or(&storage.devices, |node| &node.devices).iter().map(|device| device.name.as_str())
}

/// The fsids of the other CephClusters of this Kubernetes, which may have OSDs on the same nodes.
fn neighbours<'s>(facts: &Facts<'s>) -> Result<Vec<&'s str>, Gap> {
    let own = facts.cluster()?;
    let others = facts.as_recorded(Facts::ceph_clusters)?.iter();
    let others = others.filter(|it| (&it.metadata.namespace, &it.metadata.name) != (&own.ns, &own.name));
    Ok(others.map(|it| it.status.ceph.fsid.as_str()).filter(|fsid| !fsid.is_empty()).collect())
}

fn belongs_to(verdict: &Verdict, fsids: &[&str]) -> bool {
    matches!(verdict, Verdict::Foreign { fsid, .. } | Verdict::ForeignLvm { fsid } if fsids.contains(&fsid.as_str()))
}

/// One disk with a filesystem may be the host's own. Several alike were put in together, and used before.
fn are_many(log: &PrepareLog<'_>) -> bool {
    const ALIKE: usize = 3;
    let mut kinds: BTreeMap<&str, usize> = BTreeMap::new();
    for device in log.asked().filter(|device| disk_of(&device.name).is_none()) {
        if let Verdict::Filesystem(kind) = &device.verdict {
            *kinds.entry(kind).or_default() += 1;
        }
    }
    kinds.into_values().any(|count| count >= ALIKE)
}

/// For the first devices that the CephCluster names, a person's command and the restart after it. Any other may be the host's.
fn wipes(facts: &Facts<'_>, pod: &PodRow, devices: &[&Device<'_>]) -> Vec<Command> {
    const DEVICES: usize = 3;
    let (Ok(cluster), Ok(object), Ok(log)) =
        (facts.cluster(), facts.ceph_cluster(), facts.log(&pod.ns, &pod.name, "provision"))
    else {
        return Vec::new();
    };
    let storage = &object.spec.storage;
    let is_listed = |device: &Device<'_>| {
        is_named(storage, pod, device)
            || listed_names(storage, pod).any(|it| wipe::links(log, &device.name).any(|link| link == it))
    };
    let commands = devices.iter().filter(|it| is_listed(it)).filter_map(|it| wipe::command(log, &pod.node, it));
    commands.take(DEVICES).flat_map(|it| [it, operator::restart(&cluster.operator_ns).after_that()]).collect()
}

fn finding(
    facts: &Facts<'_>,
    cluster: &Cluster,
    pod: &PodRow,
    log: &PrepareLog<'_>,
    severity: Severity,
) -> Option<Finding> {
    let asked: Vec<&Device<'_>> = log.asked().collect();
    if asked.is_empty() {
        return None;
    }
    let alike = alike(&asked);
    let reasons = clauses(alike.iter().map(|(names, verdict)| say!("{} ({})", names.clone(), reason(verdict))));
    let ways = |wiped: bool| {
        let chosen = alike.iter().filter(|(_, verdict)| must_be_wiped(verdict) == wiped);
        let ways = Vec::from_iter(chosen.map(|(names, verdict)| say!("{}: {}", names.clone(), way_out(verdict))));
        (!ways.is_empty()).then(|| clauses(ways))
    };
    let paths: Vec<String> = asked.iter().map(|device| quoted(&format!("/dev/{}", device.name))).collect();
    let unlisted = log.not_listed();
    let mut remedy = match ways(false) {
        Some(ways) => say!("check what each device holds, then: {}; then restart the operator", ways),
        None => say!(
            "check what each device holds: Rook uses it only once it is wiped. If its data is needed, remove it from the list"
        ),
    };
    if let Some(ways) = ways(true) {
        let loss = say!("wiping a device destroys all data on it, so back up what is needed");
        remedy = remedy.then_losing(loss, say!("{}; then restart the operator", ways));
    }
    // A ceph-volume reason may be better explained elsewhere; the disk's contents were read here.
    let is_rejected = asked.iter().any(|device| matches!(device.verdict, Verdict::Rejected(_)));
    let remedy = if is_rejected { Remedy::guided(remedy) } else { Remedy::proved(remedy) };
    let remedy = remedy
        .step(Command::reads(format!("lsblk -f {}", paths.join(" "))).on(&pod.node))
        .step(operator::restart(&cluster.operator_ns).when("when the device is wiped, or its fault is fixed"))
        .steps(if severity > Severity::Info { wipes(facts, pod, &asked) } else { Vec::new() });
    let context = (!unlisted.is_empty())
        .then(|| Evidence::field(&ObjectRef::pod_row(pod, &pod.ns, ""), "not asked for", unlisted.join(", ")));
    let summary = say!("devices on {} are not used: {}", pod.node, reasons).with_headline(say!(
        "Rook skipped these devices on {}: {}",
        pod.node,
        reasons
    ));
    let lines = asked.iter().flat_map(|device| [Some(device.line), device.proof]).flatten();
    let finding = Finding::new(severity, ObjectRef::node(&pod.node), summary, remedy).at([Place::node(&pod.node)]);
    let is_unexplained = asked.iter().all(|device| matches!(device.verdict, Verdict::SomeOsd { .. }));
    let finding = if is_unexplained { finding.symptom() } else { finding };
    Some(finding.evidence(lines.map(|line| prepare_log::quote(pod, line))).evidence(context))
}

/// The names of those that were left for one reason, together.
fn alike<'d>(devices: &[&'d Device<'_>]) -> Vec<(Listed, &'d Verdict)> {
    let mut kinds: Vec<(Vec<&str>, &Verdict)> = Vec::new();
    for device in devices {
        match kinds.iter_mut().find(|(_, verdict)| **verdict == device.verdict) {
            Some((names, _)) => names.push(&device.name),
            None => kinds.push((vec![&device.name], &device.verdict)),
        }
    }
    kinds.into_iter().map(|(names, verdict)| (listed(names), verdict)).collect()
}

/// A node that lacks an OSD and has an unlisted disk.
fn unnamed(cluster: &Cluster, pod: &PodRow, log: &PrepareLog<'_>) -> Option<Finding> {
    let node = &pod.node;
    let free: Vec<&Device<'_>> = log.unnamed().collect();
    let line = prepare_log::quote(pod, free.first()?.line);
    let names = listed(free.iter().map(|device| &device.name));
    let in_use = log.devices.iter().filter(|device| matches!(device.verdict, Verdict::Filesystem(_)));
    let in_use: BTreeSet<&str> = in_use.filter_map(|device| disk_of(&device.name)).collect();
    let summary = if in_use.is_empty() {
        say!("{} has fewer OSDs than listed disks, and {} is not in any list", node, names)
    } else {
        say!(
            "{} has fewer OSDs than listed disks: {} holds system partitions, and {}, which may be free, is not in any list",
            node,
            listed(&in_use),
            names
        )
    };
    let remedy = Remedy::proved(say!(
        "Fix the devices for {} in spec.storage in the CephCluster, or in its Helm chart values: list {}, by its link under /dev/disk/by-id, instead of the disk that is gone or holds the OS. First check that it is really free. The operator then prepares it automatically",
        node,
        names
    ))
    .step(Command::reads("ls -l /dev/disk/by-id; lsblk -f").on(node))
    .step(edit_cluster(cluster));
    Some(Finding::warning(ObjectRef::node(node), summary, remedy).at([Place::node(node)]).evidence([line]))
}

/// Skip reason for a device, as text.
pub(crate) fn reason(verdict: &Verdict) -> Text {
    match verdict {
        Verdict::Ours { .. } | Verdict::NotListed | Verdict::Free => say!("{}", ""),
        Verdict::Foreign { osd, fsid } => say!("{} from another Ceph cluster, fsid {}", osd, fsid),
        Verdict::ForeignLvm { fsid } => say!("OSDs from another Ceph cluster on LVM, fsid {}", fsid),
        Verdict::Old { osd, node } => say!("an old {}, whose ID now belongs to another OSD on {}", osd, node),
        Verdict::Leftover { osd } => say!("only partly prepared as {}", osd),
        Verdict::SomeOsd { uuid } => say!("an OSD of unknown origin, UUID {}", uuid),
        Verdict::Filesystem(kind) if kind == "ceph_bluestore" => say!("data from an earlier OSD"),
        Verdict::Filesystem(kind) => say!("{} filesystem", kind),
        Verdict::Mounted(path) => say!("mounted at {}", path),
        Verdict::Rejected(reasons) => say!("{}", listed(reasons)),
        Verdict::Removable { gb } => {
            say!("{} GB, but ceph-volume reports it as too small, as the kernel marks it as removable", gb)
        }
        Verdict::Unlisted => say!("prepared as an OSD that ceph-volume raw list then does not show"),
    }
}

fn must_be_wiped(verdict: &Verdict) -> bool {
    use Verdict::{Filesystem, Foreign, ForeignLvm, Leftover, Old};
    matches!(verdict, Foreign { .. } | ForeignLvm { .. } | Old { .. } | Leftover { .. } | Filesystem(_))
}

/// Steps to make the device usable.
pub(crate) fn way_out(verdict: &Verdict) -> Text {
    // As Rook's teardown guide does. BlueStore keeps its label in five places since Ceph 19.2.1, and one that is left has
    // the disk passed over again.
    let how = say!(
        "an SSD with blkdiscard; other disks with sgdisk --zap-all and dd over 200 KiB each at 0, 1, 10, 100 and 1000 GiB, where BlueStore keeps its labels"
    );
    match verdict {
        Verdict::Ours { .. } | Verdict::NotListed | Verdict::Free => say!("{}", ""),
        Verdict::Foreign { fsid, .. } => say!("wipe it ({}) only if the cluster {} is really gone", how, fsid),
        Verdict::ForeignLvm { fsid } => say!(
            "only if the cluster {} is really gone, remove their volume groups (vgremove) and wipe the disk ({})",
            fsid,
            how
        ),
        Verdict::Old { .. } => say!("wipe it ({}) if nothing on it is needed", how),
        Verdict::Leftover { osd } => say!("wipe it ({}) if {} never ran on it", how, osd),
        Verdict::SomeOsd { .. } => say!("first find out whose OSD it is"),
        Verdict::Filesystem(kind) if kind == "ceph_bluestore" => {
            say!("wipe it ({}) only if the cluster this OSD belonged to has been abandoned", how)
        }
        Verdict::Filesystem(_) => say!("back up the files and wipe it ({}), or remove it from the list", how),
        Verdict::Mounted(path) => say!("unmount {} and remove it from fstab, or remove it from the list", path),
        Verdict::Rejected(reasons) => match Step::DeviceChoice.failure(&reasons.join(", ")) {
            Some(failure) => say!("{}, as {}", failure.cure(), failure.why()),
            None => say!("use another disk, or remove the reported cause"),
        },
        Verdict::Removable { .. } => say!(
            "disable hot-plug for its port in the node's firmware, or upgrade Ceph to 17.2.8, 18.2.4 or later, which accepts such disks"
        ),
        Verdict::Unlisted => say!(
            "do not wipe it; upgrade Rook to 1.20.4 or later, which checks each device separately: ceph-volume in Ceph 20.2 lists no devices at all if one of them is a tiny partition"
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_disk_of_a_neighbour_is_not_missed() {
        let foreign = |fsid: &str| Verdict::Foreign { osd: "osd.6".into(), fsid: fsid.into() };
        assert!(belongs_to(&foreign("a2297076"), &["a2297076"]));
        assert!(belongs_to(&Verdict::ForeignLvm { fsid: "a2297076".into() }, &["a2297076"]));
        assert!(!belongs_to(&foreign("a2297076"), &["ceb5ecd1"]));
    }
}
