//! The fields of Rook's custom resources, by version. `.ci/rook-fields` generates the table from Rook's CRDs.

use std::sync::LazyLock;

use serde_json::{Map, Value, json};

use crate::products::version::minor;
use crate::yaml;

const TEXT: &str = include_str!("rook-fields.yaml");

static TABLE: LazyLock<Map<String, Value>> = LazyLock::new(|| {
    let documents = yaml::documents(TEXT.as_bytes()).unwrap_or_default();
    documents.into_iter().next().and_then(|table| table.as_object().cloned()).unwrap_or_default()
});

/// The schema key that lists the versions that have a field, in the table's notation.
pub const RELEASES: &str = "releases";

const REQUIRED: &str = "(required)";

/// Whether the table covers this release of Rook.
pub fn covers(release: &str) -> bool {
    let bounds = top_level().find(|(key, _)| *key == RELEASES).map_or("", |(_, it)| it.trim_matches([' ', '[', ']']));
    let bound = |at: usize| bounds.split(", ").nth(at).and_then(minor);
    minor(release).is_some_and(|release| bound(0) <= Some(release) && Some(release) <= bound(1))
}

/// The kinds of a group; none if it is not one of Rook's.
pub fn kinds(group: &str) -> Vec<&'static str> {
    let names = TABLE.keys().filter_map(|key| split(key).0.split_once('.'));
    names.filter(|(_, of)| *of == group).map(|(kind, _)| kind).collect()
}

/// The field schema of a kind's CRD, across all known versions.
pub fn schema(group: &str, kind: &str) -> Option<Value> {
    let (releases, tree) = entry(group, kind)?;
    let mut schema = json!({"type": "object", "properties": {"status": {}}});
    schema["properties"]["spec"] = marked(schema_of(tree), releases);
    Some(schema)
}

/// The releases that have a kind, in the table's notation: empty if all have it.
pub fn releases_of(group: &str, kind: &str) -> Option<&'static str> {
    top_level().map(|(key, _)| split(key)).find(|(name, _)| name.split_once('.') == Some((kind, group))).map(|it| it.1)
}

/// The keys with the rest of their lines. A diagnosis needs no more, and to parse the table would add a tenth to its work.
fn top_level() -> impl Iterator<Item = (&'static str, &'static str)> {
    TEXT.lines().filter(|it| it.starts_with(char::is_alphabetic)).filter_map(|it| it.split_once(':'))
}

fn entry(group: &str, kind: &str) -> Option<(&'static str, &'static Value)> {
    let (key, tree) = TABLE.iter().find(|(key, _)| split(key).0.split_once('.') == Some((kind, group)))?;
    Some((split(key).1, tree))
}

/// `json!` would copy the value.
fn with(mut object: Value, key: &str, value: Value) -> Value {
    object[key] = value;
    object
}

/// The name, and what the table says of the releases that have it.
fn split(key: &str) -> (&str, &str) {
    key.split_once(' ').unwrap_or((key, ""))
}

fn marked(mut schema: Value, releases: &str) -> Value {
    if !releases.is_empty() {
        schema[RELEASES] = releases.into();
    }
    schema
}

/// The schema of a tree in the table's notation.
pub fn schema_of(tree: &Value) -> Value {
    match tree {
        Value::Array(items) => with(json!({"type": "array"}), "items", items.first().map_or(Value::Null, schema_of)),
        Value::Object(fields) => {
            let (free, named): (Vec<_>, Vec<_>) =
                fields.iter().filter(|(key, _)| *key != REQUIRED).partition(|(key, _)| *key == "*");
            let named = named.into_iter().map(|(key, below)| {
                let (name, releases) = split(key);
                (name.to_owned(), marked(schema_of(below), releases))
            });
            let mut schema = with(json!({"type": "object"}), "properties", Value::Object(named.collect()));
            if let Some(Value::String(names)) = fields.get(REQUIRED) {
                schema["required"] = names.split(' ').collect();
            }
            if let Some((_, any)) = free.first() {
                schema["additionalProperties"] = schema_of(any);
            }
            schema
        }
        Value::String(kind) if kind != "any" && kind != "quantity" => match kind.strip_prefix("one of ") {
            Some(values) => json!({"type": "string", "enum": values.split('|').collect::<Value>()}),
            None => json!({"type": kind}),
        },
        _ => json!({}),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_is_read() {
        assert!(covers("v1.18.0") && covers("v1.20.6") && covers("v1.13.0") && !covers("v1.12.9") && !covers("latest"));
        assert!(kinds("ceph.rook.io").contains(&"CephNVMeOFGateway") && kinds("apps").is_empty());
        let cluster = schema("ceph.rook.io", "CephCluster").unwrap();
        let spec = &cluster["properties"]["spec"]["properties"];
        assert_eq!(spec["mon"]["properties"]["count"], json!({"type": "integer"}));
        assert_eq!(spec["cephConfig"]["additionalProperties"]["additionalProperties"], json!({"type": "string"}));
        assert_eq!(spec["mon"]["properties"]["floatingMon"][RELEASES], "1.20.0");
        assert_eq!(schema("ceph.rook.io", "CephNVMeOFGateway").unwrap()["properties"]["spec"][RELEASES], "1.19.0");
        assert_eq!(schema("apps", "CephCluster"), None);
    }
}
