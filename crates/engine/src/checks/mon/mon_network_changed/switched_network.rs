//! A monitor that was moved to the host network with its address of before: the setting was switched on a cluster that
//! runs, and Rook does not move monitors.

use serde_json::json;

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::mon::{Mon, PREFIX, daemon, deployment, list};
use crate::cluster::rook::operator::{OPERATOR_CONFIG, configure, restart};
use crate::cure::commands::json_patch_cluster;
use crate::facts::{Facts, Gap, Settled, kinds};
use crate::objects::kube::Service;
use crate::objects::rook::CephCluster;
use crate::say;

/// Puts every pod of Rook on the host network.
pub(crate) const ENFORCE: &str = "ROOK_ENFORCE_HOST_NETWORK";

/// None if the address is not that of the monitor's Service: then the node has lost it.
pub(crate) fn switched(
    facts: &Facts<'_>,
    cluster: &CephCluster,
    mon: &Mon<'_>,
    address: &str,
    left: &[&str],
) -> Result<Option<Finding>, Gap> {
    let (ns, name) = (&cluster.metadata.namespace, format!("{PREFIX}{}", mon.id));
    let Ok(Some(service)) = facts.object::<Service>(ns, &name).settled()? else { return Ok(None) };
    if service.spec.cluster_ip != address {
        return Ok(None);
    }
    let network = &cluster.spec.network;
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let here = facts.cluster()?;
    let operator_ns = &here.operator_ns;
    let remove = |field| json_patch_cluster(here, json!([{"op": "remove", "path": format!("/spec/network/{field}")}]));
    let (setting, holder, undo) = if network.provider == "host" {
        ("spec.network.provider: host", object.clone(), remove("provider"))
    } else if network.is_host() {
        ("spec.network.hostNetwork: true", object.clone(), remove("hostNetwork"))
    } else {
        let holder = ObjectRef::new(kinds::CONFIG_MAP, operator_ns, OPERATOR_CONFIG);
        (ENFORCE, holder, configure(operator_ns, json!({ENFORCE: "false"})))
    };
    let summary = say!(
        "the host network was enabled on a running cluster (`{}` of {}): mon.{} restarted on it and cannot bind to {}, its Service address, which the monmap lists",
        setting,
        holder,
        mon.id,
        address
    );
    let remedy = Remedy::proved(say!(
        "remove the network setting `{}` and restart the operator: it moves mon.{} back to the pod network, where its data and address are valid. Do not restart any other monitor before that. If you still want the host network, fail over the monitors one at a time, once all are in quorum",
        setting,
        mon.id
    ))
    .step(undo.when("if no monitor has been failed over to the host network yet"))
    .step(restart(operator_ns).after_that());
    let written = cluster.metadata.written_by(&["f:spec", "f:network", "f:provider"]);
    let changed = written.filter(|_| network.provider == "host").and_then(|it| it.time);
    let service = ObjectRef::of::<Service>(&service.metadata);
    let brothers = Some(list(left.iter().copied())).filter(|names| !names.is_empty());
    let brothers =
        brothers.map(|names| Evidence::field(&object, "monitors that still serve on the pod network", names));
    let finding = Finding::warning(deployment(ns, mon.id), summary, remedy)
        .also([holder.clone()])
        .at([daemon(mon.id), Place::node(&mon.pod.node)])
        .since(changed)
        .evidence([
            Evidence::field(&holder, "host network", setting).at(changed),
            Evidence::field(&service, "spec.clusterIP", address),
        ])
        .evidence(brothers);
    Ok(Some(finding))
}
