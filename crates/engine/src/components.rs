//! Finds the parts of a cluster among what was read: the operator, Ceph's daemons, the CSI drivers, and the nodes that have booted.

pub(crate) mod boots;
pub(crate) mod csi_plugins;
pub(crate) mod daemons;
pub(crate) mod failures;
pub(crate) mod gateway_logs;
pub(crate) mod hostnames;
pub(crate) mod installation;
pub(crate) mod leases;
pub(crate) mod maintenance;
pub mod operator;
pub(crate) mod pods;
pub mod quantity;
pub(crate) mod refusal;
pub(crate) mod revisions;
pub(crate) mod rollout;
pub(crate) mod standalone_csi;
