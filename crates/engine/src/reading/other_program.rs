//! A remedy fits the program that failed: one of the network gets none of Rook's, and its own namespace.

use crate::check::{Finding, Remedy};
use crate::facts::Facts;
use crate::knowledge::{Message, Product};
use crate::say;
use crate::shell::Command;

const PODS: [(Product, &[&str]); 2] = [
    (Product::KubeOvn, &["kube-ovn", "ovs-ovn", "ovn-central", "app=ovs"]),
    (Product::Multus, &["multus", "whereabouts"]),
];
/// Where the facts expect them.
const DEFAULT_NAMESPACE: &str = "kube-system";

fn product(text: &str) -> Option<Product> {
    PODS.iter().find(|(_, names)| names.iter().any(|it| text.contains(it))).map(|(product, _)| *product)
}

/// For the remedy of a fact.
pub(super) fn fit(facts: &Facts<'_>, finding: &Finding, message: &Message, mut remedy: Remedy) -> Remedy {
    let pod = finding.objects.first().filter(|it| it.kind == "Pod" && !it.name.starts_with("rook-"));
    let own = pod.and_then(|it| Some((it, product(&it.name)?)));
    if message.is_cured_in_rook() && (own.is_some() || facts.is_only_of_network()) {
        let reads = remedy.steps.into_iter().filter(Command::only_reads);
        return Remedy::guided(say!("correct that on the node, or in the manifest or chart of the pod that fails"))
            .steps(reads);
    }
    if let Some((pod, own)) = own.filter(|(it, _)| ![DEFAULT_NAMESPACE, ""].contains(&it.namespace.as_str())) {
        // A paste takes a pod without a namespace to be in that of Rook.
        let is_named = facts.cluster().is_ok_and(|it| it.ns != pod.namespace);
        for step in remedy.steps.iter_mut().filter(|it| is_named && product(&it.text) == Some(own)) {
            *step = step.clone().in_namespace(DEFAULT_NAMESPACE, &pod.namespace);
        }
    }
    remedy
}
