//! Ceph's health, pools and gateways.

pub(crate) mod crush;
pub(crate) mod gateway_logs;
pub mod gateways;
pub(crate) mod health;
pub mod held;
pub mod host_loss;
pub(crate) mod slow_ops;

use jiff::{SignedDuration, Timestamp};

use crate::objects::rook::CephCluster;

/// A cluster this new is still being created.
pub(crate) fn is_new(cluster: &CephCluster, now: Timestamp) -> bool {
    let created = cluster.metadata.creation_timestamp;
    created.is_some_and(|created| now.duration_since(created) < SignedDuration::from_mins(15))
}
