//! The first change of a fix, as a diff of the user's own configuration.

use serde_json::Value;

use crate::check::{Confidence, Evidence};
use crate::clean::{self, clean, sentence};
use crate::diagnosis::Placed;
use crate::facts::{Facts, Gap};
use crate::fix::plans::of_operations::{applied, read};
use crate::operation::Edit;
use crate::operation::fields::changes;
use rookdoctor_knowledge::action::Mutation;

const VALUE_LENGTH: usize = 100;

#[derive(Clone, Debug)]
pub(crate) struct Diff {
    /// As evidence names it.
    pub(super) object: String,
    /// The path that all its fields begin with.
    pub(super) parent: String,
    pub(super) lines: Vec<Line>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Line {
    pub is_added: bool,
    /// The evidence quotes this value.
    pub is_fault: bool,
    pub field: String,
    pub value: String,
}

/// A field by its keys, before and after. Null is not set.
type Change = (Vec<String>, [Value; 2]);

impl Diff {
    /// `None` unless the remedy begins with a patch that is known in full, and that `fix` can plan.
    pub fn read(facts: &Facts<'_>, Placed { finding, .. }: &Placed) -> Result<Option<Self>, Gap> {
        let steps = finding.remedy.current_steps();
        let first = steps.iter().find(|it| !it.only_reads() && !it.is_for_another_install() && !it.is_preparation());
        let first = first.filter(|it| it.may_be_planned() && !it.is_untrusted() && it.placeholders().is_empty());
        let (object, edit) =
            match first.filter(|_| finding.explanation.confidence > Confidence::Low).map(|it| it.writes()) {
                Some([Mutation::Edit(object, edit)]) => (object, edit.clone()),
                Some([Mutation::Recreate(object, patch)]) => (object, Edit::Merge(patch.clone())),
                _ => return Ok(None),
            };
        // To stop something is a step of a procedure, not its result.
        let Some((kind, before)) = read(facts, object)?.ok().filter(|_| edit != Edit::Scale(0)) else {
            return Ok(None);
        };
        let name = if object.ns.is_empty() { object.name.clone() } else { format!("{}/{}", object.ns, object.name) };
        Ok(applied(before.clone(), &edit)
            .and_then(|after| Self::new(format!("{} {name}", kind.kind), [before, &after], &finding.evidence)))
    }

    /// Whether it has the current value of this field of evidence.
    pub(super) fn shows(&self, object: &str, field: &str) -> bool {
        object == self.object && self.lines.iter().any(|it| it.is_fault && names(field, &it.field))
    }

    /// The faulty fields come first.
    fn new(object: String, [before, after]: [&Value; 2], evidence: &[Evidence]) -> Option<Self> {
        let is_quoted = |path: &[String]| {
            evidence.iter().any(|it| it.from == object && path.last().is_some_and(|key| names(&it.field, key)))
        };
        let mut changes = changed(&[], before, after);
        changes.sort_by_key(|(path, _)| !is_quoted(path));
        let (first, _) = changes.first()?;
        let is_shared = |at: &usize| changes.iter().all(|(path, _)| *at + 1 < path.len() && path[*at] == first[*at]);
        let shared = (0..first.len()).take_while(is_shared).count();
        let lines = changes.iter().flat_map(|(path, values)| {
            let set = values.iter().zip([false, true]).filter(|(value, _)| !value.is_null());
            set.map(move |(value, is_added)| {
                let value = value.as_str().filter(|it| !it.is_empty()).map_or_else(|| value.to_string(), str::to_owned);
                Line {
                    is_added,
                    is_fault: !is_added && is_quoted(path),
                    field: sentence(path[shared..].join(".")),
                    value: clean(&clean::quote(&value), VALUE_LENGTH),
                }
            })
        });
        let lines = lines.collect();
        Some(Self { object: sentence(&object), parent: sentence(first[..shared].join(".")), lines })
    }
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
        let quoted = Evidence { from: "NAD a".into(), field: "ipam.type".into(), at: None, excerpt: "a".into() };
        let diff = Diff::new("NAD a".into(), [&before, &after], &[quoted])?;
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
