//! Whose clock is wrong: monitors against their leader, nodes against each other.

use std::collections::BTreeMap;

use jiff::Timestamp;

use crate::facts::tables::NodeRow;
use crate::objects::ceph::{Health, HealthCheck, TimeSkew, TimeSync};
use crate::objects::kube::Lease;

/// `mon_clock_drift_allowed`
const DRIFT: f64 = 0.05;
/// A Lease is renewed every ten seconds, and `now` was noted some seconds before it was read.
const FUTURE: f64 = 10.0;
/// A Ready node renews within 40 s; one whose Lease looks older has a slow clock.
const PAST: f64 = -60.0;

/// A monitor whose clock is wrong, judging by the others.
pub(crate) struct Wrong<'t> {
    pub mon: &'t str,
    pub skew: f64,
    pub latency: f64,
    /// The rows that prove it.
    pub proof: Vec<(&'t str, &'t TimeSkew)>,
    pub is_leader: bool,
}

/// The leader compares its clock with the others', so its own row is 0; if all others are off alike, it is wrong.
pub(crate) fn wrong_mons(sync: &TimeSync) -> Vec<Wrong<'_>> {
    let rows: Vec<(&str, &TimeSkew)> = sync.time_skew_status.iter().map(|(mon, row)| (mon.as_str(), row)).collect();
    let leader = rows.iter().find(|(_, row)| row.skew == 0.0 && row.latency == 0.0).map(|(mon, _)| *mon);
    let others: Vec<_> = rows.into_iter().filter(|(mon, _)| Some(*mon) != leader).collect();
    let skewed: Vec<_> = others.iter().copied().filter(|(_, row)| row.skew.abs() > DRIFT).collect();
    let Some((_, first)) = skewed.first() else { return Vec::new() };
    let alike = skewed.iter().all(|(_, row)| (row.skew - first.skew).abs() <= DRIFT.max(first.skew.abs() / 5.0));
    match leader {
        Some(mon) if others.len() > 1 && skewed.len() == others.len() && alike => {
            let latency = skewed.iter().map(|(_, row)| row.latency).fold(0.0, f64::max);
            vec![Wrong { mon, skew: -first.skew, latency, proof: skewed, is_leader: true }]
        }
        _ => {
            let wrong = skewed.into_iter().map(|(mon, row)| {
                let (skew, latency) = (row.skew, row.latency);
                Wrong { mon, skew, latency, proof: vec![(mon, row)], is_leader: false }
            });
            wrong.collect()
        }
    }
}

/// Ceph's own clock report: the code, and each monitor's detail with its unsigned skew.
pub(crate) fn raised(health: &Health) -> Option<&HealthCheck> {
    health.checks.get("MON_CLOCK_SKEW")
}

/// `mon.c clock skew 6.4012s > max 0.05s (latency 0.0009s)`
pub(crate) fn said_of(detail: &str) -> Option<(&str, f64)> {
    let (mon, rest) = detail.strip_prefix("mon.")?.split_once(" clock skew ")?;
    Some((mon, rest.split_once('s')?.0.parse().ok()?))
}

/// How far in the future each Ready node's Lease was renewed. If most are off, it is this run's clock that is
/// wrong, and nodes are compared with the middle one.
pub(crate) fn offsets(leases: &[Lease], nodes: &[NodeRow], now: Timestamp) -> BTreeMap<String, f64> {
    let ready = |name: &str| nodes.iter().any(|node| node.name == name && node.is_ready());
    let offset = |lease: &Lease| Some(lease.spec.renew_time?.duration_since(now).as_secs_f64());
    let leases: Vec<&Lease> = leases.iter().filter(|lease| ready(&lease.metadata.name)).collect();
    let mut all: BTreeMap<String, f64> =
        leases.iter().filter_map(|lease| Some((lease.metadata.name.clone(), offset(lease)?))).collect();
    let mut sorted: Vec<f64> = all.values().copied().collect();
    sorted.sort_by(f64::total_cmp);
    // With two nodes, either could be wrong.
    let Some(middle) = sorted.get(sorted.len() / 2).copied().filter(|_| sorted.len() > 2) else {
        return BTreeMap::new();
    };
    if is_off(middle) {
        all.values_mut().for_each(|offset| *offset -= middle);
    }
    for lease in leases.into_iter().filter(|lease| is_dated_right(lease)) {
        all.remove(&lease.metadata.name);
    }
    all
}

/// Whether the API server's time of the last renewal agrees with the node's. If that Lease is old, its kubelet has stopped.
fn is_dated_right(lease: &Lease) -> bool {
    let written = lease.metadata.written_by(&["f:spec", "f:renewTime"]).and_then(|it| it.time);
    let offset = lease.spec.renew_time.zip(written).map(|(own, server)| own.duration_since(server).as_secs_f64());
    offset.is_some_and(|offset| offset.abs() <= FUTURE)
}

/// Whether a Lease was renewed when no right clock would have.
pub(crate) fn is_off(offset: f64) -> bool {
    !(PAST..=FUTURE).contains(&offset)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sync(rows: &[(&str, f64, f64)]) -> TimeSync {
        let row = |skew: f64, latency: f64| TimeSkew { skew, latency, health: String::new() };
        TimeSync { time_skew_status: rows.iter().map(|(mon, s, l)| ((*mon).to_owned(), row(*s, *l))).collect() }
    }

    #[test]
    fn the_leader_is_wrong_when_all_others_differ_alike() {
        let wrong = |rows: &[(&str, f64, f64)]| -> Vec<String> {
            wrong_mons(&sync(rows)).iter().map(|wrong| format!("{} {:+.1}", wrong.mon, wrong.skew)).collect()
        };
        let leader = ("a", 0.0, 0.0);
        assert_eq!(wrong(&[leader, ("b", 0.0, 0.001), ("c", 1.5, 0.001)]), ["c +1.5"]);
        assert_eq!(wrong(&[leader, ("b", 1.5, 0.001), ("c", 1.49, 0.001)]), ["a -1.5"]);
        assert_eq!(wrong(&[leader, ("b", 1.5, 0.001), ("c", -0.4, 0.001)]), ["b +1.5", "c -0.4"]);
        assert_eq!(wrong(&[leader, ("b", 1.5, 0.001)]), ["b +1.5"]);
        assert!(wrong(&[leader, ("b", 0.04, 0.001), ("c", -0.05, 0.001)]).is_empty());
    }

    #[test]
    fn an_old_lease_is_a_wrong_clock_only_if_the_api_server_has_another_time() {
        let lease = |written: &str| -> Lease {
            let managed = serde_json::json!([{"time": written, "fieldsV1": {"f:spec": {"f:renewTime": {}}}}]);
            let spec = serde_json::json!({"renewTime": "2026-01-01T00:00:00Z"});
            serde_json::from_value(serde_json::json!({"metadata": {"managedFields": managed}, "spec": spec})).unwrap()
        };
        assert!(is_dated_right(&lease("2026-01-01T00:00:01Z")));
        assert!(!is_dated_right(&lease("2026-01-01T00:01:12Z")));
    }

    #[test]
    fn a_detail_tells_the_monitor_and_how_far_it_is_off() {
        let detail = "mon.c clock skew 6.4012s > max 0.05s (latency 0.0009s)";
        assert_eq!(said_of(detail), Some(("c", 6.4012)));
        assert_eq!(said_of("something new"), None);
    }
}
