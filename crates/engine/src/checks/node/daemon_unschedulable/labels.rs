//! Labels that a pending pod requires and no node has.

use serde_json::{Value, json};

use super::scheduler::Reason;
use crate::action::{Mutation, Object};
use crate::cluster::kube::pods::required_terms;
use crate::cluster::node::whole_nodes;
use crate::facts::{Facts, Gap};
use crate::lang::listed;
use crate::objects::kube::{LabelSelector, Node, Pod, Requirement};
use crate::say;
use crate::shell::Command;

/// Node affinity rules and nodeSelector labels of the pod that no node satisfies, alone or together; `None` if they are not what blocks it. Also
/// returns the command that adds the missing labels to a node.
pub(crate) fn unmet(facts: &Facts<'_>, pod: &Pod) -> Result<Option<(Reason, Option<Command>)>, Gap> {
    let terms = required_terms(&pod.spec);
    // Of several terms one would do: that is another question for each.
    let term = terms.filter(|all| all.len() == 1).and_then(|all| serde_json::from_value(all[0].clone()).ok());
    let mut term: LabelSelector = term.unwrap_or_default();
    term.match_expressions.extend(pod.spec.node_selector.iter().map(|(key, value)| Requirement {
        key: key.clone(),
        operator: "In".to_owned(),
        values: vec![value.clone()],
    }));
    if term.match_expressions.is_empty() {
        return Ok(None);
    }
    // `Gt` and `Lt` are no rules of a label selector.
    let is_plain = |it: &Requirement| ["In", "NotIn", "Exists", "DoesNotExist"].contains(&it.operator.as_str());
    if !term.match_expressions.iter().all(is_plain) {
        return Ok(None);
    }
    let Some(nodes) = whole_nodes(facts, facts.nodes()?.iter().collect())? else { return Ok(None) };
    if nodes.iter().any(|node| term.matches(&node.metadata.labels)) {
        return Ok(None);
    }
    let is_met = |expression: &&Requirement| {
        let alone = LabelSelector { match_expressions: vec![(*expression).clone()], ..LabelSelector::default() };
        nodes.iter().any(|node| alone.matches(&node.metadata.labels))
    };
    let lacking: Vec<&Requirement> = term.match_expressions.iter().filter(|expression| !is_met(expression)).collect();
    if !lacking.is_empty() {
        let why = say!("no node has the label it requires: {}", listed(lacking.iter().map(|it| it.query())));
        let reason = Reason {
            why: lacking
                .iter()
                .find_map(|it| similar(it, &nodes))
                .map_or(why.clone(), |it| say!("{} (there is {})", why, it)),
            fix: say!("label the intended nodes, or fix the rule"),
            field: "affinity",
        };
        return Ok(Some((reason, labelling(&lacking))));
    }
    let of_device_set = pod.metadata.labels.contains_key("ceph.rook.io/DeviceSet");
    let rules = listed(term.match_expressions.iter().map(Requirement::query));
    let fix = if of_device_set {
        say!(
            "set spec.storage.onlyApplyOSDPlacement to true in the CephCluster: otherwise Rook merges spec.placement.all into each device set's placement. Or move the rule from placement.all to mon, mgr and the others it is meant for"
        )
    } else {
        say!(
            "give one node all these labels, or remove a rule: Rook merges spec.placement.all into each daemon's placement"
        )
    };
    let reason = Reason {
        why: say!("no node matches all its rules, though each rule matches some node: {}", rules),
        fix,
        field: "affinity",
    };
    Ok(Some((reason, None)))
}

/// The label of a node that differs from the required one in at most two letters.
fn similar(required: &Requirement, nodes: &[&Node]) -> Option<String> {
    let wanted = format!("{}={}", required.key, required.values.first()?);
    let labels = nodes.iter().flat_map(|it| &it.metadata.labels).map(|(key, value)| format!("{key}={value}"));
    let nearest = labels.map(|it| (strsim::damerau_levenshtein(&it, &wanted), it)).min()?;
    (1..=2).contains(&nearest.0).then_some(nearest.1)
}

/// None where a label must be absent, or is one that Kubernetes sets.
fn labelling(lacking: &[&Requirement]) -> Option<Command> {
    let labels = lacking.iter().map(|it| {
        let can_be_set = ["In", "Exists"].contains(&it.operator.as_str()) && !it.key.starts_with("kubernetes.io/");
        let value = it.values.first().map_or("true", String::as_str);
        can_be_set.then(|| (it.key.clone(), json!(value)))
    });
    let labels: Value = labels.collect::<Option<_>>()?;
    let label = Mutation::patch(Object::node("<node>"), json!({"metadata": {"labels": labels}}));
    Some(Command::from(label).when("for each node that is meant"))
}
