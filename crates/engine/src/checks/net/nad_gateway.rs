use std::net::IpAddr;

use super::nad_default_route::default_route::repair;
use super::{multus_networks, nad_default_route};
use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity, Text};
use crate::cluster::names::list;
use crate::cluster::net::daemon_rows;
use crate::cluster::net::networks::StorageNetwork;
use crate::facts::{Facts, Gap, Settled, both, known};
use crate::hop::records::{Book, books};
use crate::objects::multus::{Plugin, has_way_out};
use crate::say;

check! {
    /// # What it finds
    /// A NAD's gateway is the default route, off its subnet or assignable to pods.
    ///
    /// # What it looks at
    /// Gateways in the NetworkAttachmentDefinitions that the CephCluster names: `isDefaultGateway` on a bridge, which
    /// gives every pod a default route through it, a gateway that is not in the network's own subnet, and one that
    /// whereabouts assigns to a pod because it is within its range.
    ///
    /// # Why it matters
    /// A bare gateway does nothing by itself. `isDefaultGateway` has the same effect as a default route in the NAD
    /// (NET007): replies to the operator and to Services leave through the storage network and are lost. A gateway
    /// outside the subnet is unreachable, so the first route that uses it keeps pods from starting. The gateway of an
    /// explicit default route is covered by NET007.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get net-attach-def <name> -o jsonpath='{.spec.config}'`, and inside a Ceph pod
    /// `ip route`.
    ///
    /// # Fix
    /// Remove the gateway (a bridge that is the default gateway remains a plain gateway, with its address); a storage
    /// network needs specific routes at most. Then restart the pods that have the interface, monitors one by one. `fix`
    /// does so for `isDefaultGateway`, under the same conditions as NET007. Restart a mon only while the others hold
    /// quorum, and an OSD only when ceph osd ok-to-stop passes.
    ///
    /// # References
    /// containernetworking/plugins: bridge, host-local; Rook: CRDs/Cluster/network-providers.
    "NET008" "nad-gateway" Net,
    needs: [
        Discovery, CephClusters, NetworkAttachments, IpPools, OsdPods, MonPods, MgrPods, MdsPods, RgwPods, CephStatus, Nodes,
        CsiDeployments, DaemonSets, DeploymentTables, Volumes, StorageClasses, Objects,
    ],
    breaks: StorageNetwork,
    cures: RemoveDefaultRoute,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let networks = multus_networks(facts)?;
    let (mut findings, mut gaps) = (Vec::new(), Vec::new());
    for network in &networks {
        let plugins = network.plugins();
        if has_way_out(&plugins) {
            findings.push(default_gateway(facts, network)?);
        }
        let beyond = plugins.iter().flat_map(outside);
        findings.extend(beyond.map(|(gateway, subnets)| out_of_subnet(network, &gateway, &subnets)));
        let in_range: Vec<&str> = plugins.iter().flat_map(handed_out).collect();
        if !in_range.is_empty() {
            let books = known(books(facts, &networks).settled()?, &mut gaps).unwrap_or_default();
            findings.extend(in_range.into_iter().map(|gateway| given(network, gateway, &books)));
        }
    }
    Ok(Answered::judged(findings).blind(gaps))
}

fn default_gateway(facts: &Facts<'_>, network: &StorageNetwork<'_>) -> Result<Finding, Gap> {
    let repair = both(repair(facts, network), daemon_rows(facts).settled());
    let (severity, (repair, rows)) = both(nad_default_route::severity(facts), repair)?;
    // Without the pods the remedy names none of them.
    let rows = rows.unwrap_or_default();
    let summary =
        say!("the {} network {} makes its bridge the default gateway of every Ceph pod", network.role, network.name());
    let text = say!(
        "change isDefaultGateway in the NAD to plain isGateway{}; then restart the pods that have the interface: monitors one at a time, each back in quorum before the next, then mgr, MDS and gateways, and finally OSDs by failure domain",
        nad_default_route::before_restarts(network, &repair, &rows)
    );
    let remedy = nad_default_route::remedy(facts.cluster()?, network, text, &repair, &rows);
    Ok(finding(network, severity, summary, remedy, "isDefaultGateway", "true"))
}

fn out_of_subnet(network: &StorageNetwork<'_>, gateway: &str, subnets: &str) -> Finding {
    let (role, name) = (network.role, network.name());
    let summary = say!("the {} network {} has its gateway {} outside its subnet {}", role, name, gateway, subnets);
    let remedy = Remedy::proved(say!(
        "remove the gateway from the NAD, or set the correct one; running pods have no route through it, so none needs a restart for this"
    )).not_auto(say!("the network's owner must confirm which gateway is correct"));
    finding(network, Severity::Warning, summary, network.changed(remedy, None), "ipam gateway", gateway)
}

/// Gateways that whereabouts gives to a pod when their turn comes. host-local leaves its gateway out.
fn handed_out(plugin: &Plugin) -> Vec<&str> {
    let spans = if plugin.ipam.kind == "whereabouts" { plugin.ipam.spans() } else { Vec::new() };
    let held = |gateway: &&str| gateway.parse().is_ok_and(|ip| spans.iter().any(|span| span.holds(ip)));
    plugin.ipam.gateways().into_iter().filter(held).collect()
}

/// Whereabouts may have given the gateway to a pod already, or will one day.
fn given(network: &StorageNetwork<'_>, gateway: &str, books: &[Book<'_>]) -> Finding {
    let all = books
        .iter()
        .filter(|book| book.network.selection == network.selection)
        .flat_map(|book| book.pool.allocated().filter(|(address, ..)| book.span.holds(*address)));
    let owner = all.filter(|(address, ..)| gateway.parse() == Ok(*address)).map(|(.., it)| it.podref.as_str()).next();
    let (role, name) = (network.role, network.name());
    let severity = if owner.is_some() { Severity::Warning } else { Severity::Info };
    let summary = match owner {
        Some(pod) => {
            say!("the {} network {} has assigned its gateway address, {}, to pod {}", role, name, gateway, pod)
        }
        None => say!("the {} network {} may assign its gateway address, {}, to a pod", role, name, gateway),
    };
    let length = if gateway.contains(':') { 128 } else { 32 };
    let remedy = Remedy::proved(say!(
        "exclude it in the NAD's ipam (\"exclude\": [\"{}\"]), or remove the gateway if there is no router; a pod that has it gets a new address when it is recreated",
        format!("{gateway}/{length}")
    ));
    finding(network, severity, summary, network.changed(remedy, None), "ipam gateway in range", gateway)
        .evidence([network.config("ipam range", network.ipam().own.range)])
}

/// Gateways that no subnet of the plugin holds, with the subnets.
fn outside(plugin: &Plugin) -> Vec<(String, String)> {
    let subnets = plugin.ipam.subnets();
    let beyond = |gateway: &&str| {
        let address = gateway.parse::<IpAddr>().ok();
        // Every interface has a link-local address, and routers of IPv6 are known by theirs.
        let address = address.filter(|it| !matches!(it, IpAddr::V6(it) if it.is_unicast_link_local()));
        address.is_some_and(|address| !subnets.is_empty() && !subnets.iter().any(|subnet| subnet.contains(&address)))
    };
    plugin.ipam.gateways().into_iter().filter(beyond).map(|gateway| (gateway.to_owned(), list(&subnets))).collect()
}

/// About one key of the configuration.
fn finding(
    network: &StorageNetwork<'_>,
    severity: Severity,
    summary: Text,
    remedy: Remedy,
    key: &str,
    value: &str,
) -> Finding {
    network.finding(severity, summary, remedy).detail(key.replace(' ', "-")).evidence([network.config(key, value)])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whereabouts_gives_a_gateway_out_that_is_not_excluded() {
        let out = |ipam: &str| {
            let plugin: Plugin = serde_json::from_str(&format!(r#"{{"type":"macvlan","ipam":{ipam}}}"#)).unwrap();
            handed_out(&plugin).len()
        };
        assert_eq!(out(r#"{"type":"whereabouts","range":"10.0.0.0/24","gateway":"10.0.0.1"}"#), 1);
        assert_eq!(
            out(r#"{"type":"whereabouts","range":"10.0.0.0/24","range_start":"10.0.0.10","gateway":"10.0.0.1"}"#),
            0
        );
        assert_eq!(
            out(r#"{"type":"whereabouts","range":"10.0.0.0/24","gateway":"10.0.0.1","exclude":["10.0.0.1/32"]}"#),
            0
        );
        assert_eq!(out(r#"{"type":"host-local","subnet":"10.0.0.0/24","gateway":"10.0.0.1"}"#), 0);
    }

    #[test]
    fn a_gateway_is_held_against_its_subnets() {
        let outside = |ipam: &str| {
            let plugin: Plugin = serde_json::from_str(&format!(r#"{{"type":"macvlan","ipam":{ipam}}}"#)).unwrap();
            outside(&plugin).len()
        };
        assert_eq!(outside(r#"{"subnet":"10.0.0.0/24","gateway":"10.0.0.1"}"#), 0);
        assert_eq!(outside(r#"{"range":"10.0.0.0/24","gateway":"10.0.1.1"}"#), 1);
        assert_eq!(outside(r#"{"type":"kube-ovn","gateway":"10.0.1.1"}"#), 0);
        assert_eq!(outside(r#"{"range":"fd00::/64","gateway":"fe80::1"}"#), 0);
        assert_eq!(
            outside(
                r#"{"ranges":[[{"subnet":"10.0.0.0/24","gateway":"10.9.0.1"}],[{"subnet":"fd00::/64","gateway":"fd00::1"}]]}"#
            ),
            1
        );
    }
}
