//! A node that takes pods with volumes of Ceph, and not the node plugin that mounts them.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::workloads::node_plugin;
use super::workloads::setting::Field;
use crate::action::{Mutation, Object};
use crate::check::{Evidence, ObjectRef, Remedy, Text};
use crate::cluster::csi::csi_plugins::Plugin;
use crate::cluster::kube::pods::meant_for;
use crate::cluster::node::placement::{Barred, barred};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, Unknown, both, known, optional};
use crate::lang::listed;
use crate::objects::kube::{Node, StorageClass, Taint, Toleration};
use crate::operation::Edit;
use crate::reads::if_offered;
use crate::say;
use crate::shell::Command;

/// Nodes for which a pod of this plugin exists and has no place yet: its scheduling is CSI003's.
pub(crate) fn awaited<'s>(
    facts: &Facts<'s>,
    plugin: &Plugin<'_>,
    rows: &'s [PodRow],
) -> Result<BTreeSet<&'s str>, Gap> {
    let unplaced = rows.iter().filter(|row| !row.placed && plugin.owns(row));
    let pods = facts.each(unplaced, |facts, row| facts.pod(&row.ns, &row.name))?;
    Ok(pods.seen.into_iter().filter_map(|(_, pod)| meant_for(pod)).collect())
}

/// Each node and driver that has a volume attached, while a taint keeps only that node's plugin away.
pub(crate) fn stranded<'s, 'f: 's>(
    facts: &Facts<'f>,
    plugins: &'s [Plugin<'f>],
    rows: &'s [PodRow],
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<(&'s str, &'s str)>, Gap> {
    let facts = facts.fresh();
    let nodes = known(if_offered(facts.nodes()).settled()?, gaps).flatten().unwrap_or_default();
    let mut lacking = Vec::new();
    for plugin in plugins.iter().filter(|it| it.is_node_plugin()) {
        let covered = BTreeSet::from_iter(rows.iter().filter(|row| plugin.owns(row)).map(|row| row.node.as_str()));
        let nodes = nodes.iter().filter(|it| it.is_ready() && !it.is_cordoned() && !covered.contains(&*it.name));
        lacking.extend(nodes.filter(|_| !covered.is_empty()).map(|it| (it.name.as_str(), plugin)));
    }
    if lacking.is_empty() {
        return Ok(Vec::new());
    }
    let attachments = known(if_offered(facts.attachments()).settled()?, gaps).flatten().unwrap_or_default();
    let attached = BTreeSet::from_iter(attachments.iter().map(|it| (it.node.as_str(), it.attacher.as_str())));
    lacking.retain(|(node, plugin)| attached.contains(&(*node, plugin.driver())));
    let read = facts.each(lacking, |facts, (node, _)| facts.object::<Node>("", node))?;
    gaps.extend(read.blind);
    // Kubernetes sets these for a condition of the node, which has its own finding.
    let is_custom = |taint: &&Taint| !taint.key.starts_with("node.kubernetes.io/");
    let tainted = read.seen.into_iter().filter(|((_, plugin), node)| {
        let barred = node.and_then(|it| barred(it, &plugin.template.spec));
        matches!(barred, Some(Barred::Taints(taints)) if taints.iter().all(is_custom))
    });
    Ok(tainted.map(|((node, plugin), _)| (node, plugin.driver())).collect())
}

/// Why the plugin has no pod on a node, and what lets it run there.
pub(crate) struct Reason {
    pub words: Text,
    pub remedy: Remedy,
    pub evidence: Vec<Evidence>,
}

/// None where the node would take it, or cannot be read.
pub(crate) fn reason(facts: &Facts<'_>, plugin: &Plugin<'_>, node: &Node) -> Result<Option<Reason>, Gap> {
    let template = &plugin.template.spec;
    let (name, object) = (&node.metadata.name, ObjectRef::of::<Node>(&node.metadata));
    Ok(match barred(node, template) {
        Some(Barred::Taints(taints)) => {
            let wanted = tolerations(&template.tolerations, &taints);
            let change = node_plugin::set(facts, &[plugin.driver()], Field::Tolerations, &wanted);
            let (change, serves_mounts) = both(change, serves_mounts(facts, plugin.driver()))?;
            let written: Vec<String> = taints.iter().map(|taint| taint.to_string()).collect();
            let remedy = match change.keeping_pods().filter(|_| serves_mounts) {
                Some(change) => Remedy::proved(say!(
                    "add a toleration to {}, and set its updateStrategy to OnDelete: a pod starts on {}, and those that serve ceph-fuse or rbd-nbd mounts are kept. From then on a node gets a changed plugin only when you delete its pod. Or remove the taint if it is not needed",
                    change.place,
                    name
                ))
                .steps(change.commands),
                None => Remedy::proved(say!(
                    "let the node plugin tolerate the taint: set {}. Its pod then starts on {}, and the waiting pods get their volumes. Or remove the taint if it is not needed, or keep pods with Ceph volumes off this node. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first",
                    change.place,
                    name
                ))
                .steps(change.commands),
            };
            // The role of a node is nothing to be taken away.
            let untaint = taints.iter().filter(|taint| !taint.key.starts_with("node-role.kubernetes.io/"));
            let untaint = untaint.map(|taint| Edit::Untaint { key: taint.key.clone(), effect: taint.effect.clone() });
            Some(Reason {
                words: say!("{} does not tolerate the taint {}", plugin.object(), listed(&written)),
                remedy: untaint.fold(remedy, |remedy, untaint| {
                    remedy.step(
                        Command::from(Mutation::Edit(Object::node(name), untaint))
                            .when("or, if the taint is not needed"),
                    )
                }),
                evidence: vec![
                    Evidence::field(&object, "spec.taints", written.join(", ")),
                    Evidence::field(&plugin.object(), "tolerations", told(&template.tolerations)),
                ],
            })
        }
        Some(Barred::Labels(asked)) => Some(Reason {
            words: say!("{} needs the node label {}, which is missing", plugin.object(), asked),
            remedy: Remedy::proved(match facts.is_without_rook() {
                true => say!(
                    "give {} that label if pods with Ceph volumes belong there, or widen `nodeplugin.nodeSelector` or `nodeplugin.affinity` in the ceph-csi chart values; otherwise keep such pods off it. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first",
                    name
                ),
                false => say!(
                    "give {} that label if pods with Ceph volumes belong there, or widen `CSI_PLUGIN_NODE_AFFINITY` (`nodePlugin.affinity` in the Driver as of Rook 1.20); otherwise keep such pods off it. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first",
                    name
                ),
            }),
            evidence: vec![Evidence::field(&plugin.object(), "node affinity", asked)],
        }),
        None => None,
    })
}

/// Whether a volume of the driver is attached that a process in a plugin's pod mounts.
pub(crate) fn serves_mounts(facts: &Facts<'_>, driver: &str) -> Result<bool, Gap> {
    let facts = facts.fresh();
    let read = optional(both(facts.storage_classes(), both(facts.volumes(), facts.attachments())))?;
    Ok(read.is_some_and(|(classes, (volumes, attachments))| {
        let in_pod =
            |it: &&StorageClass| it.parameters.get("mounter").is_some_and(|it| it == "fuse" || it == "rbd-nbd");
        let classes = Vec::from_iter(classes.iter().filter(in_pod).map(|it| &it.metadata.name));
        let mut attached = attachments.iter().filter(|it| it.attacher == driver);
        attached.any(|row| volumes.iter().any(|it| it.name == row.volume && classes.contains(&&it.storage_class)))
    }))
}

fn told(tolerations: &[Toleration]) -> String {
    let keys = tolerations.iter().map(|it| if it.key.is_empty() { "every taint" } else { it.key.as_str() });
    let keys: Vec<&str> = keys.collect();
    if keys.is_empty() { "none".to_owned() } else { keys.join(", ") }
}

/// The plugin's current tolerations, plus these taints.
fn tolerations(present: &[Toleration], taints: &[&Taint]) -> Value {
    let set = |entries: [(&str, &str); 4]| {
        let set = entries.into_iter().filter(|(_, value)| !value.is_empty());
        Value::Object(set.map(|(key, value)| (key.to_owned(), json!(value))).collect())
    };
    let present = present
        .iter()
        .map(|it| set([("key", &it.key), ("operator", &it.operator), ("value", &it.value), ("effect", &it.effect)]));
    let more =
        taints.iter().map(|it| set([("key", &it.key), ("operator", "Exists"), ("value", ""), ("effect", &it.effect)]));
    Value::Array(present.chain(more).collect())
}
