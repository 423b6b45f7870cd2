//! Replaces host-local with whereabouts, which assigns each address once in the whole cluster.

use std::collections::BTreeSet;
use std::net::IpAddr;

use serde_json::{Value, json};

use super::networks::StorageNetwork;
use crate::facts::{Facts, Gap, Select, both};
use crate::json_text::{Part, replaced};
use crate::objects::kube::Pod;
use crate::objects::multus::{Ipam, step};

/// The configuration with whereabouts. `None` unless that runs on every node, and has room above the addresses in use.
pub(crate) fn converted(facts: &Facts<'_>, network: &StorageNetwork<'_>, config: &str) -> Result<Option<String>, Gap> {
    if !runs_whereabouts(facts)? {
        return Ok(None);
    }
    // The pods of any namespace may use the network.
    let aside = facts.fresh();
    let pods = aside.list::<Pod>(None, Select::all())?;
    if !aside.flaws().is_empty() {
        return Ok(None);
    }
    let users = pods.iter().filter_map(|pod| Some((&pod.metadata.uid, network.interface_of(pod)?)));
    let used = BTreeSet::from_iter(users.flat_map(|(uid, it)| it.addresses().map(|ip| (ip, uid)).collect::<Vec<_>>()));
    Ok(with_whereabouts(config, used.last().map(|(ip, _)| *ip), used.len()))
}

/// Whether it is ready on every node.
pub(crate) fn runs_whereabouts(facts: &Facts<'_>) -> Result<bool, Gap> {
    let (sets, nodes) = both(facts.daemon_sets(), facts.nodes())?;
    let mut sets = sets.iter().filter(|it| it.metadata.name.contains("whereabouts"));
    Ok(sets.any(|it| it.status.number_ready as usize >= nodes.len()))
}

fn with_whereabouts(config: &str, highest: Option<IpAddr>, pods: usize) -> Option<String> {
    const KNOWN: [&str; 6] = ["type", "subnet", "rangeStart", "rangeEnd", "routes", "gateway"];
    let root = Part::parse(config)?;
    let part = root.get("ipam").or_else(|| root.get("plugins")?.parts.first()?.get("ipam"))?;
    let old: Value = serde_json::from_str(part.text(config)).ok()?;
    let ipam: Ipam = serde_json::from_value(old.clone()).ok()?;
    let [mut span] = <[_; 1]>::try_from(ipam.spans()).ok()?;
    span.first = span.first.max(highest.map_or(Some(span.first), |it| step(it, 1))?);
    // Each pod needs a second address while it is replaced.
    let has_room = span.first <= span.last && span.size() >= 2 * pods as u128;
    if ipam.kind != "host-local" || !has_room || !old.as_object()?.keys().all(|key| KNOWN.contains(&key.as_str())) {
        return None;
    }
    let mut new =
        json!({"type": "whereabouts", "range": ipam.subnet, "range_start": span.first, "range_end": span.last});
    // Unlike host-local, it would assign the gateway's address, which is the first by default.
    let gateway = ipam.gateway.parse().ok().or_else(|| step(span.subnet.network(), 1))?;
    let excluded = span.holds(gateway).then(|| [format!("{gateway}/{}", span.subnet.max_prefix_len())]);
    let gateway = (old.get("gateway").is_some() || old.get("routes").is_some()).then_some(gateway);
    json_patch::merge(&mut new, &json!({"routes": old["routes"], "gateway": gateway, "exclude": excluded}));
    Some(replaced(config, vec![(part.value.clone(), new.to_string())]))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn converted(ipam: &str, highest: &str) -> Option<Value> {
        let config =
            format!(r#"{{"type": "macvlan", "ipam": {{"type": "host-local", "subnet": "10.0.0.0/24"{ipam}}}}}"#);
        with_whereabouts(&config, highest.parse().ok(), 6)
            .map(|it| serde_json::from_str::<Value>(&it).unwrap()["ipam"].take())
    }

    #[test]
    fn range_begins_above_the_addresses_in_use_and_spares_the_gateway() {
        let expected = json!({"type": "whereabouts", "range": "10.0.0.0/24", "range_start": "10.0.0.18",
            "range_end": "10.0.0.250", "gateway": "10.0.0.200", "exclude": ["10.0.0.200/32"]});
        assert_eq!(converted(r#", "rangeEnd": "10.0.0.250", "gateway": "10.0.0.200""#, "10.0.0.17"), Some(expected));
    }

    #[test]
    fn full_range_and_unknown_keys_are_left_to_a_person() {
        assert_eq!(converted("", "10.0.0.250"), None);
        assert_eq!(converted(r#", "resolvConf": "/etc/resolv.conf""#, "10.0.0.17"), None);
    }
}
