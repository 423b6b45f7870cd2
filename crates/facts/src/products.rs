//! Names and output of other programs: labels, names, containers, ports and messages. One file per component, each with the
//! versions it applies to and its source. Checks refer to them by name, so a new version needs one change.

pub mod ceph;
pub mod ceph_csi;
pub mod ceph_options;
pub mod charts;
pub mod gitops;
pub mod kube_ovn;
pub mod kubernetes;
pub mod multus;
pub mod rook;
pub mod rook_fields;
pub mod rook_users;
pub mod version;
pub mod whereabouts;
