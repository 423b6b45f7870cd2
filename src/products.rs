//! What other programs are called and what they say: labels, names, containers, ports and words, one file a
//! component, each with the releases that it is true for and where that was read. Checks ask for them by name, so
//! that a new release is one change.

pub(crate) mod ceph;
pub(crate) mod ceph_csi;
pub(crate) mod gitops;
pub(crate) mod kube_ovn;
pub(crate) mod kubernetes;
pub(crate) mod multus;
pub(crate) mod rook;
pub(crate) mod rook_fields;
pub(crate) mod whereabouts;
