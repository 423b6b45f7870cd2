//! The first change of a fix, as a diff of the user's own configuration.

use rookdoctor_knowledge::action::Mutation;
use serde_json::Value;

use crate::check::Finding;
use crate::check::{Confidence, ObjectRef};
use crate::clean::{self, clean, sentence};
use crate::diagnosis::Placed;
use crate::facts::{Facts, Gap};
use crate::lang::{Lang, Text, clauses, phrase};
use crate::operation::Edit;
use crate::operation::edited::{applied, read};
use crate::operation::fields::changes;
use crate::shell::Command;
use crate::{redact, say};

const VALUE_LENGTH: usize = 100;

#[derive(Clone, Debug)]
pub(crate) struct Diff {
    /// As evidence names it.
    object: String,
    /// The path that all its fields begin with.
    parent: String,
    /// The precondition and the hazard of the step.
    conditions: Vec<Text>,
    pub lines: Vec<Line>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Line {
    pub is_added: bool,
    /// The evidence quotes this value, or the change that is rolled back has set it.
    pub is_fault: bool,
    pub field: String,
    pub value: String,
}

/// A field by its keys, before and after. Null is not set.
type Change = (Vec<String>, [Value; 2]);

impl Diff {
    /// `None` unless the remedy begins with a patch that is known in full, and that `fix` can plan.
    pub fn read(facts: &Facts<'_>, Placed { finding, .. }: &Placed) -> Result<Option<Self>, Gap> {
        let steps = &finding.remedy.steps;
        let first = steps.iter().find(|it| !it.only_reads() && !it.is_withdrawn() && !it.is_preparation());
        Self::of_step(facts, finding, first)
    }

    /// The same for one step of the remedy.
    pub fn of_step(facts: &Facts<'_>, finding: &Finding, first: Option<&Command>) -> Result<Option<Self>, Gap> {
        let first = first.filter(|it| it.may_be_planned() && !it.is_untrusted() && it.placeholders().is_empty());
        let Some(step) = first else { return Ok(None) };
        let (object, edit) = match step.writes() {
            // To stop something is a step of a procedure, not its result.
            [Mutation::Edit(object, edit)] if *edit != Edit::Scale(0) => (object, edit.clone()),
            [Mutation::Recreate(object, patch)] => (object, Edit::Merge(patch.clone())),
            _ => return Ok(None),
        };
        let Ok((kind, before)) = read(facts, object)? else { return Ok(None) };
        let Some(after) = applied(before.clone(), &edit) else { return Ok(None) };
        let versions = [before.clone(), after].map(redact::value);
        let name = ObjectRef::new(kind, &object.ns, &object.name).to_string();
        let is_fault = |key: &str| {
            let is_quoted = finding.evidence.iter().any(|it| it.from == name && names(&it.field, key));
            finding.explanation.confidence == Confidence::High && (is_quoted || step.restores().is_some())
        };
        let conditions = step.precondition.as_deref().map(phrase).into_iter().chain(step.hazard().map(|it| it.text()));
        let diff = Self::new(&name, &versions, is_fault);
        Ok(diff.map(|it| Self { conditions: conditions.collect(), ..it }))
    }

    /// `None` if they do not differ.
    pub fn between(object: &str, before: &Value, after: &Value) -> Option<Self> {
        let mut diff = Self::new(object, &[before.clone(), after.clone()].map(redact::value), |_| false)?;
        // Fields with a new value come first, then those that go, then those that come.
        let lines = diff.lines.clone();
        let is_paired = |line: &Line| lines.iter().any(|it| it.field == line.field && it.is_added != line.is_added);
        diff.lines.sort_by_key(|it| if is_paired(it) { 0 } else { 1 + u8::from(it.is_added) });
        Some(diff)
    }

    /// The object, and the path that its fields share.
    pub fn place(&self) -> String {
        if self.parent.is_empty() { self.object.clone() } else { format!("{} · {}", self.object, self.parent) }
    }

    /// The object, and what must hold for the change.
    pub(super) fn caption(&self, lang: Lang) -> String {
        let place = self.place();
        let caption = match &self.conditions[..] {
            [] => say!("{}, with the fix", place),
            conditions => say!("{}, {}", place, clauses(conditions)),
        };
        sentence(caption.told(lang))
    }

    pub(super) fn has_conditions(&self) -> bool {
        !self.conditions.is_empty()
    }

    /// Whether it has the current value of this field of evidence.
    pub(super) fn shows(&self, object: &str, field: &str) -> bool {
        let is_it = |line: &Line| !line.is_added && line.field.split('[').next().is_some_and(|it| names(field, it));
        object == self.object && self.lines.iter().any(|it| it.is_fault && is_it(it))
    }

    /// The faulty fields come first. `is_fault` gets the key of a field, or of the list that it is in.
    fn new(object: &str, [before, after]: &[Value; 2], is_fault: impl Fn(&str) -> bool) -> Option<Self> {
        let is_fault =
            |path: &[String]| path.iter().take_while(|it| !is_index(it)).last().is_some_and(|it| is_fault(it));
        let mut changes = changed(&[], before, after);
        changes.sort_by_key(|(path, _)| !is_fault(path));
        let (first, _) = changes.first()?;
        let is_shared = |at: &usize| changes.iter().all(|(path, _)| *at + 1 < path.len() && path[*at] == first[*at]);
        let shared = (0..first.len()).take_while(is_shared).count();
        // An index stays with its list.
        let shared = shared - usize::from(shared > 0 && changes.iter().any(|(path, _)| is_index(&path[shared])));
        let lines = changes.iter().flat_map(|(path, values)| {
            let set = values.iter().zip([false, true]).filter(|(value, _)| !value.is_null());
            set.map(|(value, is_added)| {
                let value = value.as_str().filter(|it| !it.is_empty()).map_or_else(|| value.to_string(), str::to_owned);
                let (field, value) = (sentence(written(&path[shared..])), clean(&clean::quote(&value), VALUE_LENGTH));
                Line { is_added, is_fault: !is_added && is_fault(path), field, value }
            })
        });
        let (lines, parent) = (lines.collect(), sentence(written(&first[..shared])));
        Some(Self { object: sentence(object), parent, conditions: Vec::new(), lines })
    }
}

fn is_index(key: &str) -> bool {
    key.parse::<usize>().is_ok()
}

/// As kubectl writes it: `routes[0].dst`.
pub(crate) fn written(path: &[String]) -> String {
    path.iter().fold(String::new(), |text, key| match key {
        _ if text.is_empty() => key.clone(),
        _ if is_index(key) => format!("{text}[{key}]"),
        _ => format!("{text}.{key}"),
    })
}

/// Whether a field of evidence ends with these keys.
fn names(field: &str, keys: &str) -> bool {
    field.trim_end_matches(']').strip_suffix(keys).is_some_and(|start| !start.ends_with(char::is_alphanumeric))
}

/// Also inside a string that holds JSON, such as the config of a NAD. Of a list, only the items that come or go.
fn changed(path: &[String], before: &Value, after: &Value) -> Vec<Change> {
    let parsed = |it: &Value| serde_json::from_str::<Value>(it.as_str()?).ok().filter(Value::is_object);
    let only_in = |one: &Value, other: &Value| match (one.as_array(), other.as_array()) {
        (Some(one), Some(other)) => {
            let items = Vec::from_iter(one.iter().filter(|it| !other.contains(it)).cloned());
            if items.is_empty() { Value::Null } else { items.into() }
        }
        _ => one.clone(),
    };
    let fields =
        changes(path, before, after).into_iter().flat_map(|it| match parsed(it.before).zip(parsed(it.after)) {
            Some((before, after)) => changed(&it.path, &before, &after),
            None => vec![(it.path, [only_in(it.before, it.after), only_in(it.after, it.before)])],
        });
    fields.collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn lines(before: Value, after: Value) -> Option<(String, Vec<String>)> {
        let diff = Diff::new("NAD a", &[before, after], |key| key == "type")?;
        let line = |it: &Line| format!("{} {}: {}", if it.is_added { '+' } else { '-' }, it.field, it.value);
        Some((diff.parent.clone(), diff.lines.iter().map(line).collect()))
    }

    #[test]
    fn only_what_changes_is_shown_also_in_embedded_json() {
        let nad = |ipam: Value| json!({"spec": {"config": json!({"type": "macvlan", "ipam": ipam}).to_string()}});
        let (before, after) = (nad(json!({"type": "a", "routes": [1, 2]})), nad(json!({"type": "b", "routes": [1]})));
        let expected = ["- type: a", "+ type: b", "- routes: [2]"].map(String::from).to_vec();
        assert_eq!(lines(before.clone(), after), Some(("spec.config.ipam".to_owned(), expected)));
        assert_eq!(lines(before.clone(), before), None);
    }
}
