use std::collections::BTreeMap;

use super::mount_failing::failing_mounts;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::csi::ceph_classes;
use crate::cluster::names::{grouped, name_some};
use crate::facts::query::volumes::VolumeList;
use crate::facts::tables::VolumeRow;
use crate::facts::{Fact, Facts, Gap, Select, Unknown, Why, both, kinds, optional};
use crate::findings::about;
use crate::findings::inspections::{self, Incomplete};
use crate::hop::volume::{Backing, Volume};
use crate::objects::kube::PersistentVolume;
use crate::reads::complete;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// The RBD image or CephFS subvolume of a Bound PV is not in Ceph.
    ///
    /// # What it looks at
    /// The images of every pool and the subvolumes of every filesystem, compared with all Bound PVs of this cluster.
    /// Ceph is then asked for a missing one by its name, and the PV is read again. External clusters and static CephFS
    /// volumes are not compared.
    ///
    /// # Why it matters
    /// The PV and the PVC stay Bound, and a pod that has a removed subvolume mounted stays Ready. The next mount fails.
    ///
    /// # Confirm by hand
    /// `rbd info <pool>/<image>`, `rbd trash ls <pool>`, or `ceph fs subvolume getpath <filesystem> <subvolume> <group>`.
    ///
    /// # Fix
    /// Restore an image from the trash with `rbd trash restore`. Otherwise restore the files from a VolumeSnapshot or a backup into a new
    /// PVC: a restored PV and PVC alone hold no data.
    ///
    /// # References
    /// Ceph: "Basic Block Device Commands", "FS volumes and subvolumes". ceph-csi: docs/resource-cleanup.md.
    "CSI029" "volume-missing" Csi,
    needs: [Claims, StorageClasses, MonPods, Volumes, Objects],
    breaks: Volume,
}

/// Ceph is asked for so many of the missing volumes of one pool or filesystem.
const CONFIRMED: usize = 3;
const NOT_LISTED: &str = "the images and subvolumes were not listed";

struct Missing<'s> {
    row: &'s VolumeRow,
    volume: Volume<'s>,
    is_in_trash: bool,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, (pvcs, classes)) = (facts.cluster()?, both(facts.claims(), ceph_classes(facts))?);
    let has_volumes = pvcs.iter().any(|it| it.status == "Bound" && classes.contains_key(it.storage_class.as_str()));
    if cluster.external || cluster.without_rook || !has_volumes {
        return Ok(Answered::NotApplicable(NOT_LISTED));
    }
    let lists = match facts.volume_lists() {
        Err(Gap::Unknown(unknown)) if unknown.why == Why::NotCaptured => return of_failing_mounts(&facts.fresh()),
        Err(Gap::Unknown(unknown)) => return Ok(inspections::result(Vec::new(), vec![unknown], false, NOT_LISTED)),
        lists => lists?,
    };
    let (rows, pvs) = both(facts.volumes(), facts.list::<PersistentVolume>(None, Select::all()))?;
    let bound = grouped(rows.iter().filter(|it| it.status == "Bound").map(|it| (it.name.as_str(), it)));
    let (mut missing, mut gaps, mut is_complete) = (Vec::new(), Vec::new(), true);
    for pv in pvs {
        let Some(&[row]) = bound.get(pv.metadata.name.as_str()).map(Vec::as_slice) else { continue };
        let Some(volume) = Volume::of(&facts.fresh(), pv)? else { continue };
        match volume.list(lists) {
            Some(Some(VolumeList { error: Some(error), .. })) if gaps.is_empty() => gaps.push(failed(pv, error)),
            Some(Some(list)) if list.error.is_none() && !volume.is_in(list) => {
                missing.push(Missing { row, volume, is_in_trash: list.trash.contains(volume.name) });
            }
            Some(Some(list)) => is_complete &= !list.is_partial,
            // CSI016 reports a pool or filesystem that is gone.
            Some(None) | None => is_complete = false,
        }
    }
    let groups = grouped(missing.into_iter().map(|it| ((it.volume.kind, it.volume.container, it.is_in_trash), it)));
    let findings = facts.each(groups.into_values(), |facts, group| confirmed(facts, group))?;
    gaps.extend(findings.blind);
    let findings = findings.seen.into_iter().filter_map(|(_, it)| it).collect();
    Ok(inspections::result(findings, gaps, is_complete, Incomplete::Volumes.reason()))
}

/// A capture without the lists may have Ceph's answer for the volume of a mount that fails.
fn of_failing_mounts(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let pods = optional(failing_mounts(facts))?.into_iter().flat_map(|it| it.groups.into_values()).flatten();
    let rows = BTreeMap::from_iter(pods.flat_map(|it| it.volumes).map(|row| (&row.name, row)));
    let tested = facts.each(rows.into_values(), |facts, row| {
        let volume = facts.object("", &row.name)?.map_or(Ok(None), |pv| Volume::of(facts, pv))?;
        volume.map_or(Ok(None), |volume| confirmed(facts, &[Missing { row, volume, is_in_trash: false }]))
    })?;
    let findings = tested.seen.into_iter().filter_map(|(_, it)| it).collect();
    Ok(inspections::result(findings, Vec::new(), false, NOT_LISTED))
}

fn failed(pv: &PersistentVolume, error: &str) -> Unknown {
    let fact = Fact::Object { kind: kinds::PERSISTENT_VOLUME, ns: String::new(), name: pv.metadata.name.clone() };
    Unknown { fact, why: Why::Failed { rc: 1, stderr: crate::clean::sentence(error) } }
}

/// A volume may have been created since it was listed, or deleted with its PV.
fn confirmed(facts: &Facts<'_>, group: &[Missing<'_>]) -> Result<Option<Finding>, Gap> {
    let tested = facts.each(group.iter().take(CONFIRMED), |facts, it| {
        if it.volume.exists(facts)? {
            return Ok(false);
        }
        Ok(facts.whole(kinds::PERSISTENT_VOLUME, "", &it.row.name)?.is_some_and(|pv| pv["status"]["phase"] == "Bound"))
    })?;
    let mut missing =
        Vec::from_iter(complete(tested)?.into_iter().filter(|(_, is_missing)| *is_missing).map(|(it, _)| it));
    if missing.len() == CONFIRMED {
        missing.extend(&group[CONFIRMED..]);
    }
    Ok(finding(&facts.cluster()?.ns, &missing))
}

fn finding(ns: &str, missing: &[&Missing<'_>]) -> Option<Finding> {
    let Missing { volume, is_in_trash, .. } = missing.first()?;
    let pv = |it: &Missing<'_>| ObjectRef::new(kinds::PERSISTENT_VOLUME, "", &it.row.name);
    let pvcs = missing.iter().filter_map(|it| it.row.claim.split_once('/'));
    let pvcs = name_some(&Vec::from_iter(pvcs.map(|(ns, name)| ObjectRef::new(kinds::CLAIM, ns, name))), 0);
    let toolbox = |command: String| Command::reads(format!("kubectl -n {ns} exec deploy/rook-ceph-tools -- {command}"));
    let (summary, remedy) = match (volume.kind, is_in_trash) {
        (Backing::Image, true) => (
            say!("the image of {} is in the trash of pool {}", pvcs, volume.container),
            Remedy::proved(say!("restore it with `rbd trash restore`, by the ID that the trash lists. Do not purge the trash"))
                .step(toolbox(format!("rbd trash ls {}", volume.spec().rsplit_once('/')?.0))),
        ),
        (kind, _) => (
            say!("the {} of {} does not exist in {}", kind.noun(), pvcs, volume.container),
            Remedy::proved(say!(
                "find out whether it was renamed or moved. If it is gone, keep its VolumeSnapshots, and restore the files from one of them or from a backup into a new PVC: a restored PV and PVC alone hold no data"
            ))
            .step(Command::reads(volume.repeat(ns))),
        ),
    };
    let evidence = missing
        .iter()
        .take(CONFIRMED)
        .map(|it| Evidence::field(&pv(it), "spec.csi", format!("{}: ENOENT", it.volume.test())));
    let finding = about(Severity::Critical, &Vec::from_iter(missing.iter().map(|it| pv(it))), summary, remedy)?;
    Some(finding.at(missing.iter().map(|it| Place::Volume(it.row.claim.clone()))).evidence(evidence))
}
