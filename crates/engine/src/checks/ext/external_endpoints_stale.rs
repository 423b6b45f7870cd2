use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::external;
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::rook::operator::restart;
use crate::cure::commands::patch_spec;
use crate::facts::{Facts, Gap, both, kinds, masked};
use crate::objects::address::is_masked;
use crate::objects::ceph::{MonMap, host};
use crate::objects::kube::ConfigMap;
use crate::objects::rook::CephCluster;
use crate::operation::Resource;
use crate::products::rook::MON_ENDPOINTS as ENDPOINTS;
use crate::say;

check! {
    /// # What it finds
    /// The mon addresses stored for an external cluster differ from its monmap.
    ///
    /// # What it looks at
    /// The addresses in `data` of ConfigMap `rook-ceph-mon-endpoints` in an external CephCluster's namespace, compared
    /// by host with the monmap that the provider's Ceph reports (`ceph quorum_status`); and whether the operator tracks
    /// the monitors (`healthCheck.daemonHealth.mon.disabled`).
    ///
    /// # Why it matters
    /// The operator and CSI know the provider only by these addresses. The operator adds and drops monitors
    /// automatically as long as one of those listed responds; if all of them are replaced at once it cannot find any,
    /// and everything stops although Ceph is healthy. Removing a node from a Proxmox VE cluster is a typical trigger.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get configmap rook-ceph-mon-endpoints -o jsonpath='{.data.data}'` and, on the provider, `ceph
    /// mon dump`.
    ///
    /// # Fix
    /// Let the operator track the monitors (it checks every 45 seconds), or restart it. Only if none of the listed
    /// monitors exists any more, write the new ones into `data`, as `name=address:port`, and restart the operator; it
    /// then writes the CSI configuration.
    ///
    /// # References
    /// Rook: CRDs/Cluster/external-cluster; pkg/operator/ceph/cluster/mon/health.go (external monitors).
    "EXT004" "external-endpoints-stale" Ext,
    needs: [Discovery, CephClusters, QuorumStatus, Objects],
    breaks: MonList,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = external(facts)?;
    let ns = &cluster.metadata.namespace;
    let (map, quorum) = both(facts.object::<ConfigMap>(ns, ENDPOINTS), facts.quorum_status())?;
    let data = map.and_then(|map| map.data.get("data")).map_or("", String::as_str);
    let listed: Vec<(&str, &str)> = data.split(',').filter_map(|mon| mon.split_once('=')).collect();
    let monmap = hosts(&quorum.monmap);
    if listed.is_empty() || monmap.is_empty() {
        // A missing import is the affair of EXT001.
        return Ok(Answered::passed());
    }
    if listed.iter().any(|(_, address)| is_masked(address)) || monmap.iter().any(|address| is_masked(address)) {
        return Ok(Answered::passed().blind([masked(kinds::CONFIG_MAP, ns, ENDPOINTS)]));
    }
    let stale = listed.iter().filter(|(_, address)| !monmap.contains(host(address)));
    let stale: Vec<String> = stale.map(|(name, address)| format!("{name}={address}")).collect();
    if stale.is_empty() {
        return Ok(Answered::passed());
    }
    let unwatched = cluster.spec.health_check.daemon_health.mon.disabled;
    let object = ObjectRef::new(kinds::CONFIG_MAP, ns, ENDPOINTS);
    let all = stale.len() == listed.len();
    let severity = if all { Severity::Critical } else { Severity::Warning };
    let summary = if all {
        say!("none of the monitors that Rook knows for the external cluster is in the provider's monmap")
    } else {
        say!(
            "{} of {} monitors that Rook knows for the external cluster are not in the provider's monmap: {}",
            stale.len(),
            listed.len(),
            stale.join(", ")
        )
    };
    let operator_ns = &facts.cluster()?.operator_ns;
    let remedy = if all {
        Remedy::guided(say!("write the provider's current monitors to the ConfigMap, which an import leaves unchanged, and restart the operator: it cannot discover new monitors when it knows none of them"))
            .step(Mutation::patch(Object::of(Resource::ConfigMap, ns, ENDPOINTS), present(&quorum.monmap, data)).into())
            .step(restart(operator_ns))
    } else if unwatched {
        Remedy::guided(say!(
            "enable the monitor health check in the CephCluster, so that the operator tracks the monitors"
        ))
        .step(patch_spec(facts.cluster()?, json!({"healthCheck": {"daemonHealth": {"mon": {"disabled": false}}}})))
    } else {
        Remedy::guided(say!("restart the operator if, within minutes, it does not drop the monitors that left quorum"))
            .step(restart(operator_ns))
    };
    let known: Vec<&str> = monmap.into_iter().collect();
    let health = "spec.healthCheck.daemonHealth.mon.disabled";
    let setting = unwatched.then(|| Evidence::field(&ObjectRef::of::<CephCluster>(&cluster.metadata), health, true));
    let finding = Finding::new(severity, object.clone(), summary, remedy)
        .evidence([
            Evidence::field(&object, "data.data", data),
            Evidence::ceph("quorum_status", format!("monmap: {}", known.join(", "))),
        ])
        .evidence(setting);
    Ok(Answered::judged(vec![finding]))
}

/// The patch that lists the monitors of the monmap, in the protocol of the old list.
fn present(monmap: &MonMap, old: &str) -> Value {
    let protocol = if old.contains(":3300") { "v2" } else { "v1" };
    let mons = monmap.mons.iter().filter_map(|mon| {
        let all = &mon.public_addrs.addrvec;
        Some(format!("{}={}", mon.name, all.iter().find(|it| it.kind == protocol).or(all.first())?.addr))
    });
    json!({"data": {"data": mons.collect::<Vec<_>>().join(",")}})
}

fn hosts(monmap: &MonMap) -> BTreeSet<&str> {
    let addresses = monmap.mons.iter().flat_map(|mon| &mon.public_addrs.addrvec);
    addresses.map(|address| address.host()).collect()
}
