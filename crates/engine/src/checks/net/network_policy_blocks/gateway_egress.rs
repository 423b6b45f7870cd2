//! Policies that let applications reach the object store at the port of its Service: what they see is the port of the pod.

use super::policies::{Direction, admits_peer, admits_port, names_port};
use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::facts::{Facts, Gap, Select, Settled, Unknown, both, known};
use crate::objects::kube::{NetworkPolicy, Pod, PolicyRule, Service};
use crate::say;

pub(crate) fn findings(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let ns = &facts.cluster()?.ns;
    let rows = known(facts.rgw_pods().settled()?, gaps).unwrap_or_default();
    let Some(row) = rows.iter().find(|row| row.is_well()) else { return Ok(Vec::new()) };
    let services = facts.list::<Service>(Some(ns), Select::all()).settled();
    let ((pod, policies), services) =
        both(both(facts.pod(ns, &row.name).settled(), facts.all_policies().settled()), services)?;
    let (pod, policies, services) = (known(pod, gaps), known(policies, gaps), known(services, gaps));
    let (Some(pod), Some(policies), Some(services)) = (pod, policies, services) else { return Ok(Vec::new()) };
    let of_pod = |service: &&Service| {
        let selector = &service.spec.selector;
        !selector.is_empty() && selector.iter().all(|(key, value)| pod.metadata.labels.get(key) == Some(value))
    };
    let Some(service) = services.iter().find(of_pod).filter(|_| !pod.spec.host_network) else { return Ok(Vec::new()) };
    let listens: Vec<_> =
        pod.spec.containers.iter().flat_map(|it| &it.ports).map(|it| it.container_port..=it.container_port).collect();
    let asked: Vec<u16> = service.spec.ports.iter().map(|port| port.port).collect();
    let Some((&asked, listens_at)) =
        asked.iter().find(|port| !listens.iter().any(|it| it.contains(port))).zip(listens.first())
    else {
        return Ok(Vec::new());
    };
    let admits = |policy: &NetworkPolicy| leading_to(policy, pod).any(|rule| admits_port(rule, pod, &listens));
    let others = |policy: &NetworkPolicy| {
        policies.iter().any(|other| other.metadata.namespace == policy.metadata.namespace && admits(other))
    };
    let is_mistaken = |policy: &&NetworkPolicy| {
        leading_to(policy, pod).any(|rule| means(rule, pod) && names_port(rule, asked)) && !others(policy)
    };
    let mistaken = policies.iter().filter(is_mistaken);
    Ok(mistaken.map(|policy| finding(policy, service, asked, *listens_at.start(), pod)).collect())
}

/// Whether the rule names these pods. One for the web at large, by address, is not meant for them.
fn means(rule: &PolicyRule, pod: &Pod) -> bool {
    let selectors = rule.peers.iter().filter_map(|peer| peer.pod_selector.as_ref());
    selectors.into_iter().any(|it| !it.match_labels.is_empty() && it.matches(&pod.metadata.labels))
}

/// The rules for egress that may mean this pod.
fn leading_to<'p>(policy: &'p NetworkPolicy, pod: &'p Pod) -> impl Iterator<Item = &'p PolicyRule> {
    let rules = Direction::Egress.rules(policy).iter();
    rules.filter(|rule| admits_peer(rule, &policy.metadata.namespace, pod))
}

fn finding(policy: &NetworkPolicy, service: &Service, asked: u16, listens: u16, pod: &Pod) -> Finding {
    let object = ObjectRef::of::<NetworkPolicy>(&policy.metadata);
    let (ns, name) = (&policy.metadata.namespace, &policy.metadata.name);
    let summary = say!(
        "NetworkPolicy {} blocks its pods from the object store: it allows port {} of Service {}, but it must allow the gateway pod's port, {}",
        format!("{ns}/{name}"),
        asked,
        &service.metadata.name,
        listens
    );
    let remedy = Remedy::proved(say!(
        "Allow port {} in the egress rule for the gateway; applications keep connecting to the Service on port {}",
        listens,
        asked
    ))
    .step(Mutation::OpenEditor(Object::new("networkpolicy", ns, name)).into());
    let evidence = [
        Evidence::field(&object, "spec.egress[].ports", asked),
        Evidence::field(&ObjectRef::pod(pod), "spec.containers[].ports", listens),
    ];
    Finding::warning(object, summary, remedy).detail("service-port").evidence(evidence)
}
