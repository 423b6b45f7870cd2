//! Changes one field in the text of a YAML document, and no other byte.

use std::ops::Range;

use serde_json::{Value, json};
use serde_saphyr::granit_parser::{ScalarStyle, StructureStyle};

use super::layout::{Entry, Node, Shape, block_end, line_start};
use crate::yaml;

#[derive(Clone, Copy)]
pub(super) enum Edit<'e> {
    Set(&'e Value),
    Remove,
    Rename(&'e str),
}

type Splice = (Range<usize>, String);

/// `None` unless the new text parses to exactly the old document with this one change.
pub(super) fn apply(text: &str, path: &[String], edit: Edit<'_>) -> Option<String> {
    let expected = edited(parse(text)?, path, edit)?;
    let (range, new) = splice(text, &Node::parse(text)?, path, edit)?;
    let new = if text.contains("\r\n") { new.replace('\n', "\r\n") } else { new };
    let text = [text.get(..range.start)?, &new, text.get(range.end..)?].concat();
    (parse(&text)? == expected).then_some(text)
}

pub(super) fn parse(text: &str) -> Option<Value> {
    yaml::documents(text.as_bytes()).ok()?.pop()
}

/// The value at a path of keys and indices, unless it is null.
pub(super) fn at<'v>(value: &'v Value, path: &[String]) -> Option<&'v Value> {
    path.iter()
        .try_fold(value, |it, key| it.get(key).or_else(|| it.get(key.parse::<usize>().ok()?)))
        .filter(|it| !it.is_null())
}

/// None unless it is a list.
pub(super) fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn edited(mut document: Value, path: &[String], edit: Edit<'_>) -> Option<Value> {
    fn below<'v>(value: &'v mut Value, key: &String) -> Option<&'v mut Value> {
        match (&value, key.parse::<usize>()) {
            (Value::Array(_), Ok(index)) => value.get_mut(index),
            (Value::Object(_), _) | (Value::Null, Err(_)) => Some(&mut value[key]),
            _ => None,
        }
    }
    let (key, parents) = path.split_last()?;
    let parent = parents.iter().try_fold(&mut document, below)?;
    match edit {
        Edit::Set(value) => *below(parent, key)? = value.clone(),
        Edit::Remove => drop(parent.as_object_mut()?.remove(key)),
        Edit::Rename(new) => parent[new] = parent.as_object_mut()?.remove(key)?,
    }
    Some(document)
}

fn splice(text: &str, parent: &Node, path: &[String], edit: Edit<'_>) -> Option<Splice> {
    let (key, rest) = path.split_first()?;
    let Some(entry) = parent.get(key) else {
        let Edit::Set(value) = edit else { return None };
        return insert(text, parent, path, value);
    };
    match (rest, edit) {
        ([], Edit::Rename(new)) => Some((entry.key_range.clone(), inline(&new.into()))),
        ([], Edit::Remove) => remove(text, parent, entry),
        // An empty key would be null, with which Helm removes the chart's defaults.
        ([_], Edit::Remove) if entry.value.entries.len() == 1 => replace(text, entry, &json!({})),
        (_, Edit::Set(value)) if rest.is_empty() || entry.value.entries.is_empty() => {
            replace(text, entry, &nested(rest, value))
        }
        _ => splice(text, &entry.value, rest, edit),
    }
}

fn replace(text: &str, entry: &Entry, value: &Value) -> Option<Splice> {
    let (old, after_colon) = (&entry.value, entry.key_range.end + 1);
    let written = text.get(old.range.clone())?;
    Some(match (old.shape, value) {
        _ if old.is_block() => {
            let range = after_colon..text[..block_end(text, entry.key_range.start)].trim_end().len();
            (!text.get(range.clone())?.contains('#')).then(|| (range, format!(" {}", inline(value))))?
        }
        _ if written.is_empty() || written == ":" => (after_colon..after_colon, format!(" {}", inline(value))),
        (Shape::Scalar(ScalarStyle::DoubleQuoted), Value::String(_)) => (old.range.clone(), value.to_string()),
        (Shape::Scalar(ScalarStyle::SingleQuoted), Value::String(new)) => {
            (old.range.clone(), format!("'{}'", new.replace('\'', "''")))
        }
        _ => (old.range.clone(), inline(value)),
    })
}

/// After the last key of a mapping.
fn insert(text: &str, parent: &Node, path: &[String], value: &Value) -> Option<Splice> {
    let (last, key) = (parent.entries.last()?, |key: &String| inline(&key.as_str().into()));
    if parent.shape == Shape::Map(StructureStyle::Flow) {
        let end = last.value.range.end;
        return Some((end..end, format!(", {}: {}", key(&path[0]), inline(&nested(&path[1..], value)))));
    }
    let start = last.key_range.start;
    let (column, end) =
        (start - line_start(text, start), text[..block_end(text, start)].trim_end_matches(['\r', '\n']).len());
    let keys: String = path
        .iter()
        .enumerate()
        .map(|(depth, it)| format!("\n{}{}:", " ".repeat(column + 2 * depth), key(it)))
        .collect();
    Some((end..end, format!("{keys} {}", inline(value))))
}

fn remove(text: &str, parent: &Node, entry: &Entry) -> Option<Splice> {
    let (start, at) = (entry.key_range.start, parent.entries.iter().position(|it| it.key == entry.key)?);
    let range = match parent.entries.get(at + 1) {
        _ if parent.is_block() => line_start(text, start)..block_end(text, start),
        Some(next) => start..next.key_range.start,
        None => parent.entries[..at].last()?.value.range.end..entry.value.range.end,
    };
    Some((range, String::new()))
}

fn nested(path: &[String], value: &Value) -> Value {
    path.iter().rev().fold(value.clone(), |inner, key| json!({key: inner}))
}

/// On one line, with quotes only where YAML 1.1 or 1.2 may need them.
fn inline(value: &Value) -> String {
    const WORDS: [&str; 9] = ["y", "yes", "on", "true", "n", "no", "off", "false", "null"];
    let is_plain = |text: &str| {
        (text.starts_with(|c: char| c.is_ascii_alphabetic() || c == '/') || text.ends_with(['i', 'm', 'M', 'G']))
            && text.chars().all(|c| c.is_ascii_alphanumeric() || "._-/:".contains(c))
            && !WORDS.contains(&text.to_lowercase().as_str())
    };
    match value {
        Value::String(text) if is_plain(text) => text.clone(),
        Value::Array(items) => format!("[{}]", items.iter().map(inline).collect::<Vec<_>>().join(", ")),
        Value::Object(fields) => {
            let fields: Vec<_> =
                fields.iter().map(|(key, it)| format!("{}: {}", inline(&key.as_str().into()), inline(it))).collect();
            format!("{{{}}}", fields.join(", "))
        }
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn edit(text: &str, path: &str, edit: Edit<'_>) -> Option<String> {
        apply(text, &path.split('.').map(str::to_owned).collect::<Vec<_>>(), edit)
    }

    #[test]
    fn set_keeps_comments_quotes_and_line_ends() {
        for (before, path, after) in [
            ("# größe\na:\n    b: 1Mi   # why\n", "a.b", "# größe\na:\n    b: 2Gi   # why\n"),
            ("a: { b: '1' , c: 2 }", "a.b", "a: { b: '2Gi' , c: 2 }"),
            ("a:\n- b: \"1\" # why\n", "a.0.b", "a:\n- b: \"2Gi\" # why\n"),
            (
                "a:\r\n  c:\r\n  - 1\r\n\r\n# d\r\nd: 1",
                "a.b.e",
                "a:\r\n  c:\r\n  - 1\r\n  b:\r\n    e: 2Gi\r\n\r\n# d\r\nd: 1",
            ),
            ("a: {c: [1] } # why", "a.b", "a: {c: [1], b: 2Gi } # why"),
            ("a: {} # why\n", "a.b", "a: {b: 2Gi} # why\n"),
            ("a: # why\nc: 1\n", "a.b", "a: {b: 2Gi} # why\nc: 1\n"),
            ("a: &x 1\nb: *x\n", "b", "a: &x 1\nb: 2Gi\n"),
        ] {
            assert_eq!(edit(before, path, Edit::Set(&json!("2Gi"))).as_deref(), Some(after));
        }
        assert_eq!(edit("a: x", "a", Edit::Set(&json!("on"))).unwrap(), "a: \"on\"");
    }

    #[test]
    fn keys_are_removed_and_renamed() {
        assert_eq!(edit("a:\n  b: 1\n  # c\n  c: 2\n", "a.b", Edit::Remove).unwrap(), "a:\n  # c\n  c: 2\n");
        assert_eq!(edit("a:\n  b: 1\nc: 2\n", "a.b", Edit::Remove).unwrap(), "a: {}\nc: 2\n");
        assert_eq!(edit("a: {b: 1, c: 2}", "a.c", Edit::Remove).unwrap(), "a: {b: 1}");
        assert_eq!(edit("a:\n  b: '1' # why\n", "a.b", Edit::Rename("c")).unwrap(), "a:\n  c: '1' # why\n");
    }

    #[test]
    fn edit_that_would_change_more_is_refused() {
        for (text, path) in [
            ("a: &x {b: 1, d: 1}\nc: *x\n", "a.b"),
            ("a: &x {b: 1, d: 1}\nc: *x\n", "c.b"),
            ("a:\n- 1 # why\n", "a"),
            ("a: 1\n", "list.0.b"),
        ] {
            assert_eq!(edit(text, path, Edit::Set(&json!(2))), None, "{text}");
        }
    }
}
