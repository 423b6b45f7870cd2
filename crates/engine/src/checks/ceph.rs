//! Data and services.

pub mod bucket_claim_pending;
pub mod bucket_claimed_twice;
pub mod bucket_quota_reached;
pub mod dashboard_port;
pub mod endpoint_unreachable;
pub mod gateway_down;
pub mod health_code;
pub mod insecure_auth;
pub mod latent_risk;
pub mod mds_down;
pub mod mgr_down;
pub mod mgr_module_error;
pub mod mirroring_unhealthy;
pub mod object_user_denied;
pub mod pg_count;
pub mod pgs_damaged;
pub mod pgs_degraded;
pub mod pgs_unavailable;
pub mod pool_application_missing;
pub mod pool_full;
pub mod pool_unplaceable;
pub mod recent_crash;
pub mod rgw_certificate_invalid;
pub mod rgw_down;
pub mod warning_muted;

use std::collections::BTreeMap;

use self::mds_down::mds_trouble;
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::ceph::health::{quoted_codes, worst};
use crate::cluster::ceph::is_new;
use crate::cluster::ceph::slow_ops::is_slow_ops_code;
use crate::cluster::names::list;
use crate::facts::{CephCommand, Cluster, Fact, Facts, Gap, Settled, Unknown, Why};
use crate::objects::ceph::{HealthCheck, Pool, Status};
use crate::say;

/// The check that reports this health code; none if it is CEPH001's. Only checks that exist may own a code, or
/// it would be lost.
pub fn owner(code: &str) -> Option<&'static str> {
    Some(match code {
        "MON_DOWN" => "MON002",
        "MON_CLOCK_SKEW" => "NODE004",
        "MON_DISK_LOW" | "MON_DISK_CRIT" | "MON_DISK_BIG" => "MON009",
        "MON_NETSPLIT" => "MON014",
        "MGR_DOWN" => "CEPH009",
        "DAEMON_OLD_VERSION" => "IMG001",
        "OSD_SLOW_PING_TIME_FRONT" | "OSD_SLOW_PING_TIME_BACK" => "OSD009",
        "OSD_FULL" | "OSD_BACKFILLFULL" | "OSD_NEARFULL" => "OSD008",
        "OSDMAP_FLAGS" | "OSD_FLAGS" => "OSD011",
        "OSD_ORPHAN" => "OSD013",
        "PG_AVAILABILITY" => "CEPH003",
        "PG_DEGRADED" => "CEPH004",
        "POOL_APP_NOT_ENABLED" => "CEPH002",
        "PG_DAMAGED" | "OSD_SCRUB_ERRORS" | "OBJECT_UNFOUND" => "CEPH005",
        "TOO_FEW_OSDS" => "CEPH006",
        "POOL_FULL" | "POOL_NEAR_FULL" | "POOL_NEARFULL" | "POOL_BACKFILLFULL" => "CEPH007",
        "MGR_MODULE_ERROR" | "MGR_MODULE_DEPENDENCY" => "CEPH010",
        "RECENT_CRASH" | "RECENT_MGR_MODULE_CRASH" => "CEPH013",
        code if pg_count::is_owned(code) => "CEPH008",
        code if insecure_auth::is_owned(code) => "CEPH014",
        gateway_down::CODE => "CEPH017",
        code if mds_trouble::CODES.contains(&code) => "CEPH011",
        code if is_slow_ops_code(code) => "OSD010",
        code if is_osd_down(code) => "OSD007",
        _ => return None,
    })
}

/// OSD_DOWN, and OSD_HOST_DOWN and its like for each CRUSH type.
fn is_osd_down(code: &str) -> bool {
    let kind = code.strip_prefix("OSD").and_then(|rest| rest.strip_suffix("_DOWN"));
    kind.is_some_and(|kind| kind.is_empty() || kind.strip_prefix('_').is_some_and(|kind| !kind.contains('_')))
}

/// A finding about the whole cluster that quotes these codes.
fn of_codes(
    cluster: &Cluster,
    severity: Severity,
    codes: &[(&str, &HealthCheck)],
    summary: Text,
    remedy: Remedy,
) -> Finding {
    Finding::new(worst(codes, severity), ObjectRef::cluster(cluster), summary, remedy).evidence(quoted_codes(codes))
}

/// `2.1f` of `pg 2.1f is active+clean+inconsistent, acting [0,5,4]`
fn pg_of(detail: &str) -> Option<&str> {
    let id = detail.strip_prefix("pg ")?.split_whitespace().next()?;
    id.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'.').then_some(id)
}

/// How many placement groups are in each state.
fn pg_states(status: &Status) -> Evidence {
    let states = status.pgmap.pgs_by_state.iter().map(|state| format!("{} {}", state.count, state.state_name));
    Evidence::ceph("status", list(states))
}

/// Whether the cluster is still being created. One of unknown age does not count as new.
fn is_being_made(facts: &Facts<'_>) -> Result<bool, Gap> {
    Ok(facts.ceph_cluster().settled()?.is_ok_and(|cluster| is_new(cluster, facts.now())))
}

/// The pools whose placement groups these details name (`pg 2.1f is stuck …`), and how many of each.
pub fn pools_of<'d, 'p>(details: impl Iterator<Item = &'d str>, pools: &'p [Pool]) -> BTreeMap<&'p str, u32> {
    let mut counts = BTreeMap::new();
    for detail in details {
        let id = detail.strip_prefix("pg ").and_then(|rest| rest.split('.').next()?.parse::<i64>().ok());
        if let Some(pool) = id.and_then(|id| pools.iter().find(|pool| pool.pool == id)) {
            *counts.entry(pool.pool_name.as_str()).or_default() += 1;
        }
    }
    counts
}

/// `replicapool, kube`
fn pool_names(pools: &BTreeMap<&str, u32>) -> Text {
    if pools.is_empty() {
        return say!("pools that Ceph does not name");
    }
    say!("{}", list(pools.keys()))
}

fn places(pools: &BTreeMap<&str, u32>) -> Vec<Place> {
    pools.keys().map(|name| Place::Pool((*name).to_owned())).collect()
}

/// Without an active mgr the states of placement groups are those it sent last: old, however green. Those that the mgr has
/// not heard of are `unknown`, and Ceph stays HEALTH_OK about them for a minute or more.
fn old_pg_states(facts: &Facts<'_>, status: &Status) -> Result<Option<Unknown>, Gap> {
    let why = if !status.mgrmap.available {
        "no mgr is active, so the states of placement groups are old"
    } else if status.pgmap.pgs_by_state.iter().any(|it| it.state_name == "unknown") {
        "the OSDs have not reported the state of some placement groups"
    } else {
        return Ok(None);
    };
    let fact = Fact::Ceph { ns: facts.cluster()?.ns.clone(), command: CephCommand::Status };
    Ok(Some(Unknown { fact, why: Why::Unreachable(why.into()) }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks;
    use crate::cluster::ceph::health::{acting, daemons};

    #[test]
    fn owners_exist() {
        let codes = [
            "MON_DOWN",
            "MON_CLOCK_SKEW",
            "MON_DISK_CRIT",
            "MON_NETSPLIT",
            "MGR_DOWN",
            "DAEMON_OLD_VERSION",
            "OSD_SLOW_PING_TIME_FRONT",
            "OSDMAP_FLAGS",
            "OSD_FLAGS",
            "OSD_FULL",
            "OSD_ORPHAN",
            "SLOW_OPS",
            "BLUESTORE_SLOW_OP_ALERT",
            "PG_AVAILABILITY",
            "PG_DEGRADED",
            "POOL_APP_NOT_ENABLED",
            "PG_DAMAGED",
            "TOO_FEW_OSDS",
            "POOL_FULL",
            "TOO_MANY_PGS",
            "MGR_MODULE_ERROR",
            "RECENT_CRASH",
            "AUTH_INSECURE_SERVICE_TICKETS",
            "NVMEOF_GATEWAY_DOWN",
            "MDS_ALL_DOWN",
            "OSD_DOWN",
            "OSD_HOST_DOWN",
            "OSD_RACK_DOWN",
        ];
        for code in codes {
            let owner = owner(code);
            assert!(checks::ALL.iter().any(|check| Some(check.code) == owner), "{code} is owned by {owner:?}");
        }
    }

    #[test]
    fn what_nobody_owns_is_left_to_the_general_check() {
        for code in [
            "MON_MSGR2_NOT_ENABLED",
            "OSD_OUT_OF_ORDER_FULL",
            "OSD_NO_DOWN_OUT_INTERVAL",
            "AUTH_INSECURE_SOMETHING_NEW",
            "NEW_CODE",
        ] {
            assert_eq!(owner(code), None, "{code}");
        }
    }

    #[test]
    fn groups_are_named_as_a_command_takes_them() {
        let detail = "pg 1.1d is active+clean+inconsistent, acting [0,5,4], 2 unfound";
        assert_eq!((pg_of(detail), acting(detail).collect()), (Some("1.1d"), vec![0, 5, 4]));
        assert_eq!([pg_of("pg 1;reboot is active"), pg_of("2 scrub errors")], [None; 2]);
    }

    #[test]
    fn texts_name_daemons() {
        let found: Vec<_> = daemons("12 slow ops, daemons [osd.2,osd.3] have slow ops; see mon.a, osd.").collect();
        assert_eq!(found, [("osd", "2"), ("osd", "3"), ("mon", "a")]);
    }
}
