use std::collections::BTreeSet;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::csi::claim_place;
use crate::cluster::csi::config::{self, is_own};
use crate::cluster::csi::pending_pvcs::unprovisioned;
use crate::cluster::names::{grouped, is_name, name_some};
use crate::facts::query::volumes::VolumeList;
use crate::facts::{Facts, Gap, Select, Why, both, kinds, optional};
use crate::findings::about;
use crate::findings::inspections::{self, Incomplete};
use crate::objects::kube::Claim;
use crate::objects::snapshot::{SnapshotContent, VolumeSnapshot};
use crate::products::ceph_csi::{Handle, family, uuid};
use crate::shell::Command;
use crate::subject::metadata;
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
    breaks: Backend,
}

/// So many of the missing snapshots of one pool or filesystem are quoted.
const QUOTED: usize = 3;
const NOT_COMPARED: &str = "no snapshot was compared";

type Snapshot<'s> = (&'s SnapshotContent, Handle<'s>);

/// The snapshots that Ceph has in one pool or filesystem, by their UUIDs.
struct Listed<'s> {
    container: String,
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
        Err(Gap::Unknown(it)) if it.why == Why::NotCaptured || metadata::is_optional(&it) => {
            return Ok(inspections::result(Vec::new(), Vec::new(), false, Incomplete::Volumes.reason()));
        }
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
        let listed = if *family == "rbd" { of_pool(facts, id, *location) } else { of_filesystem(facts, *location) };
        listed?.map(|it| findings(facts, &it, snapshots)).transpose()
    })?;
    let is_complete = judged.seen.iter().all(|(_, it)| it.is_some());
    let findings = judged.seen.into_iter().filter_map(|(_, it)| it).flatten().collect();
    Ok(inspections::result(findings, judged.blind, is_complete, Incomplete::Volumes.reason()))
}

/// Without those that may have been created since Ceph was asked.
fn ready_contents<'s>(facts: &Facts<'s>) -> Result<Vec<&'s SnapshotContent>, Gap> {
    // CSI023 tells if not all of them can be listed.
    let snapshots =
        Vec::from_iter(facts.fresh().list::<VolumeSnapshot>(None, Select::all())?.iter().filter(|it| it.is_ready()));
    let ready = BTreeSet::from_iter(
        snapshots.iter().filter_map(|it| Some(&it.status.as_ref()?.bound_volume_snapshot_content_name)),
    );
    if ready.is_empty() {
        return Ok(Vec::new());
    }
    // Ceph is asked first: a content is marked for deletion before its snapshot goes.
    let filesystems = facts.fresh().fs_dump();
    let tables = optional(
        filesystems.and_then(|all| facts.fresh().each(&all.filesystems, |facts, it| of_filesystem(facts, it.id))),
    );
    both(both(optional(facts.volume_lists()), optional(facts.fresh().pools())), tables)?;
    let is_ready = |SnapshotContent { metadata, status, .. }: &SnapshotContent| {
        ready.contains(&metadata.name)
            && status.ready_to_use
            && status.volume_group_snapshot_handle.is_empty()
            && metadata.deletion_timestamp.is_none()
            && time::older(facts, metadata.creation_timestamp, time::POD_START)
    };
    Ok(facts.list::<SnapshotContent>(None, Select::all())?.iter().filter(|it| is_ready(it)).collect())
}

/// `None` if it was not listed. ceph-csi keeps each snapshot as an image of its own. Without that pool any other may have it.
fn of_pool<'s>(facts: &Facts<'s>, cluster_id: &str, id: i64) -> Result<Option<Listed<'s>>, Gap> {
    let ((pools, lists), entries) = both(both(facts.pools(), facts.volume_lists()), optional(config::current(facts)))?;
    let pool = pools.iter().find(|it| it.pool == id).map(|it| &it.pool_name);
    let lists = lists.pools.iter().filter(|(name, _)| pool.is_none_or(|it| it == *name));
    let lists: Option<Vec<&VolumeList>> = lists.map(|(_, it)| it.as_ref().filter(|it| it.error.is_none())).collect();
    let Some(lists) = lists.filter(|all| pool.is_none_or(|it| is_name(it) && !all.is_empty())) else { return Ok(None) };
    let present = lists.iter().flat_map(|it| &it.names).filter_map(|it| uuid(it)).collect();
    let Some(pool) = pool else {
        return Ok(Some(Listed { present, ..Listed::gone(format!("pool ID {id}"), "ceph osd pool ls detail") }));
    };
    let entry = entries.iter().flatten().find(|it| it.id == cluster_id);
    let namespace = entry.and_then(|it| it.rados_namespace()).filter(|it| is_name(it));
    let container = namespace.map_or_else(|| pool.clone(), |it| format!("{pool}/{it}"));
    let in_trash = lists.iter().flat_map(|it| &it.trash).filter_map(|it| uuid(it)).collect();
    Ok(Some(Listed { command: format!("rbd ls {container}"), container, present, in_trash }))
}

/// `None` unless rank 0 is active, and has answered.
fn of_filesystem<'s>(facts: &Facts<'s>, id: i64) -> Result<Option<Listed<'s>>, Gap> {
    let Some(map) = facts.fs_dump()?.filesystems.iter().find(|it| it.id == id).map(|it| &it.mdsmap) else {
        return Ok(Some(Listed::gone(format!("filesystem ID {id}"), "ceph fs dump")));
    };
    if !is_name(&map.fs_name) || !map.info.values().any(|it| it.rank == 0 && it.state == "up:active") {
        return Ok(None);
    }
    let Some(present) = facts.snapshot_uuids(&map.fs_name)? else { return Ok(None) };
    let present = present.iter().map(String::as_str).collect();
    let command = format!("ceph tell mds.{}:0 dump snaps --server", map.fs_name);
    Ok(Some(Listed { container: map.fs_name.clone(), present, in_trash: BTreeSet::new(), command }))
}

impl Listed<'_> {
    fn gone(container: String, command: &str) -> Self {
        Self { container, present: BTreeSet::new(), in_trash: BTreeSet::new(), command: command.to_owned() }
    }
}

fn findings(facts: &Facts<'_>, listed: &Listed<'_>, snapshots: &[Snapshot<'_>]) -> Result<Vec<Finding>, Gap> {
    let missing = snapshots.iter().filter(|(_, it)| !listed.present.contains(it.uuid));
    let (ns, groups) = (&facts.cluster()?.ns, grouped(missing.map(|it| (listed.in_trash.contains(it.1.uuid), *it))));
    let found = groups.into_iter().filter_map(|(is_in_trash, group)| finding(ns, listed, is_in_trash, &group));
    found.map(|it| with_restores(facts, it)).collect()
}

/// With the PVCs that wait to be restored from its snapshots.
fn with_restores(facts: &Facts<'_>, finding: Finding) -> Result<Finding, Gap> {
    let is_restore = |Claim { metadata, spec, .. }: &Claim| {
        spec.data_source.kind == kinds::VOLUME_SNAPSHOT.kind
            && finding.objects.contains(&ObjectRef::new(
                kinds::VOLUME_SNAPSHOT,
                &metadata.namespace,
                &spec.data_source.name,
            ))
    };
    let pvcs = optional(unprovisioned(facts))?.into_iter().flatten().filter(|(pvc, _)| is_restore(pvc));
    let pvcs = Vec::from_iter(pvcs.map(|(pvc, _)| &pvc.metadata));
    let places = pvcs.iter().map(|it| claim_place(&it.namespace, &it.name));
    Ok(finding.also(pvcs.iter().map(|it| ObjectRef::of::<Claim>(it))).at(places).lacks(Some(&[])))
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
    let evidence = missing.iter().take(QUOTED).map(|(content, _)| {
        let object = ObjectRef::of::<SnapshotContent>(&content.metadata);
        Evidence::field(
            &object,
            "status.snapshotHandle",
            format!("{}: `{command}` lacks it", content.status.snapshot_handle),
        )
    });
    Some(about(Severity::Warning, &objects, summary, remedy)?.evidence(evidence))
}
