//! The taints and labels that keep a pod off nodes.

use std::borrow::Cow;
use std::collections::BTreeSet;

use serde_json::json;

use super::commands::edit_cluster;
use super::workloads::placement;
use super::workloads::placement::Obstacle;
use crate::action::{Mutation, Object};
use crate::check::{Evidence, ObjectRef, Remedy, Text};
use crate::cluster::kube::pods::bound_to;
use crate::cluster::node::hostnames::bound_node;
use crate::cluster::node::placement::{is_custom, is_tolerated};
use crate::facts::{Facts, Gap, Select, Why, optional};
use crate::objects::kube::{Node, Pod};
use crate::operation::Edit;
use crate::products::kubernetes::UNNAMED_TAINTS;
use crate::say;
use crate::shell::Command;

const HOSTNAME: &str = "kubernetes.io/hostname";

/// The scheduler's message, followed by the taints that newer versions only count: `{dedicated: db}`, as older ones printed
/// them. Unreadable nodes are skipped if others have such a taint.
pub(crate) fn named<'w>(facts: &Facts<'_>, pod: &Pod, words: &'w str) -> Result<Cow<'w, str>, Gap> {
    if !words.contains(UNNAMED_TAINTS) {
        return Ok(words.into());
    }
    let nodes = facts.each(facts.nodes()?, |facts, row| facts.object::<Node>("", &row.name))?;
    let unread = nodes.blind.into_iter().next();
    // A cordoned node is refused for that, before its taints are looked at.
    let nodes = nodes.seen.iter().filter_map(|(_, node)| *node).filter(|node| !node.spec.unschedulable);
    let nodes = nodes.filter(|node| bound_to(pod).is_none_or(|host| is_named(node, host)));
    let taints = nodes.flat_map(|node| &node.spec.taints).filter(|taint| !is_tolerated(taint, &pod.spec.tolerations));
    let taints: BTreeSet<String> = taints.map(|taint| format!(" {{{}: {}}}", taint.key, taint.value)).collect();
    if let Some(unknown) = unread.filter(|it| taints.is_empty() && it.why != Why::OverBudget) {
        return Err(Gap::Unknown(unknown));
    }
    Ok(taints.into_iter().fold(words.to_owned(), |words, taint| words + &taint).into())
}

fn is_named(node: &Node, host: &str) -> bool {
    node.metadata.name == host || node.metadata.labels.get(HOSTNAME).is_some_and(|label| label == host)
}

/// A taint or label that someone has put on the one node that a pod may run on.
pub(crate) struct Tainted {
    pub cause: Text,
    pub remedy: Remedy,
    pub evidence: Evidence,
}

/// `None` for taints from Kubernetes and known controllers: they indicate a different fault.
pub(crate) fn on_bound_node(facts: &Facts<'_>, pod: &Pod, message: &str) -> Result<Option<Tainted>, Gap> {
    let (is_tainted, is_unmatched) =
        (message.contains("untolerated taint"), message.contains("node affinity/selector"));
    let Some(host) = bound_to(pod).filter(|_| is_tainted || is_unmatched) else { return Ok(None) };
    let Some(bound) = bound_node(facts, pod)? else { return Ok(None) };
    let Some(node) = optional(facts.object::<Node>("", &bound.name))?.flatten() else { return Ok(None) };
    if let Some(relabelled) = relabelled(facts, node, host)? {
        return Ok(Some(relabelled));
    }
    let host = bound.name.as_str();
    let mut taints = node.spec.taints.iter().filter(|taint| !is_tolerated(taint, &pod.spec.tolerations));
    let Some(taint) = taints.find(|it| is_custom(it)).filter(|_| is_tainted) else { return Ok(None) };
    let untaint = Edit::Untaint { key: taint.key.clone(), effect: taint.effect.clone() };
    let daemon = pod.metadata.labels.get("app").map_or("", String::as_str);
    let fix = placement::fix(facts, pod, message)?
        .filter(|(_, it)| *it == Obstacle::Taint)
        .and_then(|(culprit, _)| culprit.right().cloned());
    let summary = match &fix {
        Some(fix) => say!("remove the taint if it is a leftover; otherwise {}", fix.does),
        None => say!(
            "remove the taint if it is a leftover; otherwise add a toleration for it to spec.placement in the CephCluster"
        ),
    };
    let tolerate = match fix.and_then(|it| it.step) {
        // `fix --yes` may do that for a mgr.
        Some(step) if daemon == "rook-ceph-mgr" => step,
        Some(step) => step.correcting_setting(),
        None => edit_cluster(facts.cluster()?),
    };
    let remedy = Remedy::proved(summary)
        .step(Command::from(Mutation::Edit(Object::node(host), untaint)).when("if it is a leftover"))
        .step(tolerate.when("to add the toleration"));
    Ok(Some(Tainted {
        cause: say!("its node {} has the taint {}, which it does not tolerate", host, taint),
        remedy,
        evidence: Evidence::field(&ObjectRef::node(host), "spec.taints", taint),
    }))
}

/// The node that has the name which a pod selects, but no longer the label, while no other node has it.
fn relabelled(facts: &Facts<'_>, node: &Node, host: &str) -> Result<Option<Tainted>, Gap> {
    let Some(label) = node.metadata.labels.get(HOSTNAME).filter(|label| *label != host && node.metadata.name == host)
    else {
        return Ok(None);
    };
    let labelled = optional(facts.list::<Node>(None, Select::label(format!("{HOSTNAME}={host}"))))?;
    Ok(labelled.filter(|nodes| nodes.is_empty()).map(|_| Tainted {
        cause: say!("it selects the hostname label {}, which was changed to {} on that node", host, label),
        remedy: Remedy::proved(say!("restore the label: monitors and OSDs are bound to their node by it"))
            .step(Mutation::patch(Object::node(host), json!({"metadata": {"labels": {HOSTNAME: host}}})).into()),
        evidence: Evidence::field(&ObjectRef::node(host), format!("metadata.labels[{HOSTNAME}]"), label),
    }))
}
