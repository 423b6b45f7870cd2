//! Manifests overlaid on a cluster: the state after applying them. Also the base used when no cluster is queried.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};

use futures::FutureExt;
use futures::future::BoxFuture;
use jiff::Timestamp;
use serde_json::Value;

use super::{Answer, Cluster, Cost, Fact, Kind, Reading, Source, Table, Why, kinds, printed};
use crate::objects::kube::LAST_APPLIED;

/// A caching source, so it can be queried once with the manifests and once without.
pub struct Kept<'s> {
    source: &'s dyn Source,
    answers: Mutex<BTreeMap<Fact, Result<Reading, Why>>>,
}

impl<'s> Kept<'s> {
    pub fn new(source: &'s dyn Source) -> Self {
        Self { source, answers: Mutex::default() }
    }
}

impl Source for Kept<'_> {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        async move {
            let known = self.answers.lock().unwrap_or_else(PoisonError::into_inner).get(fact).cloned();
            if let Some(known) = known {
                return known;
            }
            let answer = self.source.fetch(fact).await;
            self.answers.lock().unwrap_or_else(PoisonError::into_inner).insert(fact.clone(), answer.clone());
            answer
        }
        .boxed()
    }
    fn now(&self) -> Timestamp {
        self.source.now()
    }
    fn cost(&self) -> Cost {
        self.source.cost()
    }
    fn clusters(&self, clusters: &[Cluster]) {
        self.source.clusters(clusters);
    }
    fn server_version(&self) -> Option<String> {
        self.source.server_version()
    }
    fn implied(&self) -> Option<&Cluster> {
        self.source.implied()
    }
}

/// No cluster: nothing is known to be there, and nothing to be absent.
pub struct Nowhere;

impl Source for Nowhere {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        let answer = match fact {
            Fact::Discovery => {
                let all = kinds::ALL.iter().map(Kind::served_name);
                Ok(Answer::Kinds(all.collect()))
            }
            Fact::Rows { kind, .. } => {
                printed::printer(*kind).map(|(columns, _)| Answer::Rows(Table { columns, cells: Vec::new() }))
            }
            Fact::List { .. } => Ok(Answer::Objects(Vec::new())),
            _ => return async { Err(Why::NotCaptured) }.boxed(),
        };
        let reading = answer.map(|answer| Reading { answer, flaws: vec![Why::NotCaptured] }).map_err(Why::Malformed);
        async { reading }.boxed()
    }
    fn now(&self) -> Timestamp {
        Timestamp::now()
    }
    fn cost(&self) -> Cost {
        Cost::default()
    }
    fn server_version(&self) -> Option<String> {
        None
    }
}

/// A source as it would answer if these objects were applied.
pub struct Overlay<'s> {
    under: &'s dyn Source,
    objects: Vec<(Kind, &'s Value)>,
}

impl<'s> Overlay<'s> {
    /// Objects of kinds that no check reads change nothing.
    pub fn new(under: &'s dyn Source, objects: impl IntoIterator<Item = (Kind, &'s Value)>) -> Self {
        Self { under, objects: objects.into_iter().collect() }
    }

    async fn is_served(&self, kind: Kind) -> bool {
        match self.under.fetch(&Fact::Discovery).await {
            Ok(Reading { answer: Answer::Kinds(served), .. }) => served.contains(&kind.served_name()),
            _ => true,
        }
    }

    fn lay(&self, fact: &Fact, answer: Result<Reading, Why>) -> Result<Reading, Why> {
        let of = |wanted: Kind| self.objects.iter().filter(move |(kind, _)| *kind == wanted).map(|(_, object)| *object);
        match fact {
            Fact::Discovery => answer.map(|reading| {
                let Answer::Kinds(mut served) = reading.answer else { return reading };
                served.extend(self.objects.iter().map(|(kind, _)| kind.served_name()));
                Reading { answer: Answer::Kinds(served), ..reading }
            }),
            Fact::List { kind, ns, select } => {
                let is_within = |object: &&Value| ns.as_ref().is_none_or(|ns| *ns == place(object).0);
                let ours: Vec<&Value> = of(*kind).filter(is_within).collect();
                if ours.is_empty() {
                    return answer;
                }
                let (mut there, flaws) = match answer {
                    Ok(Reading { answer: Answer::Objects(there), flaws }) => (there, flaws),
                    Ok(other) => return Ok(other),
                    // The files are known, whatever the cluster hides.
                    Err(why) => (Vec::new(), vec![why]),
                };
                for object in ours {
                    let at = there.iter().position(|it| place(it) == place(object));
                    let applied = applied(at.map(|at| there.remove(at)), object);
                    if select.matches(&applied) {
                        there.push(applied);
                    }
                }
                Ok(Reading { answer: Answer::Objects(there), flaws })
            }
            Fact::Object { kind, ns, name } | Fact::Whole { kind, ns, name } => {
                let Some(object) = of(*kind).find(|it| place(it) == (ns, name)) else { return answer };
                let there = match answer {
                    Ok(Reading { answer: Answer::Objects(there), .. }) => there.into_iter().next(),
                    _ => None,
                };
                Ok(Answer::Objects(vec![applied(there, object)]).into())
            }
            _ => answer,
        }
    }
}

impl Source for Overlay<'_> {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        async move {
            let answer = match fact {
                // Where a kind is not known yet there is nothing of it.
                Fact::List { kind, .. } | Fact::Object { kind, .. } | Fact::Whole { kind, .. }
                    if kind.is_custom() && !self.is_served(*kind).await =>
                {
                    Ok(Answer::Objects(Vec::new()).into())
                }
                _ => self.under.fetch(fact).await,
            };
            self.lay(fact, answer)
        }
        .boxed()
    }
    fn now(&self) -> Timestamp {
        self.under.now()
    }
    fn cost(&self) -> Cost {
        self.under.cost()
    }
    fn clusters(&self, clusters: &[Cluster]) {
        self.under.clusters(clusters);
    }
    fn server_version(&self) -> Option<String> {
        self.under.server_version()
    }
    fn implied(&self) -> Option<&Cluster> {
        self.under.implied()
    }
}

/// Namespace and name.
fn place(object: &Value) -> (&str, &str) {
    (printed::text(object, "/metadata/namespace"), printed::name(object))
}

/// The object after `kubectl apply`: previously applied fields that are no longer in the file are removed, others stay.
fn applied(there: Option<Value>, object: &Value) -> Value {
    let Some(mut there) = there else { return object.clone() };
    let last = there.pointer("/metadata/annotations").and_then(|it| it.get(LAST_APPLIED)?.as_str());
    if let Some(last) = last.and_then(|text| serde_json::from_str::<Value>(text).ok()) {
        drop_gone(&mut there, &last, object);
    }
    json_patch::merge(&mut there, object);
    there
}

fn drop_gone(there: &mut Value, last: &Value, object: &Value) {
    let (Value::Object(there), Value::Object(last), Value::Object(object)) = (there, last, object) else { return };
    let gone: BTreeSet<&String> = last.keys().filter(|key| !object.contains_key(*key)).collect();
    there.retain(|key, _| !gone.contains(key));
    for (key, there) in there {
        if let (Some(last), Some(object)) = (last.get(key), object.get(key)) {
            drop_gone(there, last, object);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn an_object_is_applied_as_kubectl_does() {
        let last = json!({"spec": {"a": 1, "b": {"c": 1}}}).to_string();
        let there = json!({"metadata": {"name": "x", "uid": "1", "annotations": {LAST_APPLIED: last}},
            "spec": {"a": 1, "b": {"c": 1, "set": 2}, "default": 3}, "status": {"phase": "Ready"}});
        let object = json!({"metadata": {"name": "x"}, "spec": {"b": {"d": 4}}});
        let applied = applied(Some(there), &object);
        assert_eq!(applied["spec"], json!({"b": {"set": 2, "d": 4}, "default": 3}));
        assert_eq!((&applied["status"]["phase"], &applied["metadata"]["uid"]), (&json!("Ready"), &json!("1")));
    }
}
