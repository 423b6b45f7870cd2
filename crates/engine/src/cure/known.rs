//! Knowledge base entries on missing objects and fields, for the running versions.

use std::borrow::Cow;
use std::collections::BTreeSet;

use serde_json::Value;

use crate::check::{Evidence, ObjectRef, Remedy};
use crate::cluster::names::is_name;
use crate::cluster::rook::operator::operator;
use crate::facts::{Facts, Gap, Settled, kinds};
use crate::knowledge::{
    self, Condition, Failure, Fault, Product, Sentence, Subject, Versions, Words, filled, steps, version,
};
use crate::redact::REDACTED;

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
        // A digest may follow the tag.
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

/// An object or an answer as a whole, and what evidence calls it.
pub(crate) type Whole<'s> = (String, Cow<'s, Value>);

/// The cluster, an answer of Ceph, or a named object. None for the object or node of a finding, and for what is not known.
pub(crate) fn whole<'s>(facts: &Facts<'s>, subject: &Subject, words: &Words) -> Result<Option<Whole<'s>>, Gap> {
    Ok(match subject {
        Subject::CephCluster if facts.is_without_rook() => Some(("CephCluster".to_owned(), Cow::Owned(Value::Null))),
        Subject::CephCluster => {
            let cluster = serde_json::json!({"spec": facts.ceph_cluster()?.spec.all});
            Some((ObjectRef::cluster(facts.cluster()?).to_string(), Cow::Owned(cluster)))
        }
        Subject::Ceph => Some(("ceph status".to_owned(), Cow::Borrowed(&facts.ceph_status()?.whole))),
        Subject::Setting => Some(("ceph config dump".to_owned(), Cow::Borrowed(facts.ceph_settings()?))),
        Subject::Named { kind, name } => {
            let name = filled(name, words);
            named(facts, kind, &name)?.map(|whole| (format!("{kind} {name}"), Cow::Borrowed(whole)))
        }
        Subject::Node | Subject::Object => None,
    })
}

/// Evidence for a fault's conditions; `None` if one is not met.
pub(crate) fn shown(facts: &Facts<'_>, fault: &Fault, words: &Words) -> Result<Option<Vec<Evidence>>, Gap> {
    let mut evidence = Vec::new();
    for condition in &fault.conditions {
        let Some((from, whole)) = whole(facts, &condition.subject, words)? else { return Ok(None) };
        let Some(value) = condition.met_by(&whole).filter(|_| !is_withheld(condition, &whole)) else { return Ok(None) };
        evidence.push(quoted_field(from, condition, &value));
    }
    Ok(Some(evidence))
}

/// Whether a withheld value could decide the condition either way.
pub(crate) fn is_withheld(condition: &Condition, whole: &Value) -> bool {
    let is_undecided = condition.met_by(whole).is_none_or(|value| value == REDACTED);
    condition.is_comparison() && is_undecided && condition.values(whole).contains(REDACTED)
}

pub(crate) use crate::check::NOT_SET;

/// The value of a field as evidence.
pub(crate) fn quoted_field(from: String, condition: &Condition, value: &str) -> Evidence {
    let (field, value) = (condition.field(), if value.is_empty() { NOT_SET } else { value });
    match condition.subject {
        Subject::Ceph | Subject::Setting => {
            Evidence { from, field: String::new(), at: None, excerpt: format!("{field}: {value}") }
        }
        _ => Evidence { from, field, at: None, excerpt: value.to_owned() },
    }
}

/// Where `namespace/name` says, or else in the namespace of the operator, the cluster or the network.
fn named<'s>(facts: &Facts<'s>, kind: &str, name: &str) -> Result<Option<&'s Value>, Gap> {
    let kind = kinds::ALL.iter().copied().find(|known| known.kind == kind);
    let Some(kind) = kind.filter(|_| name.splitn(2, '/').all(is_name)) else { return Ok(None) };
    let cluster = facts.cluster()?;
    let (places, name) = match name.split_once('/') {
        Some((ns, name)) => (BTreeSet::from([ns]), name),
        None if kind.namespaced => (BTreeSet::from([&cluster.operator_ns, &cluster.ns, "kube-system"]), name),
        None => return facts.whole(kind, "", name),
    };
    let found = facts.each(places, |facts, ns| facts.whole(kind, ns, name))?;
    // An object that is not there has no field either.
    let none = found.blind.is_empty().then_some(&Value::Null);
    Ok(found.seen.into_iter().find_map(|(_, whole)| whole).or(none))
}

/// A remedy worded by the knowledge base.
pub(crate) fn remedy_by(fix: &'static Sentence, run: &[Sentence], words: &Words) -> Remedy {
    Remedy::guided(fix.text(words)).steps(steps(run, words))
}

/// The remedy for a step that fails.
pub(crate) fn remedy_of(failure: &'static Failure, words: &Words) -> Remedy {
    Remedy::guided(failure.cure()).steps(steps(&failure.run, words))
}

/// How an object that is not there is had again; None if nothing is known of it.
pub(crate) fn remedy_for_missing(facts: &Facts<'_>, object: &ObjectRef) -> Result<Option<Remedy>, Gap> {
    let origin = knowledge::all().origin(&object.kind, &object.name, &running(facts)?);
    let words = named_by(facts, object);
    Ok(origin.map(|origin| remedy_by(&origin.cure, &origin.run, &words)))
}

/// Object and cluster values that knowledge base sentences may reference.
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
