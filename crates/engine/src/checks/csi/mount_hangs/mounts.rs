//! The mounted volumes as their nodes see them. A pod can be Ready while its volume is full, dead or hung.

use std::collections::BTreeSet;

use crate::check::{Evidence, ObjectRef};
use crate::checks::csi::mount_failing::failing_mounts;
use crate::cluster::csi::ceph_classes;
use crate::cluster::csi::fault::Fault;
use crate::cluster::csi::node_mounts::{hangs, sample};
use crate::cluster::unread::is_unavailable;
use crate::cure::csi_errors::Cause;
use crate::facts::query::{Mount, MountState};
use crate::facts::{Fact, Facts, Gap, Select, Settled, Unknown, both, known, optional};
use crate::objects::kube::{Claim, PersistentVolume, Pod};

/// The mounts of each node.
type ByNode<'s> = Vec<(&'s str, &'s [Mount])>;

/// The part of the sample that could be inspected, and the reads that failed.
pub(crate) fn readable_sample<'s>(facts: &Facts<'s>) -> Result<(ByNode<'s>, Vec<Unknown>), Gap> {
    let (nodes, mut gaps) = match sample(facts) {
        Err(Gap::Unknown(unknown)) => (Vec::new(), vec![unknown]),
        read => optional(read)?.map(|it| (it.seen, it.blind)).unwrap_or_default(),
    };
    gaps.retain(|it| !(matches!(it.fact, Fact::Socket { .. }) && is_unavailable(&it.why)));
    Ok((nodes, gaps))
}

/// The nodes on which I/O or a new mount gets no answer, and the reads that failed.
pub(crate) fn hanging_nodes<'s>(facts: &Facts<'s>) -> Result<(BTreeSet<&'s str>, Vec<Unknown>), Gap> {
    let facts = &facts.fresh();
    let ((mounted, mut gaps), mounting) = both(readable_sample(facts), failing_mounts(facts).settled())?;
    let mounted = mounted.into_iter().filter(|(_, mounts)| mounts.iter().any(hangs));
    let mounting = known(mounting, &mut gaps);
    gaps.extend(mounting.iter().flat_map(|it| it.blind.clone()));
    let mounting = mounting
        .into_iter()
        .flat_map(|it| it.groups.into_keys())
        .filter(|(_, cause)| [Cause::Hangs, Cause::Unreachable].contains(cause));
    Ok((mounted.map(|(node, _)| node).chain(mounting.map(|(node, _)| node)).collect(), gaps))
}

/// A write fails a little before the last block is used.
fn is_full(mount: &Mount) -> bool {
    const SLACK: u64 = 8 << 20;
    matches!(mount.state, MountState::Responds(space) if !mount.is_read_only && space.total > 0
        && (space.available <= SLACK.min(space.total / 100) || (space.inodes > 0 && space.free_inodes == 0)))
}

pub fn works(mount: &Mount) -> bool {
    matches!(mount.state, MountState::Responds(_)) && !is_full(mount)
}

/// The error that an application gets from a mount that answers.
pub(crate) fn fault(mount: &Mount) -> Option<Fault> {
    match &mount.state {
        // The plugin runs as root, so only a dead mount denies it.
        MountState::Fails(error) => Some(Fault::of(error).filter(|it| *it != Fault::Denied).unwrap_or(Fault::CutOff)),
        _ => is_full(mount).then_some(Fault::Full),
    }
}

pub fn evidence(node: &str, mount: &Mount) -> Evidence {
    let answer = match &mount.state {
        MountState::Responds(space) if space.inodes > 0 && space.free_inodes == 0 => {
            format!("0 of {} inodes free", space.inodes)
        }
        MountState::Responds(space) => format!("{} MiB of {} MiB free", space.available >> 20, space.total >> 20),
        MountState::Fails(error) => error.clone(),
        MountState::WaitsForOsd(id) => format!("a request has waited for osd.{id} for over 3 s"),
        _ => "no answer in 3 s".to_owned(),
    };
    Evidence::field(&ObjectRef::node(node), format!("mount of {}", mount.volume), answer)
}

/// The pod and the PVC of a mount, if it is a volume of this cluster and the pod is not being deleted.
pub(crate) fn consumer<'s>(facts: &Facts<'s>, mount: &Mount) -> Result<Option<(&'s Pod, &'s Claim)>, Gap> {
    let (volume, classes) = both(facts.object::<PersistentVolume>("", &mount.volume), ceph_classes(facts))?;
    let Some(volume) = volume.filter(|it| classes.contains_key(it.spec.storage_class_name.as_str())) else {
        return Ok(None);
    };
    let (ns, name) = (&volume.spec.claim_ref.namespace, &volume.spec.claim_ref.name);
    let (pods, pvc) = both(facts.list::<Pod>(Some(ns), Select::all()), facts.object::<Claim>(ns, name))?;
    Ok(pods.iter().find(|pod| pod.metadata.uid == mount.pod_uid && pod.metadata.deletion_timestamp.is_none()).zip(pvc))
}
