mod kept_by_cilium;
mod never_attached;

use self::never_attached::never_attached;
use super::multus_networks;
use super::nad_host_local_shared::is_shared;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::pods::{daemon_place, delete, is_lost};
use crate::cluster::names::list;
use crate::cluster::net::daemon_rows;
use crate::cure::commands::ceph_shell;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, OPEN_AT_MOST, both};
use crate::objects::kube::Pod;
use crate::objects::multus::{NETWORK_STATUS, NETWORKS, Selection, interfaces, wanted_networks};
use crate::say;

check! {
    /// # What it finds
    /// A Ceph daemon is running without its Multus network interface.
    ///
    /// # What it looks at
    /// Running Ceph daemon pods that requested a network (annotation `k8s.v1.cni.cncf.io/networks`) and have no such
    /// interface in `k8s.v1.cni.cncf.io/network-status`. Healthy OSDs are excluded: without the interface they would
    /// find no address in Ceph's networks and would not start. Also the monitors, mgr, MDS and RGW that never requested
    /// one, although the CephCluster names a public network.
    ///
    /// # Why it matters
    /// The pod was created while Multus was not active on its node, after a reboot or before the plugin was installed.
    /// The kubelet does not recreate its sandbox, so it stays without its network until it is deleted. A daemon that
    /// never requested the network has a Deployment that predates the switch to Multus; it advertises its pod network
    /// address, which clients on the storage network may not be able to reach, and a restart changes nothing.
    ///
    /// # Confirm by hand
    /// `kubectl -n rook-ceph get pod <pod> -o jsonpath='{.metadata.annotations}'`; in the pod, `ip addr`.
    ///
    /// # Fix
    /// Make sure that Multus is Ready on the node, then delete the pod; one at a time, monitors first and OSDs last.
    /// `fix` does so, and refuses while NET012 is reported for one of the pod's networks: with host-local, each restart
    /// takes the node's next address, which a pod on another node may have. If the Deployment is outdated, restart the
    /// operator, which rewrites it.
    ///
    /// # References
    /// multus-cni #1387, #1312.
    "NET016" "attachment-missing" Net,
    needs: [Discovery, CephClusters, Nodes, NetworkAttachments, MonPods, MgrPods, MdsPods, RgwPods, OsdPods, DaemonSets, Objects],
    breaks: Attached,
    cures: RestartCephDaemon,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (networks, (rows, nodes)) = both(multus_networks(facts), both(daemon_rows(facts), facts.nodes()))?;
    let shared: Vec<Selection> =
        networks.iter().filter(|it| is_shared(it, &rows)).map(|it| it.selection.clone()).collect();
    // Pod status from a lost node is stale; its pods restart when it returns.
    let (mut suspects, others): (Vec<_>, Vec<_>) =
        rows.into_iter().filter(|row| !is_lost(nodes, &row.node)).partition(|row| is_suspect(row));
    // A new OSD may not have looked for its address yet.
    let new = others.into_iter().filter(|row| row.is_new() && !row.ip.is_empty());
    suspects.extend(new.take(OPEN_AT_MOST.saturating_sub(suspects.len())));
    let opened = facts.each(suspects, |facts, row| facts.pod(&row.ns, &row.name))?;
    let cluster = facts.cluster()?;
    let pods: Vec<&Pod> = opened.seen.iter().map(|(_, pod)| *pod).collect();
    let lacking = pods.iter().filter_map(|pod| Some(finding(cluster, pod, &lacking(pod)?, &shared)));
    let lacking = lacking.map(|finding| kept_by_cilium::explain(facts, finding)).collect::<Result<Vec<_>, _>>()?;
    let old = never_attached(facts, cluster, &networks, &pods)?;
    Ok(Answered::judged(lacking.into_iter().chain(old).collect()).blind(opened.blind))
}

/// OSDs look for their address in Ceph's networks and end without one, so those that run have it.
fn is_suspect(row: &PodRow) -> bool {
    let checked_by_ceph = row.name.starts_with("rook-ceph-osd-");
    let lately = row.restarts > 0 && !row.restarted.contains(['d', 'y']);
    !row.ip.is_empty() && (!checked_by_ceph || !row.is_well() || lately)
}

/// The networks this running pod requested but did not get; `None` if it has them all.
pub fn lacking(pod: &Pod) -> Option<Vec<Selection>> {
    let runs = pod.status.phase == "Running" && pod.has_sandbox() && !pod.spec.host_network;
    // An annotation that cannot be read is NET005's to report.
    let wanted = wanted_networks(pod).ok().filter(|_| runs)?;
    let got = interfaces(pod).ok()?.unwrap_or_default();
    // Multus before 3.5 wrote the bare name.
    let is_it = |name: &str, selection: &Selection| name == selection.full_name() || name == selection.name;
    let has = |selection: &Selection| got.iter().any(|interface| is_it(&interface.name, selection));
    let lacking: Vec<Selection> = wanted.into_iter().filter(|selection| !has(selection)).collect();
    (!lacking.is_empty()).then_some(lacking)
}

fn finding(cluster: &Cluster, pod: &Pod, lacking: &[Selection], shared: &[Selection]) -> Finding {
    let (name, node) = (&pod.metadata.name, &pod.spec.node_name);
    let severity = if pod.is_ready() { Severity::Warning } else { Severity::Critical };
    let summary = say!(
        "pod {} on {} requested {} but is running without it: it started while Multus was not active there",
        name,
        node,
        list(lacking.iter().map(Selection::full_name))
    );
    // A new pod gets a new address in each of its networks.
    let may_double = wanted_networks(pod).unwrap_or_default().iter().any(|network| shared.contains(network));
    let fix = say!(
        "make sure Multus is Ready on {}, then delete the pod; one at a time: a monitor only while the others hold quorum, an OSD only when ceph osd ok-to-stop passes",
        node
    );
    let restart = match daemon_place(pod).as_ref().and_then(|place| place.as_daemon("osd")) {
        Some(id) => delete(pod).if_osds_can_stop(ceph_shell(cluster), [id]),
        None => delete(pod),
    };
    let remedy = if may_double {
        Remedy::proved(say!("fix NET012 first, as the new pod may get an address that is already in use; then {}", fix))
            .step(restart.when("when NET012 is fixed"))
            .by_hand(say!(
                "a new pod may get an address already used by a pod on another node: fix that first ({})",
                "NET012"
            ))
    } else {
        Remedy::proved(fix).step(restart).auto()
    };
    let object = ObjectRef::pod(pod);
    let annotation = |key: &str| pod.metadata.annotations.get(key).map_or("absent", String::as_str).to_owned();
    Finding::new(severity, object.clone(), summary, remedy)
        .at([Place::node(node)])
        .at(daemon_place(pod))
        .since(pod.status.start_time)
        .evidence([
            Evidence::field(&object, NETWORKS, annotation(NETWORKS)),
            Evidence::field(&object, NETWORK_STATUS, annotation(NETWORK_STATUS)),
        ])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pod_lacks_what_its_status_does_not_list() {
        let pod = |status: Option<&str>, phase: &str| -> Pod {
            let mut annotations = serde_json::json!({NETWORKS: r#"[{"name":"public","namespace":"rook-ceph"}]"#});
            if let Some(status) = status {
                annotations[NETWORK_STATUS] = status.into();
            }
            serde_json::from_value(serde_json::json!({
                "metadata": {"namespace": "rook-ceph", "annotations": annotations},
                "status": {"phase": phase, "podIP": "10.0.0.1"},
            }))
            .unwrap()
        };
        let without = Some(r#"[{"name":"kube-ovn","ips":["10.0.0.1"]}]"#);
        let with = Some(r#"[{"name":"kube-ovn"},{"name":"rook-ceph/public","ips":["10.9.0.1"]}]"#);
        assert!(lacking(&pod(without, "Running")).is_some());
        assert!(lacking(&pod(None, "Running")).is_some(), "no Multus at all wrote a status");
        assert!(lacking(&pod(with, "Running")).is_none());
        assert!(lacking(&pod(without, "Pending")).is_none(), "it may still get it");
    }
}
