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
pub(crate) mod support;

pub use crate::components::boots::{Boot, Boots, boots};
pub(crate) use crate::components::boots::{SERVICE_PROXIES, restarted_lately};
use crate::components::daemons::all_pods;
pub(crate) use crate::components::daemons::{
    DAEMONS, VERSION_JOBS, daemon_of, daemon_of_pod, is_of_rook, other_pods, rook_pods,
};
use crate::facts::tables::PodRow;
use crate::facts::{Each, Facts, Gap};
use crate::objects::kube::Pod;

/// Rook's pods that no node was found for, in full.
pub(crate) fn unplaced<'s>(facts: &Facts<'s>) -> Result<Each<&'s PodRow, &'s Pod>, Gap> {
    let pods = all_pods(facts)?;
    let pending = pods.rows.into_iter().filter(|row| row.is_pending() && row.node.is_empty());
    let mut opened = facts.each(pending, |facts, row| facts.pod(&row.ns, &row.name))?;
    opened.blind.extend(pods.blind);
    Ok(opened)
}
