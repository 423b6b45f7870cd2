//! What the loss of one host does to a pool.

use std::collections::{BTreeMap, BTreeSet};

use super::crush::{room_on, rule_of};
use crate::objects::ceph::{CrushRule, OsdDf, OsdTree, Pool};

#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub enum HostLoss<'t> {
    /// The OSDs that take over its data are on average this full before and after, from 0 to 1.
    Recovers { host: &'t str, before: f64, after: f64 },
    /// No failure domain is left for its replicas, and I/O goes on.
    StaysDegraded,
    /// PGs fall below `min_size`, and cannot recover.
    Stops,
}

/// For the worst host. `None` for a rule that is not understood.
pub fn host_loss<'t>(pool: &Pool, rules: &[CrushRule], tree: &'t OsdTree, df: &OsdDf) -> Option<HostLoss<'t>> {
    let rule = rule_of(pool, rules)?;
    let room = room_on(rule, tree, pool.size, |it| !it.is_down() && it.reweight > 0.0 && it.crush_weight > 0.0)?;
    let osds: BTreeSet<i64> = room.osds.iter().copied().collect();
    // Without a spare failure domain, the data stays within its own.
    let has_spare = room.buckets > pool.size;
    let mut groups: BTreeMap<&str, BTreeMap<&str, (f64, f64)>> = BTreeMap::new();
    for osd in df.nodes.iter().filter(|it| osds.contains(&it.id) && it.kb > 0.0) {
        let group = if has_spare || room.domain == "osd" { "" } else { tree.bucket_of(osd.id, room.domain)? };
        let (size, used) = groups.entry(group).or_default().entry(tree.host_of(osd.id)?).or_default();
        (*size, *used) = (*size + osd.kb, *used + osd.kb_used);
    }
    let hosts: usize = groups.values().map(BTreeMap::len).sum();
    let shares_host = room.domain == "osd" && hosts < osds.len();
    let cannot_recover = groups.values().any(|it| it.len() == 1);
    if hosts > 0 && (pool.size < 2 || shares_host || (cannot_recover && room.copies <= pool.min_size)) {
        return Some(HostLoss::Stops);
    }
    let losses = groups.values().filter(|it| it.len() > 1).filter_map(|hosts| {
        let (size, used) = hosts.values().fold((0.0, 0.0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
        let (host, (lost, _)) = hosts.iter().max_by(|one, other| one.1.0.total_cmp(&other.1.0))?;
        Some((*host, used / size, used / (size - lost)))
    });
    let worst = losses.max_by(|one, other| one.2.total_cmp(&other.2));
    worst
        .map(|(host, before, after)| HostLoss::Recovers { host, before, after })
        .or(cannot_recover.then_some(HostLoss::StaysDegraded))
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;

    #[test]
    fn it_depends_on_the_hosts_that_are_left() {
        let steps = json!([{"op": "take", "item_name": "default"}, {"op": "chooseleaf_firstn", "type": "host"}, {"op": "emit"}]);
        let rules = [from_value(json!({"steps": steps})).unwrap()];
        for (count, expected) in [
            (2, HostLoss::Stops),
            (3, HostLoss::StaysDegraded),
            (4, HostLoss::Recovers { host: "h3", before: 0.6, after: 0.8 }),
        ] {
            let root = json!({"id": -99, "name": "default", "type": "root", "children": Vec::from_iter(-count..0)});
            let nodes = (0..count).flat_map(|id| {
                [
                    json!({"id": -1 - id, "name": format!("h{id}"), "type": "host", "children": [id]}),
                    json!({"id": id, "type": "osd", "reweight": 1, "crush_weight": 1, "kb": 100, "kb_used": 60}),
                ]
            });
            let all = json!({"nodes": Vec::from_iter(nodes.chain([root]))});
            let (tree, df) = (from_value(all.clone()).unwrap(), from_value(all).unwrap());
            assert_eq!(
                host_loss(&from_value(json!({"size": 3, "min_size": 2})).unwrap(), &rules, &tree, &df),
                Some(expected)
            );
        }
    }
}
