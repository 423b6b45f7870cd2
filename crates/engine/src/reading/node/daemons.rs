//! Why a daemon does not run on its node: its device, the disk under its data directory, the OOM killer, the clock.

use super::{Inspected, Node, measured, proved};
use crate::check::{Evidence, ObjectRef, Proof, Remedy};
use crate::checks::osd::osd_crashing::{dead_disk, replacement};
use crate::cluster::node::node_access::Access;
use crate::cluster::osd::{by_osd, env_of};
use crate::cure::workloads::{Workload, memory};
use crate::facts::inspect::node::{Disk, NodeOutput, Signature, Space};
use crate::facts::{Gap, Inspection, both, optional};
use crate::objects::kube::ContainerStatus;
use crate::objects::kube::Pod;
use crate::reading::candidate::{Candidate, Cause, Hop};
use crate::say;
use crate::shell::Command;

const MIB: u64 = 1 << 20;
const BLUESTORE: &str = "ceph_bluestore";

/// The block device of an OSD that does not start.
pub(super) fn device(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    let mut here = by_osd(node.facts.osd_pods()?);
    here.retain(|_, osd| osd.node() == Some(node.name));
    let mut ids = node.finding.at.iter().filter_map(|place| place.as_daemon("osd")?.parse::<i64>().ok());
    let Some((id, row)) = ids.find_map(|id| Some((id, *here.get(&id)?.rows.first()?))) else {
        return Ok(Inspected::default());
    };
    if row.status == "Running" && row.is_well() {
        return Ok(Inspected::default());
    }
    let pod = node.facts.pod(&row.ns, &row.name)?;
    let path = env_of(pod, "ROOK_BLOCK_PATH").unwrap_or_default();
    let steps = |disk| replacement::steps(node.facts, id, disk);
    // The device of an OSD on a PVC or on LVM has no name of the node's kernel here.
    let name = path.strip_prefix("/dev/").filter(|name| !name.contains('/'));
    if let Some(disk) = optional(dead_disk::by_message(node.facts, row, pod, name.is_some()))?.flatten() {
        return Ok(Inspected { recovery: steps(disk)?, ..Inspected::default() });
    }
    let Some(name) = name else { return Ok(Inspected::default()) };
    let (if_dead, if_wiped) = both(steps(replacement::Disk::Missing), steps(replacement::Disk::Wiped(path)))?;
    let judge = |output: &NodeOutput, _| {
        // Device names can change at boot, and Rook then searches all devices.
        let labelled = output.disks.iter().filter(|disk| disk.signature == Signature::Type(BLUESTORE.into())).count();
        if output.disks.is_empty() || labelled >= here.len() {
            return None;
        }
        // The OSDs that run are the control: blkid must recognize theirs.
        let running = here.values().filter(|osd| osd.is_well()).count();
        let is_reliable = labelled >= running && (labelled > 0 || output.detects_bluestore);
        // With more labels than running OSDs, one of them may be this OSD's under another name.
        let replace = |steps| if labelled > running { Vec::new() } else { steps };
        let loss = say!(
            "a purged OSD cannot return, so objects that only it holds are lost; keep its disk until all PGs are clean"
        );
        let look = Command::reads("lsblk -f").on(node.name);
        match output.disks.iter().find(|disk| disk.name == name && disk.sectors > 0) {
            None => proved(
                "osd-device-missing",
                say!("its device {} is missing on {}", path, node.name),
                Remedy::proved(say!("attach the disk again; the OSD then starts on its own").then_losing(loss, say!("If the disk is dead, purge the OSD once all PGs are active, and add a new disk")))
                    .step(look)
                    .step(Command::reads("dmesg -T").on(node.name))
                    .steps(replace(if_dead)),
                node.evidence("/sys/class/block", format!("no {name}")),
            ),
            Some(Disk { signature: Signature::None, .. }) if output.is_in_use(name) => proved(
                "osd-device-name-reused",
                say!("{} on {} is now another disk, which is partitioned or in use", path, node.name),
                Remedy::proved(say!("do not wipe {}: device names can change at boot. Find the disk of osd.{} by its serial number, and attach it again", path, id))
                    .step(Command::reads("lsblk -o NAME,SERIAL,SIZE,FSTYPE,MOUNTPOINT").on(node.name)),
                node.evidence(path, "has partitions, a partition table or a holder"),
            ),
            Some(Disk { signature: Signature::None, .. }) if is_reliable => proved(
                "osd-device-wiped",
                say!("its device {} on {} has no BlueStore label: it was wiped or replaced", path, node.name),
                Remedy::proved(say!("the data of osd.{} is gone, so the OSD must be replaced. First check that this is its disk, and wait until all PGs are active", id).then_losing(say!("if the OSD's disk is another one, objects that only it holds are lost"), say!("Purge it once all PGs are active, and restart the operator, which creates a new OSD on the disk")))
                    .step(look)
                    .steps(replace(if_wiped)),
                node.evidence(&format!("blkid -p {path}"), "no signature"),
            ),
            Some(Disk { signature: Signature::Type(other), .. }) if other != BLUESTORE => {
                measured(node.evidence(&format!("blkid -p {path}"), format!("TYPE={other}")))
            }
            Some(_) => None,
        }
    };
    // Any pod sees the names of the devices; only a privileged one can read their signatures.
    let privileged = crate::cluster::node::node_access::find(node.facts, node.name, Access::is_privileged)?.is_some();
    node.read(|access| (access.is_privileged() || !privileged).then_some(Inspection::Disks), judge)
}

/// Inspects the filesystem under `dataDirHostPath`.
fn with_space(node: &Node<'_, '_>, judge: impl FnOnce(&str, Space) -> Option<Inspected>) -> Result<Inspected, Gap> {
    let directory =
        node.facts.ceph_cluster()?.spec.all["dataDirHostPath"].as_str().unwrap_or_default().trim_end_matches('/');
    let inspection = |access: Access<'_>| Some(Inspection::Space(access.mount_within(directory)?.to_owned()));
    if directory.is_empty() {
        return Ok(Inspected::default());
    }
    node.read(inspection, |output, _| judge(directory, output.space?))
}

fn free(space: Space) -> String {
    let size = |bytes: u64| format!("{} MiB", bytes / MIB);
    format!("{} of {} free, {} free inodes", size(space.available), size(space.total), space.free_inodes)
}

pub(super) fn free_space(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    with_space(node, |directory, space| measured(node.evidence(directory, free(space))))
}

/// A monitor exits below `mon_data_avail_crit`, 5% by default; any daemon fails when nothing is left.
pub(super) fn space(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    let is_mon = node.finding.at.iter().any(|place| place.as_daemon("mon").is_some());
    with_space(node, |directory, space| {
        let is_low = is_mon && space.available <= space.total / 20 && node.messages("space").next().is_some();
        let is_full = space.available < MIB || (space.inodes > 0 && space.free_inodes == 0);
        proved(
            "data-directory-full",
            say!("the disk under {} on {} is full", directory, node.name),
            Remedy::proved(say!("free space on {}, but delete nothing under {} except old logs and crash reports; the daemon then starts on its own", node.name, directory))
                .step(Command::reads("du -xh --max-depth=3 /var").on(node.name)),
            node.evidence(directory, free(space)),
        )
        .filter(|_| is_low || is_full)
    })
}

/// A container whose process was killed reports `Error`, not `OOMKilled`, if the runtime missed the event.
pub(super) fn killed(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    let pods = node.finding.objects.iter().filter(|object| object.kind == "Pod").take(3);
    let pods = node.facts.each(pods, |facts, object| facts.pod(&object.namespace, &object.name))?;
    let victim = |pod: &'_ Pod| {
        let status =
            pod.statuses().find(|it| it.terminated().is_some_and(|it| it.got_sigkill() && it.reason == "Error"))?;
        (pod.spec.node_name == node.name && !pod.metadata.uid.is_empty()).then(|| status.name.clone())
    };
    let Some((pod, container)) = pods.seen.iter().find_map(|(_, pod)| Some((*pod, victim(pod)?))) else {
        return Ok(Inspected::default());
    };
    let is_of_rook = Workload::of_pod(pod).is_some_and(|it| !it.component.is_of_network());
    let is_agent = pod.workload().is_some_and(|(kind, _)| kind == "DaemonSet") && !is_of_rook;
    let in_setting = if is_agent { None } else { memory::remedy(node.facts, pod, &container)? };
    let (mut has_log, raise) = (false, in_setting.unwrap_or_else(|| memory::remedy_in_workload(pod, &container)));
    let read = node.read(
        |access| access.is_privileged().then_some(Inspection::Kernel),
        |output, _| {
            has_log = output.has_kernel_log;
            // The systemd cgroup driver writes the UID with underscores.
            let is_about =
                |line: &&String| line.contains("oom-kill") && line.replace('_', "-").contains(&pod.metadata.uid);
            let line = output.kernel.iter().rfind(is_about)?;
            let (cause, remedy) = match line.contains("CONSTRAINT_MEMCG") {
                true => (say!("the kernel kills it at its memory limit"), raise.clone()),
                false => (
                    say!("{} ran out of memory, and the kernel killed it", node.name),
                    Remedy::proved(say!("free memory on {}, and set memory requests on the pods there", node.name))
                        .step(Command::reads("ps -eo rss,comm --sort=-rss").on(node.name)),
                ),
            };
            proved("killed-by-oom-killer", cause, remedy, node.evidence("dmesg", line))
        },
    )?;
    if has_log || node.messages("probe failed").next().is_some() {
        return Ok(read);
    }
    // The kernel's log cannot be read, and only a failed probe would make the kubelet kill it.
    let repeats = |it: &ContainerStatus| it.restart_count > 0 && it.state.running.is_none();
    let own = pod
        .containers()
        .find(|(it, status)| it.name == container && it.liveness_probe.is_none() && status.is_some_and(repeats));
    let Some(limit) = own.and_then(|(it, _)| it.resources.limits.get("memory")?.as_str()) else { return Ok(read) };
    let cause = say!("the kernel kills it at its memory limit of {}", limit);
    let cause = Cause::Rule { id: "killed-at-memory-limit", cause, remedy: Box::new(raise) };
    let excerpt = format!("exit code 137; memory limit {limit}; no liveness probe");
    let evidence = Evidence::field(&ObjectRef::pod(pod), format!("containers[{container}]"), excerpt);
    let mut candidate = Candidate::new(cause, evidence, Proof::Inferred, Hop::Next);
    candidate.lasts = true;
    Ok(Inspected { candidates: vec![candidate], ..read })
}

pub(super) fn clock(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    /// Smaller offsets are within the error of the measurement.
    const MEASURABLE: i64 = 3;
    node.read(
        |_| Some(Inspection::Clock),
        |output, _| {
            let offset = output.clock_offset().filter(|offset| offset.abs() >= MEASURABLE)?;
            measured(node.evidence("date", format!("{offset:+} s from the API server's clock")))
        },
    )
}
