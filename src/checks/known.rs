//! What knowledge says of a missing object and of a field, in the releases that run.

use std::collections::BTreeSet;

use serde_json::Value;

use super::opr::operator;
use crate::check::{Evidence, FixKind, ObjectRef, Remedy};
use crate::facts::{Facts, Gap, Settled, kinds};
use crate::knowledge::{self, Condition, Failure, Fault, Product, Sentence, Subject, Versions, Words, filled, version};
use crate::lang::Text;
use crate::objects::kube::Pod;

/// The release of every product of which it can be known without a request of its own.
pub(crate) fn running(facts: &Facts<'_>) -> Result<Versions, Gap> {
    let mut versions = Versions::new();
    let mut put = |product, text: &str| {
        if let Some(version) = version(text) {
            versions.insert(product, version);
        }
    };
    if facts.has_cluster() {
        put(Product::Rook, rook_tag(facts)?.unwrap_or_default());
    }
    if facts.has_cluster()
        && !facts.is_without_rook()
        && let Ok(cluster) = facts.ceph_cluster().settled()?
    {
        put(Product::Ceph, &cluster.status.version.version);
    }
    if let Ok(nodes) = facts.nodes().settled()? {
        put(Product::Kubernetes, nodes.first().map_or("", |node| &node.version));
    }
    if let Ok(daemon_sets) = facts.daemon_sets().settled()? {
        let containers = daemon_sets.iter().flat_map(|daemon_set| &daemon_set.spec.template.spec.containers);
        // A digest may stand behind the tag.
        let images = containers.filter_map(|container| container.image.split('@').next()?.rsplit_once(':'));
        for (repository, tag) in images {
            if let Some(product) = Product::of_image(repository) {
                put(product, tag);
            }
        }
    }
    Ok(versions)
}

/// The tag of the operator's image.
pub(crate) fn rook_tag<'s>(facts: &Facts<'s>) -> Result<Option<&'s str>, Gap> {
    let Ok(operator) = operator(facts).settled()? else { return Ok(None) };
    Ok(operator.and_then(|operator| operator.image_tag()))
}

/// Whether a condition about the whole cluster or a named object holds, and the value that fulfils it. None for what is
/// about the object or node of a finding.
pub(crate) fn met(facts: &Facts<'_>, condition: &Condition, words: &Words) -> Result<Option<String>, Gap> {
    let whole = match &condition.subject {
        Subject::CephCluster if facts.is_without_rook() => return Ok(condition.met_by(&Value::Null)),
        Subject::CephCluster => {
            let cluster = serde_json::json!({"spec": facts.ceph_cluster()?.spec.all});
            return Ok(condition.met_by(&cluster));
        }
        Subject::Ceph => Some(&facts.ceph_status()?.whole),
        Subject::Setting => Some(facts.ceph_settings()?),
        Subject::Named { kind, name } => named(facts, kind, &filled(name, words))?,
        Subject::Node | Subject::Object => None,
    };
    Ok(whole.and_then(|whole| condition.met_by(whole)))
}

/// What fulfils the conditions of a fault; None if one does not hold.
pub(crate) fn shown(
    facts: &Facts<'_>,
    object: &ObjectRef,
    fault: &Fault,
    words: &Words,
) -> Result<Option<Vec<Evidence>>, Gap> {
    let mut evidence = Vec::new();
    for condition in &fault.conditions {
        let Some(value) = met(facts, condition, words)? else { return Ok(None) };
        let value = if value.is_empty() { "not set" } else { &value };
        evidence.push(match &condition.subject {
            Subject::Ceph => Evidence::ceph("status", format!("{}: {value}", condition.field())),
            Subject::Setting => Evidence::ceph("config dump", format!("{}: {value}", condition.field())),
            Subject::Named { kind, name } => {
                Evidence { from: format!("{kind} {name}"), ..Evidence::field(object, condition.field(), value) }
            }
            _ => Evidence::field(object, condition.field(), value),
        });
    }
    Ok(Some(evidence))
}

/// In the operator's namespace, that of the cluster, or that of the network, if its kind has one.
fn named<'s>(facts: &Facts<'s>, kind: &str, name: &str) -> Result<Option<&'s Value>, Gap> {
    let Some(kind) = kinds::ALL.iter().copied().find(|known| known.kind == kind) else { return Ok(None) };
    if !kind.namespaced {
        return facts.whole(kind, "", name);
    }
    let cluster = facts.cluster()?;
    let places = BTreeSet::from([cluster.operator_ns.as_str(), cluster.ns.as_str(), "kube-system"]);
    let found = facts.each(places, |facts, ns| facts.whole(kind, ns, name))?;
    // An object that is not there has no field either.
    let none = found.blind.is_empty().then_some(&Value::Null);
    Ok(found.seen.into_iter().find_map(|(_, whole)| whole).or(none))
}

/// A remedy in the words of what is known.
pub(crate) fn cure_by(cure: &'static Sentence, run: &[Sentence], words: &Words) -> Remedy {
    let commands: Vec<String> = run.iter().filter_map(|run| run.command(words)).collect();
    let fix = if commands.is_empty() { FixKind::Advice } else { FixKind::Guided };
    Remedy { commands, fix, ..Remedy::guided(cure.text(words)) }
}

/// The remedy for a step that fails.
pub(crate) fn cure_of(failure: &'static Failure, words: &Words) -> Remedy {
    let commands = failure.run.iter().filter_map(|run| run.command(words));
    commands.fold(Remedy::guided(failure.cure()), Remedy::command)
}

/// Where a field of a pod is set, so that its operator does not take it back.
pub(crate) fn where_set(facts: &Facts<'_>, field: &str, pod: &Pod) -> Result<Option<Text>, Gap> {
    let Some((kind, name)) = pod.workload().filter(|_| !field.is_empty()) else { return Ok(None) };
    let setting = knowledge::all().setting(field, kind, name, &running(facts)?);
    Ok(setting.map(|setting| setting.value.text(&Words::new())))
}

/// How an object that is not there is had again; None if nothing is known of it.
pub(crate) fn cure_for_missing(facts: &Facts<'_>, object: &ObjectRef) -> Result<Option<Remedy>, Gap> {
    let origin = knowledge::all().origin(&object.kind, &object.name, &running(facts)?);
    let words = named_by(facts, object);
    Ok(origin.map(|origin| cure_by(&origin.cure, &origin.run, &words)))
}

/// What the sentences of knowledge may name of an object, and of its cluster.
pub(crate) fn named_by(facts: &Facts<'_>, object: &ObjectRef) -> Words {
    let mut words = Words::new();
    let mut put = |name: &str, value: &str| drop(words.insert(name.to_owned(), value.to_owned()));
    if let Ok(cluster) = facts.cluster() {
        put("ns", &cluster.ns);
        put("operator_ns", &cluster.operator_ns);
        put("cluster", &cluster.name);
    }
    put("object", &object.name);
    put("object_ns", &object.namespace);
    put("object_kind", &object.kind);
    if let Ok(Some(tag)) = rook_tag(facts) {
        put("rook", tag);
    }
    words
}
