use std::collections::{BTreeMap, BTreeSet};

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::csi::config::is_own;
use crate::cluster::names::{grouped, is_name, name_some};
use crate::facts::query::volumes::VolumeLists;
use crate::facts::{Facts, Gap, Select, Unknown, Why, both, kinds};
use crate::findings::about;
use crate::findings::inspections::{self, Incomplete};
use crate::objects::snapshot::{SnapshotContent, VolumeSnapshot};
use crate::products::ceph_csi::{Handle, family, uuid};
use crate::reads::complete;
use crate::shell::Command;
use crate::{say, time};

check! {
    /// # What it finds
    /// A VolumeSnapshot is ready to use, but its RBD image or CephFS snapshot is not in Ceph.
    ///
    /// # What it looks at
    /// The handle of every ready VolumeSnapshotContent that is older than two minutes, compared with the images of its pool or the
    /// snapshot table of its filesystem. External clusters and group snapshots are not compared.
    ///
    /// # Why it matters
    /// Kubernetes never asks again once a snapshot is ready. The loss shows only when it is needed for a restore.
    ///
    /// # Confirm by hand
    /// Look for the UUID at the end of `status.snapshotHandle` in `rbd ls <pool>`, or in `ceph tell mds.<filesystem>:0 dump snaps --server`.
    ///
    /// # Fix
    /// Restore an image from the trash with `rbd trash restore`. Otherwise take a new snapshot.
    ///
    /// # References
    /// ceph-csi: docs/design/proposals/rbd-snap-clone.md.
    "CSI030" "snapshot-missing" Csi,
    needs: [Discovery, MonPods, Objects],
    breaks: Volume,
}

/// So many of the missing snapshots of one pool or filesystem are read again, and quoted.
const CONFIRMED: usize = 3;
const NOT_COMPARED: &str = "no snapshot was compared";

type Snapshot<'s> = (&'s SnapshotContent, Handle<'s>);

/// The snapshots that Ceph has in one pool or filesystem, by their UUIDs.
struct Listed<'s> {
    container: &'s str,
    present: BTreeSet<&'s str>,
    in_trash: BTreeSet<&'s str>,
    /// The command that lists them.
    command: String,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external || cluster.without_rook || !facts.installed(kinds::VOLUME_SNAPSHOT)? {
        return Ok(Answered::NotApplicable(NOT_COMPARED));
    }
    let contents = match ready_contents(facts) {
        Err(Gap::Unknown(Unknown { why: Why::NotCaptured, .. })) => Vec::new(),
        contents => contents?,
    };
    let groups = grouped(contents.into_iter().filter_map(|content| {
        let handle = Handle::parse(&content.status.snapshot_handle)?;
        let family = family(&content.spec.driver).filter(|it| ["rbd", "cephfs"].contains(it))?;
        Some(((family, handle.cluster_id, handle.location), (content, handle)))
    }));
    if groups.is_empty() {
        return Ok(Answered::NotApplicable(NOT_COMPARED));
    }
    let judged = facts.fresh().each(groups, |facts, ((family, id, location), snapshots)| {
        if !is_own(facts, id)? {
            return Ok(Some(Vec::new()));
        }
        let listed = if *family == "rbd" { of_pool(facts, *location) } else { of_filesystem(facts, *location) };
        listed?.map(|it| findings(facts, &it, snapshots)).transpose()
    })?;
    let is_complete = judged.seen.iter().all(|(_, it)| it.is_some());
    let findings = judged.seen.into_iter().filter_map(|(_, it)| it).flatten().collect();
    Ok(inspections::result(findings, judged.blind, is_complete, Incomplete::Volumes.reason()))
}

/// Without those that may have been created since Ceph was asked.
fn ready_contents<'s>(facts: &Facts<'s>) -> Result<Vec<&'s SnapshotContent>, Gap> {
    let ready = facts.list::<VolumeSnapshot>(None, Select::all())?.iter().filter(|it| it.is_ready());
    let ready = BTreeSet::from_iter(ready.map(|it| (&it.metadata.namespace, &it.metadata.name)));
    if ready.is_empty() {
        return Ok(Vec::new());
    }
    let is_ready = |SnapshotContent { metadata, spec, status }: &SnapshotContent| {
        ready.contains(&(&spec.volume_snapshot_ref.namespace, &spec.volume_snapshot_ref.name))
            && status.ready_to_use
            && status.volume_group_snapshot_handle.is_empty()
            && metadata.deletion_timestamp.is_none()
            && time::older(facts, metadata.creation_timestamp, time::POD_START)
    };
    Ok(facts.list::<SnapshotContent>(None, Select::all())?.iter().filter(|it| is_ready(it)).collect())
}

/// `None` if it was not listed. ceph-csi keeps each snapshot as an image of its own.
fn of_pool<'s>(facts: &Facts<'s>, id: i64) -> Result<Option<Listed<'s>>, Gap> {
    let (pools, VolumeLists { pools: lists, .. }) = both(facts.pools(), facts.volume_lists())?;
    let pool = pools.iter().find(|it| it.pool == id && is_name(&it.pool_name));
    let Some((container, Some(list))) = pool.and_then(|it| lists.get_key_value(&it.pool_name)) else { return Ok(None) };
    let uuids = |names: &'s BTreeSet<String>| names.iter().filter_map(|it| uuid(it)).collect();
    let (present, in_trash) = (uuids(&list.names), uuids(&list.trash));
    Ok(list.error.is_none().then(|| Listed { container, present, in_trash, command: format!("rbd ls {container}") }))
}

/// `None` unless rank 0 is active.
fn of_filesystem<'s>(facts: &Facts<'s>, id: i64) -> Result<Option<Listed<'s>>, Gap> {
    let map = facts.fs_dump()?.filesystems.iter().find(|it| it.id == id).map(|it| &it.mdsmap);
    let map =
        map.filter(|it| is_name(&it.fs_name) && it.info.values().any(|it| it.rank == 0 && it.state == "up:active"));
    let Some(container) = map.map(|it| it.fs_name.as_str()) else { return Ok(None) };
    let present = facts.snapshot_uuids(container)?.iter().map(String::as_str).collect();
    let command = format!("ceph tell mds.{container}:0 dump snaps --server");
    Ok(Some(Listed { container, present, in_trash: BTreeSet::new(), command }))
}

fn findings(facts: &Facts<'_>, listed: &Listed<'_>, snapshots: &[Snapshot<'_>]) -> Result<Vec<Finding>, Gap> {
    let missing = snapshots.iter().filter(|(_, it)| !listed.present.contains(it.uuid));
    let groups: BTreeMap<_, _> = grouped(missing.map(|it| (listed.in_trash.contains(it.1.uuid), *it)));
    let mut findings = Vec::new();
    for (is_in_trash, group) in groups {
        // They may have been deleted since they were listed.
        let again = facts.each(group.iter().take(CONFIRMED), |facts, (content, _)| {
            let content = facts.whole(kinds::SNAPSHOT_CONTENT, "", &content.metadata.name)?;
            Ok(content.is_some_and(|it| it["metadata"]["deletionTimestamp"].is_null()))
        })?;
        let mut missing = Vec::from_iter(complete(again)?.into_iter().filter(|it| it.1).map(|it| *it.0));
        if missing.len() == CONFIRMED {
            missing.extend(&group[CONFIRMED..]);
        }
        findings.extend(finding(&facts.cluster()?.ns, listed, is_in_trash, &missing));
    }
    Ok(findings)
}

fn finding(ns: &str, listed: &Listed<'_>, is_in_trash: bool, missing: &[Snapshot<'_>]) -> Option<Finding> {
    let objects =
        Vec::from_iter(missing.iter().map(|(it, _)| ObjectRef::of::<VolumeSnapshot>(&it.spec.volume_snapshot_ref)));
    let (names, Listed { container, command, .. }) = (name_some(&objects, 0), listed);
    let (summary, remedy, read) = match is_in_trash {
        true => (
            say!("the image of {} is in the trash of pool {}", names, container),
            say!("restore it with `rbd trash restore`, by the ID that the trash lists. Do not purge the trash"),
            format!("rbd trash ls {container}"),
        ),
        false => (
            say!("{} cannot be restored: Ceph has no such snapshot in {}", names, container),
            say!(
                "find out whether it was renamed or removed by hand. Take a new snapshot, as Kubernetes still shows this one as ready"
            ),
            command.clone(),
        ),
    };
    let remedy =
        Remedy::proved(remedy).step(Command::reads(format!("kubectl -n {ns} exec deploy/rook-ceph-tools -- {read}")));
    let evidence = missing.iter().take(CONFIRMED).map(|(content, handle)| {
        let object = ObjectRef::of::<SnapshotContent>(&content.metadata);
        Evidence::field(&object, "status.snapshotHandle", format!("{} is not in `{command}`", handle.uuid))
    });
    Some(about(Severity::Warning, &objects, summary, remedy)?.evidence(evidence))
}
