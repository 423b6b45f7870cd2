//! Misspelt fields, values of a wrong type, and what only other releases of Rook know: found by the schema of the CRD.

use serde_json::Value;

use super::yaml_lines::escaped;
use crate::lookup;
use crate::objects::address::is_masked_name;
use crate::products::rook_fields::RELEASES;
use crate::products::version::{Version, parse_version};

/// A field that the schema does not take as it is.
#[derive(Debug, PartialEq, Eq)]
pub struct Stray {
    /// Its JSON pointer.
    pub pointer: String,
    pub name: String,
    pub fault: Fault,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Fault {
    /// No field of this name; the known one that is most like it.
    Unknown(Option<String>),
    /// Type mismatch: the expected type and the actual type.
    Type(String, &'static str),
    /// Only these versions have it, as written in the table of Rook's fields.
    Releases(String),
}

/// The schema of the version that an object has. Recorded CRDs may come without.
pub fn schema<'d>(definition: &'d Value, version: &str) -> Option<&'d Value> {
    let versions = definition.pointer("/spec/versions")?.as_array()?;
    versions.iter().find(|it| it["name"] == version)?.pointer("/schema/openAPIV3Schema")
}

/// Every field that the API server would drop, or refuse the object for. Without a release of Rook, all that not every
/// release has are among them.
pub fn strays(object: &Value, schema: &Value, rook: Option<Version>) -> Vec<Stray> {
    let mut search = Search { rook, found: Vec::new() };
    let Value::Object(fields) = object else { return search.found };
    // A CRD's schema leaves the fields common to all objects unspecified.
    for (name, value) in fields.iter().filter(|(name, _)| !["apiVersion", "kind", "metadata"].contains(&name.as_str()))
    {
        search.field(name, value, schema, "");
    }
    search.found
}

/// The schema of a field.
pub fn at<'s>(schema: &'s Value, pointer: &str) -> Option<&'s Value> {
    pointer.split('/').skip(1).try_fold(schema, |at, name| {
        let named = at.get("properties").and_then(|known| known.get(name));
        named.or_else(|| at.get("additionalProperties")).or_else(|| at.get("items"))
    })
}

/// Whether the text is a variable, template or mask instead of a value.
pub fn is_open(text: &str) -> bool {
    let is_variable = |rest: &str| rest.starts_with(|c: char| c.is_ascii_alphabetic() || "_{(".contains(c));
    text.split('$').skip(1).any(is_variable) || text.contains("{{") || is_masked_name(text)
}

/// Whether a release is one of these: `1.19.9 1.20.5` are the first of their minor ones, `-1.21` is the first without.
fn is_among(releases: &str, rook: Version) -> bool {
    let minor = |release: Version| (release.0, release.1);
    let (gone, firsts): (Vec<&str>, Vec<&str>) = releases.split(' ').partition(|word| word.starts_with('-'));
    let mut firsts = firsts.into_iter().filter_map(parse_version).peekable();
    let has_come = firsts.peek().is_none_or(|first| rook >= *first)
        && firsts.find(|first| minor(*first) == minor(rook)).is_none_or(|first| rook >= first);
    let gone = gone.first().and_then(|word| parse_version(&format!("{}.0", word.trim_start_matches('-'))));
    has_come && gone.is_none_or(|gone| rook < gone)
}

struct Search {
    rook: Option<Version>,
    found: Vec<Stray>,
}

impl Search {
    fn field(&mut self, name: &str, value: &Value, schema: &Value, above: &str) {
        let pointer = format!("{above}/{}", escaped(name));
        let mut stray = |fault| self.found.push(Stray { pointer: pointer.clone(), name: name.to_owned(), fault });
        if let Some(known) = schema.pointer("/properties").and_then(|known| known.get(name)) {
            let releases = known.get(RELEASES).and_then(Value::as_str);
            if let Some(releases) = releases.filter(|it| !self.rook.is_some_and(|rook| is_among(it, rook))) {
                stray(Fault::Releases(releases.to_owned()));
            }
            return self.look(name, value, known, &pointer);
        }
        match schema.get("additionalProperties") {
            Some(Value::Bool(false)) | None => {}
            Some(any) => return self.look(name, value, any, &pointer),
        }
        let is_open = schema["x-kubernetes-preserve-unknown-fields"] == true;
        let Some(Value::Object(known)) = schema.get("properties").filter(|_| !is_open) else { return };
        stray(Fault::Unknown(lookup::near(name, known.keys().map(String::as_str)).into_iter().next()));
    }

    fn look(&mut self, name: &str, value: &Value, schema: &Value, pointer: &str) {
        if let Some(wanted) = schema.get("type").and_then(Value::as_str).filter(|wanted| !fits(value, wanted)) {
            let fault = Fault::Type(wanted.to_owned(), kind(value));
            return self.found.push(Stray { pointer: pointer.to_owned(), name: name.to_owned(), fault });
        }
        match value {
            Value::Object(fields) => {
                fields.iter().for_each(|(name, value)| self.field(name, value, schema, pointer));
            }
            Value::Array(items) => {
                let Some(schema) = schema.get("items") else { return };
                let items = items.iter().enumerate();
                items.for_each(|(at, item)| self.look(name, item, schema, &format!("{pointer}/{at}")));
            }
            _ => {}
        }
    }
}

/// The type of a value, as a schema calls it.
fn kind(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

/// Whether the API server takes a value for this type. kubectl reads YAML 1.1, where `on` and `0644` are no texts.
fn fits(value: &Value, wanted: &str) -> bool {
    const WORDS: [&str; 6] = ["y", "yes", "on", "n", "no", "off"];
    match (wanted, value) {
        (_, Value::Null) => true,
        (_, Value::String(text)) if is_open(text) => true,
        ("boolean", Value::String(text)) => WORDS.contains(&text.to_lowercase().as_str()),
        ("integer" | "number", Value::String(text)) => text.len() > 1 && text.starts_with('0'),
        ("integer", value) => value.as_f64().is_some_and(|number| number.fract() == 0.0),
        (wanted, value) => kind(value) == wanted,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn found(schema: &Value, spec: Value) -> Vec<String> {
        let object = json!({"kind": "CephCluster", "metadata": {"x": 1}, "spec": spec});
        let told = strays(&object, schema, Some((1, 19, 3))).into_iter().map(|it| match it.fault {
            Fault::Unknown(near) => format!("{} {}", it.pointer, near.unwrap_or_default()),
            Fault::Type(wanted, is) => format!("{} {wanted} {is}", it.pointer),
            Fault::Releases(releases) => format!("{} {releases}", it.pointer),
        });
        told.collect()
    }

    #[test]
    fn only_unknown_fields_are_strays() {
        let schema = json!({"properties": {"spec": {"properties": {
            "mon": {"properties": {"count": {}, "allowMultiplePerNode": {}}},
            "resources": {"additionalProperties": {"properties": {"limits": {"additionalProperties": {}}}}},
            "placement": {"x-kubernetes-preserve-unknown-fields": true, "properties": {"all": {}}},
            "nodes": {"items": {"properties": {"name": {}}}},
        }}}});
        assert_eq!(
            found(&schema, json!({"mon": {"allowMultiplePerNodes": true, "count": 3}})),
            ["/spec/mon/allowMultiplePerNodes allowMultiplePerNode"]
        );
        assert_eq!(found(&schema, json!({"nodes": [{"name": "a"}, {"nam": "b"}]})), ["/spec/nodes/1/nam name"]);
        let free = json!({"resources": {"osd-hdd": {"limits": {"memory": 1}}}, "placement": {"mine": {}}});
        assert_eq!(found(&schema, free), Vec::<String>::new());
    }

    #[test]
    fn a_value_has_the_type_of_its_field() {
        let of = |kind: &str| json!({"properties": {"spec": {"properties": {"a": {"type": kind}}}}});
        for (kind, right, wrong) in [
            ("array", json!(["x"]), json!("x")),
            ("object", json!({}), json!([])),
            ("string", json!("1"), json!(1)),
            ("integer", json!(3.0), json!("3")),
            ("integer", json!("0644"), json!(true)),
            ("number", json!(0.5), json!("half")),
            ("boolean", json!("on"), json!("true")),
            ("boolean", json!(null), json!(1)),
        ] {
            assert_eq!(found(&of(kind), json!({"a": right})), Vec::<String>::new(), "{kind}");
            assert_eq!(found(&of(kind), json!({"a": wrong})).len(), 1, "{kind}");
        }
    }

    #[test]
    fn what_is_open_is_no_value() {
        for text in
            ["${COUNT}", "$RANGE", "quay.io/ceph/ceph:$(TAG)", "a {{ .Values.a }}", "***HIDDEN***", "<redacted>"]
        {
            assert!(is_open(text), "{text}");
        }
        for text in ["^sd[a-z]$", "(^sda$|^sdb$)", "quay.io/ceph/ceph:v19.2.3", "", "$5"] {
            assert!(!is_open(text), "{text}");
        }
    }

    #[test]
    fn a_release_has_a_field_or_not() {
        for (releases, has, has_not) in [
            ("1.19.9 1.20.5", &[(1, 19, 9), (1, 20, 5), (1, 21, 0)][..], &[(1, 18, 9), (1, 19, 8), (1, 20, 4)][..]),
            ("1.18.7", &[(1, 18, 7), (1, 19, 0)], &[(1, 18, 6)]),
            ("-1.21", &[(1, 18, 0), (1, 20, 9)], &[(1, 21, 0)]),
        ] {
            assert!(has.iter().all(|release| is_among(releases, *release)), "{releases}");
            assert!(!has_not.iter().any(|release| is_among(releases, *release)), "{releases}");
        }
        let schema = json!({"properties": {"a": {"items": {"properties": {"b": {RELEASES: "1.20.3"}}}}}});
        assert_eq!((at(&schema, "/a/0/b"), at(&schema, "/a/0/c")), (Some(&json!({RELEASES: "1.20.3"})), None));
    }
}
