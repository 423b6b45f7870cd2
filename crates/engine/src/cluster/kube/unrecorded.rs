//! Whether a kind that a bundle lacks could hide a fault.

use crate::facts::{Fact, Facts, Gap, Select, Unknown, Why, kinds};
use crate::objects::kube::Deployment;
use crate::objects::rook::ObjectStore;

/// A failed read is missed, unless it is a list that was not captured, of an optional kind or of a feature that is not in use.
pub(crate) fn is_missed(facts: &Facts<'_>, unknown: &Unknown) -> Result<bool, Gap> {
    let Unknown { fact: Fact::List { kind, .. }, why: Why::NotCaptured } = unknown else { return Ok(true) };
    let facts = facts.fresh();
    let is_in_use = if *kind == kinds::VOLUME_SNAPSHOT {
        // Ceph's daemons have this label, and can be thousands.
        let all = facts.list::<Deployment>(None, Select::label("!rook_cluster"));
        all.map(|all| all.iter().any(|it| it.metadata.name.contains("snapshot-controller")))
    } else if [kinds::OBJECT_ZONE, kinds::OBJECT_ZONE_GROUP].contains(kind) {
        let all = facts.list::<ObjectStore>(Some(&facts.cluster()?.ns), Select::all());
        all.map(|all| all.iter().any(|it| !it.spec.zone.name.is_empty()))
    } else if *kind == kinds::FILESYSTEM_MIRROR {
        facts.filesystems().map(|all| all.iter().any(|it| it.spec.mirroring.enabled))
    } else {
        Ok(!kinds::OPTIONAL.contains(kind))
    };
    match is_in_use {
        Ok(is_in_use) => Ok(is_in_use || !facts.flaws().is_empty()),
        Err(Gap::NotInstalled(_)) => Ok(false),
        Err(Gap::Wanted(wanted)) => Err(Gap::Wanted(wanted)),
        Err(_) => Ok(true),
    }
}
