//! The test "not refuted": the conditions of a fact, compared with the cluster.

use std::borrow::Cow;

use super::names;
use super::walks::Walks;
use crate::check::{Evidence, Finding, ObjectRef, Source, Text};
use crate::cluster::names::is_name;
use crate::cure::known;
use crate::cure::known::{Whole, is_withheld, quoted_field};
use crate::facts::{Facts, Gap, Kind, kinds, optional};
use crate::hop::volume::Volume;
use crate::knowledge::{Condition, Meaning, Product, Refutation, Subject, Words, filled};
use crate::objects::kube::Pod;
use crate::{plural, say};

pub(super) enum Verdict {
    Holds,
    /// Its input is missing or unreadable.
    NotApplicable,
    /// Something that was read contradicts it.
    Refuted(Text),
}

/// All conditions of a fact must hold, and none of its refutations. What the first condition found becomes the word `value`,
/// which the names of objects in the next ones may use, as they may use what surrounds the finding.
pub(super) fn test(
    facts: &Facts<'_>,
    finding: &Finding,
    walks: &Walks<'_, '_>,
    evidence: &Evidence,
    meaning: &mut Meaning,
) -> Result<Verdict, Gap> {
    let message = meaning.message;
    if facts.is_without_rook() && message.releases.name(Product::Rook) {
        return Ok(Verdict::NotApplicable);
    }
    if message.conditions.is_empty() && message.refuted_by.is_empty() {
        return Ok(Verdict::Holds);
    }
    let mut words = names::of_meaning(facts, finding, evidence, meaning);
    let read = |condition: &Condition, words: &Words| {
        let read = optional(subject(facts, finding, evidence, &condition.subject, words));
        read.map(|it| it.flatten().filter(|(_, whole)| !is_withheld(condition, whole)))
    };
    for (at, condition) in message.conditions.iter().enumerate() {
        let Some((from, whole)) = read(condition, &words)? else { return Ok(Verdict::NotApplicable) };
        match condition.met_by(&whole) {
            Some(value) if at == 0 => drop(words.insert("value".to_owned(), value)),
            Some(_) => {}
            // A condition on the CephCluster usually selects a kind of cluster, and is not worth reporting.
            None if condition.subject == Subject::CephCluster => return Ok(Verdict::NotApplicable),
            None => return Ok(Verdict::Refuted(shown(from, condition, &condition.values(&whole)))),
        }
    }
    meaning.words.extend(words.get("value").map(|value| ("value".to_owned(), value.clone())));
    for refutation in &message.refuted_by {
        let because = match refutation {
            Refutation::Field(condition) => read(condition, &words)?
                .and_then(|(from, whole)| Some(shown(from, condition, &condition.met_by(&whole)?))),
            Refutation::OsdsUp => optional(facts.ceph_status())?
                .map(|status| &status.osdmap)
                .filter(|map| map.num_osds > 0 && map.num_up_osds == map.num_osds)
                .map(|map| say!("all {} OSDs are up", map.num_osds)),
            Refutation::VolumeExists => optional(found_volume(facts, words.get("pv")))?.flatten(),
            Refutation::Hop(test) => {
                let test = test.filled(&words);
                let route = walks.of(evidence)?.filter(|it| it.has_passed(&test));
                route.map(|it| say!("{}: {}", it.subject, say!("{} {}", "✔", test.name())))
            }
            Refutation::PodsReady { ns, labels } => ready(facts, &filled(ns, &words), &filled(labels, &words))?,
        };
        if let Some(because) = because {
            return Ok(Verdict::Refuted(because));
        }
    }
    Ok(Verdict::Holds)
}

/// `ceph status: health.checks.OSD_DOWN: not set`
fn shown(from: String, condition: &Condition, value: &str) -> Text {
    const SHORT: usize = 80;
    let Evidence { from, field, excerpt, .. } = quoted_field(from, condition, &crate::clean::clean(value, SHORT));
    say!("{}: {}", format!("{from} {field}").trim_end(), excerpt)
}

fn found_volume(facts: &Facts<'_>, pv: Option<&String>) -> Result<Option<Text>, Gap> {
    let Some(pv) = pv.map_or(Ok(None), |it| facts.object("", it))? else { return Ok(None) };
    let Some(volume) = Volume::of(facts, pv)? else { return Ok(None) };
    Ok(volume.is_there(facts)?.then(|| say!("{} finds it", volume.test())))
}

/// That there are such pods, and all are Ready.
fn ready(facts: &Facts<'_>, ns: &str, labels: &str) -> Result<Option<Text>, Gap> {
    if !is_name(ns) || !labels.split([',', '=', '/']).all(is_name) {
        return Ok(None);
    }
    let rows = optional(facts.pods_where(ns, labels))?.unwrap_or_default();
    let rows: Vec<_> = rows.iter().filter(|row| !row.is_replaced()).collect();
    let count = plural!(rows.len(), "1 pod is Ready", "all {} pods are Ready");
    Ok((!rows.is_empty() && rows.iter().all(|row| row.is_well())).then(|| say!("{}: {}", labels, count)))
}

/// The broken object: for an Event about a pod, that pod, if it was read.
fn object_of(facts: &Facts<'_>, finding: &Finding, evidence: &Evidence) -> Option<ObjectRef> {
    let pod = match evidence.source() {
        Source::Event { kind: "Pod", name, .. } => {
            facts.at_hand::<Pod>().into_iter().find(|it| it.metadata.name == name)
        }
        _ => None,
    };
    pod.map(|pod| ObjectRef::of::<Pod>(&pod.metadata)).or(finding.objects.first().cloned())
}

/// The subject of a condition or lookup, given this message about this finding.
pub(super) fn subject<'s>(
    facts: &Facts<'s>,
    finding: &Finding,
    evidence: &Evidence,
    subject: &Subject,
    words: &Words,
) -> Result<Option<Whole<'s>>, Gap> {
    let object = match subject {
        Subject::Node => finding.at.iter().find_map(|place| place.as_node()).map(ObjectRef::node),
        Subject::Object => object_of(facts, finding, evidence),
        _ => return known::whole(facts, subject, words),
    };
    let Some((kind, object)) = object.and_then(|object| Some((kind_of(&object)?, object))) else { return Ok(None) };
    let whole = facts.whole(kind, &object.namespace, &object.name)?;
    Ok(whole.map(|whole| (object.to_string(), Cow::Borrowed(whole))))
}

fn kind_of(object: &ObjectRef) -> Option<Kind> {
    let group = object.api_version.split_once('/').map_or("", |(group, _)| group);
    kinds::ALL.iter().copied().find(|kind| kind.kind == object.kind && kind.group == group)
}
