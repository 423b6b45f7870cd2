//! Converts `ceph report` to the output of the commands that the checks read.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use serde_json::{Value, json};

use super::ceph::Answer;
use super::logs;
use crate::facts::CephCommand;
use crate::facts::printed::{list, text};

#[derive(Debug)]
pub(super) struct Report {
    pub answers: Vec<Answer>,
    pub at: Option<Timestamp>,
    /// Of the OSDs' pods, if Rook runs them.
    pub namespace: Option<String>,
}

pub(super) fn is_report(value: &Value) -> bool {
    value["health"]["status"].is_string() && value["osdmap"]["osds"].is_array() && value["monmap"]["mons"].is_array()
}

pub(super) fn read(mut report: Value) -> Report {
    let at = logs::stamp(&format!("{} ", text(&report, "/timestamp")));
    let namespace = report["osd_metadata"][0]["pod_namespace"].as_str().map(str::to_owned);
    for key in ["osdmap_first_committed", "osd_sum_by_class"] {
        report["osdmap"][key] = report[key].take();
    }
    let answers = [
        (CephCommand::Status, status(&report)),
        (CephCommand::QuorumStatus, quorum(&report)),
        (CephCommand::Versions, versions(&report)),
        (CephCommand::OsdTree, osd_tree(&report)),
        (CephCommand::OsdCrushRuleDump, Some(report["crushmap"]["rules"].clone())),
        (CephCommand::OsdPoolLsDetail, Some(report["osdmap"]["pools"].clone())),
        (CephCommand::HealthDetail, Some(report["health"].take())),
        (CephCommand::OsdDump, Some(report["osdmap"].take())),
        (CephCommand::OsdMetadata, Some(report["osd_metadata"].take())),
        (CephCommand::FsDump, Some(report["fsmap"].take())),
    ];
    let answers = answers.into_iter().filter_map(|(command, value)| {
        Some(Answer { command, value: value.filter(|it| !it.is_null())?, is_whole: true })
    });
    Report { answers: answers.collect(), at, namespace }
}

fn quorum(report: &Value) -> Option<Value> {
    let ranks = report["quorum"].as_array()?;
    let names = list(report, "/monmap/mons").iter().filter(|it| ranks.contains(&it["rank"])).map(|it| &it["name"]);
    Some(json!({"quorum": ranks, "quorum_names": Vec::from_iter(names), "monmap": report["monmap"]}))
}

fn status(report: &Value) -> Option<Value> {
    let (osds, sum) = (list(report, "/osdmap/osds"), &report["pool_sum"]["stat_sum"]);
    let count = |state: &str| osds.iter().filter(|it| it[state] == 1).count();
    let bytes = |key: &str| report["osd_sum"][key].as_u64()?.checked_mul(1024);
    let states =
        list(report, "/num_pg_by_state").iter().map(|it| json!({"state_name": it["state"], "count": it["num"]}));
    Some(json!({
        "fsid": report["monmap"]["fsid"],
        "health": report["health"],
        "quorum": report["quorum"],
        "quorum_names": quorum(report)?["quorum_names"],
        "monmap": {"num_mons": list(report, "/monmap/mons").len()},
        "osdmap": {"num_osds": osds.len(), "num_up_osds": count("up"), "num_in_osds": count("in")},
        // A report has no map of the mgrs.
        "mgrmap": {"available": report["health"]["checks"]["MGR_DOWN"].is_null()},
        "pgmap": {
            "pgs_by_state": Vec::from_iter(states),
            "bytes_used": bytes("kb_used"),
            "bytes_total": bytes("kb"),
            "degraded_objects": sum["num_objects_degraded"].as_u64(),
            "degraded_total": sum["num_object_copies"].as_u64(),
            "misplaced_objects": sum["num_objects_misplaced"].as_u64(),
            "misplaced_total": sum["num_object_copies"].as_u64(),
        },
    }))
}

fn by_id<'v>(items: &'v [Value], key: &str) -> BTreeMap<i64, &'v Value> {
    items.iter().filter_map(|it| Some((it[key].as_i64()?, it))).collect()
}

/// Of the OSDs that are up.
fn versions(report: &Value) -> Option<Value> {
    let (osds, mut counts) = (by_id(list(report, "/osdmap/osds"), "osd"), BTreeMap::<&str, u32>::new());
    for (id, metadata) in by_id(list(report, "/osd_metadata"), "id") {
        if osds.get(&id).is_some_and(|it| it["up"] == 1) {
            *counts.entry(metadata["ceph_version"].as_str()?).or_default() += 1;
        }
    }
    (!counts.is_empty()).then(|| json!({"osd": counts, "overall": counts}))
}

fn osd_tree(report: &Value) -> Option<Value> {
    /// CRUSH stores weights as 16.16 fixed-point numbers.
    const ONE: f64 = 65536.0;
    // `default~ssd` is the shadow of a bucket for one device class.
    let buckets = report["crushmap"]["buckets"].as_array()?.iter().filter(|it| !text(it, "/name").contains('~'));
    let (mut nodes, mut stray, mut items) = (Vec::new(), Vec::new(), BTreeMap::new());
    for bucket in buckets {
        let children = by_id(list(bucket, "/items"), "id");
        nodes.push(json!({"id": bucket["id"], "name": bucket["name"], "type": bucket["type_name"], "children": BTreeSet::from_iter(children.keys())}));
        items.extend(children);
    }
    let devices = by_id(list(report, "/crushmap/devices"), "id");
    for (id, osd) in by_id(list(report, "/osdmap/osds"), "osd") {
        let is_destroyed = list(osd, "/state").iter().any(|it| it == "destroyed");
        let weight = items.get(&id).and_then(|it| it["weight"].as_f64());
        let node = json!({
            "id": id,
            "name": format!("osd.{id}"),
            "type": "osd",
            "status": if osd["up"].as_i64()? == 1 { "up" } else if is_destroyed { "destroyed" } else { "down" },
            "reweight": osd["weight"],
            "crush_weight": weight.map(|it| it / ONE),
            "device_class": devices.get(&id).map(|it| &it["class"]),
        });
        if weight.is_some() { nodes.push(node) } else { stray.push(node) }
    }
    Some(json!({"nodes": nodes, "stray": stray}))
}
