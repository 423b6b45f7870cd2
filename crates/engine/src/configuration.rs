//! All that is configured in a cluster at one moment, and the differences between two moments.

mod ceph;

pub(crate) mod baseline;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::future::join_all;
use jiff::Timestamp;
use rookdoctor_facts::withhold::{Withheld, is_harmless_option};
use serde_json::{Map, Value};

use crate::changes::fields::{Path, differences};
use crate::changes::{Field, Subject};
use crate::check::ObjectRef;
use crate::clean::sentence;
use crate::cluster::rook::operator::OPERATOR_CONFIG;
use crate::facts::query::SettingKind;
use crate::facts::{Answer, Cluster, Fact, Kind, Select, Source, Why, kinds};
use crate::redact::REDACTED;
use crate::subject::metadata::OF_APPLICATIONS;

/// The ConfigMaps that people edit. Rook keeps its state in the others.
const CONFIG_MAPS: [&str; 3] = [OPERATOR_CONFIG, "rook-config-override", "rook-ceph-csi-kms-config"];
/// Lists whose order has a meaning.
const ORDERED: [&str; 4] = ["args", "command", "steps", "dataPools"];

type Items = BTreeMap<Subject, Value>;

/// Specs, classes, and Ceph's options, pools and CRUSH map, without status and counters.
#[derive(Clone, Debug)]
pub struct Configuration {
    at: Timestamp,
    uid: Option<String>,
    groups: BTreeMap<Fact, Result<Items, Why>>,
    /// As the source has them. They show that a withheld value has changed, and are never printed.
    originals: Items,
}

/// What differs between two configurations.
#[derive(Debug)]
pub struct Comparison {
    pub(crate) since: Timestamp,
    pub(crate) deltas: Vec<(Subject, Delta)>,
    withheld: Vec<String>,
    /// Each read that one side lacks, and why.
    pub not_compared: Vec<String>,
}

#[derive(Debug)]
pub(crate) enum Delta {
    Created,
    Deleted,
    Fields(Vec<Field>),
}

/// A field with its two values; or a whole object, which one side lacks.
#[derive(Debug)]
#[non_exhaustive]
pub struct Difference {
    pub what: String,
    pub old: Option<String>,
    pub new: Option<String>,
}

impl Configuration {
    pub async fn read(source: &dyn Source, cluster: &Cluster, timeout: Duration) -> Self {
        let deadline = tokio::time::Instant::now() + timeout;
        let fetch = |fact: Fact| async move {
            let read = tokio::time::timeout_at(deadline, source.fetch(&fact)).await.unwrap_or(Err(Why::Deadline));
            (fact, read.and_then(|it| it.flaws.into_iter().next().map_or(Ok(it.answer), Err)))
        };
        let (_, served) = fetch(Fact::Discovery).await;
        let (absent, installed): (Vec<Fact>, Vec<Fact>) =
            reads(cluster).into_iter().partition(|fact| match (fact, &served) {
                (Fact::List { kind, .. }, Ok(Answer::Kinds(all))) => {
                    kind.is_custom() && !all.contains(&format!("{}/{}", kind.group, kind.plural))
                }
                _ => false,
            });
        let mut groups: BTreeMap<_, _> = absent.into_iter().map(|fact| (fact, Ok(Items::new()))).collect();
        let (mut uid, mut originals) = (None, Items::new());
        for (fact, answer) in join_all(installed.into_iter().map(fetch)).await {
            let mut items = |answer| match (&fact, answer) {
                (Fact::List { kind, .. }, Answer::Objects(all)) => {
                    let own =
                        all.iter().find(|it| *kind == kinds::CEPH_CLUSTER && it["metadata"]["name"] == cluster.name);
                    uid = uid.take().or(own.and_then(|it| Some(it["metadata"]["uid"].as_str()?.to_owned())));
                    Ok(all.iter().filter_map(|it| object(*kind, it)).collect())
                }
                (Fact::Ceph { command, .. }, Answer::Text(text)) => ceph::items(*command, &text).ok_or_else(unexpected),
                _ => Err(unexpected()),
            };
            originals.extend(answer.clone().and_then(&mut items).unwrap_or_default());
            // A capture is redacted, so the live cluster must be too.
            let items = answer.map(|it| Withheld::redacted(&fact, it)).and_then(items);
            groups.insert(fact, items);
        }
        Self { at: source.now(), uid, groups, originals }
    }

    pub(crate) fn is_of_same_cluster(&self, other: &Self) -> bool {
        self.uid.is_some() && self.uid == other.uid
    }

    /// What one side could not read has not been deleted or created.
    pub fn compare(&self, new: &Self) -> Comparison {
        let mut comparison =
            Comparison { since: self.at, deltas: Vec::new(), withheld: Vec::new(), not_compared: Vec::new() };
        for (fact, after) in &new.groups {
            match (self.groups.get(fact).unwrap_or(&Err(Why::NotCaptured)), after) {
                (Ok(before), Ok(after)) => {
                    let subjects: BTreeSet<&Subject> = before.keys().chain(after.keys()).collect();
                    for subject in subjects {
                        let mut found = delta(subject, before.get(subject), after.get(subject));
                        if let Some((before, after)) = self.originals.get(subject).zip(new.originals.get(subject)) {
                            found = with_withheld_changes(found, delta(subject, Some(before), Some(after)));
                            comparison.withheld.extend(withheld(subject, before, after));
                        }
                        comparison.deltas.extend(found.map(|it| (subject.clone(), it)));
                    }
                }
                (Err(why), _) | (_, Err(why)) => comparison.not_compared.push(sentence(format!("{fact}: {why}"))),
            }
        }
        comparison
    }
}

impl Comparison {
    /// The fields that both sides have, and whose values are not known.
    pub fn withheld(&self) -> &[String] {
        &self.withheld
    }

    pub fn differences(&self) -> Vec<Difference> {
        let of_subject = |(subject, delta): &(Subject, Delta)| {
            let (what, exists) = (sentence(subject.text().english()), Some("exists".to_owned()));
            let of_field = |it: &Field| Difference {
                what: format!("{what}: {}", it.path),
                old: it.old.clone(),
                new: Some(it.new.clone()),
            };
            match delta {
                Delta::Fields(fields) => fields.iter().map(of_field).collect(),
                Delta::Created => vec![Difference { what, old: None, new: exists }],
                Delta::Deleted => vec![Difference { what, old: exists, new: None }],
            }
        };
        self.deltas.iter().flat_map(of_subject).collect()
    }
}

fn unexpected() -> Why {
    Why::Malformed("the answer has an unexpected form".to_owned())
}

fn reads(cluster: &Cluster) -> BTreeSet<Fact> {
    let list = |kind, ns: Option<&String>| Fact::List { kind, ns: ns.cloned(), select: Select::all() };
    let resources = kinds::ALL.iter().filter_map(|&kind| match kind.group {
        _ if OF_APPLICATIONS.contains(&kind) => Some(list(kind, None)),
        "ceph.rook.io" => Some(list(kind, Some(&cluster.ns))),
        "csi.ceph.io" => Some(list(kind, Some(&cluster.operator_ns))),
        _ => None,
    });
    let maps = [&cluster.ns, &cluster.operator_ns].map(|ns| list(kinds::CONFIG_MAP, Some(ns)));
    let shared = [kinds::STORAGE_CLASS, kinds::CSI_DRIVER, kinds::NETWORK_ATTACHMENT].map(|kind| list(kind, None));
    let ceph = ceph::COMMANDS.map(|command| Fact::Ceph { ns: cluster.ns.clone(), command });
    resources.chain(maps).chain(shared).chain(ceph).collect()
}

fn object(kind: Kind, object: &Value) -> Option<(Subject, Value)> {
    let (ns, name) =
        (object["metadata"]["namespace"].as_str().unwrap_or_default(), object["metadata"]["name"].as_str()?);
    let mut content = object.as_object().filter(|_| kind != kinds::CONFIG_MAP || CONFIG_MAPS.contains(&name))?.clone();
    content.retain(|key, _| !["apiVersion", "kind", "metadata", "status"].contains(&key.as_str()));
    Some((Subject::Object(ObjectRef::new(kind, ns, name)), content.into()))
}

/// Adds the fields whose original values are both known, and differ.
fn with_withheld_changes(redacted: Option<Delta>, original: Option<Delta>) -> Option<Delta> {
    let (mut fields, changed) = match (redacted, original) {
        (None, Some(Delta::Fields(changed))) => (Vec::new(), changed),
        (Some(Delta::Fields(fields)), Some(Delta::Fields(changed))) => (fields, changed),
        (redacted, _) => return redacted,
    };
    for Field { values, .. } in changed {
        let (path, old, new) = (values.path, values.old, values.new);
        let is_shown = fields.iter().any(|it| it.values.path == path);
        if !is_shown && !format!("{old}{new}").contains(REDACTED) {
            fields.push(Field::of(&path, Some(&REDACTED.into()), &REDACTED.into()));
        }
    }
    (!fields.is_empty()).then_some(Delta::Fields(fields))
}

/// Of two values of which one is withheld. No version withholds a flag or a number, unless its name is that of a password.
fn may_be_same(one: &Value, other: &Value) -> bool {
    [one, other].iter().all(|it| it.as_str().is_some_and(|it| it == REDACTED || !is_harmless_option("", it)))
}

fn withheld(subject: &Subject, before: &Value, after: &Value) -> Option<String> {
    fn paths(path: &str, before: &Value, after: &Value) -> Vec<String> {
        match after {
            Value::Object(fields) => {
                fields.iter().flat_map(|(key, it)| paths(&format!("{path}.{key}"), &before[key], it)).collect()
            }
            _ if (before == after || may_be_same(before, after)) && format!("{before}{after}").contains(REDACTED) => {
                vec![path.trim_start_matches('.').to_owned()]
            }
            _ => Vec::new(),
        }
    }
    let paths = Some(paths("", before, after)).filter(|it| !it.is_empty())?;
    Some(sentence(format!("{}: withheld: {}", subject.text().english(), paths.join(", "))))
}

fn delta(subject: &Subject, before: Option<&Value>, after: Option<&Value>) -> Option<Delta> {
    // A section exists only as long as it has options.
    let empty = matches!(subject, Subject::Setting(SettingKind::Config, _)).then_some(&Value::Null);
    let Some(before) = before.or(empty) else { return Some(Delta::Created) };
    let Some(after) = after.or(empty) else { return Some(Delta::Deleted) };
    let mut fields = differences(&Path::default(), before, after);
    fields.retain(|Field { values, .. }| {
        let key = values.path.keys.last().map_or("", String::as_str);
        // Versions differ in what they redact.
        let is_masked = may_be_same(&values.old, &values.new) && (values.old == REDACTED || values.new == REDACTED);
        !is_masked && sorted(key, &values.old) != sorted(key, &values.new)
    });
    (!fields.is_empty()).then_some(Delta::Fields(fields))
}

fn sorted(key: &str, value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            let mut fields: Map<_, _> = fields.iter().map(|(key, it)| (key.clone(), sorted(key, it))).collect();
            fields.sort_keys();
            fields.into()
        }
        Value::Array(items) if !ORDERED.contains(&key) => {
            let mut items: Vec<Value> = items.iter().map(|it| sorted(key, it)).collect();
            items.sort_by_cached_key(Value::to_string);
            items.into()
        }
        other => other.clone(),
    }
}
