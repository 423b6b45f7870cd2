//! Traces a pod that cannot reach the API server to the NetworkPolicy that blocks it.

use std::net::IpAddr;

use ipnet::IpNet;

use super::observations::Observation;
use crate::check::{ObjectRef, Remedy, Text};
use crate::facts::{Facts, Gap, Select, Settled};
use crate::hazard::Hazard;
use crate::objects::kube::{NetworkPolicy, PolicyRule};
use crate::say;
use crate::shell::Command;

/// The address of the API server that gave no answer: `Get "https://10.96.0.1:443/api/v1/…": dial tcp …: i/o timeout`.
fn unanswered(line: &str) -> Option<IpAddr> {
    let (_, rest) = line.split_once("https://")?;
    let (address, path) = rest.split_once('/')?;
    let (host, _) = address.rsplit_once(':')?;
    let is_api = path.starts_with("api/") || path.starts_with("apis/");
    let waits = ["i/o timeout", "context deadline exceeded", "Client.Timeout"].iter().any(|end| path.contains(end));
    host.trim_matches(['[', ']']).parse().ok().filter(|_| is_api && waits)
}

fn admits(rule: &PolicyRule, api: IpAddr) -> bool {
    let blocks = rule.peers.iter().filter_map(|peer| peer.ip_block.as_ref());
    let mut blocks = blocks.filter_map(|block| block.cidr.parse::<IpNet>().ok());
    let is_way = |port: u64| [443, 6443].contains(&port);
    let to_port = rule.ports.is_empty()
        || rule.ports.iter().any(|it| it.end_port.is_some() || it.port.as_u64().is_none_or(is_way));
    to_port && (rule.peers.is_empty() || blocks.any(|block| block.contains(&api)))
}

/// The policy that forbids it, and what lets the pod through.
pub(super) fn behind(facts: &Facts<'_>, observation: &Observation) -> Result<Option<(Text, Remedy)>, Gap> {
    let Some(api) = unanswered(&observation.evidence.excerpt) else { return Ok(None) };
    let Some(pod) = observation.pod(facts) else { return Ok(None) };
    let ns = &pod.metadata.namespace;
    let Ok(policies) = facts.list::<NetworkPolicy>(Some(ns), Select::all()).settled()? else { return Ok(None) };
    let governs = |it: &&NetworkPolicy| {
        it.spec.policy_types.iter().any(|kind| kind == "Egress") && it.spec.pod_selector.matches(&pod.metadata.labels)
    };
    let governing: Vec<&NetworkPolicy> = policies.iter().filter(governs).collect();
    let Some(first) = governing.first() else { return Ok(None) };
    if pod.spec.host_network || governing.iter().any(|it| it.spec.egress.iter().any(|rule| admits(rule, api))) {
        return Ok(None);
    }
    let object = ObjectRef::of::<NetworkPolicy>(&first.metadata);
    let why = say!("{} blocks it from reaching the API server ({}): no egress rule allows that", object, api);
    let rule = r#"{"ports":[{"port":443,"protocol":"TCP"},{"port":6443,"protocol":"TCP"}]}"#;
    // Nothing can be appended to a list that is not there.
    let (path, value) = if first.spec.egress.is_empty() { ("", format!("[{rule}]")) } else { ("/-", rule.to_owned()) };
    let patch = format!(r#"[{{"op":"add","path":"/spec/egress{path}","value":{value}}}]"#);
    let patch = format!("kubectl -n {ns} patch networkpolicy {} --type json -p '{patch}'", first.metadata.name);
    let remedy = Remedy::guided(say!(
        "Add an egress rule for the API server (443 and 6443) to the NetworkPolicy {}, or limit the policy to ingress; the pod then starts on its own",
        first.metadata.name
    ))
    .step(Command::changes(patch).with_hazard(Hazard::LoosenSecurity));
    Ok(Some((why, remedy)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn only_an_api_server_that_does_not_answer_is_meant() {
        let line = r#"failed to get configmap: Get "https://10.96.0.1:443/api/v1/namespaces/a": dial tcp 10.96.0.1:443: i/o timeout"#;
        assert_eq!(unanswered(line), Some([10, 96, 0, 1].into()));
        assert_eq!(unanswered(r#"Get "https://10.96.0.1:443/api/v1": connect: connection refused"#), None);
        assert_eq!(unanswered(r#"Get "https://10.2.0.9:443/health": i/o timeout"#), None);
    }

    #[test]
    fn a_rule_admits_by_address_and_port() {
        let rule = |rule| admits(&serde_json::from_value(rule).unwrap(), [10, 96, 0, 1].into());
        assert!(rule(json!({})));
        assert!(rule(json!({"to": [{"ipBlock": {"cidr": "10.96.0.0/12"}}], "ports": [{"port": 443}]})));
        assert!(!rule(json!({"ports": [{"port": 53}]})));
        assert!(!rule(json!({"to": [{"podSelector": {}}]})));
    }
}
