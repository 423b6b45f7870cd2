//! An operator whose pod does not use the cluster's DNS.

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Culprit, Evidence, Finding, Flaw, ObjectRef, Summary, ValueSource};
use crate::cluster::rook::operator::{OPERATOR, operator};
use crate::facts::{Facts, Gap};
use crate::objects::kube::Deployment;
use crate::say;
use crate::shell::Command;

/// For the name of a Service that exists, and does not resolve in the operator's pod. `None` if the policy is right.
pub(super) fn finding(facts: &Facts<'_>, store: &ObjectRef, test: &Evidence) -> Result<Option<Finding>, Gap> {
    let Some(operator) = operator(facts)? else { return Ok(None) };
    let pod = &operator.spec.template.spec;
    let policy = if pod.dns_policy.is_empty() { "ClusterFirst" } else { &pod.dns_policy };
    // On the host network, the kubelet takes ClusterFirst for Default.
    let right = if pod.host_network { "ClusterFirstWithHostNet" } else { "ClusterFirst" };
    if !["ClusterFirst", "Default"].contains(&policy) || policy == right {
        return Ok(None);
    }
    let object = ObjectRef::of::<Deployment>(&operator.metadata);
    let patch = json!({"spec": {"template": {"spec": {"dnsPolicy": right}}}});
    let step = Command::from(Mutation::patch(Object::deployment(&object.namespace, OPERATOR), patch));
    let culprit = Culprit::new(object.clone(), "spec.template.spec.dnsPolicy", policy.into(), Flaw::Differs);
    let does = say!("set the operator's dnsPolicy to {}", right);
    let culprit = culprit.fitting((right.into(), ValueSource::Computed), does, step.correcting_setting());
    let cause = match pod.host_network {
        true => say!("the operator is on the host network with dnsPolicy {}, and so lacks cluster DNS", policy),
        false => say!("the operator has dnsPolicy {}, and so lacks cluster DNS", policy),
    };
    let symptom = say!("no bucket or user can be created in {}", store);
    let finding = Finding::warning(object, Summary::from(symptom).because(cause), culprit.remedy());
    Ok(Some(finding.also([store.clone()]).lacks(Some(&[])).evidence([test.clone(), culprit.evidence()])))
}
