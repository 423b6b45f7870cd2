//! Finds a file's objects without holding them: a light index records each one's type and location, and only the selected
//! ones are parsed, one by one.

use std::error::Error;
use std::ops::Range;

use serde::Deserialize;
use serde::de::DeserializeSeed;
use serde_json::Value;

use super::body::{Body, Packer, Parts};
use super::json_list::List;
use super::peek::{Loose, Outline, Without};
use super::select::Selector;
use crate::decode::plain;
use crate::yaml::{self, Cut};

/// A text of at most this many bytes is parsed whole.
const SMALL: usize = 64 << 10;

/// Of a pod, what only says who wrote a field is dropped, as it is half of a large list; of other kinds it is evidence.
fn is_unread(field: &str) -> bool {
    field == "managedFields"
}

/// Fields that no printed table shows; they make up most of a pod.
fn is_unprinted(field: &str) -> bool {
    let is_annotation = field.contains('/') && !field.ends_with("/storage-class");
    is_annotation
        || matches!(
            field,
            "managedFields"
                | "ownerReferences"
                | "env"
                | "envFrom"
                | "command"
                | "args"
                | "ports"
                | "resources"
                | "allocatedResources"
                | "volumes"
                | "volumeMounts"
                | "livenessProbe"
                | "startupProbe"
                | "readinessProbe"
                | "lifecycle"
                | "securityContext"
                | "affinity"
                | "tolerations"
                | "containerID"
                | "imageID"
                | "images"
                | "lastProbeTime"
                | "lastTransitionTime"
                | "csi"
                | "finalizers"
                | "uid"
                | "resourceVersion"
                | "apiVersion"
                | "imagePullPolicy"
                | "terminationMessagePath"
                | "terminationMessagePolicy"
        )
}

/// The objects of one file, in its order.
#[derive(Debug, Default)]
pub(super) struct Items {
    pub entries: Vec<Entry>,
    /// Fields omitted by the items of a single-kind list.
    defaults: Option<Defaults>,
    /// The objects as JSON, where the file is not: then the entries lie in this, not in the file.
    converted: Option<Body>,
}

#[derive(Debug)]
struct Defaults {
    kind: String,
    version: Value,
}

/// Data known about an unparsed object. A non-string field counts as absent.
#[derive(Debug, Default)]
pub(super) struct Entry {
    pub kind: Option<Box<str>>,
    pub ns: Option<Box<str>>,
    pub name: Box<str>,
    labels: Box<[(Box<str>, Box<str>)]>,
    node: Box<str>,
    type_: Box<str>,
    reason: Box<str>,
    range: Range<usize>,
}

impl Entry {
    fn new(outline: Outline, defaults: Option<&Defaults>, range: Range<usize>) -> Self {
        let default = |defaults: &Defaults| Some(defaults.kind.as_str().into());
        let text = |text: Option<Box<str>>| text.unwrap_or_default();
        Self {
            kind: outline.kind.unwrap_or_else(|| defaults.and_then(default)),
            ns: outline.ns,
            name: text(outline.name),
            labels: outline.labels.into_boxed_slice(),
            node: text(outline.node),
            type_: text(outline.type_),
            reason: text(outline.reason),
            range,
        }
    }

    pub fn label(&self, key: &str) -> Option<&str> {
        self.labels.iter().find(|(there, _)| **there == *key).map(|(_, value)| value.as_ref())
    }

    /// Whether the object may match the selector; fields that are not kept require the object itself.
    pub fn may_match(&self, select: &Selector<'_>) -> bool {
        select.labels_match(|key| self.label(key))
            && select.fields_match(|path| {
                let known = match path {
                    "metadata.name" => self.name.as_ref(),
                    "metadata.namespace" => self.ns.as_deref().unwrap_or_default(),
                    "spec.nodeName" => self.node.as_ref(),
                    "type" => self.type_.as_ref(),
                    "reason" => self.reason.as_ref(),
                    _ => return None,
                };
                Some(known.into())
            })
    }

    fn is_pod(&self) -> bool {
        self.kind.as_deref() == Some("Pod")
    }
}

impl Items {
    /// Finds the objects of a text. Lists are unrolled, and their items get the kind and version that a list of
    /// one kind leaves out.
    pub fn find(body: &Body) -> Result<Self, String> {
        if let Some(items) = Self::of_json(body) {
            return Ok(items);
        }
        let bytes = body.bytes()?;
        if bytes.iter().all(u8::is_ascii_whitespace) {
            return Err("the file is empty".into());
        }
        let plain = plain(bytes);
        let text = std::str::from_utf8(&plain).map_err(|error| format!("not UTF-8 text: {error}"))?;
        if plain.len() != body.size() && text.trim_start().starts_with('{') {
            // They lie in what was decoded, not in the file.
            let decoded = Body::hold(plain.to_vec());
            if let Some(items) = Self::of_json(&decoded) {
                return Ok(Self { converted: Some(decoded), ..items });
            }
        }
        Self::of_yaml(text)
    }

    fn of_yaml(text: &str) -> Result<Self, String> {
        if let Some(cut) = Cut::of(text.trim_start_matches('\u{feff}')).filter(|_| text.len() > SMALL) {
            let mut converter = Converter::default();
            if cut.each(&mut |object| converter.add(object)).is_ok() {
                return Ok(converter.finish());
            }
        }
        let mut converter = Converter::default();
        yaml::each_object(text, &mut |object| converter.add(object))?;
        Ok(converter.finish())
    }

    /// The objects of a JSON text, which stay where they are. `None` for what is anything else.
    fn of_json(body: &Body) -> Option<Self> {
        let list = List::of(body)?;
        let (Some(kind), Some(items)) = (list.kind.as_deref().and_then(|kind| kind.strip_suffix("List")), list.items)
        else {
            let Loose(outline) = serde_json::from_slice(&body.bytes().ok()?).ok()?;
            return Some(Self { entries: vec![Entry::new(outline, None, 0..body.size())], ..Self::default() });
        };
        let defaults = (!kind.is_empty()).then(|| Defaults { kind: kind.to_owned(), version: list.api_version });
        let entries = items.into_iter().map(|(outline, range)| Entry::new(outline, defaults.as_ref(), range)).collect();
        Some(Self { entries, defaults, converted: None })
    }

    /// A reader of the objects; `body` is that of the file.
    pub fn reader<'b>(&'b self, body: &'b Body) -> Result<Reader<'b>, String> {
        Ok(Reader { items: self, parts: self.converted.as_ref().unwrap_or(body).parts()? })
    }
}

/// Writes objects down as JSON.
#[derive(Default)]
struct Converter {
    packer: Packer,
    entries: Vec<Entry>,
}

impl Converter {
    fn add(&mut self, mut object: Value) -> Result<(), String> {
        let failed = |error: serde_json::Error| error.to_string();
        let Loose(outline) = Loose::deserialize(&object).map_err(failed)?;
        let mut entry = Entry::new(outline, None, 0..0);
        if entry.is_pod() {
            drop_managed_fields(&mut object);
        }
        let start = self.packer.size();
        serde_json::to_writer(&mut self.packer, &object).map_err(failed)?;
        entry.range = start..self.packer.size();
        self.entries.push(entry);
        Ok(())
    }

    fn finish(self) -> Items {
        Items { entries: self.entries, defaults: None, converted: Some(self.packer.into_body()) }
    }
}

/// Parses objects of a file one by one.
pub(super) struct Reader<'b> {
    items: &'b Items,
    parts: Parts<'b>,
}

impl Reader<'_> {
    /// The object of an entry; cheapest in their order.
    pub fn read(&mut self, at: usize) -> Result<Value, String> {
        let is_pod = self.items.entries.get(at).is_some_and(Entry::is_pod);
        let mut object = self.without(at, if is_pod { is_unread } else { |_| false })?;
        if let (Some(defaults), Some(fields)) = (&self.items.defaults, object.as_object_mut()) {
            fields.entry("kind").or_insert_with(|| defaults.kind.as_str().into());
            fields.entry("apiVersion").or_insert_with(|| defaults.version.clone());
        }
        Ok(object)
    }

    /// The same, as far as a printed table shows it.
    pub fn row(&mut self, at: usize) -> Result<Value, String> {
        let shows_labels =
            self.items.entries.get(at).is_some_and(|it| it.kind.as_deref().is_none_or(|it| it == "Node"));
        self.without(at, if shows_labels { is_unprinted } else { |it| it == "labels" || is_unprinted(it) })
    }

    fn without(&mut self, at: usize, is_dropped: fn(&str) -> bool) -> Result<Value, String> {
        let entry = self.items.entries.get(at).ok_or("there is no such object")?;
        let json = self.parts.get(entry.range.clone())?;
        parse(&json, is_dropped).map_err(|error| error.to_string())
    }
}

fn parse(json: &[u8], is_dropped: fn(&str) -> bool) -> Result<Value, Box<dyn Error>> {
    // Seen to be UTF-8 as a whole, it is not looked at again text by text.
    let mut deserializer = serde_json::Deserializer::from_str(std::str::from_utf8(json)?);
    let object = Without(is_dropped).deserialize(&mut deserializer)?;
    deserializer.end()?;
    Ok(object)
}

fn drop_managed_fields(object: &mut Value) {
    if let Some(Value::Object(metadata)) = object.get_mut("metadata") {
        metadata.remove("managedFields");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::Select;
    use serde_json::json;

    /// Every object, as a reader of the file gets them.
    fn objects(bytes: &[u8]) -> Result<Vec<Value>, String> {
        let body = Body::hold(bytes.to_vec());
        all(&Items::find(&body)?, &body)
    }

    fn all(items: &Items, body: &Body) -> Result<Vec<Value>, String> {
        let mut reader = items.reader(body)?;
        (0..items.entries.len()).map(|at| reader.read(at)).collect()
    }

    #[test]
    fn lists_are_unrolled() {
        let yaml = "---\napiVersion: v1\nkind: PodList\nitems:\n- metadata: {name: a, managedFields: [x]}\n---\n\
                    apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: Node, metadata: {name: b}}\n---\n\
                    kind: Pod\nmetadata: {name: 'on'}\n";
        let read = objects(yaml.as_bytes()).unwrap();
        assert_eq!(read[0], json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}}));
        assert_eq!(read[1]["kind"], "Node");
        assert_eq!(read[2]["metadata"]["name"], "on");
        assert_eq!(objects(br#"{"kind":"PodList","items":null}"#).unwrap(), Vec::<Value>::new());
    }

    #[test]
    fn lists_are_read_in_whatever_they_were_saved() {
        let pods = json!({"kind": "PodList", "items": [{"metadata": {"name": "a"}}, {"metadata": {"name": "b"}}]});
        for text in [pods.to_string(), serde_saphyr::to_string(&pods).unwrap()] {
            let little = [0xfeff].into_iter().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect();
            for saved in [[b"\xef\xbb\xbf", text.as_bytes()].concat(), little] {
                assert_eq!(objects(&saved), objects(text.as_bytes()), "{text}");
            }
        }
    }

    #[test]
    fn a_row_has_labels_of_any_name() {
        let text = r#"{"kind":"Deployment","spec":{"selector":{"matchLabels":{"env":"prod"}},"template":{"spec":{
            "volumes":[],"containers":[{"name":"a","image":"b","env":[{"name":"X"}],"resources":{}}]}}}}"#;
        let body = Body::hold(text.as_bytes().to_vec());
        let row = Items::find(&body).unwrap().reader(&body).unwrap().row(0).unwrap();
        assert_eq!(row["spec"]["selector"]["matchLabels"], json!({"env": "prod"}));
        assert_eq!(row["spec"]["template"]["spec"], json!({"containers": [{"name": "a", "image": "b"}]}));
    }

    #[test]
    fn what_is_broken_says_so() {
        assert!(objects(b"  \n").unwrap_err().contains("empty"));
        assert!(objects(b"a: [1, 2\nb: }").is_err());
        assert!(objects(b"- 1\n- 2\n").unwrap_err().contains("not an object"));
        assert!(objects(&[b'a', 0xff]).unwrap_err().contains("UTF-8"));
        let bomb = format!("a: &a [x,x,x,x,x,x,x,x]\n{}", laughs(12));
        assert!(objects(bomb.as_bytes()).is_err());
    }

    fn laughs(levels: usize) -> String {
        let name = |level: usize| char::from(b'a' + level as u8);
        let line = |level: usize| format!("{0}: &{0} [{1}]\n", name(level + 1), format!("*{},", name(level)).repeat(9));
        (0..levels).map(line).collect()
    }

    #[test]
    fn json_reads_the_same_where_it_lies() {
        let deep = format!(r#"{{"kind":"List","items":[{}1{}]}}"#, r#"{"a":"#.repeat(100), "}".repeat(100));
        for text in [
            r#"{"kind":"PodList","apiVersion":"v1","items":[{"metadata":{"name":"a","managedFields":[1]}},{"kind":null}]}"#,
            r#"{"items":[{"kind":"Pod","metadata":5},{"kind":5,"metadata":{"managedFields":[]}}],"kind":"PodList"}"#,
            r#"{"kind":"List","items":[{"kind":"Pod","metadata":{"managedFields":[],"name":"a"}},{"kind":"Node"}]}"#,
            r#"{"kind":"PodList","items":null}"#,
            r#"{"kind":"PodList"}"#,
            r#"{"kind":"PodList","items":{}}"#,
            r#"{"kind":"PodList","items":[[]]}"#,
            r#"{"kind":"PodList","items":[{"a":1e999}]}"#,
            r#"{"kind":"PodList","items":[{"a":"\ud800"}]}"#,
            r#"{"kind":"Thing","items":[1]}"#,
            r#"{"kind":7,"items":[1]}"#,
            r#"{"kind":"PodList","kind":"List","items":[{"a":1}]}"#,
            r#"{"kind":"Pod","metadata":{"name":"a","managedFields":[]},"x":0.1,"y":18446744073709551615}"#,
            r#"[{"kind":"Pod"}]"#,
            "\u{feff} {\"kind\":\"PodList\",\"items\":[ {\"a\":\"\u{e9}\"} ]}\n",
            "{\"kind\":\"Pod\"}\n---\n{\"kind\":\"Node\"}\n",
            "{kind: Pod, metadata: {name: a}}",
            "{\"kind\":\"Pod\"",
            &deep,
        ] {
            let mut converter = Converter::default();
            let converted = yaml::each_object(text, &mut |object| converter.add(object));
            let converted = converted.and_then(|()| all(&converter.finish(), &Body::hold(Vec::new())));
            assert_eq!(objects(text.as_bytes()), converted, "{text}");
        }
    }

    /// An unparsed object's entry agrees with the parsed object.
    #[test]
    fn an_entry_selects_as_its_object_does() {
        let text = r#"{"kind":"List","items":[
            {"kind":"Event","metadata":{"name":"a","namespace":"n","labels":{"x":"1","y":2}},"type":"Warning","reason":"R"},
            {"kind":"Pod","metadata":{"name":"b","labels":[]},"spec":{"nodeName":"w1"},"type":5,"status":{"phase":"Running"}},
            {"kind":"Pod","metadata":null}]}"#;
        let body = Body::hold(text.as_bytes().to_vec());
        let items = Items::find(&body).unwrap();
        let objects = all(&items, &body).unwrap();
        let selects = [
            ("", ""),
            ("x=1", ""),
            ("y", ""),
            ("!y", ""),
            ("", "type!=Normal"),
            ("", "type=Warning,reason=R"),
            ("", "spec.nodeName=w1"),
            ("", "spec.nodeName!=w1,metadata.namespace=n"),
            ("", "metadata.name=b"),
            ("", "status.phase=Running"),
        ];
        for (label, field) in selects {
            let select = Select { label: label.into(), field: field.into() };
            let parts = select.parts();
            for (entry, object) in items.entries.iter().zip(&objects) {
                let exact = !field.contains("status");
                assert!(entry.may_match(&parts) == select.matches(object) || !exact, "{select}: {object}");
                assert!(entry.may_match(&parts) || !select.matches(object), "{select}: {object}");
            }
        }
    }
}
