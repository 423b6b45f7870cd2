//! Takes a spec back to before an edit that the operator has logged. A logged value counts only if the spec has it.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::Field;
use super::fields::{Path, differences};
use crate::cluster::kube::quantity::bytes;
use crate::spec_diffs::go_cmp::{Go, NIL};

/// Embedded structs, whose fields are those of their parent in JSON.
const INLINE: [&str; 7] =
    ["PoolSpec", "Selection", "SecuritySpec", "CephxConfig", "ProbeHandler", "LocalObjectReference", "VolumeSource"];

/// The fields of Rook's types whose JSON name does not follow from the Go name.
const RENAMED: [(&str, &str); 6] = [
    ("KeyManagementService", "kms"),
    ("Monitor", "mon"),
    ("ObjectMeta", "metadata"),
    ("ObjectStorageDaemon", "osd"),
    ("ServerSideEncryptionS3", "s3"),
    ("TuneSlowDeviceClass", "tuneDeviceClass"),
];

/// The fields of the edit. One whose old value was cut, or whose JSON name is not known, has no old value and stays as it is in
/// `spec`. `schema` is that of the spec.
pub(super) fn rewind(spec: &mut Value, schema: &Value, [old, new]: &[Go; 2]) -> Vec<Field> {
    let (path, mut cut) = (Path::new("spec"), Vec::new());
    let before = previous(&path, [old, new], spec, schema, &mut cut);
    // A list is restored as a whole, so it needs the old values of all its parts.
    let has_cut_part = |it: &Field| cut.iter().any(|part| part.values.path.keys.starts_with(&it.values.path.keys));
    let fields = differences(&path, &before, spec).into_iter();
    let fields = fields.map(|it| if has_cut_part(&it) { Field::of(&it.values.path, None, &it.values.new) } else { it });
    let fields = Vec::from_iter(fields);
    *spec = before;
    [fields, cut].concat()
}

fn previous(path: &Path, [old, new]: [&Go; 2], current: &Value, schema: &Value, cut: &mut Vec<Field>) -> Value {
    let has_members = |it: &Go| !it.members().is_empty() && !is_quantity(it);
    match (old, new, current) {
        _ if old == new => current.clone(),
        // A duration or a port is a struct only in Go.
        (_, _, Value::String(_) | Value::Number(_)) if has_members(new) && old != NIL => {
            cut.push(Field::of(path, None, current));
            current.clone()
        }
        _ if has_members(new) && (has_members(old) || old == NIL) => of_members(path, [old, new], current, schema, cut),
        (Go::List(old), Go::List(new), Value::Array(items))
            if old.len() == new.len()
                && new.len() == items.len()
                && old
                    .iter()
                    .zip(new)
                    .all(|(old, new)| old == new || (has_members(old) && old.member("Name") == new.member("Name"))) =>
        {
            let item = |(at, it)| previous(&path.index(Some(at)), [&old[at], &new[at]], it, &schema["items"], cut);
            items.iter().enumerate().map(item).collect()
        }
        _ if !fits(new, current) => current.clone(),
        _ => of_items([old, new], current, schema).or_else(|| to_json(old, schema)).unwrap_or_else(|| {
            cut.push(Field::of(path, None, current));
            current.clone()
        }),
    }
}

fn of_members(path: &Path, [old, new]: [&Go; 2], current: &Value, schema: &Value, cut: &mut Vec<Field>) -> Value {
    let mut before = current.as_object().cloned().unwrap_or_default();
    let names: BTreeSet<&String> = old.members().iter().chain(new.members()).map(|(name, _)| name).collect();
    for name in names {
        let pair = [old.member(name), new.member(name)];
        let Some(Key { name: key, is_known }) = json_key(new, name, current, schema) else {
            before = of_members(path, pair, &before.into(), schema, cut).as_object().cloned().unwrap_or_default();
            continue;
        };
        match previous(&path.key(&key), pair, &current[&key], schema_of(schema, &key), cut) {
            Value::Null => drop(before.remove(&key)),
            value if is_known => drop(before.insert(key, value)),
            _ => cut.push(Field::of(&path.key(&key), None, &Value::Null)),
        }
    }
    if before.is_empty() && (old == NIL || current.is_null()) { Value::Null } else { before.into() }
}

/// The old list. The items that both have are taken from the spec, because the diff shortens them.
fn of_items([old, new]: [&Go; 2], current: &Value, schema: &Value) -> Option<Value> {
    let (Go::List(old), Go::List(new)) = (old, new) else { return None };
    let mut shared: Vec<(&Go, &Value)> = new.iter().zip(current.as_array()?).collect();
    let item = |item| match shared.iter().position(|(it, _)| *it == item && !it.is_partial()) {
        Some(at) => Some(shared.remove(at).1.clone()),
        None => to_json(item, &schema["items"]),
    };
    old.iter().map(item).collect()
}

/// Whether all that was printed of a value is so in the spec.
fn fits(logged: &Go, current: &Value) -> bool {
    match logged {
        Go::Cut(_) => !current.is_null(),
        Go::Scalar(value) => {
            value == current
                || value.as_f64().is_some_and(|it| Some(it) == current.as_f64())
                || (is_zero(value) && is_zero(current))
        }
        _ if is_quantity(logged) => {
            let current = current.as_f64().or_else(|| bytes(current.as_str()?));
            current.is_some() && quantity(logged).is_none_or(|it| bytes(&it) == current)
        }
        Go::List(items) => match current {
            Value::Array(all) => all.len() == items.len() && items.iter().zip(all).all(|(item, it)| fits(item, it)),
            // The pieces of a long string.
            _ => current.is_string(),
        },
        Go::Struct(_) | Go::Map(_) => logged.members().iter().all(|(name, it)| {
            fits(it, json_key(logged, name, current, &Value::Null).map_or(current, |key| &current[key.name]))
        }),
    }
}

fn is_zero(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.values().all(is_zero),
        _ => value.is_null() || *value == false || *value == 0 || *value == "",
    }
}

/// `None` if a part was cut or left out, or has no known name. Go cannot tell `0` and `""` from a field that is not set.
fn to_json(logged: &Go, schema: &Value) -> Option<Value> {
    match logged {
        Go::Cut(_) => None,
        Go::Scalar(value) => Some(if *value == 0 || *value == "" { Value::Null } else { value.clone() }),
        _ if is_quantity(logged) => quantity(logged).map(Value::from),
        _ if logged.is_partial() => None,
        Go::List(items) => items.iter().map(|it| exact(it, &schema["items"])).collect(),
        Go::Struct(_) | Go::Map(_) => {
            let mut fields = Map::new();
            for (name, member) in logged.members() {
                let key = json_key(logged, name, &Value::Null, schema);
                let value = exact(member, key.as_ref().map_or(schema, |it| schema_of(schema, &it.name)))?;
                match (key, value) {
                    (_, Value::Null) => {}
                    (Some(key), value) => drop(fields.insert(key.is_known.then_some(key.name)?, value)),
                    (None, inline) => fields.extend(inline.as_object()?.clone()),
                }
            }
            Some(fields.into())
        }
    }
}

/// Inside a value that is printed whole, a zero is printed only if it was set.
fn exact(logged: &Go, schema: &Value) -> Option<Value> {
    logged.scalar().cloned().or_else(|| to_json(logged, schema))
}

/// The JSON name of a member.
struct Key {
    name: String,
    /// False if neither the CRD nor the object has it. It is then the Go name, which is shown and never written.
    is_known: bool,
}

/// `None` for an embedded struct. `SSLCertificateRef` is `sslCertificateRef`.
fn json_key(parent: &Go, name: &str, current: &Value, schema: &Value) -> Option<Key> {
    let mut keys = [&schema["properties"], current].into_iter().filter_map(Value::as_object).flat_map(Map::keys);
    let renamed = RENAMED.iter().find(|(go, _)| *go == name).map(|(_, json)| *json);
    let known = match parent {
        Go::Map(_) => Some(name),
        _ => renamed.or_else(|| keys.find(|it| it.eq_ignore_ascii_case(name)).map(String::as_str)),
    };
    (known.is_some() || !INLINE.contains(&name))
        .then(|| Key { name: known.unwrap_or(name).to_owned(), is_known: known.is_some() })
}

fn schema_of<'s>(parent: &'s Value, key: &str) -> &'s Value {
    parent["properties"].get(key).unwrap_or(&parent["additionalProperties"])
}

fn is_quantity(logged: &Go) -> bool {
    matches!(logged, Go::Struct(_)) && logged.member("Format") != NIL
}

/// The text of a `resource.Quantity`, which it does not always keep.
fn quantity(logged: &Go) -> Option<String> {
    if let Some(text) = logged.member("s").scalar()?.as_str().filter(|it| !it.is_empty()) {
        return Some(text.to_owned());
    }
    let amount = logged.member("i");
    let (value, scale) = (amount.member("value").scalar()?.as_i64()?, amount.member("scale").scalar()?.as_i64());
    let (unit, shift) = match scale.unwrap_or(0) {
        0 => [("Ti", 40), ("Gi", 30), ("Mi", 20)].into_iter().find(|(_, it)| value % (1 << it) == 0).unwrap_or(("", 0)),
        -3..0 => return Some(format!("{}m", value.checked_mul(10_i64.pow(u32::try_from(3 + scale?).ok()?))?)),
        3 => ("k", 0),
        6 => ("M", 0),
        9 => ("G", 0),
        _ => return None,
    };
    Some(format!("{}{unit}", value >> shift))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::products::rook_fields;
    use crate::spec_diffs::go_cmp::parse;

    fn edit(mut spec: Value, lines: &[&str]) -> Vec<String> {
        let diff = parse(&[&["\u{a0}\u{a0}v1.Spec{", "  \t... // 4 identical fields"], lines, &["  }"]].concat());
        let schema = rook_fields::schema_of(&json!({
            "ssl": "boolean", "sslCertificateRef": "string", "tlsv1_0": "boolean",
            "mounts": [{"subPath": "string", "volumeSource": {"configMap": {"name": "string"}}}],
        }));
        diff.iter().flat_map(|it| rewind(&mut spec, &schema, it)).map(|it| it.text()).collect()
    }

    #[test]
    fn a_value_counts_only_if_the_spec_has_it() {
        let lines = ["  PoolSpec: v1.PoolSpec{", "  Replicated: v1.R{", "- Size: 3,", "+ Size: 4,", "  },", "  },"];
        assert_eq!(edit(json!({"replicated": {"size": 4}}), &lines), ["spec.replicated.size: 3 → 4"]);
        assert_eq!(edit(json!({"replicated": {"size": 5}}), &lines), [""; 0]);
    }

    #[test]
    fn a_removed_field_gets_its_json_name() {
        let lines = [r#"- SSLCertificateRef: "tls","#, r#"+ SSLCertificateRef: "","#, "- SSL: &true,", "+ SSL: nil,"];
        assert_eq!(edit(json!({}), &lines), ["spec.ssl: true → (unset)", "spec.sslCertificateRef: tls → (unset)"]);
    }

    #[test]
    fn a_name_comes_from_the_crd_or_is_not_written() {
        let removed =
            |name: &str, old: &str| edit(json!({}), &[&format!("- {name}: {old},"), &format!("+ {name}: nil,")]);
        assert_eq!(removed("TLSv1_0", "&false"), ["spec.tlsv1_0: false → (unset)"]);
        assert_eq!(removed("Future", "&true"), ["spec.Future: ? → (unset)"]);
        assert_eq!(removed("Mounts", r#"{{SubPath: "a", Future: 1}}"#), ["spec.mounts: ? → (unset)"]);
        assert_eq!(
            removed("Mounts", r#"{{VolumeSource: &v1.S{ConfigMap: {LocalObjectReference: {Name: "a"}}}}}"#),
            [r#"spec.mounts: [{"volumeSource":{"configMap":{"name":"a"}}}] → (unset)"#]
        );
    }

    #[test]
    fn a_list_with_an_incomplete_item_has_no_old_value() {
        let first = |rest: &[&str], spec: Value| {
            let start = ["  Mounts: {", "  {", r#"- SubPath: "a","#, r#"+ SubPath: "b","#];
            edit(json!({"mounts": spec}), &[&start, rest, &["  },"]].concat()).remove(0)
        };
        let elided = ["  ... // 1 identical field", "  },", r#"+ {SubPath: "c"},"#];
        assert!(first(&elided, json!([{"subPath": "b", "x": 1}, {"subPath": "c"}])).starts_with("spec.mounts: ? → "));
        let cut = [r#"- X: "long"...,"#, r#"+ X: "y","#, "  },"];
        assert!(first(&cut, json!([{"subPath": "b", "x": "y"}])).starts_with("spec.mounts: ? → "));
    }

    #[test]
    fn a_quantity_is_written_as_in_a_manifest() {
        let lines = [
            r#"- Limits: v1.ResourceList{s"memory": {i: resource.int64Amount{value: 536870912}, Format: "BinarySI"}},"#,
            r#"+ Limits: v1.ResourceList{s"memory": {i: {...}, s: "1Gi", Format: "BinarySI"}},"#,
        ];
        assert_eq!(edit(json!({"limits": {"memory": "1024Mi"}}), &lines), ["spec.limits.memory: 512Mi → 1024Mi"]);
    }

    #[test]
    fn an_old_value_that_was_cut_is_unknown() {
        for old in [r#""long"..."#, r#"s"&A{B:1}""#, r#"[]string{"a", ...}"#, r#"{B: {...}}"#, r#""<redacted>""#] {
            let lines = [&format!("- A: {old},"), r#"+ A: "long"...,"#];
            assert_eq!(edit(json!({"a": "longer"}), &lines), ["spec.a: ? → longer"], "{old}");
        }
    }

    #[test]
    fn a_struct_is_no_old_value_of_a_string() {
        let lines =
            [r#"- Interval: &v1.Duration{Duration: s"1m0s"},"#, r#"+ Interval: &v1.Duration{Duration: s"5s"},"#];
        assert_eq!(edit(json!({"interval": "5s"}), &lines), ["spec.interval: ? → 5s"]);
    }

    #[test]
    fn a_long_string_is_joined_only_if_no_piece_is_missing() {
        let image = |start| {
            let lines = ["  Image: strings.Join({", start, r#"- "1","#, r#"+ "2","#, r#"  }, ""),"#];
            edit(json!({"image": "ceph:v2"}), &lines)
        };
        assert_eq!(image(r#"  "ceph:v","#), ["spec.image: ceph:v1 → ceph:v2"]);
        assert_eq!(image("  ... // 6 identical bytes"), ["spec.image: ? → ceph:v2"]);
    }

    #[test]
    fn unchanged_items_come_from_the_spec() {
        let lines = ["  Zones: []string{", "  ... // 2 identical elements", r#"- "c","#, "  },"];
        assert_eq!(edit(json!({"zones": ["a", "b"]}), &lines), [r#"spec.zones: ["c"] → []"#]);
    }

    #[test]
    fn a_diff_that_is_broken_off_or_endless_is_no_edit() {
        let line = r#"- A: v1.B{C: []string{"é", `d`}, E: int32(1), F: s"g"...},"#;
        for (end, _) in line.char_indices().skip(10).take_while(|(at, _)| *at < line.len() - 1) {
            assert_eq!(edit(json!({}), &[&line[..end]]), [""; 0], "{end}");
        }
        assert_eq!(parse(&[&"{".repeat(100_000)]), None);
    }
}
