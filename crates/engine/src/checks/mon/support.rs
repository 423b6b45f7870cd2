//! Code for this area's checks that is not itself a check.

pub(crate) mod damaged_store;
pub(crate) mod exits;
pub(crate) mod flapping;
pub(crate) mod numbers;
pub(crate) mod restore;
pub(crate) mod scaled_down;
pub(crate) mod service;
pub(crate) mod switched_network;
