//! Checks one fact for mistakes that would otherwise make it silently useless.

use std::collections::BTreeSet;

use serde::de::DeserializeOwned;

use super::files::Entry;
use super::{Choice, Condition, Failure, Fault, Look, Message, Origin, Pattern, Refutation, Setting, Subject, Words};

/// Placeholders that are filled from the objects around a finding, not from the message.
const CONTEXT: &str = "ns operator_ns cluster rook node mon osd object object_ns object_kind workload pod claim \
    claim_ns pv storageclass pool filesystem store nad nad_ns subnet";

/// Returns the first problem of a fact. `ids` are the ids of all facts, `kinds` the kinds of objects that are read.
pub(super) fn validate(entry: &Entry, ids: &BTreeSet<&str>, kinds: &[&str]) -> Result<(), String> {
    match entry.list {
        "messages" => message(&parse(entry)?, ids, kinds),
        "failures" => failure(&parse(entry)?),
        "faults" => parse::<Fault>(entry)?.conditions.iter().try_for_each(|it| kind(it, kinds)),
        "objects" => parse::<Origin>(entry).map(drop),
        "settings" => parse::<Setting>(entry).map(drop),
        "options" => parse::<Choice>(entry)?.validate(),
        _ => pattern(&parse(entry)?),
    }
}

fn parse<T: DeserializeOwned>(entry: &Entry) -> Result<T, String> {
    T::deserialize(&entry.value).map_err(|error| error.to_string())
}

fn pattern(pattern: &Pattern) -> Result<(), String> {
    if pattern.anchor().is_empty() { Err("a pattern needs at least one fixed word".to_owned()) } else { Ok(()) }
}

fn message(message: &Message, ids: &BTreeSet<&str>, kinds: &[&str]) -> Result<(), String> {
    pattern(&message.says)?;
    if message.says.find(&message.seen.replace("\\\"", "\"")).is_none() {
        return Err("`says` does not match `seen`".to_owned());
    }
    if let Some(id) = message.overrides.iter().find(|id| **id == message.id || !ids.contains(id.as_str())) {
        return Err(format!("`overrides` names {id:?}, which is not the id of another fact"));
    }
    if let Some(fix) = message.fix.iter().find(|fix| !can_be_applied(fix)) {
        return Err(format!("`fix` can only set or remove a field of CephCluster, Setting or a ConfigMap: {fix}"));
    }
    let fields = message.look.iter().filter_map(|look| if let Look::Field(field) = look { Some(field) } else { None });
    let fields = fields.chain(message.fields());
    let refuting =
        message.refuted_by.iter().filter_map(|it| if let Refutation::Field(it) = it { Some(it) } else { None });
    message.conditions.iter().chain(&message.fix).chain(fields).chain(refuting).try_for_each(|it| kind(it, kinds))?;
    placeholders(message)
}

fn failure(failure: &Failure) -> Result<(), String> {
    failure.says.iter().try_for_each(pattern)?;
    if !failure.is_in(&failure.seen) {
        return Err("`says` does not match `seen`".to_owned());
    }
    match failure.sentences().find_map(|sentence| sentence.names.first()) {
        Some(name) => Err(format!("`means` and `cure` of a failure take no placeholders: {{{name}}}")),
        None => Ok(()),
    }
}

fn can_be_applied(fix: &Condition) -> bool {
    let can_be_patched = match &fix.subject {
        Subject::CephCluster | Subject::Setting => true,
        Subject::Named { kind, .. } => kind == "ConfigMap",
        _ => false,
    };
    can_be_patched && fix.change(&Words::new()).is_some()
}

fn kind(condition: &Condition, kinds: &[&str]) -> Result<(), String> {
    match &condition.subject {
        Subject::Named { kind, .. } if !kinds.contains(&kind.as_str()) => {
            Err(format!("the program does not read objects of kind {kind}"))
        }
        _ => Ok(()),
    }
}

/// Every placeholder must get a value. `{value}` is what the first condition found.
fn placeholders(message: &Message) -> Result<(), String> {
    let declarations = message.run.iter().flat_map(|item| &item.declaration).flat_map(|it| it.sentences());
    let sentences = message.run.iter().chain(declarations).chain([&message.means]).chain(message.cure.parts());
    let of_sentences = sentences.flat_map(|sentence| &sentence.names).map(String::as_str);
    let of_looks = message.look.iter().flat_map(|look| match look {
        Look::Field(field) => [object_name(field), ""],
        Look::Pods { ns, labels } => [ns.as_str(), labels.as_str()],
    });
    let of_conditions = message.conditions.iter().skip(1).chain(message.fields()).map(object_name);
    let later = of_sentences.chain(of_looks.chain(of_conditions).flat_map(names_in));
    let later = later.filter(|name| *name != "value" || message.conditions.is_empty());
    let first = message.conditions.iter().take(1).map(object_name).flat_map(names_in);
    let is_known = |name: &str| message.says.names().chain(CONTEXT.split_whitespace()).any(|known| known == name);
    match first.chain(later).find(|name| !is_known(name)) {
        Some(name) => Err(format!("{{{name}}} is neither in `says` nor a predefined placeholder")),
        None => Ok(()),
    }
}

fn object_name(condition: &Condition) -> &str {
    if let Subject::Named { name, .. } = &condition.subject { name } else { "" }
}

fn names_in(text: &str) -> impl Iterator<Item = &str> {
    text.split(['{', '}']).skip(1).step_by(2)
}
