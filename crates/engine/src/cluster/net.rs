//! Multus and the networks of Ceph.

pub mod multus;
pub mod networks;
pub(crate) mod shared_ipam;

use ipnet::IpNet;

use crate::check::Text;
use crate::cluster::names::grouped;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
use crate::lang::listed;
use crate::objects::kube::Node;
use crate::say;

pub(crate) fn overlap(one: &IpNet, other: &IpNet) -> bool {
    one.contains(other) || other.contains(one)
}

/// The pods of the Ceph daemons that Rook puts on the storage networks.
pub(crate) fn daemon_rows<'s>(facts: &Facts<'s>) -> Result<Vec<&'s PodRow>, Gap> {
    let (mons, mgrs) = (facts.mon_pods(), facts.mgr_pods());
    let (mds, rgw) = (facts.mds_pods(), facts.rgw_pods());
    let (few, osds) = both(both(both(mons, mgrs), both(mds, rgw)), facts.osd_pods())?;
    let ((mons, mgrs), (mds, rgw)) = few;
    Ok([mons, mgrs, mds, rgw, osds].into_iter().flatten().filter(|row| !row.is_done()).collect())
}

/// The ranges from which the node's pods get their addresses.
pub(crate) fn pod_cidrs(node: &Node) -> Vec<IpNet> {
    node.spec.pod_cidrs.iter().filter_map(|range| range.parse().ok()).collect()
}

/// The largest few holders, from the holder of each address.
pub(crate) fn holders(all: impl Iterator<Item = Text>) -> Text {
    let mut counts = Vec::from_iter(grouped(all.map(|it| (it.english(), it))).into_values());
    counts.sort_by_key(|it| std::cmp::Reverse(it.len()));
    say!("its addresses went to {}", listed(counts.iter().take(3).map(|it| say!("{} ({})", it[0], it.len()))))
}
