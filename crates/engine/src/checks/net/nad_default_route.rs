pub mod default_route;

use self::default_route::{Repair, repair};
use super::{multus_networks, nad_host_local_shared};
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity, Text};
use crate::cluster::names::list;
use crate::cluster::net::daemon_rows;
use crate::cluster::net::networks::StorageNetwork;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Each, Facts, Gap, Settled, Why, both};
use crate::findings::recreate::by_hand;
use crate::objects::kube::Pod;
use crate::objects::multus::{NETWORK_STATUS, Route, default_routes};
use crate::say;
use crate::shell::Command;
use serde_json::json;

check! {
    /// # What it finds
    /// A NAD gives Ceph pods a default route through the storage network.
    ///
    /// # What it looks at
    /// The routes of the NetworkAttachmentDefinitions named in the CephCluster's `spec.network.selectors`: `0.0.0.0/0`,
    /// `::/0`, or the halves that together form one (`0.0.0.0/1` with `128.0.0.0/1`). What counts is the result of the
    /// whole plugin chain in a pod: `sbr` moves the routes to a separate table, `route-override` removes or adds some,
    /// and a route with its own `table` or `priority` yields to that of `eth0`.
    ///
    /// # Why it matters
    /// CNI installs the route inside every Ceph pod. Replies to the operator and all traffic to Service addresses,
    /// including the monitors' own, then leave through the storage interface and are lost. On a new cluster the
    /// monitors come up one by one, about twenty minutes apart, and no mgr or OSD follows. If the gateway does not exist,
    /// Linux falls back to `eth0` after each failed ARP request, and the cluster comes up slowly. Critical while daemons
    /// cannot reach each other; with quorum and OSDs up, it is a risk that may strike at the next restart.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get net-attach-def <name> -o jsonpath='{.spec.config}'`, and inside a Ceph pod
    /// `ip route`: two default routes, or one over `net1`.
    ///
    /// # Fix
    /// Hosts or clients outside the network may reach the daemons over that route, and are cut off without it: find out
    /// which. Remove the default route from the NAD and keep only specific routes, such as one to the hosts' storage
    /// addresses; then restart the pods that have the interface, monitors one by one, before mgr and OSDs. `fix` does
    /// so if no OSD, pool or volume exists, NET012 reports nothing about the NAD, and no host that mounts volumes is
    /// outside its subnets; otherwise it prints the changed configuration and the restarts.
    ///
    /// # References
    /// Rook: CRDs/Cluster/network-providers, "Multus Configuration"; CNI specification, `routes` of a result.
    "NET007" "nad-default-route" Net,
    needs: [
        Discovery, CephClusters, NetworkAttachments, OsdPods, MonPods, MgrPods, MdsPods, RgwPods, CephStatus, Nodes,
        CsiDeployments, DaemonSets, DeploymentTables, Volumes, StorageClasses, Objects,
    ],
    breaks: StorageNetwork,
    cures: RemoveDefaultRoute,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let networks = multus_networks(facts)?;
    let guilty: Vec<_> = networks.iter().map(|network| (network, default_routes(&network.plugins()))).collect();
    let guilty: Vec<_> = guilty.into_iter().filter(|(_, routes)| !routes.is_empty()).collect();
    if guilty.is_empty() {
        return Ok(Answered::passed());
    }
    let (severity, (mons, rows)) =
        both(severity(facts), both(facts.mon_pods().settled(), daemon_rows(facts).settled()))?;
    let (mons, rows) = match (mons, rows) {
        (Ok(mons), Ok(rows)) => (mons, rows),
        (Ok(mons), Err(_unread)) => (mons, mons.iter().collect()),
        (Err(_unread), _) => (&[][..], Vec::new()),
    };
    // The monitors show the interface; the finding holds without them.
    let seen = facts.each(mons.iter().take(5), |facts, row| facts.pod(&row.ns, &row.name));
    let repairs = facts.each(guilty.iter(), |facts, (network, _)| repair(facts, network));
    let (seen, repairs) = both(seen, repairs)?;
    let cluster = facts.cluster()?;
    let findings = repairs.seen.iter().map(|((network, routes), repair)| {
        let summary = say!(
            "remove the routes {} from the NAD (and its gateway, if no other route needs it){}; then restart the pods on it: mons one at a time, each back in quorum first, then mgr, MDS, gateways, and OSDs by failure domain",
            list(routes.iter().map(|route| &route.dst)),
            before_restarts(network, repair, &rows)
        );
        let remedy = remedy(cluster, network, summary, repair, &rows);
        finding(network, routes, severity, remedy).evidence(in_a_pod(network, &seen))
    });
    Ok(Answered::judged(findings.collect()).blind(repairs.blind))
}

/// Critical unless the daemons are seen to reach each other.
pub(crate) fn severity(facts: &Facts<'_>) -> Result<Severity, Gap> {
    Ok(match facts.ceph_status().settled()? {
        Ok(status) if !status.quorum.is_empty() && status.osdmap.num_up_osds > 0 => Severity::Warning,
        Ok(_) => Severity::Critical,
        Err(unknown) if unknown.why == Why::Timeout => Severity::Critical,
        // The Ceph query failed for another reason; running OSD pods are past the stage that this affects.
        Err(_unread) if facts.osd_pods()?.iter().any(|pod| pod.is_well()) => Severity::Warning,
        Err(_unread) => Severity::Critical,
    })
}

fn finding(network: &StorageNetwork<'_>, routes: &[Route], severity: Severity, remedy: Remedy) -> Finding {
    let summary = say!(
        "the {} network {} gives every Ceph pod a default route ({}) via the storage network",
        network.role,
        network.name(),
        list(routes.iter().map(|route| &route.dst))
    )
    .with_headline(say!("NAD {} gives every Ceph pod a default route via the storage network", network.name()));
    // A default route without a next hop of its own takes the gateway of the IPAM.
    let plugins = network.plugins();
    let gateway = plugins.iter().flat_map(|plugin| plugin.ipam.gateways()).next();
    let gateway = gateway.filter(|_| routes.iter().any(|route| route.gw.is_empty()));
    network
        .finding(severity, summary, remedy)
        .evidence(routes.iter().map(|route| network.config("ipam.routes", quoted(route))))
        .evidence(gateway.map(|gateway| network.config("ipam.gateway", gateway)))
}

/// The interface as one monitor got it.
fn in_a_pod(network: &StorageNetwork<'_>, mons: &Each<&PodRow, &Pod>) -> Option<Evidence> {
    mons.seen.iter().find_map(|(_, pod)| {
        let it = network.interface_of(pod)?;
        let gateway =
            if it.gateway.is_empty() { String::new() } else { format!(", gateway {}", it.gateway.join(", ")) };
        let excerpt = format!("{} {}{gateway}", it.interface, it.ips.join(", "));
        Some(Evidence::field(&ObjectRef::pod(pod), NETWORK_STATUS, excerpt))
    })
}

/// First the NAD, then the restarts in their order: a pod keeps the routes that it started with.
pub(crate) fn remedy(
    cluster: &Cluster,
    network: &StorageNetwork<'_>,
    summary: Text,
    repair: &Repair,
    rows: &[&PodRow],
) -> Remedy {
    let mut remedy = network.changed(Remedy::proved(summary), repair.config.as_deref());
    let must_wait = !repair.replaces_ipam() && nad_host_local_shared::is_shared(network, rows);
    let being_made = !rows.iter().any(|row| row.name.starts_with("rook-ceph-osd-"));
    let rows: Vec<&PodRow> = rows.iter().copied().filter(|row| network.carries(row)).collect();
    let restarts = by_hand(cluster, &rows, being_made).into_iter();
    if repair.may_be_used {
        let unless_used =
            |it: Command| if it.only_reads() { it } else { it.when("if no host or client uses that route") };
        remedy.steps = remedy.steps.drain(..).map(unless_used).collect();
    }
    let remedy = remedy.steps(restarts.map(|step| match () {
        () if must_wait => step.or_when("when NET012 is fixed"),
        () if repair.may_be_used && step.precondition.is_none() => step.after_that(),
        () => step,
    }));
    let nad = Object::new("net-attach-def", &network.selection.ns, &network.selection.name);
    match repair.why_by_hand() {
        Some(why) => remedy.by_hand(why),
        None => remedy.auto_with(vec![Mutation::patch(nad, json!({"spec": {"config": repair.config}}))]),
    }
}

/// Extra remedy text before the restarts.
pub(crate) fn before_restarts(network: &StorageNetwork<'_>, repair: &Repair, rows: &[&PodRow]) -> Text {
    let routes = (!repair.instead.is_empty()).then(|| {
        say!(
            " and replace them with routes to {}, unless every host that mounts volumes has an address in the network",
            list(&repair.instead)
        )
    });
    let first = nad_host_local_shared::is_shared(network, rows).then(|| match repair.replaces_ipam() {
        true => say!("; replace host-local with whereabouts"),
        false => say!("; fix NET012 on it before any restart"),
    });
    routes.into_iter().chain(first).fold(say!("{}", ""), |before, more| say!("{}{}", before, more))
}

fn quoted(route: &Route) -> String {
    if route.gw.is_empty() {
        format!(r#"{{"dst": "{}"}}"#, route.dst)
    } else {
        format!(r#"{{"dst": "{}", "gw": "{}"}}"#, route.dst, route.gw)
    }
}
