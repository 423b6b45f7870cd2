//! Counts the failure domains of a CRUSH rule.

use std::collections::BTreeSet;

use crate::cluster::names::grouped;
use crate::objects::ceph::{CrushRule, OsdTree, Pool, Step, TreeNode};

/// The number of replicas a rule can place, and the number and type of buckets.
#[derive(Debug, PartialEq, Eq)]
pub struct Room<'r> {
    pub copies: usize,
    pub(crate) buckets: usize,
    pub(crate) domain: &'r str,
    /// Those that may hold a copy.
    pub osds: Vec<i64>,
}

pub(crate) fn rule_of<'r>(pool: &Pool, rules: &'r [CrushRule]) -> Option<&'r CrushRule> {
    rules.iter().find(|rule| rule.rule_id == pool.crush_rule)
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
    let (outer, inner) = match chooses[..] {
        [only] if emits == 1 => (only, None),
        [outer, inner] if emits == 1 => (outer, Some(inner)),
        _ => return None,
    };
    let outers = grouped(osds.iter().filter_map(|osd| Some((bucket(*osd, &outer.kind)?, *osd))));
    let within = |here: &Vec<i64>| {
        let Some(inner) = inner else { return 1 };
        let inners: BTreeSet<String> = here.iter().filter_map(|osd| bucket(*osd, &inner.kind)).collect();
        inners.len().min(wanted(inner))
    };
    let mut rooms: Vec<usize> = outers.values().map(within).collect();
    rooms.sort_unstable_by(|a, b| b.cmp(a));
    let copies = rooms.into_iter().take(wanted(outer)).sum();
    Some(Room { copies, buckets: outers.len(), domain: &outer.kind, osds })
}
