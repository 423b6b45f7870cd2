//! The ground: nodes, clocks, DNS.

pub mod cluster_dns_failing;
pub mod cni_not_ready;
pub mod daemon_unresponsive;
pub mod daemon_unschedulable;
pub mod daemon_volume_failing;
pub mod drain_blocked;
pub mod host_limits;
pub mod image_pull_failing;
pub mod kernel_too_old;
pub mod memory_limit_too_small;
pub mod needed_object_missing;
pub mod node_clock_skew;
pub mod node_not_ready;
pub mod node_pressure;
pub mod node_rebooted;
pub mod pasted_error;
pub mod pod_failing;
pub mod pods_not_created;
pub mod restarts_repeatedly;
pub mod service_proxy_down;
