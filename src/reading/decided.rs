//! Which of several causes that one message has: decided by a look at the objects that tell.

use std::borrow::Cow;

use super::names;
use crate::check::{Evidence, Finding, ObjectRef};
use crate::checks::known::{self, Whole};
use crate::facts::{Facts, Gap, Kind, kinds};
use crate::knowledge::{Meaning, Product, Subject, Words};
use crate::objects::kube::Pod;

/// Whether all conditions of a meaning hold. What the first found becomes its word `value`, which the names of objects in
/// the next ones may use, as they may use what surrounds the finding. What cannot be read decides nothing.
pub(super) fn holds(
    facts: &Facts<'_>,
    finding: &Finding,
    evidence: &Evidence,
    meaning: &mut Meaning,
) -> Result<bool, Gap> {
    if facts.is_without_rook() && meaning.message.releases.name(Product::Rook) {
        return Ok(false);
    }
    if meaning.message.conditions.is_empty() {
        return Ok(true);
    }
    let mut words = names::meant(facts, finding, evidence);
    names::overrule(&mut words, &meaning.words);
    for (at, condition) in meaning.message.conditions.iter().enumerate() {
        let whole = match subject(facts, finding, evidence, &condition.subject, &words) {
            Err(Gap::Wanted(wanted)) => return Err(Gap::Wanted(wanted)),
            whole => whole.unwrap_or_default(),
        };
        let Some(value) = whole.and_then(|(_, whole)| condition.met_by(&whole)) else { return Ok(false) };
        if at == 0 {
            words.insert("value".to_owned(), value);
        }
    }
    meaning.words.extend(words.remove_entry("value"));
    Ok(true)
}

/// What is broken: where an event tells of a pod, that one, if it was read.
fn object_of(facts: &Facts<'_>, finding: &Finding, evidence: &Evidence) -> Option<ObjectRef> {
    let pod = evidence.from.strip_prefix("event ").and_then(|from| from.split_once(" of Pod ")).map(|(_, name)| name);
    let pods = facts.at_hand::<Pod>().into_iter().filter(|it| pod == Some(&it.metadata.name));
    let mut pods = pods.map(|pod| ObjectRef::of::<Pod>(&pod.metadata));
    pods.next().or(finding.objects.first().cloned())
}

/// What a condition or a look is about, where these words are said of this finding.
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
