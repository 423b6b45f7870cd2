//! The fields of a write: from two versions of an object, or from an entry of `managedFields`.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{Field, UNSET};

/// The fields that differ. Items of a list are matched by name, or by position if one was renamed.
pub(super) fn differences(path: &str, before: &Value, after: &Value) -> Vec<Field> {
    let pair = [before, after];
    if before == after {
        return Vec::new();
    }
    if pair.iter().all(|it| it.is_object() || it.is_null()) {
        let keys: BTreeSet<&String> = pair.iter().filter_map(|it| it.as_object()).flat_map(|it| it.keys()).collect();
        let keys = keys.into_iter().filter(|key| *key != "name" || !path.ends_with(']'));
        return keys.flat_map(|key| differences(&format!("{path}.{key}"), &before[key], &after[key])).collect();
    }
    let [old, new] = pair.map(|it| it.as_array().map_or(&[][..], Vec::as_slice));
    let names: Option<BTreeSet<&str>> = old.iter().chain(new).map(|it| it["name"].as_str()).collect();
    if let Some(names) = names.filter(|it| !it.is_empty()) {
        let renamed: Vec<_> =
            old.iter().zip(new).enumerate().filter(|(_, (old, new))| old["name"] != new["name"]).collect();
        if let ([(at, (before, after))], true) = (&renamed[..], old.len() == new.len()) {
            return differences(&format!("{path}.{at}"), before, after);
        }
        let named =
            |items: &[Value], name: &str| items.iter().find(|it| it["name"] == name).cloned().unwrap_or_default();
        return names
            .into_iter()
            .flat_map(|name| differences(&format!("{path}[{name}]"), &named(old, name), &named(new, name)))
            .collect();
    }
    let [before, after] = [(before, new), (after, old)].map(|(value, others)| {
        // An item may occur twice, as `--id` in a command line.
        let mut others: Vec<&Value> = others.iter().collect();
        let mut is_shared =
            |item: &Value| others.iter().position(|it| *it == item).map(|at| others.remove(at)).is_some();
        let own = value.as_array().map(|items| items.iter().filter(|it| !is_shared(it)).cloned().collect::<Value>());
        text(own.as_ref().unwrap_or(value))
    });
    vec![Field::new(path, Some(&before), &after)]
}

/// The fields of `object` that a manager owns. `applied` is an earlier version; a field that equals it is left out.
pub(super) fn owned(path: &str, managed: &Value, object: &Value, applied: &Value) -> Vec<Field> {
    let children: Vec<_> = managed.as_object().into_iter().flatten().filter(|(key, _)| *key != ".").collect();
    if children.is_empty() {
        let unrecorded = || vec![Field::new(path, None, &text(object))];
        return if applied.is_null() { unrecorded() } else { differences(path, applied, object) };
    }
    let fields = children.into_iter().flat_map(|(key, managed)| match key.split_once(':') {
        Some(("f", name)) => {
            owned(format!("{path}.{name}").trim_start_matches('.'), managed, &object[name], &applied[name])
        }
        // An item of a list, by the values of its keys.
        Some(("k", keys)) => {
            let keys: serde_json::Map<String, Value> = serde_json::from_str(keys).unwrap_or_default();
            let [item, applied] = [object, applied].map(|list| {
                let mut items = list.as_array().into_iter().flatten();
                items.find(|it| keys.iter().all(|(key, value)| it[key] == *value)).unwrap_or(&Value::Null)
            });
            let name: Vec<String> = keys.values().map(text).collect();
            let path = format!("{path}[{}]", name.join("/"));
            // The owner of a new item owns all its fields, also if only a key of an old item was changed.
            match managed.get(".") {
                Some(_) => vec![Field::new(&path, None, &text(item))],
                None => owned(&path, managed, item, applied),
            }
        }
        _ => Vec::new(),
    });
    fields.collect()
}

fn text(value: &Value) -> String {
    match value {
        Value::Null => UNSET.to_owned(),
        Value::String(text) if !text.is_empty() => text.clone(),
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn texts(fields: Vec<Field>) -> Vec<String> {
        fields.iter().map(Field::text).collect()
    }

    #[test]
    fn only_what_differs_is_shown_and_no_secret() {
        let before = json!([{"name": "osd", "args": ["-f"]}]);
        let after = json!([{"name": "osd", "args": ["-f", "-x"], "env": [{"name": "VAULT_TOKEN", "value": "canary"}]}]);
        assert_eq!(
            texts(differences("c", &before, &after)),
            [r#"c[osd].args: [] → ["-x"]"#, "c[osd].env[VAULT_TOKEN].value: (unset) → <redacted>"]
        );
    }

    #[test]
    fn the_removal_of_a_repeated_item_is_shown() {
        assert_eq!(texts(differences("args", &json!(["a", "b", "a"]), &json!(["a", "b"]))), [r#"args: ["a"] → []"#]);
    }

    #[test]
    fn a_renamed_item_is_one_change() {
        let subjects =
            |name: &str| json!([{"kind": "ServiceAccount", "name": "a"}, {"kind": "ServiceAccount", "name": name}]);
        assert_eq!(texts(differences("subjects", &subjects("b"), &subjects("c"))), ["subjects.1.name: b → c"]);
    }

    #[test]
    fn an_owned_field_has_its_applied_value_and_is_no_change_once_restored() {
        let managed = json!({"f:spec": {"f:ports": {r#"k:{"port":80}"#: {"f:targetPort": {}}}}});
        let service = |target: u16| json!({"spec": {"ports": [{"port": 80, "targetPort": target}]}});
        let changed = |applied: &Value| texts(owned("", &managed, &service(81), applied));
        assert_eq!(changed(&service(8080)), ["spec.ports[80].targetPort: 8080 → 81"]);
        assert_eq!(changed(&Value::Null), ["spec.ports[80].targetPort: ? → 81"]);
        assert!(changed(&service(81)).is_empty());
    }
}
