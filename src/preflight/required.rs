//! Required fields that are missing, and values that a schema does not list.

use rookdoctor_knowledge::hazard::destructive::Destructive;
use serde_json::Value;

use super::Reason;
use super::fields::is_open;
use super::files::Manifest;
use crate::lang::listed;
use crate::say;

pub(super) fn faults(manifest: &Manifest, schema: &Value) -> Vec<Reason> {
    below(manifest, "/spec", &manifest.object["spec"], &schema["properties"]["spec"])
}

fn below(manifest: &Manifest, pointer: &str, value: &Value, schema: &Value) -> Vec<Reason> {
    let names = |key: &str| schema[key].as_array().into_iter().flatten().filter_map(Value::as_str);
    let (kind, field) = (manifest.kind(), pointer[1..].replace('/', "."));
    match value {
        Value::Object(fields) => {
            let is_missing = |name: &&str| value[name].is_null() && schema["properties"][name].get("default").is_none();
            let missing: Vec<&str> = names("required").filter(is_missing).collect();
            let own = (!missing.is_empty())
                .then(|| Reason::at(manifest, pointer, say!("{} requires {} in {}", kind, listed(missing), field)));
            let others = fields.iter().flat_map(|(key, value)| {
                let schema = schema["properties"].get(key).unwrap_or(&schema["additionalProperties"]);
                below(manifest, &format!("{pointer}/{}", key.replace('/', "~1")), value, schema)
            });
            own.into_iter().chain(others).collect()
        }
        Value::Array(items) => items
            .iter()
            .enumerate()
            .flat_map(|(at, it)| below(manifest, &format!("{pointer}/{at}"), it, &schema["items"]))
            .collect(),
        // The value that its schema lists must not be offered.
        Value::String(_) if Destructive::at(&Vec::from_iter(pointer.split('/').skip(1))).is_some() => Vec::new(),
        Value::String(text) if schema["enum"].is_array() && !is_open(text) && names("enum").all(|it| it != text) => {
            let allowed = listed(names("enum").filter(|it| !it.is_empty()));
            vec![Reason::at(
                manifest,
                pointer,
                say!("{} of {} is {}, but only {} are allowed", field, kind, text, allowed),
            )]
        }
        _ => Vec::new(),
    }
}
