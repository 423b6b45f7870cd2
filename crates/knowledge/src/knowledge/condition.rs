//! Field checks that distinguish between several causes of one message.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, de::Error};
use serde_json::{Map, Value};

use super::Words;

/// `CephCluster spec.network.provider = multus`: where to look, at which field, and what must be there.
#[derive(Clone, Debug, PartialEq)]
pub struct Condition {
    pub subject: Subject,
    /// `*` matches any key or list item.
    path: Vec<String>,
    test: Test,
    /// As written in the fact.
    text: String,
}

/// A field that is given a value, or taken away.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub subject: Subject,
    pub path: Vec<String>,
    /// None if the field goes.
    pub value: Option<String>,
}

/// Whose field it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// Only its `spec`.
    CephCluster,
    /// The broken object.
    Object,
    /// Where it is broken.
    Node,
    /// Output of `ceph status`.
    Ceph,
    /// The settings that Ceph keeps.
    Setting,
    /// The name may use `{name}` for a word from the message, and may begin with `namespace/`.
    Named { kind: String, name: String },
}

#[derive(Clone, Debug, PartialEq)]
enum Test {
    There,
    Absent,
    Twice,
    Is(String),
    IsNot(String),
    Above(f64),
    Below(f64),
    Has(String),
}

impl Condition {
    /// The value that fulfils it, as text; None if there is none.
    pub fn met_by(&self, whole: &Value) -> Option<String> {
        let mut values = self.found(whole);
        values.retain(|value| !is_empty(value));
        let number = |value: &Value| text(value).parse::<f64>().ok();
        let holds = |value: &&Value| match &self.test {
            Test::There => true,
            Test::Absent => false,
            Test::Twice => values.iter().filter(|other| text(other) == text(value)).count() > 1,
            Test::Is(wanted) => text(value) == *wanted,
            Test::IsNot(other) => text(value) != *other,
            Test::Above(bound) => number(value).is_some_and(|it| it > *bound),
            Test::Below(bound) => number(value).is_some_and(|it| it < *bound),
            Test::Has(part) => text(value).to_lowercase().contains(&part.to_lowercase()),
        };
        match &self.test {
            Test::Absent => values.is_empty().then(String::new),
            _ => values.iter().copied().find(holds).map(text),
        }
    }

    /// Whether it requires more than that a field is set.
    pub fn is_comparison(&self) -> bool {
        self.test != Test::There
    }

    /// Whether it requires Ceph to report no fault. That rules causes out but proves none.
    pub fn is_ceph_healthy(&self) -> bool {
        let is_negative = self.test == Test::Absent || self.test == Test::Is("HEALTH_OK".to_owned());
        self.subject == Subject::Ceph && self.path.first().is_some_and(|key| key == "health") && is_negative
    }

    /// Whether it finds a number out of bounds, or a duplicate.
    pub fn is_threshold(&self) -> bool {
        matches!(self.test, Test::Above(_) | Test::Below(_) | Test::Twice)
    }

    /// Its field's values, whether or not they satisfy it.
    pub fn values(&self, whole: &Value) -> String {
        self.found(whole).into_iter().map(text).collect::<Vec<_>>().join(", ")
    }

    fn found<'v>(&self, whole: &'v Value) -> Vec<&'v Value> {
        let down = |values: Vec<&'v Value>, key: &String| values.into_iter().flat_map(|it| below(it, key)).collect();
        self.path.iter().fold(vec![whole], down)
    }

    /// Its field down to the first `*`, and the value there.
    pub fn outermost(&self, whole: &Value) -> (String, Value) {
        let keys = Vec::from_iter(self.path.iter().map(String::as_str).take_while(|key| *key != "*"));
        let value = keys.iter().try_fold(whole, |value, key| below(value, key).pop());
        (keys.join("."), value.cloned().unwrap_or_default())
    }

    /// With these words for the placeholders in its field.
    pub fn filled(&self, words: &Words) -> Self {
        Self { path: self.path.iter().map(|key| filled(key, words)).collect(), ..self.clone() }
    }

    /// `spec.mon.count`
    pub fn field(&self) -> String {
        let keys = self.path.iter().filter(|key| self.subject != Subject::Setting || *key != "*");
        keys.map(String::as_str).collect::<Vec<_>>().join(".")
    }

    /// The change that satisfies it; `None` if ambiguous.
    pub fn change(&self, words: &Words) -> Option<Change> {
        let value = match &self.test {
            Test::Is(value) => Some(filled(value, words)),
            Test::Absent => None,
            _ => return None,
        };
        let is_plain = self.path.iter().all(|key| key != "*") || self.subject == Subject::Setting;
        let subject = match &self.subject {
            Subject::Named { kind, name } => Subject::Named { kind: kind.clone(), name: filled(name, words) },
            other => other.clone(),
        };
        let path = self.path.iter().filter(|key| *key != "*").cloned().collect();
        is_plain.then_some(Change { subject, path, value })
    }
}

impl Change {
    /// The change as a JSON merge patch, for applying by hand.
    pub fn merge_patch(&self) -> Value {
        let value = self.value.as_ref().map_or(Value::Null, |value| self.typed(value));
        self.path.iter().rev().fold(value, |below, key| Value::Object(Map::from_iter([(key.clone(), below)])))
    }

    /// ConfigMap values are always strings.
    fn typed(&self, value: &str) -> Value {
        let is_text = self.path.first().is_some_and(|key| key == "data");
        let typed = serde_json::from_str(value).ok().filter(|_| !is_text);
        typed.unwrap_or_else(|| Value::String(value.to_owned()))
    }

    /// `spec.mon.count`
    pub fn field(&self) -> String {
        self.path.join(".")
    }
}

/// `{subnet}` is the word of the message that stood there.
pub fn filled(text: &str, words: &Words) -> String {
    words.iter().fold(text.to_owned(), |text, (word, value)| text.replace(&format!("{{{word}}}"), value))
}

fn below<'v>(value: &'v Value, key: &str) -> Vec<&'v Value> {
    match (value, key) {
        (Value::Object(fields), "*") => fields.values().collect(),
        (Value::Array(items), "*") => items.iter().collect(),
        (Value::Array(items), _) => key.parse().ok().and_then(|at: usize| items.get(at)).into_iter().collect(),
        _ => value.get(key).into_iter().collect(),
    }
}

/// A field that says nothing is as good as none.
fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Bool(is) => !is,
        Value::Number(number) => number.as_f64() == Some(0.0),
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.is_empty(),
    }
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

impl FromStr for Condition {
    type Err = String;

    fn from_str(words: &str) -> Result<Self, String> {
        let form = || {
            format!("{words:?} is not SUBJECT FIELD, SUBJECT no FIELD, SUBJECT FIELD twice, or SUBJECT FIELD OP VALUE")
        };
        let (subject, rest) = words.split_once(' ').ok_or_else(form)?;
        let subject = match subject {
            "CephCluster" => Subject::CephCluster,
            "Object" => Subject::Object,
            "Node" => Subject::Node,
            "Ceph" => Subject::Ceph,
            "Setting" => Subject::Setting,
            _ => {
                let (kind, name) = subject.split_once('/').ok_or_else(form)?;
                Subject::Named { kind: kind.to_owned(), name: name.to_owned() }
            }
        };
        let parts: Vec<&str> = rest.splitn(3, ' ').collect();
        let number = |text: &str| text.parse::<f64>().map_err(|_| format!("{text:?} in {words:?} is not a number"));
        let (path, test) = match parts.as_slice() {
            [path] => (path, Test::There),
            ["no", path] => (path, Test::Absent),
            [path, "twice"] => (path, Test::Twice),
            [path, "=", value] => (path, Test::Is((*value).to_owned())),
            [path, "!=", value] => (path, Test::IsNot((*value).to_owned())),
            [path, ">", value] => (path, Test::Above(number(value)?)),
            [path, "<", value] => (path, Test::Below(number(value)?)),
            [path, "has", value] => (path, Test::Has((*value).to_owned())),
            _ => return Err(form()),
        };
        let mut path = keys(path);
        // Ceph keeps a value for all daemons, and others for some.
        path.extend((subject == Subject::Setting).then(|| "*".to_owned()));
        Ok(Self { subject, path, test, text: words.to_owned() })
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// `data.a\.yaml` is the key `a.yaml` of `data`.
fn keys(path: &str) -> Vec<String> {
    const DOT: &str = "\0";
    path.replace("\\.", DOT).split('.').map(|key| key.replace(DOT, ".")).collect()
}

impl<'de> Deserialize<'de> for Condition {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(D::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_look_decides() {
        let cluster = json!({
            "data": {"a.yaml": "x: 1"},
            "spec": {"cephConfig": {"global": {"paxos_propose_interval": "30"}}, "mon": {"count": 3}, "skip": false,
                     "zones": [{"name": "east", "kind": "a"}, {"name": "west", "kind": "a"}]},
        });
        for (words, met) in [
            ("CephCluster spec.cephConfig.*.paxos_propose_interval > 5", Some("30")),
            ("CephCluster spec.cephConfig.*.paxos_propose_interval > 30", None),
            ("CephCluster spec.mon.count < 4", Some("3")),
            ("CephCluster spec.zones.*.name = west", Some("west")),
            ("CephCluster spec.zones.0.name != east", None),
            ("CephCluster spec.zones has WEST", Some(r#"[{"kind":"a","name":"east"},{"kind":"a","name":"west"}]"#)),
            ("CephCluster spec.skip", None),
            ("CephCluster spec.zones.*.kind twice", Some("a")),
            ("CephCluster spec.zones.*.name twice", None),
            ("CephCluster no spec.skip", Some("")),
            ("CephCluster no spec.mon", None),
            ("ConfigMap/x data.a\\.yaml has x: 1", Some("x: 1")),
        ] {
            let condition: Condition = words.parse().unwrap();
            assert_eq!(condition.met_by(&cluster).as_deref(), met, "{words}");
        }
    }

    #[test]
    fn what_must_hold_can_be_made_so() {
        let made = |words: &str, before: Value| {
            let condition: Condition = words.parse().unwrap();
            let mut after = before.clone();
            json_patch::merge(&mut after, &condition.change(&Words::new())?.merge_patch());
            (after != before).then_some(after)
        };
        let cluster = || json!({"spec": {"mon": {"count": 2}, "annotations": {"mgr": {"a": "b"}}}});
        let count = json!({"spec": {"mon": {"count": 3}, "annotations": {"mgr": {"a": "b"}}}});
        assert_eq!(made("CephCluster spec.mon.count = 3", cluster()), Some(count));
        assert_eq!(made("CephCluster spec.mon.count = 2", cluster()), None, "it holds already");
        assert_eq!(
            made("CephCluster no spec.annotations.mgr", cluster()),
            Some(json!({"spec": {"mon": {"count": 2}, "annotations": {}}}))
        );
        assert_eq!(made("CephCluster spec.mon.count > 2", cluster()), None, "which number is a choice");
        assert_eq!(made("ConfigMap/x data.LIMIT = 5", json!({})), Some(json!({"data": {"LIMIT": "5"}})));
    }

    #[test]
    fn what_is_no_condition_is_refused() {
        for words in ["CephCluster", "Pod spec.x", "Node a.b > many", "Node a b c", ""] {
            assert!(words.parse::<Condition>().is_err(), "{words}");
        }
    }
}
