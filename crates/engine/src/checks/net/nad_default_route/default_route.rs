//! Finds what creates a default route in a NAD's configuration, and builds the configuration without it.

use std::collections::BTreeSet;
use std::net::IpAddr;
use std::ops::Range;

use ipnet::IpNet;
use serde_json::json;

use crate::check::Text;
use crate::checks::net::nad_host_local_shared;
use crate::cluster::ceph::held::held;
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::names::list;
use crate::cluster::net::networks::StorageNetwork;
use crate::cluster::net::{daemon_rows, shared_ipam};
use crate::facts::{Facts, Gap, Settled, Unknown, both, optional};
use crate::json_text::{Part, replaced};
use crate::lang::clauses;
use crate::objects::multus::{NetworkAttachment, NetworkAttachmentSpec, Plugin, Route, default_routes, has_way_out};
use crate::say;

/// The fix for a NAD's default routes.
#[derive(Default)]
pub struct Repair {
    /// Its configuration without them; `None` if the original text cannot be edited.
    pub config: Option<String>,
    /// Ranges outside of the network that get a route of their own in their place.
    pub instead: Vec<IpNet>,
    /// Why a person must do it.
    reasons: Vec<Text>,
    /// What a person must agree to.
    doubts: Vec<Text>,
    replaces_ipam: bool,
    /// Whether hosts or clients may depend on the route.
    pub(crate) may_be_used: bool,
}

impl Repair {
    pub fn why_by_hand(&self) -> Option<Text> {
        (!self.reasons.is_empty()).then(|| say!("{}", clauses(self.reasons.iter().chain(&self.doubts))))
    }

    pub fn doubts(&self) -> &[Text] {
        &self.doubts
    }

    /// Whether the configuration also has whereabouts in the place of host-local.
    pub fn replaces_ipam(&self) -> bool {
        self.replaces_ipam
    }
}

pub fn repair(facts: &Facts<'_>, network: &StorageNetwork<'_>) -> Result<Repair, Gap> {
    let Some(nad) = network.attachment else {
        let reasons = vec![say!("there is no such NAD")];
        return Ok(Repair { reasons, may_be_used: true, ..Repair::default() });
    };
    let others = both(outside(facts, network).settled(), daemon_rows(facts).settled());
    let (held, (outside, rows)) = both(held(facts).settled(), others)?;
    let (mut reasons, mut doubts) = (Vec::new(), Vec::new());
    let unseen = |unknown: &Unknown| {
        say!("whether this is safe cannot be determined ({}: {})", unknown.fact.text(), unknown.why.text())
    };
    let may_be_used = !matches!(held, Ok(None));
    match held {
        Ok(None) => {}
        Ok(Some(seen)) => reasons.push(say!(
            "the cluster holds data ({}), so hosts or clients may be using that route today: find out which ones before removing it",
            seen
        )),
        Err(unknown) => reasons.push(unseen(&unknown)),
    }
    let is_shared = rows.map(|rows| nad_host_local_shared::is_shared(network, &rows)).unwrap_or_else(|unknown| {
        reasons.push(unseen(&unknown));
        false
    });
    let instead = outside.unwrap_or_else(|unknown| {
        reasons.push(unseen(&unknown));
        Vec::new()
    });
    if !instead.is_empty() {
        let within = subnets(network);
        let within = if within.is_empty() { say!("it") } else { say!("{}", list(&within)) };
        doubts.push(say!(
            "hosts in {} may use that route, so they get one of their own; hosts with an address in {} need none",
            list(&instead),
            within
        ));
    }
    let config = repaired(&nad.spec.config, &instead);
    if config.is_none() {
        reasons.push(say!("the configuration cannot be changed with a command"));
    }
    let converted = match config.as_deref().filter(|_| is_shared) {
        Some(config) => optional(shared_ipam::converted(facts, network, config))?.flatten(),
        None => None,
    };
    match converted {
        Some(_) => doubts.push(say!("whereabouts replaces host-local, which assigns addresses twice")),
        None if is_shared => reasons.push(say!(
            "fix NET012 on {} before any restart: each restarted pod takes its node's next address, and two pods get the same one",
            network.name()
        )),
        None => {}
    }
    Ok(Repair {
        replaces_ipam: converted.is_some(),
        config: converted.or(config),
        instead,
        reasons,
        doubts,
        may_be_used,
    })
}

fn subnets(network: &StorageNetwork<'_>) -> Vec<IpNet> {
    network.plugins().iter().flat_map(|plugin| plugin.ipam.subnets()).collect()
}

/// Ranges outside of the network whose way to its daemons the default route may be: of the hosts where CSI mounts
/// from the hosts' network, and those that the CephCluster gives.
fn outside(facts: &Facts<'_>, network: &StorageNetwork<'_>) -> Result<Vec<IpNet>, Gap> {
    let (cluster, (plugins, nodes)) = both(facts.ceph_cluster(), both(plugins(facts), facts.nodes()))?;
    let routes = network.plugins().into_iter().flat_map(|plugin| plugin.ipam.routes);
    let specific: Vec<IpNet> = routes.filter(|it| !it.is_default()).filter_map(|it| it.dst.parse().ok()).collect();
    let within: Vec<IpNet> = subnets(network).into_iter().chain(specific.iter().copied()).collect();
    let on_host = plugins.iter().any(|plugin| plugin.is_node_plugin() && plugin.template.spec.host_network);
    // Only the public network is the hosts', and who wrote specific routes has thought of them.
    let hosts = nodes.iter().filter(|_| on_host && network.role == "public" && specific.is_empty());
    let hosts = hosts.filter_map(|node| node.address.parse::<IpAddr>().ok()).filter_map(range_of);
    let given = cluster.spec.network.address_ranges.get(network.role).into_iter().flatten();
    let given = given.filter_map(|range| range.parse::<IpNet>().ok());
    let all: BTreeSet<IpNet> =
        hosts.chain(given).filter(|range| !within.iter().any(|net| net.contains(range))).collect();
    Ok(all.into_iter().collect())
}

/// The range that a host's address is likely of: how wide it is cannot be seen.
fn range_of(address: IpAddr) -> Option<IpNet> {
    let length = if address.is_ipv4() { 24 } else { 64 };
    IpNet::new(address, length).ok().map(|net| net.trunc())
}

/// Places in a text and what comes there.
type Changes = Vec<(Range<usize>, String)>;

/// The configuration with default routes replaced by routes to these ranges. `None` if there is no default route, or if it
/// cannot be removed from the text.
pub fn repaired(config: &str, instead: &[IpNet]) -> Option<String> {
    let root = Part::parse(config)?;
    let plugins: Vec<&Part> = match root.get("plugins") {
        Some(plugins) => plugins.parts.iter().collect(),
        None => vec![&root],
    };
    let changes: Changes = plugins.into_iter().flat_map(|plugin| in_plugin(config, plugin, instead)).collect();
    let repaired = replaced(config, changes);
    let is_well = |plugins: Vec<Plugin>| !has_way_out(&plugins) && default_routes(&plugins).is_empty();
    (repaired != config && plugins_of(&repaired).is_some_and(is_well)).then_some(repaired)
}

fn plugins_of(config: &str) -> Option<Vec<Plugin>> {
    let spec = NetworkAttachmentSpec { config: config.to_owned() };
    NetworkAttachment { spec, ..NetworkAttachment::default() }.plugins().ok()
}

fn in_plugin(text: &str, part: &Part, instead: &[IpNet]) -> Changes {
    let plugin = plugins_of(part.text(text)).and_then(|plugins| plugins.into_iter().next());
    let Some(plugin) = plugin else { return Vec::new() };
    let mut changes = Vec::new();
    let leads_out = plugin.is_way_out();
    if leads_out {
        changes.extend(plain_gateway(text, part));
    }
    let Some(ipam) = part.get("ipam") else { return changes };
    let routes = ipam.get("routes").map_or(&[][..], |routes| &routes.parts);
    let route = |part: &Part| serde_json::from_str::<Route>(part.text(text)).unwrap_or_default();
    let defaults: Vec<(usize, Route)> =
        routes.iter().map(route).enumerate().filter(|(_, route)| route.is_followed()).collect();
    if defaults.is_empty() {
        if leads_out && !instead.is_empty() {
            let written: Vec<String> = instead.iter().map(|net| written(net, "")).collect();
            changes.extend(added(ipam, &format!("\"routes\": [{}]", written.join(", "))));
        }
        return changes;
    }
    // A family's first default route is replaced by that family's specific routes.
    let mut in_place: Vec<(usize, String, bool)> = Vec::new();
    for (family, gw_of) in [true, false].map(|v4| (v4, defaults.iter().find(|(_, route)| is_v4(route) == v4))) {
        let Some((at, default)) = gw_of else { continue };
        let of_family = instead.iter().filter(|net| net.addr().is_ipv4() == family);
        let texts: Vec<String> = of_family.map(|net| written(net, &default.gw)).collect();
        if !texts.is_empty() {
            in_place.push((*at, texts.join(", "), default.gw.is_empty()));
        }
    }
    let goes = |at: usize| defaults.iter().any(|(it, _)| *it == at) && !in_place.iter().any(|(it, ..)| *it == at);
    let left = routes.iter().enumerate().filter(|(at, _)| !defaults.iter().any(|(it, _)| it == at));
    let needs_gateway = left.map(|(_, part)| route(part)).any(|route| route.gw.is_empty())
        || in_place.iter().any(|(_, _, takes_gateway)| *takes_gateway)
        || gateway_serves(&plugin);
    let all_go = (0..routes.len()).all(goes);
    if let Some(list) = ipam.get("routes").filter(|_| !all_go) {
        changes.extend(list.cuts(|at, _| goes(at)).into_iter().map(|cut| (cut, String::new())));
    }
    for (at, text, _) in in_place {
        changes.push((routes[at].value.clone(), text));
    }
    let goes_whole =
        |_: usize, part: &Part| (part.key == "routes" && all_go) || (part.key == "gateway" && !needs_gateway);
    changes.extend(ipam.cuts(goes_whole).into_iter().map(|cut| (cut, String::new())));
    changes
}

/// A bridge without the default route, but with the address that it has: `isDefaultGateway` means `isGateway`, too.
fn plain_gateway(text: &str, plugin: &Part) -> Changes {
    let Some(default) = plugin.get("isDefaultGateway") else { return Vec::new() };
    match plugin.get("isGateway") {
        Some(gateway) => {
            let cuts = plugin.cuts(|_, part| part.key == "isDefaultGateway");
            let mut changes: Changes = cuts.into_iter().map(|cut| (cut, String::new())).collect();
            if gateway.text(text) != "true" {
                changes.push((gateway.value.clone(), "true".to_owned()));
            }
            changes
        }
        None => vec![(default.whole.clone(), "\"isGateway\": true".to_owned())],
    }
}

/// Behind the last member of an object.
fn added(object: &Part, member: &str) -> Changes {
    let Some(last) = object.parts.last() else { return Vec::new() };
    vec![(last.whole.end..last.whole.end, format!(", {member}"))]
}

/// A gateway that is more than the next hop of routes: a bridge takes it for its own address, and host-local never
/// gives it to a pod.
fn gateway_serves(plugin: &Plugin) -> bool {
    let gives = |gateway: &str| {
        let gateway = gateway.parse::<IpAddr>().ok();
        gateway
            .is_some_and(|ip| plugin.ipam.kind == "host-local" && plugin.ipam.spans().iter().any(|span| span.holds(ip)))
    };
    plugin.kind == "bridge" || gives(&plugin.ipam.gateway)
}

fn is_v4(route: &Route) -> bool {
    route.dst.parse::<IpNet>().is_ok_and(|net| net.addr().is_ipv4())
}

fn written(net: &IpNet, gw: &str) -> String {
    if gw.is_empty() { format!(r#"{{"dst": "{net}"}}"#) } else { format!(r#"{{"dst": "{net}", "gw": {}}}"#, json!(gw)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STORY: &str = r#"{
  "cniVersion": "0.3.0",
  "type": "macvlan",
  "master": "enp6s0",
  "mode": "bridge",
  "ipam": {
    "type": "host-local",
    "subnet": "10.12.0.0/24",
    "rangeStart": "10.12.0.11",
    "rangeEnd": "10.12.0.250",
    "routes": [
      { "dst": "0.0.0.0/0" }
    ],
    "gateway": "10.12.0.1"
  }
}"#;

    #[test]
    fn only_the_default_route_goes_and_the_rest_keeps_its_form() {
        let expected = r#"{
  "cniVersion": "0.3.0",
  "type": "macvlan",
  "master": "enp6s0",
  "mode": "bridge",
  "ipam": {
    "type": "host-local",
    "subnet": "10.12.0.0/24",
    "rangeStart": "10.12.0.11",
    "rangeEnd": "10.12.0.250"
  }
}"#;
        assert_eq!(repaired(STORY, &[]).as_deref(), Some(expected));
        let with_hosts = repaired(STORY, &["192.168.70.0/24".parse().unwrap()]).unwrap();
        assert_eq!(
            with_hosts,
            STORY.replace("0.0.0.0/0", "192.168.70.0/24").replace("{ \"dst", "{\"dst").replace("24\" }", "24\"}")
        );
    }

    #[test]
    fn routes_and_gateways_go_or_stay_by_what_needs_them() {
        for (ipam, left) in [
            // A route without a next hop takes the gateway.
            (
                r#"{"type":"whereabouts","gateway":"10.0.0.1","routes":[{"dst":"0.0.0.0/0"},{"dst":"10.9.0.0/16"}]}"#,
                r#"{"type":"whereabouts","gateway":"10.0.0.1","routes":[{"dst":"10.9.0.0/16"}]}"#,
            ),
            (
                r#"{"type":"whereabouts","gateway":"10.0.0.1","routes":[{"dst":"10.9.0.0/16","gw":"10.0.0.2"} , {"gw":"10.0.0.1","dst":"0.0.0.0/0"}]}"#,
                r#"{"type":"whereabouts","routes":[{"dst":"10.9.0.0/16","gw":"10.0.0.2"}]}"#,
            ),
            // Halves, both families, an unknown key.
            (
                r#"{"routes":[{"dst":"0.0.0.0/1"},{"dst":"128.0.0.0/1"},{"dst":"::/1"},{"dst":"8000::/1"},{"dst":"::/0"}],"type":"static","x":[1, 2]}"#,
                r#"{"type":"static","x":[1, 2]}"#,
            ),
            // A gateway in the range of host-local is kept from being given to a pod.
            (
                r#"{"type":"host-local","subnet":"10.0.0.0/24","gateway":"10.0.0.9","routes":[{"dst":"0.0.0.0/0"}]}"#,
                r#"{"type":"host-local","subnet":"10.0.0.0/24","gateway":"10.0.0.9"}"#,
            ),
        ] {
            for (before, after) in [
                (format!(r#"{{"type":"macvlan","ipam":{ipam}}}"#), format!(r#"{{"type":"macvlan","ipam":{left}}}"#)),
                (
                    format!(r#"{{"name":"n","plugins":[{{"type":"macvlan","ipam":{ipam}}},{{"type":"tuning"}}]}}"#),
                    format!(r#"{{"name":"n","plugins":[{{"type":"macvlan","ipam":{left}}},{{"type":"tuning"}}]}}"#),
                ),
            ] {
                assert_eq!(repaired(&before, &[]), Some(after), "{before}");
            }
        }
    }

    #[test]
    fn a_bridge_keeps_its_address() {
        for (bridge, left) in [
            (r#""isDefaultGateway":true"#, r#""isGateway": true"#),
            (r#""isGateway":true,"isDefaultGateway":true"#, r#""isGateway":true"#),
            (r#""isDefaultGateway":true,"isGateway":false"#, r#""isGateway":true"#),
        ] {
            let config = |keys: &str| format!(r#"{{"type":"bridge",{keys},"ipam":{{"type":"whereabouts"}}}}"#);
            assert_eq!(repaired(&config(bridge), &[]), Some(config(left)), "{bridge}");
        }
        let with_hosts = repaired(
            r#"{"type":"bridge","isDefaultGateway":true,"ipam":{"type":"whereabouts"}}"#,
            &["10.1.0.0/24".parse().unwrap()],
        );
        let expected =
            r#"{"type":"bridge","isGateway": true,"ipam":{"type":"whereabouts", "routes": [{"dst": "10.1.0.0/24"}]}}"#;
        assert_eq!(with_hosts.as_deref(), Some(expected));
    }

    #[test]
    fn what_has_no_default_route_or_is_no_json_is_left_alone() {
        for config in ["", "{", r#"{"type":"macvlan"}"#, r#"{"ipam":{"routes":[{"dst":"10.0.0.0/8"}]}}"#] {
            assert_eq!(repaired(config, &[]), None, "{config}");
        }
    }
}
