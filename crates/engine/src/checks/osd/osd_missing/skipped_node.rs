//! A node of `spec.storage.nodes` on which Rook starts no prepare job.

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::node::placement::is_custom;
use crate::cluster::rook::operator;
use crate::cure::commands::edit_cluster;
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::Node;
use crate::operation::Edit;
use crate::route::disk::selection::{Refusal, refusal};
use crate::say;
use crate::shell::Command;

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
