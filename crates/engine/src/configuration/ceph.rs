//! The settings in Ceph's answers.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::Items;
use crate::changes::Subject;
use crate::facts::CephCommand::{self, ConfigDump, FsDump, OsdCrushRuleDump, OsdDump, OsdPoolLsDetail, OsdTree};
use crate::facts::query::SettingKind;

pub(super) const COMMANDS: [CephCommand; 6] = [ConfigDump, OsdPoolLsDetail, OsdTree, OsdCrushRuleDump, OsdDump, FsDump];

const OF_POOL: [&str; 11] = [
    "size",
    "min_size",
    "crush_rule",
    "pg_num_target",
    "pg_autoscale_mode",
    "erasure_code_profile",
    "quota_max_bytes",
    "quota_max_objects",
    "flags_names",
    "application_metadata",
    "options",
];
const OF_MAP: [&str; 7] = [
    "flags_set",
    "full_ratio",
    "backfillfull_ratio",
    "nearfull_ratio",
    "require_osd_release",
    "require_min_compat_client",
    "erasure_code_profiles",
];
const OF_FILESYSTEM: [&str; 6] =
    ["max_mds", "standby_count_wanted", "max_file_size", "session_timeout", "data_pools", "flags_state"];

/// `None` if the answer has another form.
pub(super) fn items(command: CephCommand, answer: &[u8]) -> Option<Items> {
    let answer: Value = serde_json::from_slice(answer).ok()?;
    let of_map = |value| Some(Items::from([(Subject::Setting(SettingKind::Map, String::new()), value)]));
    let named = |kind, item: &Value, name: &str, keys: &[&str]| {
        Some((Subject::Setting(kind, item[name].as_str()?.to_owned()), only(item, keys)))
    };
    match command {
        ConfigDump => options(answer.as_array()?),
        OsdTree => tree(answer["nodes"].as_array()?),
        OsdPoolLsDetail => {
            answer.as_array()?.iter().map(|it| named(SettingKind::Pool, it, "pool_name", &OF_POOL)).collect()
        }
        FsDump => {
            let maps = answer["filesystems"].as_array()?.iter().map(|it| &it["mdsmap"]);
            maps.map(|it| named(SettingKind::Filesystem, it, "fs_name", &OF_FILESYSTEM)).collect()
        }
        OsdCrushRuleDump => {
            let rules =
                answer.as_array()?.iter().map(|it| Some((it["rule_name"].as_str()?.to_owned(), only(it, &["steps"]))));
            of_map(json!({"crush": {"rules": rules.collect::<Option<Map<_, _>>>()?}}))
        }
        OsdDump => answer.get("osds").and(of_map(only(&answer, &OF_MAP))),
        _ => None,
    }
}

/// Ceph keeps ratios and weights in fixed point, so 0.95 comes back as 0.949999988.
fn only(item: &Value, keys: &[&str]) -> Value {
    let rounded =
        |it: &Value| it.as_f64().filter(|_| it.is_f64()).map_or(it.clone(), |it| json!((it * 1e4).round() / 1e4));
    keys.iter().filter_map(|key| Some((*key, rounded(item.get(key)?)))).collect()
}

fn options(all: &[Value]) -> Option<Items> {
    let mut sections = Items::new();
    for option in all {
        let section = format!("{}/{}", option["section"].as_str()?, option["mask"].as_str().unwrap_or_default());
        let section = Subject::Setting(SettingKind::Config, section.trim_end_matches('/').to_owned());
        sections.entry(section).or_default()[option["name"].as_str()?] = option["value"].clone();
    }
    Some(sections)
}

/// Each OSD and each bucket with its parent.
fn tree(nodes: &[Value]) -> Option<Items> {
    let mut parents = BTreeMap::new();
    for node in nodes {
        parents.extend(node["children"].as_array().into_iter().flatten().map(|id| (id.as_i64(), &node["name"])));
    }
    let (mut items, mut buckets) = (Items::new(), Value::Null);
    for node in nodes {
        let (name, parent) = (node["name"].as_str()?, json!(parents.get(&node["id"].as_i64())));
        if node["type"] == "osd" {
            let mut osd = only(node, &["crush_weight", "reweight", "primary_affinity", "device_class"]);
            osd["parent"] = parent;
            items.insert(Subject::Setting(SettingKind::Osd, name.to_owned()), osd);
        } else {
            buckets[name] = json!({"type": node["type"], "parent": parent});
        }
    }
    items.insert(Subject::Setting(SettingKind::Map, String::new()), json!({"crush": {"buckets": buckets}}));
    Some(items)
}
