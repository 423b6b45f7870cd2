//! A name in an object of the finding that resolves to nothing, as a candidate for its cause.

use serde_json::json;

use super::candidate::{Candidate, Cause, Proximity, Specificity};
use super::changes::has_word;
use crate::action::{Mutation, Object};
use crate::check::{Confidence, Evidence, Finding, ObjectRef, Remedy};
use crate::cure::storage_class::recreate_class;
use crate::facts::{Facts, Gap, Kind, kinds, optional};
use crate::operation::Edit;
use crate::references::{self, Dangling};
use crate::say;

const OPENED: usize = 4;

pub(super) fn candidates(facts: &Facts<'_>, finding: &Finding, best: &Candidate) -> Result<Vec<Candidate>, Gap> {
    let objects = finding.objects.iter().filter_map(|it| Some((references::kind_of(it)?, it))).take(OPENED);
    let read = facts.each(objects, |facts, (kind, object)| {
        let Some(whole) = facts.whole(*kind, &object.namespace, &object.name)? else { return Ok(Vec::new()) };
        Ok(references::dangling(facts, *kind, &object.namespace, whole)?.0)
    });
    let read = optional(read)?.into_iter().flat_map(|it| it.seen);
    let candidates =
        read.flat_map(|((kind, object), all)| all.into_iter().map(move |it| candidate(finding, kind, object, &it)));
    // A name that no error quotes may be wrong and yet not be this fault: it explains only what nothing else does.
    let is_open = best.rank.specificity < Specificity::Check;
    Ok(candidates.filter(|it| is_open || it.rank.confidence == Confidence::High).collect())
}

fn candidate(finding: &Finding, kind: Kind, object: &ObjectRef, dangling: &Dangling) -> Candidate {
    let is_quoted = finding.evidence.iter().any(|it| it.source().is_message() && misses(&it.excerpt, &dangling.name));
    let (confidence, proximity) =
        if is_quoted { (Confidence::High, Proximity::Object) } else { (Confidence::Medium, Proximity::Health) };
    let remedy = Box::new(remedy(kind, object, dangling));
    let cause = Cause::Rule { id: "reference-dangling", cause: dangling.text(object), remedy };
    Candidate::specific(cause, Evidence::field(object, dangling.field(), &dangling.name), confidence, proximity)
}

/// Whether an error says that this name is missing. A name such as `zone` can be in any message by chance.
fn misses(message: &str, name: &str) -> bool {
    const MISSING: [&str; 6] = ["not found", "not exist", "no such", "unknown", "enoent", "could not find"];
    has_word(message, name) && MISSING.iter().any(|it| message.to_lowercase().contains(it))
}

fn remedy(kind: Kind, object: &ObjectRef, dangling: &Dangling) -> Remedy {
    let Dangling { path, target, name, nearest } = dangling;
    let Some(meant) = nearest.as_ref().filter(|it| is_typo(name, it)) else {
        return Remedy::advice(match nearest {
            Some(nearest) => say!(
                "create {} {}, or correct {}; the nearest name is {}",
                target.noun(),
                name,
                dangling.field(),
                nearest
            ),
            None => say!("create {} {}", target.noun(), name),
        });
    };
    let command = match &path[..] {
        [section, key] if kind == kinds::STORAGE_CLASS => recreate_class(&object.name, &json!({section: {key: meant}})),
        _ => {
            let patch = json!([{"op": "replace", "path": format!("/{}", path.join("/")), "value": meant}]);
            Mutation::Edit(Object::new(&kind.resource(), &object.namespace, &object.name), Edit::JsonPatch(patch))
                .into()
        }
    };
    Remedy::guided(say!("set {} to {}", dangling.field(), meant)).step(command)
}

/// One wrong letter in a name of four to seven, or two in a longer one. `root` is a bucket type, but never the one that was meant.
fn is_typo(name: &str, of: &str) -> bool {
    of != "root" && strsim::damerau_levenshtein(name, of) <= (of.len() / 4).min(2)
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_an_error_about_a_missing_name_confirms_it() {
        assert!(super::misses("Error ENOENT: unknown type zone", "zone"));
        assert!(!super::misses("failed to commit the period of the zone", "zone"));
    }

    #[test]
    fn another_valid_name_is_no_typo() {
        for (name, of) in [("hots", "host"), ("replicpol", "replicapool")] {
            assert!(super::is_typo(name, of), "{name}");
        }
        for (name, of) in [("ssd", "hdd"), ("room", "root"), ("rbd", "rgw")] {
            assert!(!super::is_typo(name, of), "{name}");
        }
    }
}
