//! Monitors.

pub mod all_mons_down;
pub mod mon_bind_address;
pub mod mon_count_unsafe;
pub mod mon_disk_low;
pub mod mon_endpoints_mismatch;
pub mod mon_failover_off;
pub mod mon_netsplit;
pub mod mon_network_changed;
pub mod mon_not_running;
pub mod mon_out_of_quorum;
pub mod mon_stale_store;
pub mod mon_unschedulable;
pub mod mons_start_slowly;
pub mod quorum_lost;

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::Severity;
use crate::cluster::mon::{Mon, existed};
use crate::cluster::node::maintenance::in_maintenance;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::{Cluster, Facts, Gap};
use crate::objects::rook::CephCluster;
use crate::products::rook::MON_ENDPOINTS as ENDPOINTS;
use crate::shell::Command;
use crate::status;
use crate::subject::Subject;

/// How bad a monitor is that cannot start: a new cluster stops there, an old one has the others.
pub(crate) fn severity_of_one(cluster: &CephCluster) -> Severity {
    if existed(cluster) { Severity::Warning } else { Severity::Critical }
}

/// Whether it is expected that this monitor is out: it was started moments ago, or waits for a node that someone works
/// on. Where that cannot be seen it is not.
pub(crate) fn is_expected(facts: &Facts<'_>, mon: Option<&Mon<'_>>, node: Option<&str>) -> Result<bool, Gap> {
    let planned = in_maintenance(facts)?;
    let Some(mon) = mon else { return Ok(false) };
    if !mon.runs() {
        return Ok(node.is_some_and(|node| planned.contains(node)));
    }
    status::is_in_progress(facts, &Subject::daemon("mon", mon.id))
}

/// The commands that change the ConfigMap of the monitors while the operator, which would write it back, is stopped.
fn rewrite(cluster: &Cluster, key: &str, value: &str) -> [Command; 4] {
    let Cluster { ns, operator_ns, .. } = cluster;

    [
        Command::reads(format!("kubectl -n {ns} get configmap {ENDPOINTS} -o yaml > {ENDPOINTS}.backup.yaml")),
        Mutation::scale(operator_ns, OPERATOR, 0).into(),
        Mutation::patch(Object::new("configmap", ns, ENDPOINTS), json!({"data": {key: value}})).into(),
        Mutation::scale(operator_ns, OPERATOR, 1).into(),
    ]
}
