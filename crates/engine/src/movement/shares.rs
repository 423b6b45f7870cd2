//! How a CRUSH rule spreads a pool over the OSDs, on average.

use std::collections::BTreeMap;

use crate::objects::ceph::{CrushRule, OsdTree, Step, TreeNode};

/// The part of one replica, or of one shard, that each OSD holds. They add up to the number of replicas that have a place.
pub(super) type Shares = BTreeMap<i64, f64>;

/// The shares of a pool. `None` for a rule with a step that is not understood.
pub(super) fn of(rule: &CrushRule, tree: &OsdTree, size: usize) -> Option<Shares> {
    let (mut shares, mut left) = (Shares::new(), size);
    for steps in rule.steps.split_inclusive(|it| it.op == "emit") {
        let steps = Vec::from_iter(steps.iter().filter(|it| it.op != "emit" && !it.op.starts_with("set_")));
        let (take, chooses) = steps.split_first().filter(|(it, _)| it.op == "take")?;
        let is_known = |it: &&Step| it.op.starts_with("choose") && !it.op.ends_with("msr");
        if chooses.is_empty() || !chooses.iter().all(is_known) {
            return None;
        }
        let (root, class) = take.item_name.split_once('~').unwrap_or((&take.item_name, ""));
        tree.nodes.iter().find(|it| it.name == root)?;
        let osds = Vec::from_iter(tree.osds_below(root).filter(|it| class.is_empty() || it.device_class == class));
        let chosen = choose(tree, &osds, chooses, size)?;
        let total: f64 = chosen.values().sum();
        // A rule may choose more OSDs than the pool needs.
        let scale = if total > left as f64 { left as f64 / total } else { 1.0 };
        chosen.into_iter().for_each(|(osd, share)| *shares.entry(osd).or_default() += share * scale);
        left = left.saturating_sub(total.round() as usize);
    }
    shares.retain(|_, share| *share > 0.0);
    (!rule.steps.is_empty()).then_some(shares)
}

/// The type of the buckets among which a rule first chooses.
pub(super) fn failure_domain(rule: &CrushRule) -> Option<&str> {
    rule.steps.iter().find(|it| it.op.starts_with("choose")).map(|it| it.kind.as_str())
}

fn weight(osd: &TreeNode) -> f64 {
    osd.crush_weight * osd.reweight
}

fn choose(tree: &OsdTree, osds: &[&TreeNode], steps: &[&Step], size: usize) -> Option<Shares> {
    let Some((step, rest)) = steps.split_first() else {
        let total: f64 = osds.iter().map(|it| weight(it)).sum();
        return Some(osds.iter().map(|it| (it.id, weight(it) / total)).collect());
    };
    let mut buckets: BTreeMap<&str, Vec<&TreeNode>> = BTreeMap::new();
    for &osd in osds {
        let bucket = if step.kind == "osd" { Some(osd.name.as_str()) } else { tree.bucket_of(osd.id, &step.kind) };
        bucket.into_iter().for_each(|it| buckets.entry(it).or_default().push(osd));
    }
    buckets.retain(|_, osds| osds.iter().any(|it| weight(it) > 0.0));
    // These retry within the bucket, which so keeps the data of an OSD that is out.
    let keeps_data = step.kind != "osd" && (step.op.ends_with("indep") || !rest.is_empty());
    let of_bucket =
        |osds: &Vec<&TreeNode>| osds.iter().map(|it| if keeps_data { it.crush_weight } else { weight(it) }).sum();
    let count = if step.num > 0 { step.num } else { i64::try_from(size).ok()? + step.num };
    let chances = chances(&Vec::from_iter(buckets.values().map(of_bucket)), usize::try_from(count).ok()?.min(size));
    let mut shares = Shares::new();
    for (osds, chance) in buckets.values().zip(chances) {
        shares.extend(choose(tree, osds, rest, size)?.into_iter().map(|(osd, share)| (osd, share * chance)));
    }
    Some(shares)
}

/// The chance of each bucket to be among `count` that are drawn by weight. None is drawn twice, so a light one gets more than
/// its weight. This is Rosén's approximation for successive sampling: `1 - exp(-weight * t)`, with the `t` that gives `count`.
fn chances(weights: &[f64], count: usize) -> Vec<f64> {
    let total: f64 = weights.iter().sum();
    if weights.len() <= count {
        return vec![1.0; weights.len()];
    }
    if count <= 1 {
        return weights.iter().map(|it| count as f64 * it / total).collect();
    }
    let at = |log_t: f64| weights.iter().map(move |it| -(-it / total * log_t.exp()).exp_m1());
    let (mut low, mut high) = (0.0, 40.0);
    for _ in 0..50 {
        let middle = f64::midpoint(low, high);
        if at(middle).sum::<f64>() < count as f64 { low = middle } else { high = middle }
    }
    at(high).collect()
}
