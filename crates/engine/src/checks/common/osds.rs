//! The names of OSDs and their hosts, and the health codes for their capacity.

use super::limit_range::too_small;
use crate::activity::is_blocked;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both, optional};

/// The worst first.
pub(crate) const CAPACITY_CODES: &[&str] = &["OSD_FULL", "OSD_BACKFILLFULL", "OSD_NEARFULL"];

/// The OSD that a pod runs.
pub(crate) fn id_of(row: &PodRow) -> Option<i64> {
    row.daemon_id("rook-ceph-osd-")?.parse().ok()
}

/// The name that Rook gives a node's bucket in the CRUSH map, where dots are not allowed.
pub fn crush_name(node: &str) -> String {
    node.replace('.', "-")
}

/// `osd.1, osd.4`
pub(crate) fn names(osds: impl IntoIterator<Item = i64>) -> String {
    osds.into_iter().map(|id| format!("osd.{id}")).collect::<Vec<_>>().join(", ")
}

/// Whether waiting cannot make this new pod of an OSD Ready.
pub(crate) fn cannot_start(facts: &Facts<'_>, row: &PodRow) -> Result<bool, Gap> {
    let (is_blocked, pod) = both(is_blocked(facts, row), optional(facts.fresh().pod(&row.ns, &row.name)))?;
    Ok(is_blocked || pod.and_then(too_small).is_some())
}
