//! Reasons a DaemonSet has no pod on a node: the node's requirements compared with the pod spec.

use crate::cluster::kube::pods::required_terms;
use crate::knowledge;
use crate::knowledge::Versions;
use crate::objects::kube::Toleration;
use crate::objects::kube::{LabelSelector, Node, PodSpec, Requirement, Taint};

/// The reason a DaemonSet's pods cannot run on a node.
#[derive(Debug)]
pub enum Barred<'n> {
    /// Taints that its pods do not tolerate.
    Taints(Vec<&'n Taint>),
    /// Labels that its pods require and the node lacks, as written in the spec.
    Labels(String),
}

/// Taints that every pod of a DaemonSet tolerates: its controller adds them to the template's own.
const ALWAYS: &[&str] = &[
    "node.kubernetes.io/not-ready",
    "node.kubernetes.io/unreachable",
    "node.kubernetes.io/disk-pressure",
    "node.kubernetes.io/memory-pressure",
    "node.kubernetes.io/pid-pressure",
    "node.kubernetes.io/unschedulable",
    "node.kubernetes.io/network-unavailable",
];

/// None if the node takes pods of this template.
pub fn barred<'n>(node: &'n Node, template: &PodSpec) -> Option<Barred<'n>> {
    let tolerated = |taint: &Taint| ALWAYS.contains(&taint.key.as_str()) || is_tolerated(taint, &template.tolerations);
    let taints: Vec<&Taint> = node.spec.taints.iter().filter(|taint| !tolerated(taint)).collect();
    if !taints.is_empty() {
        return Some(Barred::Taints(taints));
    }
    let labels = &node.metadata.labels;
    let selector = &template.node_selector;
    if let Some((key, value)) = selector.iter().find(|(key, value)| labels.get(*key) != Some(value)) {
        return Some(Barred::Labels(format!("{key}={value}")));
    }
    let terms = required_terms(template)?;
    // An unparsable term may still match.
    let fits = |term| serde_json::from_value::<LabelSelector>(term).map_or(true, |term| term.matches(labels));
    (!terms.iter().cloned().any(fits)).then(|| Barred::Labels(asked(terms)))
}

/// `role in (storage)`, for each of the terms of which one would do.
fn asked(terms: &[serde_json::Value]) -> String {
    let terms = terms.iter().filter_map(|term| serde_json::from_value::<LabelSelector>(term.clone()).ok());
    let all = terms.map(|term| term.match_expressions.iter().map(Requirement::query).collect::<Vec<_>>().join(", "));
    all.collect::<Vec<_>>().join("; ")
}

/// A taint that only prefers other nodes keeps no pod off.
pub(crate) fn is_tolerated(taint: &Taint, tolerations: &[Toleration]) -> bool {
    taint.effect == "PreferNoSchedule" || tolerations.iter().any(|it| it.covers(taint))
}

/// Whether a person has set it, and not Kubernetes or a known controller.
pub(crate) fn is_custom(taint: &Taint) -> bool {
    !taint.key.contains("kubernetes.io/")
        && knowledge::all().meanings(&format!("taint {{{}: }}", taint.key), &[], &Versions::new()).is_empty()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn a_node_takes_what_tolerates_its_taints_and_fits_its_labels() {
        let hold = json!([{"key": "example.com/hold", "value": "yes", "effect": "NoSchedule"}]);
        let lost = json!([{"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"}]);
        let soft = json!([{"key": "example.com/hold", "effect": "PreferNoSchedule"}]);
        let any = json!({"tolerations": [{"operator": "Exists"}]});
        let affinity = |role: &str| {
            let term = json!({"matchExpressions": [{"key": "role", "operator": "In", "values": [role]}]});
            json!({"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}}})
        };
        for (taints, spec, expected) in [
            (hold.clone(), json!({}), Some("Taints")),
            (hold, any, None),
            (lost, json!({}), None),
            (soft, json!({}), None),
            (json!([]), json!({"nodeSelector": {"role": "other"}}), Some("role=other")),
            (json!([]), affinity("storage"), None),
            (json!([]), affinity("other"), Some("role in (other)")),
        ] {
            let node: Value = json!({"metadata": {"labels": {"role": "storage"}}, "spec": {"taints": taints}});
            let node: Node = serde_json::from_value(node).unwrap();
            let found = barred(&node, &serde_json::from_value(spec.clone()).unwrap()).map(|it| format!("{it:?}"));
            assert_eq!(found.is_some(), expected.is_some(), "{spec}");
            assert!(found.unwrap_or_default().contains(expected.unwrap_or_default()), "{spec}");
        }
    }

    #[test]
    fn a_toleration_is_matched_as_the_scheduler_does() {
        let taint = |key: &str, value: &str, effect: &str| Taint {
            key: key.into(),
            value: value.into(),
            effect: effect.into(),
            time_added: None,
        };
        let bears = |key: &str, operator: &str, value: &str, effect: &str| {
            let all =
                [Toleration { key: key.into(), operator: operator.into(), value: value.into(), effect: effect.into() }];
            is_tolerated(&taint("dedicated", "db", "NoSchedule"), &all)
        };
        assert!(bears("dedicated", "Exists", "", "") && bears("dedicated", "Equal", "db", "NoSchedule"));
        assert!(bears("", "Exists", "", "") && bears("dedicated", "", "db", ""));
        assert!(!bears("dedicated", "Equal", "web", "") && !bears("dedicated", "Exists", "", "NoExecute"));
        assert!(!bears("other", "Exists", "", "") && !is_tolerated(&taint("a", "", "NoExecute"), &[]));
        assert!(is_tolerated(&taint("a", "", "PreferNoSchedule"), &[]));
    }
}
