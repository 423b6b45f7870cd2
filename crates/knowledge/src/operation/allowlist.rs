//! The values that the actions on Ceph may set.

use std::ops::RangeInclusive;

use super::CephChange;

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
/// Name prefixes of the Ceph options that guard no data, key or address, and that daemons apply without a restart.
pub(crate) const OPTIONS: &[&str] = &[
    "debug_",
    "mds_beacon_grace",
    "mds_cache_",
    "mds_heartbeat_grace",
    "mds_max_snaps_per_dir",
    "mgr/balancer/",
    "mgr/volumes/",
    "mon_max_pg_per_osd",
    "mon_data_avail_warn",
    "mon_clock_drift_allowed",
    "osd_deep_scrub_interval",
    "osd_heartbeat_grace",
    "osd_max_backfills",
    "osd_max_pg_per_osd_hard_ratio",
    "osd_max_scrubs",
    "osd_max_pg_log_entries",
    "osd_min_pg_log_entries",
    "osd_mclock_",
    "osd_memory_target",
    "osd_recovery_",
    "osd_scrub_",
    "osd_snap_trim_sleep",
    "target_max_misplaced_ratio",
];
/// It may be disallowed. CEPH014 offers that only while no client needs it.
const INSECURE_RECLAIM: &str = "auth_allow_insecure_global_id_reclaim";

pub fn is_allowed_in_ceph(change: &CephChange) -> bool {
    match change {
        CephChange::Flag { flag, .. } => flag.split(',').all(|flag| FLAGS.contains(&flag)),
        CephChange::Ratio { value, .. } => value.parse().is_ok_and(|value| RATIOS.contains(&value)),
        CephChange::Pool { field, value, .. } => match field.as_str() {
            "size" | "min_size" => value.parse::<u32>().is_ok_and(|replicas| replicas >= 2),
            field => field == "pg_autoscale_mode",
        },
        CephChange::Quota { field, .. } => field == "max_bytes" || field == "max_objects",
        CephChange::Config { name, value, .. } if name == INSECURE_RECLAIM => value.as_deref() == Some("false"),
        CephChange::Config { name, .. } => is_listed_option(name),
        CephChange::MarkIn(osd) => osd.parse::<u32>().is_ok(),
        CephChange::Caps { entity, .. } => entity.starts_with("client.csi-"),
        CephChange::Application { .. }
        | CephChange::CreateSubvolumeGroup { .. }
        | CephChange::Joinable(_)
        | CephChange::Unblock { .. }
        | CephChange::ArchiveCrash(_)
        | CephChange::FailMgr => true,
    }
}

pub fn is_listed_option(name: &str) -> bool {
    OPTIONS.iter().any(|prefix| name.starts_with(prefix))
        && !name.starts_with("osd_scrub_auto_repair")
        && !name.starts_with("mgr/volumes/pause_")
}
