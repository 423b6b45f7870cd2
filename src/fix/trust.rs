//! Text from an application's namespace changes nothing outside it.
//!
//! Anyone in a namespace can write its Events, logs and exit messages. So the check runs again without that text, and must find the
//! same fault. The engine marks the commands of a known message in such text itself.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use jiff::Timestamp;
use serde_json::Value;

use super::{Act, Plan};
use crate::check::{Answered, Finding};
use crate::cluster::kube::namespaces::system_namespaces;
use crate::diagnosis::{Placed, ask, id};
use crate::facts::{Answer, Cluster, Cost, Fact, Facts, Gap, Reading, Source, Why, kinds};
use crate::operation::RemedyStep;

/// Whether the check finds the fault, and gives these steps, from the text that may steer this plan.
pub(super) async fn is_independent(
    source: &dyn Source,
    cluster: &Cluster,
    placed: &Placed,
    (plan, steps): (&Plan, &[RemedyStep]),
    at_most: Duration,
) -> Result<bool, Gap> {
    let namespaces = |facts: &Facts<'_>| {
        Ok(system_namespaces(facts)?.into_iter().chain(only_namespace(plan)).map(str::to_owned).collect())
    };
    let source = WithoutApplicationText { source, trusted: ask(source, cluster, at_most, namespaces).await? };
    // A cause behind the finding, or its trigger, brings steps of its own.
    let own = steps
        .iter()
        .filter(|it| !placed.finding.summary.cause.is_found() && !it.command.is_of_history())
        .filter_map(|it| placed.finding.remedy.steps.get(it.number.checked_sub(1)?));
    let is_same = |found: &Finding| {
        id(placed.check, found) == placed.id
            && own.clone().all(|step| found.remedy.steps.iter().any(|it| it.writes() == step.writes()))
    };
    ask(&source, cluster, at_most, |facts| {
        Ok(matches!((placed.check.run)(facts)?, Answered::Judged { findings, .. } if findings.iter().any(is_same)))
    })
    .await
}

/// The namespace of all writes, if there is one.
fn only_namespace(plan: &Plan) -> Option<&str> {
    let mut all = plan.steps.iter().filter_map(|step| match &step.act {
        Act::Patch { object, .. } | Act::Delete { object, .. } | Act::Evict { object } | Act::Create { object, .. } => {
            Some(object.namespace.as_str())
        }
        Act::Ceph { .. } => Some(""),
        Act::Wait { .. } => None,
    });
    all.next().filter(|first| !first.is_empty() && all.all(|ns| ns == *first))
}

struct WithoutApplicationText<'s> {
    source: &'s dyn Source,
    trusted: BTreeSet<String>,
}

impl WithoutApplicationText<'_> {
    async fn read(&self, fact: &Fact) -> Result<Reading, Why> {
        let kind = match fact {
            Fact::Log { ns, .. } | Fact::FileErrors { ns, .. } if !self.trusted.contains(ns) => {
                return Ok(Answer::Text(b"-".to_vec()).into());
            }
            Fact::List { kind, .. } | Fact::Object { kind, .. } | Fact::Whole { kind, .. } => *kind,
            _ => return self.source.fetch(fact).await,
        };
        let mut reading = self.source.fetch(fact).await?;
        if let Answer::Objects(objects) = &mut reading.answer {
            let is_trusted = |it: &Value| {
                !kind.namespaced || it["metadata"]["namespace"].as_str().is_some_and(|ns| self.trusted.contains(ns))
            };
            objects.retain(|it| kind != kinds::EVENT || is_trusted(it));
            objects.iter_mut().filter(|it| !is_trusted(it)).for_each(remove_messages);
        }
        Ok(reading)
    }
}

fn remove_messages(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(remove_messages),
        Value::Object(fields) => {
            fields.remove("message");
            fields.values_mut().for_each(remove_messages);
        }
        _ => {}
    }
}

impl Source for WithoutApplicationText<'_> {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        self.read(fact).boxed()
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
}
