//! A word that an error rejects, looked up in the settings on the path of the failing object.

use serde_json::{Value, json};

use super::candidate::{Candidate, Cause};
use super::observations::Observation;
use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Proof, Remedy};
use crate::facts::{Facts, Gap, Kind, kinds};
use crate::hop::path;
use crate::lang::listed;
use crate::reads::Reads;
use crate::say;
use crate::shell::Command;
use crate::subject::Subject;

const KINDS: [Kind; 7] = [
    kinds::PERSISTENT_VOLUME,
    kinds::STORAGE_CLASS,
    kinds::CLIENT_PROFILE,
    kinds::BLOCK_POOL,
    kinds::FILESYSTEM,
    kinds::OBJECT_STORE,
    kinds::CEPH_CLUSTER,
];
const OPENED: usize = 8;
/// A rejected word stands at most this far from the word that rejects it.
const REACH: usize = 4;

/// A field that holds the word.
struct Holder<'s> {
    object: ObjectRef,
    keys: Vec<&'s str>,
    value: &'s Value,
}

pub(super) fn candidate(
    facts: &Facts<'_>,
    subjects: &[Subject],
    finding: &Finding,
    messages: &[&Observation],
    best: &Candidate,
) -> Result<Option<Candidate>, Gap> {
    if best.is_answer() {
        return Ok(None);
    }
    // A log is more trustworthy than an Event in an application's namespace.
    let (logs, others): (Vec<&Observation>, Vec<&Observation>) = messages.iter().partition(|it| it.is_of_log());
    let errors = logs.into_iter().chain(others).filter(|it| !it.is_aside && it.evidence.source().is_message());
    let errors = Vec::from_iter(errors.map(|it| (it, rejected_words(it.text()))).filter(|(_, it)| !it.is_empty()));
    // An error that the check has not seen may be about anything.
    let is_quoted = |word: &str| finding.evidence.iter().any(|it| rejected_words(&it.excerpt).contains(&word));
    if !errors.iter().flat_map(|(_, words)| words).any(|it| is_quoted(it)) {
        return Ok(None);
    }
    let (facts, mut reads) = (&facts.fresh(), Reads::default());
    let mut fields = Vec::new();
    let objects = path(facts, subjects, &mut reads).into_iter().filter_map(|it| Some((it.kind()?, it.to_object()?)));
    for (kind, object) in objects.filter(|(kind, _)| KINDS.contains(kind)).take(OPENED) {
        let Some(whole) = reads.take(facts.whole(kind, &object.namespace, &object.name)).flatten() else { continue };
        for key in ["spec", "parameters", "mountOptions"] {
            leaves(vec![key], &whole[key], &mut |keys, value| {
                fields.push(Holder { object: object.clone(), keys, value })
            });
        }
    }
    let words = errors.iter().flat_map(|(error, words)| words.iter().map(move |word| (error, *word)));
    let found = words.filter(|(_, word)| is_quoted(word)).find_map(|(error, word)| {
        let holders = Vec::from_iter(fields.iter().filter(|it| it.holds(word)));
        (!holders.is_empty()).then(|| explain(error, word, &holders))
    });
    reads.finish(found)
}

fn explain(error: &Observation, word: &str, holders: &[&Holder<'_>]) -> Candidate {
    let fields = || listed(holders.iter().map(|it| say!("{} of {}", it.keys.join("."), it.object)));
    let advice = say!("remove or correct {} in {}", word, fields());
    // `spec.csi` of a PV is immutable.
    let advice = match holders.iter().any(|it| it.keys.starts_with(&["spec", "csi"])) {
        true => say!(
            "{}. Do not delete a PV to change it: unless its reclaim policy is Retain, its data is deleted too",
            advice
        ),
        false => advice,
    };
    let removals: Option<Vec<Mutation>> = holders.iter().map(|it| it.without(word)).collect();
    let removal = removals.map(|it| Command::of(it).when(format!("if {word} is not needed")));
    let remedy = Box::new(Remedy::guided(advice).steps(removal));
    let cause = Cause::Rule {
        id: "setting-rejected",
        cause: say!("the value {} is rejected; it is set in {}", word, fields()).with_headline(say!(
            "{} is not a valid setting in {}",
            word,
            fields()
        )),
        remedy,
    };
    let mut candidate = Candidate::new(cause, error.evidence.clone(), Proof::Inferred, error.hop);
    candidate.evidence.extend(holders.iter().map(|it| Evidence::field(&it.object, it.keys.join("."), word)));
    candidate
}

impl Holder<'_> {
    /// Removes it from a list of mount options.
    fn without(&self, word: &str) -> Option<Mutation> {
        let options = self.value.as_array().filter(|_| self.keys.last() == Some(&"mountOptions"))?;
        let rest =
            Vec::from_iter(options.iter().filter(|it| it.as_str().and_then(|it| it.split('=').next()) != Some(word)));
        let patch = self.keys.iter().rev().fold(json!(rest), |inner, key| json!({*key: inner}));
        let object = Object::new(&self.object.kind.to_lowercase(), "", &self.object.name);
        let is_own_entry =
            rest.len() < options.len() && options.iter().all(|it| it.as_str().is_some_and(|it| !it.contains(',')));
        is_own_entry.then(|| Mutation::patch(object, patch))
    }

    /// As its value, one of its options, or the name of a parameter. Errors quote the names of objects for any reason.
    fn holds(&self, word: &str) -> bool {
        let is_name = |key: &&str| {
            let key = key.to_lowercase();
            ["name", "namespace", "pool", "id", "ref", "driver", "handle", "path"].iter().any(|it| key.ends_with(it))
        };
        let values = self.value.as_array().map_or(std::slice::from_ref(self.value), Vec::as_slice);
        let is_parameter = matches!(self.keys[..], [.., "parameters" | "volumeAttributes", key] if key == word);
        let is_value =
            !self.keys.iter().any(is_name) && values.iter().filter_map(Value::as_str).any(|it| has_option(it, word));
        // To remove a setting that protects data is no cure.
        let is_safeguard = self
            .keys
            .iter()
            .chain([&word])
            .any(|it| ["encrypt", "secur", "ms_mode"].iter().any(|part| it.to_lowercase().contains(part)));
        (is_parameter || is_value) && !is_safeguard
    }
}

/// `krbd:noshare,ms_mode=secure` has `noshare`, `ms_mode`, `secure` and `ms_mode=secure`.
fn has_option(value: &str, word: &str) -> bool {
    let mut options = value.split([',', ';']).map(|it| it.trim_start_matches("krbd:").trim_start_matches('-'));
    options.any(|it| it == word || it.split('=').any(|it| it == word))
}

fn leaves<'v>(keys: Vec<&'v str>, value: &'v Value, found: &mut impl FnMut(Vec<&'v str>, &'v Value)) {
    match value {
        Value::Object(fields) => fields.iter().for_each(|(key, it)| leaves([&keys[..], &[key]].concat(), it, found)),
        Value::Array(items) if items.iter().any(Value::is_object) => {
            items.iter().for_each(|it| leaves(keys.clone(), it, found))
        }
        Value::Array(_) | Value::String(_) => found(keys, value),
        _ => {}
    }
}

/// The words after `unknown` and the like, and those before `is not supported`.
fn rejected_words(message: &str) -> Vec<&str> {
    let clauses = message.split("\\n").flat_map(|it| it.split("; ")).flat_map(|it| it.split(", "));
    clauses.flat_map(rejected_in_clause).collect()
}

fn rejected_in_clause(clause: &str) -> Vec<&str> {
    const BEFORE: [&str; 6] = ["unknown", "invalid", "unrecognized", "unrecognised", "unsupported", "illegal"];
    let words = clause.split_whitespace();
    let words = Vec::from_iter(words.map(|it| it.trim_matches(|c: char| !c.is_ascii_alphanumeric())));
    let is =
        |at: usize, any: &[&str]| words.get(at).is_some_and(|word| any.iter().any(|it| word.eq_ignore_ascii_case(it)));
    let near = (0..words.len()).flat_map(|at| match () {
        // The codes of gRPC and the text of EINVAL reject nothing in particular.
        () if is(at + 1, &["desc", "argument", "error"]) => &[][..],
        () if is(at, &["is"])
            && (is(at + 1, &BEFORE) || (is(at + 1, &["not"]) && is(at + 2, &["supported", "valid"]))) =>
        {
            &words[at.saturating_sub(1)..at]
        }
        () if is(at, &BEFORE) => {
            let reach =
                (at + 1..words.len()).take(REACH).take_while(|it| !is(*it, &["for", "in", "on", "of", "while"]));
            &words[at + 1..][..reach.count()]
        }
        () => &[],
    });
    near.copied()
        .filter(|it| it.len() > 2 && it.contains(char::is_alphabetic) && !["true", "false"].contains(it))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_word_beside_a_rejection_counts() {
        for (message, word, is_rejected) in [
            ("fuse: unknown option(s): `-o discard'\\nfuse failed", "discard", true),
            (r#"invalid feature "journalling""#, "journalling", true),
            ("mounter rbd-fuse is not supported", "rbd-fuse", true),
            ("rpc error: code = Unknown desc = layering failed", "layering", false),
            ("invalid passphrase, encrypted volume stays locked", "encrypted", false),
            ("invalid max_read for fuse session", "fuse", false),
            ("mount -o discard: Invalid argument, discard", "discard", false),
            ("unknown option fast, while running mount with -o discard", "discard", false),
        ] {
            assert_eq!(rejected_words(message).contains(&word), is_rejected, "{message}");
        }
    }
}
