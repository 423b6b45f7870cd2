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
pub mod network_account_unbound;
pub mod network_path_broken;
pub mod network_policy_blocks;
pub mod node_cut_off;
pub mod pod_address_wrong;
pub mod sandbox_failing;
pub mod whereabouts_down;

use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::facts::{Facts, Gap};

/// The storage networks, for a question that does not arise without them.
fn multus_networks<'s>(facts: &Facts<'s>) -> Result<Vec<StorageNetwork<'s>>, Gap> {
    let networks = Some(storage_networks(facts)?).filter(|networks| !networks.is_empty());
    networks.ok_or_else(|| Gap::NotOffered("the cluster's network provider is not Multus".into()))
}
