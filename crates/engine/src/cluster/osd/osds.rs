//! The names of OSDs and their hosts, and the health codes for their capacity.

use crate::cluster::node::hostnames::short;
use crate::facts::tables::PodRow;
use crate::objects::ceph::OsdDf;

/// The worst first.
pub(crate) const CAPACITY_CODES: &[&str] = &["OSD_FULL", "OSD_BACKFILLFULL", "OSD_NEARFULL"];

/// The use of the fullest OSD that is in, from 0 to 1.
pub(crate) fn fullest(usage: &OsdDf) -> Option<f64> {
    let serving = usage.nodes.iter().filter(|osd| osd.id >= 0 && osd.reweight > 0.0 && osd.kb > 0.0);
    serving.map(|osd| osd.utilization / 100.0).reduce(f64::max)
}

/// A ratio of the OSD map as it was set: Ceph stores floats of 32 bits.
pub(crate) fn as_set(ratio: f64) -> f64 {
    (ratio * 1e4).round() / 1e4
}

/// The OSD that a pod runs.
pub(crate) fn id_of(row: &PodRow) -> Option<i64> {
    row.daemon_id("rook-ceph-osd-")?.parse().ok()
}

/// The name that Rook gives a node's bucket in the CRUSH map, where dots are not allowed.
pub fn crush_name(node: &str) -> String {
    node.replace('.', "-")
}

/// Whether a bucket of the CRUSH map is that of a node. Rook names it after the hostname label, which often lacks the domain.
pub fn is_crush_host(node: &str, bucket: &str) -> bool {
    crush_name(node) == bucket || short(node) == bucket
}

/// `osd.1, osd.4`
pub(crate) fn names(osds: impl IntoIterator<Item = i64>) -> String {
    let all: Vec<String> = osds.into_iter().map(|id| format!("osd.{id}")).collect();
    if all.len() > 8 { format!("{} (+{})", all[..4].join(", "), all.len() - 4) } else { all.join(", ") }
}
