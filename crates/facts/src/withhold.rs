//! Only what is known to be harmless leaves the cluster. Any other value of a Ceph option, a variable, a flag, an annotation or a
//! ConfigMap key is replaced by [`REDACTED`], and a [`Scrubber`] then removes it from logs and Events. The patterns of
//! [`crate::redact`] apply to all that stays.

mod application;
mod excerpt;
mod harmless;
mod owner;
mod read_fields;
mod scrubber;

use std::collections::{BTreeSet, HashSet};
use std::sync::LazyLock;

use regex::Regex;
use serde_json::{Map, Value};

pub use self::application::is_application;
pub(crate) use self::application::trim_output;
pub(crate) use self::excerpt::FILE_ERRORS;
pub use self::excerpt::excerpt;
use self::harmless::{List, is_harmless, is_listed, is_plain};
pub use self::owner::{Owner, is_system_pod, owner};
pub use self::scrubber::Scrubber;
use crate::objects::kube::LAST_APPLIED;
use crate::redact::{REDACTED, suggests_secret};

const CRDS: &str = "customresourcedefinitions.apiextensions.k8s.io";
/// `"name": "value"`, as go-cmp prints it.
static ENTRY: LazyLock<Option<Regex>> =
    LazyLock::new(|| Regex::new(r#""([^"]+)":[ \t\u{a0}]+"((?:[^"\\]|\\.)+)""#).ok());

/// Withholds values, and remembers them.
#[derive(Default)]
pub struct Withheld {
    values: BTreeSet<String>,
    /// Those of them whose name is that of a key or a password.
    secrets: BTreeSet<String>,
    /// The words of the names and other fields that leave. Removing these from a log would hide nothing.
    public: HashSet<String>,
}

impl Withheld {
    /// `resource` is like `pods` or `deployments.apps`.
    pub fn object(&mut self, resource: &str, object: &mut Value) {
        trim_output(resource, object);
        self.root(resource, owner(resource, object), object);
        self.publish(object);
    }

    /// A list of entries in JSON, each with an option's name under the key `name` and its values under the keys `values`.
    pub(crate) fn options(&mut self, text: &[u8], name: &str, values: &[&str]) -> Vec<u8> {
        let Ok(mut entries) = serde_json::from_slice::<Vec<Map<String, Value>>>(text) else { return REDACTED.into() };
        // Once both values are withheld, nobody could tell that an entry has changed nothing.
        entries.retain(|it| it.get("kind").is_none_or(|kind| kind != "config") || it.get("old") != it.get("new"));
        for entry in entries.iter_mut().filter(|it| it.get("kind").is_none_or(|kind| kind == "config")) {
            let name = entry.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
            for (_, value) in entry.iter_mut().filter(|(key, _)| values.contains(&key.as_str())) {
                self.named(List::Options, &name, value);
            }
        }
        serde_json::to_vec(&entries).unwrap_or_default()
    }

    /// For the value of an option that was read in another way.
    pub fn option(&mut self, name: &str, value: &str) {
        self.named(List::Options, name, &mut value.into());
    }

    /// The operator logs each edit of a spec, also with the entries of maps that no object has any more.
    pub fn log_line(&mut self, line: &str) {
        let is_diff = |word: &str| ["-", "+"].contains(&word);
        let Some(entries) = ENTRY.as_ref().filter(|_| line.split_whitespace().take(2).any(is_diff)) else { return };
        for (_, [name, value]) in entries.captures_iter(line).map(|it| it.extract()) {
            if ![List::Options, List::Variables, List::Annotations].iter().any(|list| is_listed(*list, name)) {
                self.remember(name, value);
            }
        }
    }

    /// Removes all values that were withheld so far from free text.
    pub fn scrubber(&self) -> Scrubber {
        Scrubber::new(&self.values, &self.secrets, &self.public)
    }

    fn root(&mut self, resource: &str, owner: Owner, object: &mut Value) {
        let name = object["metadata"]["name"].as_str().unwrap_or_default().to_owned();
        for (key, value) in object.as_object_mut().into_iter().flatten() {
            match (resource, key.as_str(), value) {
                // `serve` needs the scope and the columns. A schema can have defaults.
                (CRDS, "spec", spec) => {
                    let versions = spec.get_mut("versions").and_then(Value::as_array_mut).into_iter().flatten();
                    versions
                        .filter_map(|it| it.get_mut("schema"))
                        .for_each(|it| self.field(CRDS, owner, "", it, false));
                    spec.get_mut("conversion").into_iter().for_each(|it| self.field(CRDS, owner, "", it, false));
                }
                ("configmaps", "data" | "binaryData", Value::Object(data)) => self.config_map(owner, &name, data),
                (_, _, value) => {
                    self.field(resource, owner, key, value, owner == Owner::Storage || resource == "events")
                }
            }
        }
    }

    /// `is_read` says that the field's strings may leave, unless a rule for what is below it withholds them.
    fn field(&mut self, resource: &str, owner: Owner, key: &str, value: &mut Value, is_read: bool) {
        let is_application = owner == Owner::Application;
        match (key, value) {
            ("managedFields", _) => {}
            ("annotations", Value::Object(annotations)) => {
                for (name, value) in annotations {
                    match value.as_str().filter(|_| name == LAST_APPLIED).map(serde_json::from_str::<Value>) {
                        Some(Ok(mut applied)) if applied.is_object() => {
                            self.root(resource, owner, &mut applied);
                            *value = applied.to_string().into();
                        }
                        _ => self.named(List::Annotations, name, value),
                    }
                }
            }
            ("env" | "httpHeaders", Value::Array(pairs)) => {
                for pair in pairs {
                    let name = pair["name"].as_str().unwrap_or_default().to_owned();
                    match pair.get_mut("value") {
                        Some(value) if is_application => self.withhold(&name, value),
                        Some(Value::String(flags)) if name == "CEPH_ARGS" => self.command_line(flags),
                        Some(value) => self.named(List::Variables, &name, value),
                        None => {}
                    }
                }
            }
            ("command" | "args", Value::Array(words)) if is_application && !words.is_empty() => {
                words.iter_mut().for_each(|word| self.withhold("", word));
                *words = vec![REDACTED.into()];
            }
            ("command" | "args" | "extraArgs", Value::Array(words)) => self.flags(words),
            ("containerExtraArgs", Value::Object(containers)) => {
                containers.values_mut().filter_map(Value::as_array_mut).for_each(|words| self.flags(words));
            }
            ("cephConfig" | "rgwConfig" | "rgwCommandFlags", value) => self.named(List::Options, key, value),
            ("connectionDetails", value) => self.named(List::Variables, key, value),
            ("parameters" | "volumeAttributes" | "options" | "attachmentMetadata", value)
                if owner != Owner::Storage =>
            {
                self.named(List::Parameters, key, value);
            }
            (_, Value::Object(fields)) => {
                let is_read = is_read || read_fields::is_read_whole(key);
                fields.iter_mut().for_each(|(key, value)| self.field(resource, owner, key, value, is_read));
            }
            (_, Value::Array(items)) => items.iter_mut().for_each(|it| self.field(resource, owner, key, it, is_read)),
            ("uri" | "url", Value::String(url)) if is_read => self.url(url),
            (_, Value::String(text))
                if (key == "opaqueData" || !is_read && !read_fields::is_read(key)) && !is_plain("", text) =>
            {
                self.remember("", text);
                *text = REDACTED.into();
            }
            _ => {}
        }
    }

    /// The path of a webhook is its password.
    fn url(&mut self, url: &mut String) {
        let host = url.find("://").map_or(0, |at| at + 3);
        let path = url[host..].find(['/', '?']).map_or(url.len(), |at| host + at + 1);
        if url.len() - path > "v3.0/".len() {
            self.remember("", &url[path..]);
            url.replace_range(path.., REDACTED);
        }
    }

    fn config_map(&mut self, owner: Owner, name: &str, data: &mut Map<String, Value>) {
        for (key, value) in data {
            match (owner, key.as_str(), value) {
                (Owner::Storage, "config" | "ceph.conf", Value::String(text)) => *text = self.ceph_conf(text),
                (Owner::Storage, key, _) if is_listed(List::StorageKeys, key) => {}
                (Owner::Storage, key, value) => self.named(List::Variables, key, value),
                (_, "ClusterConfiguration", Value::String(text)) if name == "kubeadm-config" => {
                    let lines = text.lines().map(|line| if line.contains("Subnet: ") { line } else { REDACTED });
                    let mut lines = Vec::from_iter(lines);
                    lines.dedup();
                    *text = lines.join("\n");
                }
                _ if is_listed(List::OtherKeys, &format!("{name}/{key}")) => {}
                (_, key, value) => self.withhold(key, value),
            }
        }
    }

    /// A comment may be an option that is no longer set.
    fn ceph_conf(&mut self, text: &str) -> String {
        let is_remark = |line: &str| {
            line.trim_start().starts_with(['#', ';']) && !scrubber::words(line).any(scrubber::looks_random)
        };
        let line = |line: &str| {
            let is_section = line.trim().starts_with('[') && line.trim().ends_with(']');
            let (start, name, value) = match line.split_once('=') {
                Some((name, value)) if harmless::is_option_name(name.trim_start_matches(['#', ';', ' ', '\t'])) => {
                    (&line[..line.len() - value.trim_start().len()], name, value.trim())
                }
                _ if is_section || is_remark(line) => return line.to_owned(),
                _ => ("# ", "", line.trim_start_matches(['#', ';', ' ', '\t']).trim()),
            };
            let name = name.trim_start_matches(['#', ';', ' ', '\t']);
            let (value, comment) = value.split_once(['#', ';']).filter(|_| !name.is_empty()).unwrap_or((value, ""));
            let bare = value.trim().trim_matches('"');
            let leaves = is_harmless(List::Options, name, bare);
            if leaves && !scrubber::words(comment).any(scrubber::looks_random) {
                return line.to_owned();
            }
            self.remember("", comment);
            if leaves {
                return format!("{start}{}", value.trim_end());
            }
            self.remember(name, bare);
            format!("{start}{REDACTED}")
        };
        text.split('\n').map(line).collect::<Vec<_>>().join("\n")
    }

    fn command_line(&mut self, line: &mut String) {
        let mut words = Vec::from_iter(line.split(' ').map(Value::from));
        self.flags(&mut words);
        *line = Vec::from_iter(words.iter().filter_map(Value::as_str)).join(" ");
    }

    /// `--name=value` and `--name value`. Rook passes Ceph's options to a daemon so.
    fn flags(&mut self, words: &mut [Value]) {
        let mut open: Option<String> = None;
        for word in words {
            let Value::String(text) = word else { continue };
            let flag = text.strip_prefix("--").or(text.strip_prefix('-').filter(|it| it.contains('=')));
            let (name, at) = match (flag, open.take()) {
                (Some(flag), _) => match flag.split_once(['=', ' ']) {
                    Some((name, value)) => (name.to_owned(), text.len() - value.len()),
                    None => {
                        open = Some(flag.to_owned()).filter(|it| !it.is_empty());
                        continue;
                    }
                },
                (None, Some(name)) if !text.starts_with('-') => (name, 0),
                _ => continue,
            };
            if !is_harmless_flag(&name, &text[at..]) {
                self.remember(&name, &text[at..]);
                text.replace_range(at.., REDACTED);
            }
        }
    }

    /// A value, or the values of a map under their own names.
    fn named(&mut self, list: List, name: &str, value: &mut Value) {
        match value {
            Value::Object(fields) => fields.iter_mut().for_each(|(name, value)| self.named(list, name, value)),
            Value::Array(items) => items.iter_mut().for_each(|value| self.named(list, name, value)),
            Value::String(text) if !is_harmless(list, name, text) => self.withhold(name, value),
            _ => {}
        }
    }

    fn withhold(&mut self, name: &str, value: &mut Value) {
        if let Some(text) = value.as_str().filter(|it| !it.is_empty()) {
            self.remember(name, text);
            *value = REDACTED.into();
        }
    }

    fn remember(&mut self, name: &str, value: &str) {
        if !is_plain(name, value) {
            self.values.insert(value.to_owned());
            if suggests_secret(name) {
                self.secrets.insert(value.to_owned());
            }
        }
    }

    pub(crate) fn publish(&mut self, value: &Value) {
        match value {
            Value::Object(fields) => {
                let fields =
                    fields.iter().filter(|(key, _)| !["managedFields", "message", "note"].contains(&key.as_str()));
                fields.for_each(|(_, value)| self.publish(value));
            }
            Value::Array(items) => items.iter().for_each(|it| self.publish(it)),
            Value::String(text) if !text.contains(char::is_whitespace) => {
                for word in scrubber::words(text) {
                    if !self.public.contains(word) {
                        self.public.insert(word.to_owned());
                    }
                }
            }
            _ => {}
        }
    }
}

/// The value of a field of one of Rook's objects, as it may be shown. `keys` lead to it from the root; `item` is the name of the
/// last item of a list among them.
pub fn field(keys: &[String], item: &str, value: &Value) -> Value {
    let is_index = |key: &str| key.parse::<usize>().is_ok();
    let mut object = keys.iter().rev().fold(value.clone(), |mut value, key| {
        if !is_index(key) {
            return Value::from_iter([(key.as_str(), value)]);
        }
        if let Some(fields) = value.as_object_mut().filter(|it| it.contains_key("value")) {
            fields.entry("name").or_insert_with(|| item.into());
        }
        vec![value].into()
    });
    let resource = if keys.first().is_some_and(|it| it == "data") { "configmaps" } else { "" };
    Withheld::default().root(resource, Owner::Storage, &mut object);
    keys.iter().fold(&object, |it, key| if is_index(key) { &it[0] } else { &it[key] }).clone()
}

/// Whether the value of a Ceph option may be shown.
pub fn is_harmless_option(name: &str, value: &str) -> bool {
    is_harmless(List::Options, name, value)
}

/// Whether the value of a `--flag` or a variable may be shown.
pub fn is_harmless_argument(name: &str, value: &str) -> bool {
    name.strip_prefix("--")
        .map_or_else(|| is_harmless(List::Variables, name, value), |flag| is_harmless_flag(flag, value))
}

fn is_harmless_flag(name: &str, value: &str) -> bool {
    is_listed(List::Flags, name) || is_harmless_option(name, value)
}

#[cfg(test)]
mod tests;
