//! The commands and remedies that several checks offer.

pub(crate) mod ceph_commands;
pub mod commands;
pub(crate) mod controller_network;
pub(crate) mod csi_errors;
mod culprit;
pub(crate) mod host;
pub(crate) mod kept_away;
pub(crate) mod known;
pub(crate) mod kubelet_directory;
pub(crate) mod net;
pub(crate) mod options;
pub mod osd_removal;
pub mod pool_users;
pub(crate) mod records;
pub(crate) mod recovery;
pub(crate) mod refusal;
pub(crate) mod restore;
pub(crate) mod storage_class;
pub(crate) mod taints;
pub mod workloads;
