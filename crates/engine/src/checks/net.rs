//! Multus and network attachments.

pub mod address_given_twice;
pub mod address_leak;
pub mod address_range_mismatch;
pub mod attachment_missing;
pub mod cni_plugin_missing;
pub mod cni_start_order;
pub mod holder_pods_left;
pub mod host_off_public_network;
pub mod mtu_mismatch;
pub mod multus_daemon_down;
pub mod multus_init_crash;
pub mod multus_missing;
pub mod multus_unauthorized;
pub mod nad_default_route;
pub mod nad_gateway;
pub mod nad_host_local_shared;
pub mod nad_invalid;
pub mod nad_master_missing;
pub mod nad_missing;
pub mod nad_networks_overlap;
pub mod nad_overlaps_cluster_network;
pub mod nad_range_exhausted;
pub mod network_path_broken;
pub mod network_policy_blocks;
pub mod node_cut_off;
pub mod pod_address_wrong;
pub mod sandbox_failing;
pub mod support;

pub use crate::checks::common::multus::multus_daemon_sets;
#[doc(hidden)]
pub use crate::checks::common::networks::StorageNetwork;
#[doc(hidden)]
#[doc(hidden)]
pub use crate::checks::common::networks::storage_networks;
use ipnet::IpNet;

use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};

pub(crate) fn overlap(one: &IpNet, other: &IpNet) -> bool {
    one.contains(other) || other.contains(one)
}

/// The storage networks, for a question that does not arise without them.
fn multus_networks<'s>(facts: &Facts<'s>) -> Result<Vec<StorageNetwork<'s>>, Gap> {
    let networks = Some(storage_networks(facts)?).filter(|networks| !networks.is_empty());
    networks.ok_or_else(|| Gap::NotOffered("the cluster's network provider is not Multus".into()))
}

/// The pods of the Ceph daemons that Rook puts on the storage networks.
pub(crate) fn daemon_rows<'s>(facts: &Facts<'s>) -> Result<Vec<&'s PodRow>, Gap> {
    let (mons, mgrs) = (facts.mon_pods(), facts.mgr_pods());
    let (mds, rgw) = (facts.mds_pods(), facts.rgw_pods());
    let (few, osds) = both(both(both(mons, mgrs), both(mds, rgw)), facts.osd_pods())?;
    let ((mons, mgrs), (mds, rgw)) = few;
    Ok([mons, mgrs, mds, rgw, osds].into_iter().flatten().filter(|row| !row.is_done()).collect())
}
