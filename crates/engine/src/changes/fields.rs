//! The fields of a write: from two versions of an object, or from an entry of `managedFields`.

use std::collections::BTreeSet;

use rookdoctor_facts::withhold;
use serde_json::Value;

use super::secrets::may_hold_secret;
use super::{UNSET, VALUE_LENGTH};
use crate::clean::{SENTENCE, clean};
use crate::redact::{self, REDACTED};

/// The endings of fields that are set or removed as a whole: an empty one is not valid, or means something else than none.
const WHOLE: [&str; 5] = ["Affinity", "stretchCluster", "volumeClaimTemplate", "hybridStorage", "addressRanges"];

/// The texts are fit to be shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Field {
    pub path: String,
    /// `None` if nothing has recorded it.
    pub old: Option<String>,
    pub new: String,
    pub values: Values,
    /// It reverts the edit before it, or follows that soon.
    pub is_correction: bool,
}

impl Field {
    pub(crate) fn of(path: &Path, old: Option<&Value>, new: &Value) -> Self {
        let shown = |value, other| shown(path, value, other, VALUE_LENGTH);
        let values = Values { path: path.clone(), old: old.cloned().unwrap_or_default(), new: new.clone() };
        Self {
            path: clean(&path.shown, 2 * VALUE_LENGTH),
            old: old.map(|it| shown(it, Some(new))),
            new: shown(new, old),
            values,
            is_correction: false,
        }
    }

    /// This edit and an earlier one as one. `None` if they cancel out.
    pub(super) fn after(&self, earlier: &Self) -> Option<Self> {
        let old = earlier.old.as_ref().map(|_| &earlier.values.old);
        (old != Some(&self.values.new)).then(|| Self::of(&self.values.path, old, &self.values.new))
    }

    /// Whether it was not set before.
    pub fn is_added(&self) -> bool {
        self.old.is_some() && self.values.old.is_null()
    }

    /// The parts of the old and the new value that differ, at much greater length than on the screen.
    pub fn difference(&self) -> (Option<String>, String) {
        let Values { path, old, new } = &self.values;
        let old = self.old.as_ref().map(|_| old);
        (old.map(|it| shown(path, it, Some(new), SENTENCE)), shown(path, new, old, SENTENCE))
    }

    /// `path: old → new`
    pub fn text(&self) -> String {
        format!("{}: {} → {}", self.path, self.old.as_deref().unwrap_or("?"), self.new)
    }
}

/// A field's place and its exact values. Null is a field that is not set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Values {
    pub path: Path,
    pub old: Value,
    pub new: Value,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Path {
    /// `spec.containers[osd].image`
    shown: String,
    /// In the newer version, with the index of an item.
    pub keys: Vec<String>,
    pub address: Address,
}

/// The way in which a patch reaches a field.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Address {
    #[default]
    Keys,
    Indexed,
    /// It is in an item that only one version has.
    None,
}

impl Path {
    pub fn new(key: &str) -> Self {
        Self::default().key(key)
    }

    pub fn key(&self, key: &str) -> Self {
        let shown = if self.shown.is_empty() { key.to_owned() } else { format!("{}.{key}", self.shown) };
        Self { shown, keys: [&self.keys[..], &[key.to_owned()]].concat(), address: self.address }
    }

    pub fn index(&self, at: Option<usize>) -> Self {
        let address = self.address.max(if at.is_some() { Address::Indexed } else { Address::None });
        Self { address, ..self.key(&at.unwrap_or_default().to_string()) }
    }

    /// The field's value as a capture would hold it.
    pub fn withheld(&self, value: &Value) -> Value {
        let item = self.shown.rsplit_once('[').and_then(|(_, rest)| rest.split(']').next());
        withhold::field(&self.keys, item.unwrap_or_default(), value)
    }

    fn item(&self, name: &str, at: Option<usize>) -> Self {
        Self { shown: format!("{}[{name}]", self.shown), ..self.index(at) }
    }
}

/// Whether both are the same JSON document in a string, as the configuration of a CNI plugin is.
fn is_reformatted(before: &Value, after: &Value) -> bool {
    let parsed = |it: &Value| serde_json::from_str::<Value>(it.as_str()?).ok().filter(Value::is_object);
    parsed(before).is_some_and(|before| Some(before) == parsed(after))
}

/// The fields that differ. Items of a list are matched by name, or by position if one was renamed.
pub(crate) fn differences(path: &Path, before: &Value, after: &Value) -> Vec<Field> {
    let pair = [before, after];
    if before == after || is_reformatted(before, after) {
        return Vec::new();
    }
    let is_whole = pair.contains(&&Value::Null) && WHOLE.iter().any(|it| path.shown.ends_with(it));
    if !is_whole && pair.iter().all(|it| it.is_object() || it.is_null()) {
        let keys: BTreeSet<&String> = pair.iter().filter_map(|it| it.as_object()).flat_map(|it| it.keys()).collect();
        let keys = keys.into_iter().filter(|key| *key != "name" || !path.shown.ends_with(']'));
        return keys.flat_map(|key| differences(&path.key(key), &before[key], &after[key])).collect();
    }
    let [old, new] = pair.map(|it| it.as_array().map_or(&[][..], Vec::as_slice));
    let names: Option<BTreeSet<&str>> = old.iter().chain(new).map(|it| it["name"].as_str()).collect();
    if let Some(names) = names.filter(|it| !it.is_empty()) {
        let renamed: Vec<_> =
            old.iter().zip(new).enumerate().filter(|(_, (old, new))| old["name"] != new["name"]).collect();
        if let ([(at, (before, after))], true) = (&renamed[..], old.len() == new.len()) {
            return differences(&path.index(Some(*at)), before, after);
        }
        let named =
            |items: &[Value], name: &str| items.iter().find(|it| it["name"] == name).cloned().unwrap_or_default();
        return names
            .into_iter()
            .flat_map(|name| {
                let [was_at, at] = [old, new].map(|items| items.iter().position(|it| it["name"] == name));
                differences(&path.item(name, was_at.and(at)), &named(old, name), &named(new, name))
            })
            .collect();
    }
    let values = Values { path: path.clone(), old: before.clone(), new: after.clone() };
    let [before, after] = [(before, new), (after, old)].map(|(value, others)| {
        // An item may occur twice, as `--id` in a command line.
        let mut others: Vec<&Value> = others.iter().collect();
        let mut is_shared =
            |item: &Value| others.iter().position(|it| *it == item).map(|at| others.remove(at)).is_some();
        let own = value.as_array().map(|items| items.iter().filter(|it| !is_shared(it)).cloned().collect::<Value>());
        own.unwrap_or_else(|| value.clone())
    });
    vec![Field { values, ..Field::of(path, Some(&before), &after) }]
}

/// The fields of `object` that a manager owns. `applied` is an earlier version; a field that equals it is left out.
pub(super) fn owned(path: &Path, managed: &Value, object: &Value, applied: &Value) -> Vec<Field> {
    let children: Vec<_> = managed.as_object().into_iter().flatten().filter(|(key, _)| *key != ".").collect();
    if children.is_empty() {
        let unrecorded = || vec![Field::of(path, None, object)];
        return if applied.is_null() { unrecorded() } else { differences(path, applied, object) };
    }
    let fields = children.into_iter().flat_map(|(key, managed)| match key.split_once(':') {
        Some(("f", name)) => owned(&path.key(name), managed, &object[name], &applied[name]),
        // An item of a list, by the values of its keys.
        Some(("k", keys)) => {
            let keys: serde_json::Map<String, Value> = serde_json::from_str(keys).unwrap_or_default();
            let [item, applied] = [object, applied].map(|list| {
                let mut items = list.as_array().into_iter().flatten();
                items.find(|it| keys.iter().all(|(key, value)| it[key] == *value)).unwrap_or(&Value::Null)
            });
            let name: Vec<String> = keys.values().map(text).collect();
            let path =
                path.item(&name.join("/"), object.as_array().and_then(|all| all.iter().position(|it| it == item)));
            // The owner of a new item owns all its fields, also if only a key of an old item was changed.
            match managed.get(".") {
                Some(_) => vec![Field::of(&path, None, item)],
                None => owned(&path, managed, item, applied),
            }
        }
        _ => Vec::new(),
    });
    fields.collect()
}

fn shown(path: &Path, value: &Value, other: Option<&Value>, length: usize) -> String {
    let redacted = |value: &Value| redacted(&path.withheld(value));
    let text = own_part(&redacted(value), &other.map(redacted).unwrap_or_default());
    if may_hold_secret(&path.shown, value) { REDACTED.to_owned() } else { clean(&text, length) }
}

fn redacted(value: &Value) -> String {
    let mut text = text(value);
    redact::string(&mut text);
    text
}

/// Of a text that is too long to show, the lines that the other lacks, or what follows their common start.
fn own_part(text: &str, other: &str) -> String {
    const CONTEXT: usize = 24;
    if text.len().max(other.len()) <= VALUE_LENGTH {
        return text.to_owned();
    }
    // Every line differs in reformatted JSON.
    let compact = |it: &str| serde_json::from_str::<Value>(it).ok().map(|it| it.to_string());
    if (text.contains('\n') || other.contains('\n'))
        && text.lines().next() != other.lines().next()
        && let Some((text, other)) = compact(text).zip(compact(other))
    {
        return own_part(&text, &other);
    }
    if text.contains('\n') && other.contains('\n') {
        let others: BTreeSet<&str> = other.lines().collect();
        return format!("… {}", text.lines().filter(|it| !others.contains(it)).collect::<Vec<_>>().join("; "));
    }
    match text.chars().zip(other.chars()).take_while(|(own, other)| own == other).count().saturating_sub(CONTEXT) {
        0 => text.to_owned(),
        shared => format!("…{}", text.chars().skip(shared).collect::<String>()),
    }
}

fn text(value: &Value) -> String {
    match value {
        Value::Null => UNSET.to_owned(),
        Value::String(text) if !text.is_empty() => text.clone(),
        other => requirements(other).unwrap_or_else(|| other.to_string()),
    }
}

/// `role In ["storage"]`, if a value holds nothing but one such term.
fn requirements(value: &Value) -> Option<String> {
    match value {
        Value::Array(items) if items.len() == 1 => requirements(&items[0]),
        Value::Object(fields) if fields.len() == 1 => requirements(fields.values().next()?),
        _ => Some(format!("{} {} {}", value["key"].as_str()?, value["operator"].as_str()?, value.get("values")?)),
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
    fn json_in_a_string_differs_only_by_its_content() {
        let config =
            json!({"cniVersion": "0.3.1", "master": "eth1", "mode": "bridge", "name": "public-net", "type": "macvlan"});
        let (before, pretty) = (json!(format!("{config}\n")), format!("{config:#}"));
        let changes = |after: &str| texts(differences(&Path::new("spec").key("config"), &before, &after.into()));
        assert_eq!(changes(&pretty), [""; 0]);
        let [change] = &changes(&pretty.replace("macvlan", "ipvlan"))[..] else { panic!() };
        assert!(change.contains("macvlan") && change.contains("ipvlan"), "{change}");
    }

    #[test]
    fn only_what_differs_is_shown_and_no_secret() {
        let before = json!([{"name": "osd", "args": ["-f"]}]);
        let after = json!([{"name": "osd", "args": ["-f", "-x"], "env": [{"name": "VAULT_TOKEN", "value": "canary"}]}]);
        assert_eq!(
            texts(differences(&Path::new("c"), &before, &after)),
            [r#"c[osd].args: [] → ["-x"]"#, "c[osd].env[VAULT_TOKEN].value: (unset) → <redacted>"]
        );
    }

    #[test]
    fn of_a_long_text_the_part_that_differs_is_shown() {
        let shown = |end: &str| {
            let [old, new] = [3, 1].map(|it| json!(format!("{}{end}size = {it}", "a".repeat(90))));
            Field::of(&Path::new("config"), Some(&old), &new)
        };
        assert_eq!(shown("\n").text(), "config: … size = 3 → … size = 1");
        assert!(shown(" ").new.ends_with("aaa size = 1"));
    }

    #[test]
    fn the_removal_of_a_repeated_item_is_shown() {
        assert_eq!(
            texts(differences(&Path::new("args"), &json!(["a", "b", "a"]), &json!(["a", "b"]))),
            [r#"args: ["a"] → []"#]
        );
    }

    #[test]
    fn a_renamed_item_is_one_change() {
        let subjects =
            |name: &str| json!([{"kind": "ServiceAccount", "name": "a"}, {"kind": "ServiceAccount", "name": name}]);
        assert_eq!(
            texts(differences(&Path::new("subjects"), &subjects("b"), &subjects("c"))),
            ["subjects.1.name: b → c"]
        );
    }

    #[test]
    fn an_owned_field_has_its_applied_value_and_is_no_change_once_restored() {
        let managed = json!({"f:spec": {"f:ports": {r#"k:{"port":80}"#: {"f:targetPort": {}}}}});
        let service = |target: u16| json!({"spec": {"ports": [{"port": 80, "targetPort": target}]}});
        let changed = |applied: &Value| texts(owned(&Path::default(), &managed, &service(81), applied));
        assert_eq!(changed(&service(8080)), ["spec.ports[80].targetPort: 8080 → 81"]);
        assert_eq!(changed(&Value::Null), ["spec.ports[80].targetPort: ? → 81"]);
        assert!(changed(&service(81)).is_empty());
    }
}
