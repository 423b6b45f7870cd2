//! A node of `spec.storage.nodes` on which Rook starts no prepare job.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::kube::pods::is_lost;
use crate::cluster::node::placement::is_custom;
use crate::cluster::osd::{OsdPods, by_osd, osd_of_deployment};
use crate::cluster::rook::operator;
use crate::cure::commands::edit_cluster;
use crate::cure::workloads::placement::has_required_labels;
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::kube::{Node, Taint, Toleration};
use crate::operation::Edit;
use crate::say;
use crate::shell::Command;

pub(crate) enum Refusal<'s> {
    Cordoned,
    NotReady,
    /// By this key of `spec.placement`.
    Affinity(&'static str),
    /// Of any effect, also PreferNoSchedule.
    Taint(&'s Taint),
}

/// Rook's own tests of a node, in its order.
pub(crate) fn refusal<'s>(facts: &Facts<'s>, node: &'s Node) -> Result<Option<Refusal<'s>>, Gap> {
    let (cluster, nodes) = both(facts.ceph_cluster(), facts.nodes())?;
    let (placement, is_forced) =
        (&cluster.spec.all["placement"], cluster.spec.all["storage"]["scheduleAlways"] == true);
    let key = if placement["osd"]["nodeAffinity"].is_null() { "all" } else { "osd" };
    let tolerations =
        ["all", "osd"].map(|key| Vec::<Toleration>::deserialize(&placement[key]["tolerations"]).unwrap_or_default());
    let taint = node.spec.taints.iter().find(|taint| !tolerations.iter().flatten().any(|it| it.covers(taint)));
    Ok(match () {
        () if !is_forced && node.spec.unschedulable => Some(Refusal::Cordoned),
        () if !is_forced && is_lost(nodes, &node.metadata.name) => Some(Refusal::NotReady),
        () if !has_required_labels(&placement[key]["nodeAffinity"], node) => Some(Refusal::Affinity(key)),
        () => taint.map(Refusal::Taint),
    })
}

/// The OSDs that are not on PVCs.
pub(crate) fn host_osds<'s>(facts: &Facts<'s>) -> Result<BTreeMap<i64, OsdPods<'s>>, Gap> {
    let (storage, mut osds) = (&facts.ceph_cluster()?.spec.storage, by_osd(facts.osd_pods()?));
    if storage.claims() > 0 && !storage.nodes.is_empty() {
        for row in facts.deployments_where("app=rook-ceph-osd,ceph.rook.io/pvc")? {
            osds.retain(|id, _| osd_of_deployment(&row.name) != Some(*id));
        }
    }
    Ok(osds)
}

/// The finding about missing OSDs with its cause, if they are all of one node that is cordoned, or that `spec.placement`
/// excludes. Another check reports a node that is not Ready.
pub(crate) fn explain(facts: &Facts<'_>, finding: Finding) -> Result<Finding, Gap> {
    let (facts, cluster) = (&facts.fresh(), facts.cluster()?);
    let nodes = Vec::from_iter(finding.at.iter().filter_map(|it| it.as_node()));
    let [name] = nodes[..] else { return Ok(finding) };
    let Some(node) = optional(facts.object::<Node>("", name))?.flatten() else { return Ok(finding) };
    let (cause, remedy, evidence) = match optional(refusal(facts, node))?.flatten() {
        Some(Refusal::Taint(taint)) if is_custom(taint) => {
            let untaint = Edit::Untaint { key: taint.key.clone(), effect: taint.effect.clone() };
            let remedy = Remedy::proved(say!(
                "remove the taint if it is a leftover; otherwise tolerate it in spec.placement.osd"
            ))
            .step(Command::from(Mutation::Edit(Object::node(name), untaint)).when("if it is a leftover"))
            .step(operator::restart(&cluster.operator_ns).after_that())
            .step(edit_cluster(cluster).when("to add the toleration"));
            let cause = say!("Rook skips {}, as spec.placement does not tolerate its taint {}", name, taint);
            (cause, remedy, Evidence::field(&ObjectRef::node(name), "spec.taints", taint))
        }
        Some(Refusal::Cordoned) => {
            let remedy =
                Remedy::proved(say!("uncordon {} when its maintenance is over, and restart the operator", name))
                    .step(Command::from(Mutation::uncordon(name)).when("if no maintenance is in progress"))
                    .step(operator::restart(&cluster.operator_ns).after_that());
            let cause = say!("Rook skips {}, as it is cordoned", name);
            (cause, remedy, Evidence::field(&ObjectRef::node(name), "spec.unschedulable", true))
        }
        Some(Refusal::Affinity(key)) => {
            let field = format!("spec.placement.{key}.nodeAffinity");
            let remedy =
                Remedy::proved(say!("label {} as {} requires, or remove it from spec.storage.nodes", name, field))
                    .step(edit_cluster(cluster).when("to change the rule or the list"));
            let rule = &facts.ceph_cluster()?.spec.all["placement"][key]["nodeAffinity"];
            let cause = say!("Rook skips {}, as it lacks a label that {} requires", name, field);
            (cause, remedy, Evidence::field(&ObjectRef::cluster(cluster), field, rule))
        }
        _ => return Ok(finding),
    };
    let summary = finding.summary.because(cause);
    let evidence = [evidence].into_iter().chain(finding.evidence).collect();
    Ok(Finding { summary, remedy, evidence, ..finding })
}
