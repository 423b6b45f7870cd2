//! Code for this area's checks that is not itself a check.

pub(crate) mod bucket_clients;
pub mod default_route;
pub(crate) mod gateway_egress;
pub(crate) mod holders;
pub(crate) mod kept_by_cilium;
pub(crate) mod multus_fails;
pub(crate) mod never_attached;
pub(crate) mod outside_subnets;
pub(crate) mod own_networks;
pub(crate) mod path_faults;
pub(crate) mod path_remedies;
pub(crate) mod policies;
pub(crate) mod recreate;
pub(crate) mod shared_ipam;
pub(crate) mod short_probe;
pub(crate) mod suspects;
pub(crate) mod traffic;
pub(crate) mod unread_range;
pub mod whereabouts;
