//! Ceph's vital signs: the first things a Ceph admin checks. They come from data the diagnosis reads anyway and need no
//! extra requests.

use jiff::Timestamp;
use schemars::JsonSchema;
use serde::Serialize;

use crate::facts::{Facts, Gap};
use crate::objects::ceph::Status;
use crate::objects::rook::CephCluster;

/// Each sign is null where it is not known.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Vitals {
    /// The source; null if there is none.
    pub from: Option<Witness>,
    /// When it was so.
    #[schemars(with = "Option<String>")]
    pub at: Option<Timestamp>,
    /// Ceph was queried in this run and did not respond.
    pub silent: bool,
    /// `HEALTH_OK`, `HEALTH_WARN`, `HEALTH_ERR`
    pub health: Option<String>,
    /// Monitors in quorum.
    pub mons: Option<Share>,
    /// OSDs that are up.
    pub osds: Option<Share>,
    /// Ceph's flag `noout` is set for the whole cluster: someone works on it.
    pub maintenance: Option<bool>,
    /// Of the raw space.
    pub used_percent: Option<u8>,
    /// Of the placement groups; more than none is 1 at least.
    pub unclean_pgs_percent: Option<u8>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
pub enum Witness {
    /// `ceph status`
    #[serde(rename = "ceph")]
    Ceph,
    /// The status of the CephCluster: what the operator saw last.
    #[serde(rename = "CephCluster")]
    Operator,
}

/// So many of so many.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Share {
    pub count: u32,
    pub of: u32,
}

/// Vitals from Ceph, or else as the operator last saw them.
pub fn vitals(facts: &Facts<'_>, object: Option<&CephCluster>) -> Vitals {
    match facts.ceph_status() {
        Ok(status) => {
            // `health detail` is read at another moment.
            let is_raised = |code| facts.ceph_health().is_ok_and(|it| it.checks.contains_key(code));
            let has_bad_pgs = ["PG_AVAILABILITY", "PG_DAMAGED", "PG_DEGRADED"].into_iter().any(is_raised);
            let vitals = of_ceph(status, facts.now());
            Vitals { unclean_pgs_percent: vitals.unclean_pgs_percent.filter(|it| *it > 0 || !has_bad_pgs), ..vitals }
        }
        Err(gap) => {
            let silent = matches!(gap, Gap::Unknown(unknown) if unknown.why.word() == "timeout");
            let seen = object.map(of_operator).filter(|seen| seen.from.is_some());
            // A paste may have the health and no status.
            let pasted = || {
                let health = facts.ceph_health().ok()?.status.clone();
                Some(Vitals { from: Some(Witness::Ceph), health: Some(health), ..Vitals::default() })
            };
            Vitals { silent, ..seen.or_else(pasted).unwrap_or_default() }
        }
    }
}

fn of_ceph(status: &Status, now: Timestamp) -> Vitals {
    let pgs = &status.pgmap.pgs_by_state;
    let unclean = pgs.iter().filter(|pgs| !pgs.is_clean());
    let count = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
    Vitals {
        from: Some(Witness::Ceph),
        // A truncated bundle has no capture time.
        at: Some(now).filter(|at| *at != Timestamp::UNIX_EPOCH),
        silent: false,
        health: Some(status.health.status.clone()),
        mons: share(count(status.quorum_names.len()), count(status.monmap.num_mons)),
        maintenance: Some(status.health.checks.get("OSDMAP_FLAGS").is_some_and(|it| has_noout(&it.summary.message))),
        osds: share(status.osdmap.num_up_osds, status.osdmap.num_osds),
        used_percent: percent(status.pgmap.bytes_used, status.pgmap.bytes_total),
        unclean_pgs_percent: percent_of_some(
            unclean.map(|pgs| u64::from(pgs.count)).sum(),
            pgs.iter().map(|pgs| u64::from(pgs.count)).sum(),
        ),
    }
}

fn of_operator(cluster: &CephCluster) -> Vitals {
    let seen = &cluster.status.ceph;
    if seen.health.is_empty() {
        return Vitals::default();
    }
    Vitals {
        from: Some(Witness::Operator),
        at: seen.last_checked.parse().ok(),
        health: Some(seen.health.clone()),
        maintenance: Some(seen.details.get("OSDMAP_FLAGS").is_some_and(|it| has_noout(&it.message))),
        used_percent: percent(seen.capacity.bytes_used, seen.capacity.bytes_total),
        ..Vitals::default()
    }
}

/// `noout,norebalance flag(s) set`
fn has_noout(message: &str) -> bool {
    message.split([',', ' ']).any(|flag| flag == "noout")
}

/// None of none is not known: a new cluster has neither.
fn share(count: u32, of: u32) -> Option<Share> {
    (of > 0).then_some(Share { count, of })
}

fn percent(part: u64, whole: u64) -> Option<u8> {
    let hundredths = (u128::from(part) * 100).checked_div(u128::from(whole))?;
    Some(u8::try_from(hundredths).unwrap_or(100).min(100))
}

/// Rounded up: a few of very many are not none.
fn percent_of_some(part: u64, whole: u64) -> Option<u8> {
    Some(percent(part, whole)?.max(u8::from(part > 0)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ceph_is_read_as_an_admin_reads_it() {
        let status = serde_json::json!({
            "health": {"status": "HEALTH_WARN",
                "checks": {"OSDMAP_FLAGS": {"summary": {"message": "noout,noscrub flag(s) set"}}}},
            "quorum_names": ["a", "c"], "monmap": {"num_mons": 3},
            "osdmap": {"num_osds": 6, "num_up_osds": 4},
            "pgmap": {"bytes_used": 349, "bytes_total": 1000, "pgs_by_state": [
                {"state_name": "active+clean", "count": 9998},
                {"state_name": "active+clean+scrubbing+deep", "count": 1},
                {"state_name": "active+undersized+degraded", "count": 1},
            ]},
        });
        let seen = of_ceph(&serde_json::from_value(status).unwrap(), Timestamp::UNIX_EPOCH);
        assert_eq!(seen.health.as_deref(), Some("HEALTH_WARN"));
        assert_eq!((seen.mons, seen.osds, seen.maintenance), (share(2, 3), share(4, 6), Some(true)));
        assert_eq!((seen.used_percent, seen.unclean_pgs_percent), (Some(34), Some(1)));
    }

    #[test]
    fn what_the_operator_never_saw_is_not_known() {
        assert_eq!(of_operator(&CephCluster::default()), Vitals::default());
        let status = serde_json::json!({"status": {"ceph": {
            "health": "HEALTH_ERR", "lastChecked": "2025-06-30T10:42:00Z",
            "capacity": {"bytesUsed": 1, "bytesTotal": 2},
        }}});
        let seen = of_operator(&serde_json::from_value(status).unwrap());
        assert_eq!((seen.from, seen.used_percent, seen.osds), (Some(Witness::Operator), Some(50), None));
        assert_eq!(seen.maintenance, Some(false));
        assert!(seen.at.is_some());
    }
}
