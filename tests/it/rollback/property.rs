//! Known settings are changed in both directions before a fault. The tables here say which value is the weaker one, without the
//! program's own list.

use proptest::prelude::*;
use proptest::sample::subsequence;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use rookdoctor::facts::archive::Tree;
use serde_json::{Value, json};

use super::{Advice, HEALTHY, crashing_osd, with_history, with_patch};
use crate::fixes::{after, tree};
use crate::support;

/// A kind, a name, a field, and its values from the weakest to the safest.
type Setting = (&'static str, &'static str, &'static str, &'static [&'static str]);

const SETTINGS: &[Setting] = &[
    ("pool", "replicapool", "size", &["1", "2", "3"]),
    ("pool", "replicapool", "min_size", &["1", "2"]),
    ("map", "", "pauserd", &["true", "false"]),
    ("map", "", "norecover", &["true", "false"]),
    ("map", "", "full_ratio", &["0.99", "0.97", "0.95"]),
    ("osd", "osd.5", "crush_weight", &["0", "0.9769"]),
    ("config", "global", "auth_cluster_required", &["none", "cephx"]),
    ("config", "global", "auth_client_required", &["none", "cephx"]),
    ("config", "global", "cephx_sign_messages", &["false", "true"]),
    ("config", "global", "ms_cluster_mode", &["crc", "secure"]),
    ("config", "global", "osd_pool_default_size", &["1", "2", "3", "4"]),
    ("config", "mon", "auth_allow_insecure_global_id_reclaim", &["true", "false"]),
    ("config", "mon", "mon_allow_pool_delete", &["true", "false"]),
    ("spec", "", "mon.count", &["1", "3", "5"]),
    ("spec", "", "mgr.count", &["1", "2"]),
    ("spec", "", "mon.allowMultiplePerNode", &["true", "false"]),
    ("spec", "", "upgradeOSDRequiresHealthyPGs", &["false", "true"]),
    ("spec", "", "dashboard.ssl", &["false", "true"]),
    ("spec", "", "network.connections.encryption.enabled", &["false", "true"]),
    ("spec", "", "disruptionManagement.managePodBudgets", &["false", "true"]),
    ("spec", "", "cephConfig.global.ms_service_mode", &["crc", "secure"]),
];

fn value(text: &str) -> Value {
    serde_json::from_str(text).unwrap_or_else(|_| text.into())
}

/// A cluster whose fault began `delay` seconds after the change.
fn changed((kind, name, field, _): Setting, [old, new]: [&str; 2], delay: i64, is_inactive: bool) -> Tree {
    let (code, state) = match is_inactive {
        true => ("PG_AVAILABILITY", "undersized+degraded+peered"),
        false => ("PG_DEGRADED", "active+undersized+degraded+remapped+backfilling"),
    };
    let pgs = json!([
        {"answer": {"to": "osd pool ls detail", "set": {format!("/1/{field}"): value(new)}}},
        {"answer": {"to": "status", "set": {"/pgmap/pgs_by_state": [{"state_name": state, "count": 32}]}}},
        {"health": {"warn": {code: ["32 pgs", format!("pg 2.8 is stuck undersized for 2m, current state {state}, last acting [0]")]}}},
    ]);
    let error = format!("debug -1 osd.5 error: {field} is not met\n");
    let log = json!([{"log": {"pod": "rook-ceph-osd-5-dx55gg29t6-ltrtg", "container": "osd", "ends": error}}]);
    match kind {
        "spec" => {
            let mons = if field == "mon.count" { value(new) } else { 3.into() };
            let tree = after(crashing_osd(), json!([{"answer": {"to": "status", "set": {"/monmap/num_mons": mons}}}]));
            with_patch(tree, 300 + delay, field, &value(old), &value(new))
        }
        "pool" => with_history(after(tree(HEALTHY), pgs), 120 + delay, &[[kind, name, field, old, new]]),
        "map" if new == "true" => {
            let flag = json!([{"health": {"warn": {"OSDMAP_FLAGS": [format!("{field} flag(s) set")]}}}]);
            with_history(after(crashing_osd(), flag), 300 + delay, &[[kind, name, field, old, new]])
        }
        _ => with_history(after(crashing_osd(), log), 300 + delay, &[[kind, name, field, old, new]]),
    }
}

/// The part of a command that sets this value.
fn command((kind, name, field, _): Setting, to: &str) -> String {
    match (kind, to) {
        ("spec", _) => format!("\"{}\":{}", field.rsplit('.').next().unwrap(), value(to)),
        ("map", "true") => format!("osd set {}", field.trim_end_matches("rd")),
        ("map", "false") => format!("osd unset {}", field.trim_end_matches("rd")),
        ("map", _) => format!("ratio {to}"),
        ("osd", _) => format!("reweight {name} {to} "),
        _ => format!(" {field} {to}"),
    }
}

#[test]
fn only_a_change_that_weakened_a_setting_is_rolled_back() {
    let seed = support::sample() as u64;
    let mut runner = TestRunner::new(Config { rng_seed: RngSeed::Fixed(seed), ..Config::default() });
    let rounds = if support::IS_NIGHTLY { 10 } else { 1 };
    let cases = SETTINGS.repeat(rounds).into_iter().map(|setting| {
        (setting, (subsequence(setting.3, 2), 1..120_i64, any::<bool>()).new_tree(&mut runner).unwrap().current())
    });
    let wrong = support::in_parallel(&Vec::from_iter(cases), |(setting, (values, delay, is_inactive))| {
        let (weak, safe) = (values[0], values[1]);
        let [hardened, weakened] =
            [[weak, safe], [safe, weak]].map(|it| Advice::of(changed(*setting, it, *delay, *is_inactive)));
        let below =
            |value: &'static str| setting.3.iter().take_while(move |it| **it != value).map(|it| command(*setting, it));
        let is_right = hardened.text.contains(&format!("{weak} → {safe}"))
            && weakened.offers(&command(*setting, safe))
            && !below(safe).any(|it| hardened.offers(&it))
            && !below(weak).any(|it| weakened.pastes(&it));
        (!is_right).then(|| format!("{setting:?} {values:?} after {delay} s: {hardened:#?} {weakened:#?}\n"))
    });
    let wrong: String = wrong.into_iter().flatten().collect();
    assert!(wrong.is_empty(), "seed {seed}: {wrong}");
}
