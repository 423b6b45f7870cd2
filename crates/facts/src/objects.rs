//! Views of what is read: of each kind only the fields that checks use. Unknown fields are ignored, absent
//! ones take their default, so that older and newer servers both parse.

pub mod address;
pub mod ceph;
pub mod ceph_csi;
pub mod cilium;
pub mod csi_addons;
pub mod kube;
pub mod kube_ovn;
pub mod local_storage;
pub mod multus;
pub mod object_bucket;
pub mod prometheus;
pub mod rook;
pub mod snapshot;
pub mod whereabouts;
pub mod whole;
