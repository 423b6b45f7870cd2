//! The taints and cordons that keep pods off their nodes. Such a node is Ready, and its status is current.

use std::collections::BTreeMap;

use crate::check::Text;
use crate::cluster::kube::pods::{bound_to, meant_for, unschedulable};
use crate::cluster::node::hostnames::node_of;
use crate::cluster::node::placement::is_tolerated;
use crate::cluster::node::unplaced;
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::{Node, Pod, Taint};
use crate::say;

/// By the name of the node, for Rook's pods and these others. Only a pod that can run on no other node counts.
pub fn of_nodes<'s>(facts: &Facts<'s>, others: &[&'s Pod]) -> Result<BTreeMap<&'s str, Text>, Gap> {
    let facts = &facts.fresh();
    let of_rook = optional(unplaced(facts))?.into_iter().flat_map(|it| it.seen).map(|(_, pod)| pod);
    let waiting = of_rook.chain(others.iter().copied()).filter(|it| unschedulable(it).is_some());
    let pinned = waiting.filter_map(|pod| Some((pod, bound_to(pod).or_else(|| meant_for(pod))?)));
    let read = facts.each(pinned, |facts, (_, host)| facts.object::<Node>("", &node_of(facts, host)?.name))?;
    let nodes = read.seen.into_iter().filter_map(|((pod, _), node)| Some((pod, node?)));
    Ok(nodes.filter_map(|(pod, node)| Some((node.metadata.name.as_str(), obstacle(pod, node)?))).collect())
}

fn obstacle(pod: &Pod, node: &Node) -> Option<Text> {
    let repels = |taint: &&Taint| !is_tolerated(taint, &pod.spec.tolerations);
    let cordon = Taint {
        key: "node.kubernetes.io/unschedulable".into(),
        value: String::new(),
        effect: "NoSchedule".into(),
        time_added: None,
    };
    if node.spec.unschedulable && repels(&&cordon) {
        return Some(say!("cordoned, and pod {} can run nowhere else", pod.metadata.name));
    }
    let taint = node.spec.taints.iter().find(repels)?;
    Some(say!("pod {} does not tolerate its taint {}", pod.metadata.name, taint))
}
