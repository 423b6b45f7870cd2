//! The margin on random maps, against trying every loss.

use std::collections::BTreeSet;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use serde_json::{Value, from_value, json};

use super::margin::of_pgs;
use super::placement::{Bucket, Placement};
use crate::objects::ceph::{CrushRule, OsdTree, Pg, Pool, Status};

/// Three zones of two hosts with two OSDs each.
const OSDS: i64 = 12;
const KINDS: [(&str, i64); 3] = [("osd", 1), ("host", 2), ("zone", 4)];
const ZONE_TYPE: i64 = 9;

fn tree(down: &BTreeSet<i64>) -> OsdTree {
    let status = |id| if down.contains(&id) { "down" } else { "up" };
    let osds = (0..OSDS).map(|id| json!({"id": id, "type": "osd", "status": status(id), "reweight": 1}));
    let hosts = (0..6).map(|n| json!({"id": -10 - n, "name": format!("host{n}"), "type": "host", "type_id": 1, "children": [2 * n, 2 * n + 1]}));
    let zones = (0..3).map(|n| json!({"id": -2 - n, "name": format!("zone{n}"), "type": "zone", "type_id": ZONE_TYPE, "children": [-10 - 2 * n, -11 - 2 * n]}));
    let root = json!({"id": -1, "name": "default", "type": "root", "type_id": 11, "children": [-2, -3, -4]});
    from_value(json!({"nodes": Vec::from_iter(osds.chain(hosts).chain(zones).chain([root]))})).unwrap()
}

fn status(state: &str) -> Status {
    from_value(json!({"mgrmap": {"available": true}, "pgmap": {"pgs_by_state": [{"state_name": state, "count": 1}]}}))
        .unwrap()
}

fn pool(size: usize, min_size: usize, zones: usize) -> [Pool; 1] {
    let stretch =
        Pool { peering_crush_bucket_count: zones, peering_crush_bucket_barrier: ZONE_TYPE, ..Pool::default() };
    [Pool { pool: 1, size, min_size, ..stretch }]
}

fn rule(chooses: &[(&str, usize)]) -> [CrushRule; 1] {
    let chooses = chooses.iter().map(|(kind, num)| json!({"op": "chooseleaf_firstn", "type": kind, "num": num}));
    let steps =
        [json!({"op": "take", "item_name": "default"})].into_iter().chain(chooses).chain([json!({"op": "emit"})]);
    [from_value(json!({"steps": Value::from_iter(steps)})).unwrap()]
}

/// As Ceph decides it when it peers.
fn serves(acting: &BTreeSet<i64>, pool: &Pool, is_gone: impl Fn(i64) -> bool) -> bool {
    let left = Vec::from_iter(acting.iter().filter(|it| !is_gone(**it)));
    left.len() >= pool.min_size
        && BTreeSet::from_iter(left.iter().map(|it| *it / 4)).len() >= pool.peering_crush_bucket_count
}

/// The most domains of `width` OSDs that may always fail, and those that stop a PG alone.
fn by_trial(pgs: &[BTreeSet<i64>], pool: &Pool, down: &BTreeSet<i64>, width: i64) -> Option<(usize, BTreeSet<i64>)> {
    let serving = Vec::from_iter(pgs.iter().filter(|it| serves(it, pool, |osd| down.contains(&osd))));
    let stops = |lost: &u32| {
        serving.iter().any(|it| !serves(it, pool, |osd| down.contains(&osd) || lost >> (osd / width) & 1 == 1))
    };
    let fewest = (0..1u32 << (OSDS / width)).filter(stops).map(u32::count_ones).min()?;
    Some((fewest as usize - 1, (0..OSDS / width).filter(|it| stops(&(1 << it))).collect()))
}

fn number(bucket: &Bucket<'_>) -> i64 {
    bucket.to_string().trim_start_matches(|it: char| !it.is_ascii_digit()).parse().unwrap()
}

proptest! {
    #![proptest_config(Config { cases: 96, rng_seed: RngSeed::Fixed(121), failure_persistence: None, ..Config::default() })]

    #[test]
    fn listed_pgs_give_the_exact_margin(
        pgs in vec(proptest::collection::btree_set(0..OSDS, 2..=6), 1..4),
        down in proptest::collection::btree_set(0..OSDS, 0..3),
        (min_size, zones) in (1..4usize, prop_oneof![Just(0), Just(2)]),
    ) {
        let (tree, pools) = (tree(&down), pool(6, min_size, zones));
        let listed = Vec::from_iter(pgs.iter().map(|it| Pg { pgid: "1.0".into(), state: "active".into(), acting: it.iter().copied().collect(), ..Pg::default() }));
        let placement = Placement::new(&status("active+undersized"), &tree, &pools, &[], Some(&listed));
        for (kind, width) in KINDS {
            let computed = of_pgs(&placement, kind, false).map(|it| (it.can_lose, it.critical.keys().map(number).collect()));
            prop_assert_eq!(computed, by_trial(&pgs, &pools[0], &down, width), "{}", kind);
        }
    }

    #[test]
    fn a_rule_never_promises_more_than_its_pgs_have(
        picks in vec(vec(0..4i64, 6), 1..4),
        down in proptest::collection::btree_set(0..OSDS, 0..3),
        (shape, min_size) in (0..4usize, 1..4usize),
    ) {
        let (chooses, size, zones): (&[(&str, usize)], usize, usize) = [
            (&[("zone", 0)][..], 3, 0),
            (&[("host", 0)], 4, 0),
            (&[("zone", 0), ("host", 2)], 6, 0),
            (&[("zone", 0), ("host", 2)], 6, 2),
        ][shape];
        let acting = |pick: &Vec<i64>| BTreeSet::from_iter((0..size as i64).zip(pick).map(|(at, it)| match size {
            3 => 4 * at + it,
            _ => 2 * ((at + pick[5]) % 6) + it % 2,
        }));
        let (tree, pools, rules) = (tree(&down), pool(size, min_size, zones), rule(chooses));
        let placement = Placement::new(&status("active+undersized"), &tree, &pools, &rules, None);
        for (kind, width) in KINDS {
            let Some(promised) = of_pgs(&placement, kind, false) else { continue };
            let (can_lose, critical) = by_trial(&Vec::from_iter(picks.iter().map(acting)), &pools[0], &down, width).unwrap();
            prop_assert!(promised.can_lose <= can_lose, "{}", kind);
            prop_assert!(critical.is_subset(&promised.critical.keys().map(number).collect()), "{}", kind);
        }
    }
}

#[test]
fn clean_pools_tolerate_what_their_rule_says() {
    let tree = tree(&BTreeSet::new());
    // Replicated by host and by zone, 4+2 by host, and replicated by OSD.
    for (chooses, (size, min_size, zones), expected) in [
        (&[("host", 0)][..], (3, 2, 0), [1, 1, 0]),
        (&[("zone", 0)], (3, 2, 0), [1, 1, 1]),
        (&[("host", 0)], (6, 5, 0), [1, 1, 0]),
        (&[("osd", 0)], (3, 2, 0), [1, 0, 0]),
    ] {
        let (pools, rules) = (pool(size, min_size, zones), rule(chooses));
        let placement = Placement::new(&status("active+clean"), &tree, &pools, &rules, None);
        assert_eq!(KINDS.map(|(kind, _)| of_pgs(&placement, kind, false).unwrap().can_lose), expected, "{chooses:?}");
    }
}

#[test]
fn a_stretch_cluster_survives_a_zone_but_not_both_replicas_in_it() {
    let (tree, pools) = (tree(&BTreeSet::new()), pool(4, 2, 2));
    let pgs = [Pg { pgid: "1.0".into(), state: "active+clean".into(), acting: vec![0, 2, 4, 6], ..Pg::default() }];
    let placement = Placement::new(&status("active+clean"), &tree, &pools, &[], Some(&pgs));
    let can_lose = |kind, may_degrade| of_pgs(&placement, kind, may_degrade).unwrap().can_lose;
    assert_eq!([can_lose("zone", true), can_lose("zone", false), can_lose("host", true)], [1, 0, 1]);
}

#[test]
fn a_missing_shard_and_a_recovering_replica_do_not_count() {
    let (tree, pools) = (tree(&BTreeSet::new()), pool(3, 2, 0));
    for (state, acting) in
        [("active+undersized+degraded", vec![0, i64::from(i32::MAX), 4]), ("active+recovering+degraded", vec![0, 2, 4])]
    {
        let pgs = [Pg { pgid: "1.0".into(), state: state.into(), acting, ..Pg::default() }];
        let placement = Placement::new(&status(state), &tree, &pools, &[], Some(&pgs));
        assert_eq!(
            (placement.worst().unwrap().count, of_pgs(&placement, "host", false).unwrap().can_lose),
            (2, 0),
            "{state}"
        );
    }
}
