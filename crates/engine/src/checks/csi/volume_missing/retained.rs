//! Subvolumes that were removed with `--retain-snapshots`. Ceph still lists them, but they have no files.

use std::collections::BTreeSet;

use super::Missing;
use crate::facts::{Facts, Gap, Select, kinds, optional};
use crate::hop::volume::Backing;
use crate::objects::snapshot::VolumeSnapshot;

/// The mgr answers for one at a time.
const ASKED: usize = 64;

/// Those of the listed volumes, and whether Ceph was asked for all that have a VolumeSnapshot.
pub(super) fn removed<'s>(facts: &Facts<'s>, mut listed: Vec<Missing<'s>>) -> Result<(Vec<Missing<'s>>, bool), Gap> {
    listed.retain(|it| it.volume.kind == Backing::Subvolume);
    let snapshots = match !listed.is_empty() && optional(facts.installed(kinds::VOLUME_SNAPSHOT))? == Some(true) {
        true => optional(facts.list::<VolumeSnapshot>(None, Select::all()))?.unwrap_or_default(),
        false => &[],
    };
    let source =
        |it: &VolumeSnapshot| format!("{}/{}", it.metadata.namespace, it.spec.source.persistent_volume_claim_name);
    let sources = BTreeSet::from_iter(snapshots.iter().map(source));
    listed.retain(|it| sources.contains(&it.row.claim));
    let are_all = listed.len() <= ASKED;
    if !listed.is_empty() {
        let removed =
            facts.removed_subvolumes(&Vec::from_iter(listed.iter().take(ASKED).map(|it| it.volume.spec())))?;
        listed.retain(|it| removed.contains(&it.volume.spec()));
    }
    Ok((listed, are_all))
}
