//! Code that the checks of several areas share.

pub(crate) mod age;
pub(crate) mod agent;
pub(crate) mod applications;
pub mod budgets;
pub(crate) mod ceph_commands;
pub(crate) mod changed_options;
pub mod commands;
pub(crate) mod crush;
pub(crate) mod error_lines;
pub(crate) mod failed;
pub(crate) mod findings;
pub(crate) mod health;
#[doc(hidden)]
pub mod host_loss;
#[doc(hidden)]
pub mod inspections;
pub(crate) mod known;
pub(crate) mod limit_range;
pub(crate) mod log_levels;
pub mod multus;
#[doc(hidden)]
pub mod namespaces;
pub(crate) mod networks;
pub(crate) mod node_access;
#[doc(hidden)]
pub mod node_mounts;
pub(crate) mod options;
pub(crate) mod osd_ids;
pub(crate) mod osd_removal;
pub(crate) mod osds;
pub mod placement;
pub(crate) mod probes;
pub(crate) mod recovery;
pub(crate) mod refusal;
pub(crate) mod rollout;
pub(crate) mod rules;
pub(crate) mod sandbox;
pub(crate) mod shared_ports;
pub(crate) mod slow_ops;
pub(crate) mod storage_class;
pub(crate) mod taints;
pub(crate) mod unrecorded;
pub(crate) mod webhooks;
pub(crate) mod workloads;

pub use crate::components::operator;
pub use crate::components::quantity;
pub(crate) use crate::components::{csi_plugins, failures, gateway_logs, hostnames, maintenance, pods, standalone_csi};
