//! Each OSD beside the peers of its device class.

use std::collections::BTreeMap;

use serde::Serialize;

use super::{Gaps, Request, SortBy};
use crate::facts::{Facts, both};
use crate::say;
use crate::usage::latency::{Compared, Reason, commit_ms, compare, outliers};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Row {
    pub id: i64,
    pub is_up: bool,
    pub class: String,
    pub node: String,
    pub device: String,
    pub latency_ms: Value,
    pub used_percent: Value,
    pub pgs: Value,
    /// Why it is far slower than its peers, if it is.
    pub slow: Option<Reason>,
}

#[derive(Clone, Copy, Serialize)]
pub(super) struct Value {
    pub own: Option<f64>,
    /// The median.
    pub peers: Option<f64>,
}

impl Row {
    pub fn is_fuller(&self) -> bool {
        self.used_percent.own.zip(self.used_percent.peers).is_some_and(|(own, peers)| own >= peers + 15.0)
    }
}

pub(super) fn rows(facts: &Facts<'_>, request: &Request, gaps: &mut Gaps) -> Option<Vec<Row>> {
    let metadata = gaps.optional(facts.osd_metadata());
    let sample = gaps.take(say!("a second sample of the latency"), facts.osd_sample());
    let slow = gaps.optional(outliers(facts)).unwrap_or_default();
    let unresponsive = Vec::from_iter(sample.into_iter().flatten().filter(|it| it.is_unresponsive).map(|it| it.id));
    gaps.notes.extend(unresponsive.iter().map(|id| say!("osd.{} is up, but did not answer", *id)));
    let once = gaps.optional(facts.osd_perf());
    let (tree, df) = gaps.take(say!("{}", "OSDs"), both(facts.osd_tree(), facts.osd_df()))?;
    let latencies: BTreeMap<i64, f64> = match sample {
        Some(sample) => sample.iter().filter_map(|it| Some((it.id, commit_ms(it)?))).collect(),
        None => once.into_iter().flatten().map(|it| (it.id, it.commit_latency_ms)).collect(),
    };
    let sized = || df.nodes.iter().filter(|it| it.kb > 0.0);
    let columns = [
        latencies,
        sized().map(|it| (it.id, it.utilization)).collect(),
        sized().map(|it| (it.id, it.pgs as f64)).collect(),
    ];
    let columns = columns.map(|own| (compare(tree, own.clone()), own));
    let devices: BTreeMap<i64, &str> =
        metadata.into_iter().flatten().map(|it| (it.id, &*it.bluestore_bdev_devices)).collect();
    let rows = tree.osds().map(|osd| {
        let [latency_ms, used_percent, pgs] = columns.each_ref().map(|(compared, own)| Value {
            own: own.get(&osd.id).copied(),
            peers: compared.get(&osd.id).map(|Compared { peers, .. }| *peers),
        });
        Row {
            id: osd.id,
            is_up: !osd.is_down(),
            class: osd.device_class.clone(),
            node: tree.host_of(osd.id).unwrap_or_default().to_owned(),
            device: devices.get(&osd.id).copied().unwrap_or_default().to_owned(),
            latency_ms,
            used_percent,
            pgs,
            slow: slow.iter().find(|it| it.id == osd.id).map(|it| it.reason),
        }
    });
    let mut rows: Vec<Row> = rows.collect();
    rows.sort_by(|one, other| {
        value(other, request.sort_by).total_cmp(&value(one, request.sort_by)).then(one.id.cmp(&other.id))
    });
    if request.sort_by.is_none() {
        rows.sort_by_key(|it| (it.slow.is_none(), !unresponsive.contains(&it.id), it.is_up, !it.is_fuller()));
    }
    Some(rows)
}

/// What a row is sorted by.
pub(super) fn value(row: &Row, column: Option<SortBy>) -> f64 {
    let value = match column {
        Some(SortBy::Name) => None,
        Some(SortBy::Used) => row.used_percent.own,
        Some(SortBy::Pgs) => row.pgs.own,
        _ => row.latency_ms.own,
    };
    value.unwrap_or(0.0)
}
