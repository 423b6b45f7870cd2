//! The Ceph commands that `fix` can apply.

use std::ops::RangeInclusive;

/// Flags that people set for maintenance.
const FLAGS: &[&str] = &[
    "noout",
    "noin",
    "noup",
    "nodown",
    "pause",
    "nobackfill",
    "norebalance",
    "norecover",
    "noscrub",
    "nodeep-scrub",
    "nosnaptrim",
];
/// Above this an OSD can run out of space for its own metadata.
const RATIOS: RangeInclusive<f64> = 0.5..=0.97;
/// Parts of the names of options that guard data, keys or addresses.
const PROTECTED: &[&str] =
    &["allow", "auth", "network", "addr", "bluestore", "bluefs", "ms_", "size", "ignore", "key", "down_out"];

/// The one protected setting that may be set. CEPH014 offers it only while no client needs insecure reclaim.
const SECURE_RECLAIM: (&str, &str) = ("auth_allow_insecure_global_id_reclaim", "false");

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum CephChange {
    /// A flag of the cluster, or of one OSD or CRUSH node.
    Unset {
        flag: String,
        of: Option<String>,
    },
    /// `full`, `backfillfull` or `nearfull`.
    Ratio {
        name: String,
        value: String,
    },
    /// `size`, `min_size` or `pg_autoscale_mode`.
    Pool {
        pool: String,
        field: String,
        value: String,
    },
    /// `max_bytes` or `max_objects`.
    Quota {
        pool: String,
        field: String,
        value: String,
    },
    Application {
        pool: String,
        name: String,
    },
    /// Sets an option, or removes it.
    Config {
        section: String,
        name: String,
        value: Option<String>,
    },
    MarkIn(i64),
    CreateSubvolumeGroup {
        filesystem: String,
        name: String,
    },
    /// Makes a standby mgr active, or restarts the only one.
    FailMgr,
}

pub(super) fn parse(words: &[&str]) -> Option<CephChange> {
    if words.iter().any(|word| word.starts_with('-')) {
        return None;
    }
    let is_free = |name: &str| !PROTECTED.iter().any(|part| name.contains(part));
    Some(match *words {
        ["osd", "unset", flag] if FLAGS.contains(&flag) => CephChange::Unset { flag: flag.into(), of: None },
        ["osd", "unset-group", flag, of] if FLAGS.contains(&flag) => {
            CephChange::Unset { flag: flag.into(), of: Some(of.into()) }
        }
        ["osd", "in", osd] => CephChange::MarkIn(osd.trim_start_matches("osd.").parse().ok()?),
        ["osd", verb, value] if RATIOS.contains(&value.parse().unwrap_or(0.0)) => {
            CephChange::Ratio { name: verb.strip_prefix("set-")?.strip_suffix("-ratio")?.into(), value: value.into() }
        }
        ["osd", "pool", "set", pool, field @ ("size" | "min_size" | "pg_autoscale_mode"), value]
            if !["0", "1"].contains(&value) =>
        {
            CephChange::Pool { pool: pool.into(), field: field.into(), value: value.into() }
        }
        ["osd", "pool", "set-quota", pool, field @ ("max_bytes" | "max_objects"), value] => {
            CephChange::Quota { pool: pool.into(), field: field.into(), value: value.into() }
        }
        ["osd", "pool", "application", "enable", pool, name] => {
            CephChange::Application { pool: pool.into(), name: name.into() }
        }
        ["config", "set", section, name, value] if is_free(name) || (name, value) == SECURE_RECLAIM => {
            CephChange::Config { section: section.into(), name: name.into(), value: Some(value.into()) }
        }
        ["config", "rm", section, name] if is_free(name) => {
            CephChange::Config { section: section.into(), name: name.into(), value: None }
        }
        ["fs", "subvolumegroup", "create", filesystem, name] => {
            CephChange::CreateSubvolumeGroup { filesystem: filesystem.into(), name: name.into() }
        }
        ["mgr", "fail"] => CephChange::FailMgr,
        _ => return None,
    })
}
