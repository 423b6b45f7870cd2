//! The steps that replace the disk of an OSD: a plain device, a logical volume or a PVC, encrypted or not.

use serde_json::Value;

use super::lost_encryption::{OPENS, last_encrypted};
use crate::action::Mutation;
use crate::check::Finding;
use crate::checks::osd::osds_at;
use crate::cluster::ceph::health::FAILING_DISK;
use crate::cluster::osd::{by_osd, deployment, env_of};
use crate::cluster::rook::operator;
use crate::cluster::rook::operator::rook_version;
use crate::cure::ceph_commands::mark_out;
use crate::cure::osd_removal::{Removal, erase_labels};
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::kube::Pod;
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::{Command, quoted};

const PVC: &str = "ceph.rook.io/pvc";

#[derive(Clone, Copy)]
pub(crate) enum Disk<'d> {
    /// Its OSD still runs.
    Failing,
    /// It is still in the node.
    Unreadable,
    Missing,
    /// This device has lost its label, and is used again.
    Wiped(&'d str),
}

/// Empty unless Ceph shows that no data is lost with the OSD.
pub(crate) fn steps(facts: &Facts<'_>, id: i64, disk: Disk<'_>) -> Result<Vec<Command>, Gap> {
    let facts = &facts.fresh();
    Ok(optional(read(facts, id, disk))?.flatten().unwrap_or_default())
}

/// For a finding about a health code that names the disk of one OSD.
pub(crate) fn of_failing_disk(facts: &Facts<'_>, finding: &Finding) -> Result<Vec<Command>, Gap> {
    match (&osds_at(finding)[..], finding.detail.as_deref()) {
        ([id], Some(code)) if FAILING_DISK.contains(&code) => steps(facts, *id, Disk::Failing),
        _ => Ok(Vec::new()),
    }
}

/// Where no other failure domain can take the replicas of an OSD that is down, advice must not wait for that.
pub(crate) fn amend_wait(facts: &Facts<'_>, finding: &mut Finding) {
    const WAIT: &str = "active+clean without";
    let (osds, summary) = (osds_at(finding), &mut finding.remedy.summary);
    if summary.parts().iter().any(|it| it.template.contains(WAIT))
        && facts.fresh().osd_dump().is_ok_and(|dump| dump.osds.iter().all(|it| it.up != 0 || osds.contains(&it.osd)))
        && Removal::of(&facts.fresh(), &osds).is_ok_and(|it| it.is_some_and(|it| it.needs_force))
    {
        *summary = say!(
            "{}. If the OSD must be replaced: too few failure domains are left for PGs to become clean without it, so replace it once all are active and recovery has ended. If you can, keep its disk or PV until they are clean",
            summary.clone()
        );
    }
}

fn read(facts: &Facts<'_>, id: i64, disk: Disk<'_>) -> Result<Option<Vec<Command>>, Gap> {
    let Some(row) = by_osd(facts.osd_pods()?).remove(&id).and_then(|it| it.rows.first().copied()) else {
        return Ok(None);
    };
    let removal = if let Disk::Failing = disk { Removal::of_running(facts, id) } else { Removal::of(facts, &[id]) };
    let ((pod, removal), (object, version)) =
        both(both(facts.pod(&row.ns, &row.name), removal), both(facts.ceph_cluster(), optional(rook_version(facts))))?;
    let Some(mut removal) = removal else { return Ok(None) };
    // Such a disk is intact, and only looks empty.
    if last_encrypted(facts, id, pod)?.is_some() {
        return Ok(None);
    }
    let (cluster, pvc) = (facts.cluster()?, pod.metadata.labels.get(PVC));
    let (ns, name) = (&cluster.ns, deployment(&cluster.ns, id).name);
    let restart = operator::restart(&cluster.operator_ns);
    let has_procedure = version.flatten().is_some_and(|it| it >= (1, 21, 0)) && suits_procedure(object);
    // It waits for safe-to-destroy, and needs the old disk until then.
    if has_procedure && pvc.is_none() && !removal.needs_force && matches!(disk, Disk::Failing | Disk::Unreadable) {
        let annotate =
            format!("kubectl -n {ns} annotate deployment {name} osd.rook.io/replace=yes-really-replace-osd-{id}");
        let ready = r"'--for=jsonpath={.metadata.annotations.osd\.rook\.io/replace-ready-for-swap}=true'";
        return Ok(removal.guarded(&annotate).map(|annotate| {
            vec![
                annotate
                    .when("if the disk is failing, and still in the node")
                    .note("Rook destroys the OSD once it is safe to destroy"),
                Command::reads(format!("kubectl -n {ns} wait deployment {name} {ready} --timeout=72h")).after_that(),
                restart.next_when("when that has returned, and you have then swapped the disk"),
            ]
        }));
    }
    // A purge would leave its volume on the shared device, where ceph-volume then finds no room for the new one.
    let has_metadata_device = configured(object, "metadataDevice").any(|it| it != "")
        || ["ROOK_METADATA_DEVICE", "ROOK_WAL_DEVICE"].iter().any(|it| is_set(pod, it));
    if pvc.is_none() && has_metadata_device {
        return Ok(None);
    }
    let is_safe = optional(facts.is_safe_to_destroy(id))?;
    removal.needs_force &= is_safe != Some(true);
    // The purge deletes the Deployment of an OSD that is down, and refuses one that has come back.
    let mut steps = match disk {
        Disk::Failing => vec![
            mark_out(cluster, &format!("osd.{id}")),
            Command::from(Mutation::scale(ns, &name, 0)).next_when("when all PGs are active+clean without it"),
        ],
        _ => Vec::new(),
    };
    let uuid = removal.osds.first().map_or("", |it| &it.uuid);
    // Before the purge, after which the operator may prepare the disk at any time.
    let release = match disk {
        Disk::Wiped(device) => Some(Command::destroys(erase_labels(device, uuid))),
        _ => {
            mapping(pod, uuid).map(|it| Command::changes(close(&it)).note("it closes the old disk, and erases nothing"))
        }
    };
    steps.extend(release.map(|it| it.on(&row.node).after_that()));
    steps.extend(removal.purge().into_iter().map(|purge| {
        let purge = purge.note(loss(id, is_safe, removal.needs_force, pvc));
        if matches!(disk, Disk::Failing) && pvc.is_none() {
            purge.next_when("when you have swapped the disk")
        } else {
            purge
        }
    }));
    steps.push(match pvc {
        Some(_) => restart.after_that().note("Rook creates a new PVC, which needs a new PV if the volumes are local"),
        None => restart.after_that(),
    });
    steps[0] = steps[0].clone().when(match disk {
        Disk::Failing => "to replace the disk",
        Disk::Unreadable | Disk::Missing if pvc.is_some() => "if the volume of the OSD is lost",
        Disk::Unreadable | Disk::Missing => "if the disk is dead, and a new one is in",
        Disk::Wiped(_) => "if this is the disk of the OSD",
    });
    Ok(Some(steps))
}

fn is_set(pod: &Pod, variable: &str) -> bool {
    let mut all = pod.spec.containers.iter().chain(&pod.spec.init_containers).flat_map(|it| &it.env);
    all.any(|it| it.name == variable && !it.value.is_empty())
}

/// The values of a key in all the `config` sections of `spec.storage`.
fn configured<'c>(cluster: &'c CephCluster, key: &'c str) -> impl Iterator<Item = &'c Value> {
    let storage = &cluster.spec.storage;
    let devices = storage.devices.iter().chain(storage.nodes.iter().flat_map(|it| &it.devices));
    let configs =
        storage.nodes.iter().map(|it| &it.config).chain(devices.map(|it| &it.config)).chain([&storage.config]);
    configs.filter_map(move |it| it.get(key))
}

/// Rook refuses its own procedure for several OSDs on one device, and runs it in its health check.
fn suits_procedure(cluster: &CephCluster) -> bool {
    let spec = &cluster.spec.all;
    spec["removeOSDsIfOutAndSafeToRemove"] != true
        && spec["healthCheck"]["daemonHealth"]["osd"]["disabled"] != true
        && configured(cluster, "osdsPerDevice").all(|it| it == "1")
}

/// The device-mapper name that outlives the OSD's pod: of its encrypted PVC, or of a logical volume that ceph-volume has created for it.
fn mapping(pod: &Pod, uuid: &str) -> Option<String> {
    if let Some(pvc) = pod.metadata.labels.get(PVC) {
        let is_encrypted = pod.spec.init_containers.iter().any(|it| it.name == OPENS);
        return is_encrypted.then(|| format!("{pvc}-block-dmcrypt"));
    }
    let (group, volume) = env_of(pod, "ROOK_BLOCK_PATH")?.strip_prefix("/dev/")?.split_once('/')?;
    (volume == format!("osd-block-{uuid}")).then(|| [group, volume].map(|it| it.replace('-', "--")).join("-"))
}

/// Removes it after what is on top of it. `dmsetup` refuses a device that is in use.
fn close(mapping: &str) -> String {
    format!("lsblk -lno NAME {} | tac | xargs -rn1 dmsetup remove --retry", quoted(&format!("/dev/mapper/{mapping}")))
}

fn loss(id: i64, is_safe: Option<bool>, is_forced: bool, pvc: Option<&String>) -> String {
    let data = match (is_safe, is_forced) {
        (Some(true), _) => format!("Ceph reports that osd.{id} is safe to destroy"),
        (_, false) => format!("it waits until osd.{id} is safe to destroy"),
        (_, true) => {
            format!(
                "osd.{id} cannot become safe to destroy: its PGs are active, and lack a replica until the new OSD has it"
            )
        }
    };
    pvc.map_or(data.clone(), |pvc| format!("{data}; it deletes PVC {pvc}, and any for its metadata"))
}
