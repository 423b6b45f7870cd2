//! Counts the failure domains of a CRUSH rule.

use std::collections::BTreeSet;

use crate::objects::ceph::{CrushRule, OsdTree, Step, TreeNode};

/// The number of replicas a rule can place, and the number and type of buckets.
#[derive(Debug, PartialEq, Eq)]
pub struct Room<'r> {
    pub copies: usize,
    pub(crate) buckets: usize,
    pub(crate) domain: &'r str,
    /// Those that may hold a copy.
    pub osds: Vec<i64>,
}

/// The room on the OSDs that count. None for a rule of another shape than take, choose (once or twice), emit.
pub(crate) fn room_on<'r>(
    rule: &'r CrushRule,
    tree: &OsdTree,
    size: usize,
    counts: impl Fn(&TreeNode) -> bool,
) -> Option<Room<'r>> {
    let take = rule.steps.iter().find(|step| step.op == "take")?;
    let (root, class) = take.item_name.split_once('~').unwrap_or((&take.item_name, ""));
    let osds: Vec<i64> = tree
        .osds_below(root)
        .filter(|osd| counts(osd))
        .filter(|osd| class.is_empty() || osd.device_class == class)
        .map(|osd| osd.id)
        .collect();
    let chooses: Vec<&Step> = rule.steps.iter().filter(|step| step.op.starts_with("choose")).collect();
    let wanted = |step: &Step| usize::try_from(step.num).ok().filter(|num| *num > 0).unwrap_or(size);
    let bucket = |osd: i64, kind: &str| -> Option<String> {
        if kind == "osd" { Some(osd.to_string()) } else { tree.bucket_of(osd, kind).map(str::to_owned) }
    };
    let emits = rule.steps.iter().filter(|step| step.op == "emit").count();
    match chooses.as_slice() {
        [only] if emits == 1 => {
            let buckets: BTreeSet<String> = osds.iter().filter_map(|osd| bucket(*osd, &only.kind)).collect();
            let replicas = buckets.len().min(wanted(only));
            Some(Room { copies: replicas, buckets: buckets.len(), domain: &only.kind, osds })
        }
        [outer, inner] if emits == 1 => {
            let outers: BTreeSet<String> = osds.iter().filter_map(|osd| bucket(*osd, &outer.kind)).collect();
            let within = |name: &String| {
                let here = osds.iter().filter(|osd| bucket(**osd, &outer.kind).as_ref() == Some(name));
                let inners: BTreeSet<String> = here.filter_map(|osd| bucket(*osd, &inner.kind)).collect();
                inners.len().min(wanted(inner))
            };
            let mut rooms: Vec<usize> = outers.iter().map(within).collect();
            rooms.sort_unstable_by(|a, b| b.cmp(a));
            let replicas = rooms.into_iter().take(wanted(outer)).sum();
            Some(Room { copies: replicas, buckets: outers.len(), domain: &outer.kind, osds })
        }
        _ => None,
    }
}
