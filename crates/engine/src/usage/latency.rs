//! The OSDs that are far slower than the peers of their device class, and why.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::check::Text;
use crate::cluster::names::grouped;
use crate::cluster::rook::daemons::pods_of_daemon;
use crate::facts::query::usage::OsdSample;
use crate::facts::{Facts, Gap, both};
use crate::objects::ceph::OsdTree;
use crate::reads::Reads;
use crate::say;

/// An outlier takes at least this long, and this many times as long as its peers.
const SLOW_MS: f64 = 100.0;
const TIMES_SLOWER: f64 = 10.0;
const TIMES_BUSIER: f64 = 3.0;
/// Any disk can do this many operations in a second.
const LIGHT_LOAD: f64 = 50.0;
const OUTLIERS: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Reason {
    Disk,
    CpuLimit,
    Network,
    Load,
    Unknown,
}

impl Reason {
    pub fn text(self) -> Text {
        match self {
            Self::Disk => say!("its disk is slow"),
            Self::CpuLimit => say!("its CPU limit throttles it"),
            Self::Network => say!("its network is slow"),
            Self::Load => say!("it gets far more requests than its peers"),
            Self::Unknown => say!("the reason was not measured"),
        }
    }
}

#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Compared {
    pub own: f64,
    /// The median of the other OSDs of its device class.
    pub peers: f64,
}

impl Compared {
    pub fn is_slow(self) -> bool {
        self.own >= SLOW_MS && self.own >= self.peers * TIMES_SLOWER
    }
}

#[non_exhaustive]
pub struct Outlier {
    pub id: i64,
    /// Of a heartbeat if the reason is the network, else of a commit.
    pub latency: Compared,
    pub ops: Option<Compared>,
    pub throttling: Option<f64>,
    pub reason: Reason,
}

/// For each OSD that is up and has a peer with a value.
pub fn compare(tree: &OsdTree, values: impl IntoIterator<Item = (i64, f64)>) -> BTreeMap<i64, Compared> {
    let values: BTreeMap<i64, f64> = values.into_iter().collect();
    let up = tree.osds().filter(|it| !it.is_down());
    let classes = grouped(up.filter_map(|osd| Some((&osd.device_class, (osd.id, *values.get(&osd.id)?)))));
    let mut all = BTreeMap::new();
    for mut class in classes.into_values().filter(|it| it.len() > 1) {
        class.sort_by(|one, other| one.1.total_cmp(&other.1));
        let middle = (class.len() - 2) / 2;
        all.extend(
            class
                .iter()
                .enumerate()
                .map(|(at, &(id, own))| (id, Compared { own, peers: class[middle + usize::from(at <= middle)].1 })),
        );
    }
    all
}

/// The later of its two samples. `ceph osd perf` has 0 for an idle OSD, which says nothing of its speed.
pub fn commit_ms(sample: &OsdSample) -> Option<f64> {
    sample.measured_ms.or(Some(sample.commit_ms[1]).filter(|it| *it > 0.0))
}

/// Those that are slow in both samples, the slowest first.
pub fn outliers(facts: &Facts<'_>) -> Result<Vec<Outlier>, Gap> {
    let (tree, sample) = both(facts.osd_tree(), facts.osd_sample())?;
    let mut reads = Reads::default();
    let found = judge(tree, sample, |id| {
        let pod = *reads.take(pods_of_daemon(facts, "osd", &id.to_string()))?.first()?;
        reads.take(facts.throttling(pod))
    });
    reads.finish(found)
}

fn judge(tree: &OsdTree, sample: &[OsdSample], mut throttling: impl FnMut(i64) -> Option<f64>) -> Vec<Outlier> {
    let of =
        |value: fn(&OsdSample) -> Option<f64>| compare(tree, sample.iter().filter_map(|it| Some((it.id, value(it)?))));
    // Any two of its three readings count. An OSD that has not reported in between repeats its value.
    let first = of(|it| Some(it.commit_ms[usize::from(it.commit_ms[0] == 0.0 && it.measured_ms.is_some())]));
    let second =
        of(|it| commit_ms(it).filter(|ms| it.measured_ms.is_some() || *ms != it.commit_ms[0] || *ms < SLOW_MS));
    let (pings, ops) = (of(|it| it.ping_ms), of(|it| it.ops));
    let slow = sample.iter().filter_map(|OsdSample { id, .. }| {
        let [first, second, ping] = [&first, &second, &pings].map(|all| all.get(id).copied().filter(|it| it.is_slow()));
        Some((*id, first.and(second).or(ping)?, first.and(second).is_some()))
    });
    let mut slow: Vec<_> = slow.collect();
    slow.sort_by(|one, other| other.1.own.total_cmp(&one.1.own));
    let outlier = |(id, latency, commits_slowly): (i64, Compared, bool)| {
        let (ops, throttling) = (ops.get(&id).copied(), throttling(id));
        let reason = match (ops, throttling) {
            (_, Some(share)) if share >= 0.5 => Reason::CpuLimit,
            _ if !commits_slowly => Reason::Network,
            (Some(ops), _) if ops.own >= LIGHT_LOAD.max(ops.peers * TIMES_BUSIER) => Reason::Load,
            (Some(_), Some(_)) => Reason::Disk,
            _ => Reason::Unknown,
        };
        Outlier { id, latency, ops, throttling, reason }
    };
    slow.into_iter().take(OUTLIERS).map(outlier).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, from_value, json};

    use super::*;

    fn reason(own: Value, peers_ms: u32, class: &str, throttling: Option<f64>) -> Option<Reason> {
        let osd = |id, class| json!({"id": id, "type": "osd", "status": "up", "device_class": class});
        let tree = from_value(json!({"nodes": [osd(0, class), osd(1, "ssd"), osd(2, "ssd")]})).unwrap();
        let peer = |id| json!({"id": id, "commit_ms": [peers_ms, peers_ms * 2], "ops": 40, "ping_ms": 1});
        let sample: Vec<OsdSample> = from_value(json!([own, peer(1), peer(2)])).unwrap();
        judge(&tree, &sample, |_| throttling).first().map(|it| it.reason)
    }

    fn osd(commit_ms: [u32; 2], ops: u32, ping_ms: u32) -> Value {
        json!({"id": 0, "commit_ms": commit_ms, "ops": ops, "ping_ms": ping_ms})
    }

    #[test]
    fn each_reason_has_its_measurement() {
        for (own, throttling, expected) in [
            (osd([800, 900], 40, 1), Some(0.0), Reason::Disk),
            (osd([800, 900], 40, 300), Some(0.9), Reason::CpuLimit),
            (osd([800, 900], 400, 1), Some(0.0), Reason::Load),
            (osd([5, 5], 40, 300), Some(0.0), Reason::Network),
            (osd([800, 900], 40, 1), None, Reason::Unknown),
        ] {
            assert_eq!(reason(own, 5, "ssd", throttling), Some(expected));
        }
    }

    #[test]
    fn a_spike_a_busy_cluster_idle_peers_and_another_class_are_no_outliers() {
        for (commit_ms, peers_ms, class) in [
            ([900, 900], 5, "ssd"),
            ([900, 5], 5, "ssd"),
            ([800, 900], 400, "ssd"),
            ([800, 900], 0, "ssd"),
            ([800, 900], 5, "hdd"),
        ] {
            assert_eq!(
                reason(osd(commit_ms, 40, 1), peers_ms, class, Some(0.0)),
                None,
                "{commit_ms:?} {peers_ms} {class}"
            );
        }
    }
}
