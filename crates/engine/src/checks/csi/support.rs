//! Code for this area's checks that is not itself a check.

pub(crate) mod by_hand;
pub(crate) mod caps;
pub mod clash;
pub(crate) mod class_missing;
pub(crate) mod class_unset;
pub(crate) mod copied;
pub(crate) mod dead_mount;
pub(crate) mod errors;
pub(crate) mod events;
pub(crate) mod failing_apps;
pub(crate) mod fault;
pub(crate) mod file_limits;
pub(crate) mod kept_away;
pub(crate) mod kept_mount;
pub(crate) mod kernel_client;
pub(crate) mod kubelet_directory;
pub(crate) mod lingering_pvc;
pub(crate) mod mount_options;
#[doc(hidden)]
pub mod mounts;
pub(crate) mod no_node_plugin;
pub(crate) mod old_address;
pub(crate) mod old_provisioner;
pub(crate) mod own_config;
#[doc(hidden)]
pub mod pending_pvcs;
pub(crate) mod pool_tags;
pub mod ports;
pub(crate) mod prebound;
pub(crate) mod pv_parameters;
pub(crate) mod rbd_image;
#[doc(hidden)]
pub mod ready_pods;
pub(crate) mod refused_driver;
pub(crate) mod refused_pods;
pub(crate) mod rejected_key;
pub(crate) mod snapshots_unserved;
pub(crate) mod unfit_pvc;
pub(crate) mod used_twice;
pub(crate) mod volume_fault;
pub(crate) mod way;
pub(crate) mod wrong_class;
