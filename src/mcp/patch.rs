//! Judges a patch that an agent proposes, by the catalog of actions, the review of a plan and `preflight`. It is applied only in
//! memory.

use anyhow::{Context, ensure};
use futures::future::{BoxFuture, join};
use jiff::Timestamp;
use rookdoctor_engine::actions;
use rookdoctor_knowledge::action::{self, Mutation, Object};
use rookdoctor_knowledge::hazard::Hazard;
use serde_json::{Value, json};

use super::evidence::{cluster, kind, only_one};
use super::tools::Arguments;
use crate::capture::single::Reader;
use crate::check::Remedy;
use crate::cluster::kube::quantity;
use crate::diagnosis::{Scope, ask};
use crate::facts::{Cluster, Cost, Fact, Facts, Reading, Source, Why, both, kinds, optional};
use crate::fix::gate::{Consent, unaccepted};
use crate::fix::propose::propose_patch;
use crate::fix::{self, Proposal};
use crate::preflight::files::Files;
use crate::preflight::{Answer, Document, May, manifests};
use crate::report::{FailOn, Step};
use crate::say;
use crate::shell::Command;

const NO: &str = "no";
const UNKNOWN: &str = "not known to be safe";
/// The catalog adds its warnings to the summary of a remedy.
const SUMMARY: &str = "the patch";

pub(crate) async fn check(reader: &Reader<'_>, scope: &Scope, arguments: &Arguments) -> anyhow::Result<Value> {
    let (kind, name) = (kind(&arguments.kind)?, arguments.name.as_deref().unwrap_or_default());
    ensure!(kind != kinds::POD, "a pod is replaced, not patched: patch the resource that it comes from");
    let patch = Value::Object(arguments.patch.clone());
    let is_renamed =
        ["/kind", "/apiVersion", "/metadata/name", "/metadata/namespace"].iter().any(|it| patch.pointer(it).is_some());
    ensure!(!is_renamed, "give only the fields that change, without the object's kind, name or namespace");
    let (objects, unread) = reader.objects(kind, arguments.namespace.as_deref(), Some(name)).await?;
    let before = only_one(objects, &unread, kind.kind, name)?;
    let mut after = before.clone();
    json_patch::merge(&mut after, &patch);
    ensure!(after != before, "the patch changes nothing: {} {name} has these values already", kind.kind);

    let ns = before["metadata"]["namespace"].as_str().unwrap_or_default();
    let scope = &Scope {
        namespace: (kind == kinds::CEPH_CLUSTER).then(|| ns.to_owned()).or(scope.namespace.clone()),
        ..scope.clone()
    };
    let proposed = Command::from(Mutation::patch(Object::new(&kind.resource(), ns, name), patch.clone()));
    let judge = |facts: &Facts<'_>| {
        let mut remedy = Remedy::guided(say!("{}", SUMMARY)).step(proposed.clone());
        let proposal = propose_patch(facts, &proposed, fix::Object::of(kind, &before), [&before, &after]);
        let (_, proposal) = both(actions::read(facts, &remedy), optional(proposal))?;
        actions::check(facts, &mut remedy);
        Ok((remedy, proposal))
    };
    let remedy = ask(reader.source, &cluster(reader, scope).await?, scope.timeout, judge).await;
    let (remedy, proposal) = remedy.ok().context("its preconditions could not be read in time")?;
    let preflight = preflight(reader, scope, before.clone(), after).await;

    let (step, preconditions) = (remedy.steps.first(), action::preconditions(&proposed));
    let (removed, hazard) = (removed_items("", &before, &patch), step.unwrap_or(&proposed).hazard());
    let (hazards, is_accepted, refusal) = match proposal {
        Some(Proposal::Plan(plan)) => (plan.hazards.clone(), unaccepted(&plan, &Consent::default()).is_empty(), None),
        Some(other) => (Vec::new(), false, other.why().map(|it| it.english())),
        None => (Vec::new(), false, Some("its hazards could not be read".to_owned())),
    };
    let is_safe = is_accepted && step.is_some_and(Command::is_runnable) && only_raises_limits(&before, &patch);
    let (verdict, advice) = match preflight.may() {
        _ if step.is_none() || hazard == Some(Hazard::LoseData) => (NO, "do not apply it"),
        May::No => (NO, "do not apply it"),
        May::Yes if is_safe => ("no objection", "it may be applied"),
        _ if !hazards.is_empty() => (UNKNOWN, "a person has to accept its hazards, and judge its new values"),
        May::Yes | May::Unknown => (UNKNOWN, "its new values were not judged; a person has to"),
    };
    Ok(json!({
        "verdict": verdict,
        "inCatalog": preconditions.is_some(),
        "advice": advice,
        "warnings": remedy.summary.english().replace(SUMMARY, "").trim_matches(['.', ' ']).trim_end_matches(". After that:"),
        "step": step.filter(|_| verdict != NO).map(Step::from),
        "hazard": hazard.map(|it| it.text().english()),
        "hazards": hazards,
        "refusal": refusal,
        "preconditions": Vec::from_iter(preconditions.iter().flatten().map(|it| it.condition().english())),
        "listsThatLoseItems": removed,
        "preflight": Document::new(&preflight, preflight.exit(FailOn::Warning)),
        "apply": "a person does: nothing was changed, and whether the patch cures the fault was not judged",
    }))
}

/// The objections that the patch adds.
async fn preflight(reader: &Reader<'_>, scope: &Scope, before: Value, after: Value) -> Answer {
    let unredacted = reader.live.map(|it| it as &dyn Source).or(reader.bundle.map(|it| it as &dyn Source));
    let source = WithSchemas { redacted: reader.source, schemas: unredacted.unwrap_or(reader.source) };
    let [before, after] = [before, after].map(|it| Files::of_object(manifest(it), "patch"));
    let (old, mut new) =
        join(manifests::ask(&before, Some(&source), scope), manifests::ask(&after, Some(&source), scope)).await;
    new.reasons.retain(|it| old.reasons.iter().all(|old| old.summary != it.summary));
    new
}

/// Redaction would mask the names and enums in the schema of a CRD, which holds no value of the cluster.
struct WithSchemas<'s> {
    redacted: &'s dyn Source,
    schemas: &'s dyn Source,
}

impl Source for WithSchemas<'_> {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        let is_schema =
            matches!(fact, Fact::Whole { kind, .. } | Fact::Object { kind, .. } if *kind == kinds::DEFINITION);
        if is_schema { self.schemas.fetch(fact) } else { self.redacted.fetch(fact) }
    }

    fn now(&self) -> Timestamp {
        self.redacted.now()
    }

    fn cost(&self) -> Cost {
        self.redacted.cost()
    }

    fn clusters(&self, clusters: &[Cluster]) {
        self.redacted.clusters(clusters);
    }

    fn server_version(&self) -> Option<String> {
        self.redacted.server_version()
    }
}

/// The object as a person would write it.
fn manifest(mut object: Value) -> Value {
    json_patch::merge(&mut object, &json!({"status": null, "metadata": {"managedFields": null}}));
    object
}

/// The catalog vouches for fields, with the values that a check has proved. Of an agent's values only a higher memory limit is known to be
/// safe, and only beside a request: without one the pod requests its limit, and may fit no node. Rook sizes caches by the
/// limit, so more than four times the old one is not cleared.
fn only_raises_limits(before: &Value, patch: &Value) -> bool {
    let amount = |it: &Value| quantity::bytes(&quantity::text(&it["memory"]));
    let is_safe = |(key, new): (&String, &Value)| match key.as_str() {
        "limits" if new.as_object().is_some_and(|it| it.len() == 1) && amount(&before["requests"]).is_some() => {
            amount(&before[key]).zip(amount(new)).is_some_and(|(old, new)| old <= new && new <= 4.0 * old)
        }
        _ => only_raises_limits(&before[key], new),
    };
    patch.as_object().map_or(before == patch, |fields| !fields.is_empty() && fields.iter().all(is_safe))
}

/// A merge patch replaces a list as a whole. These are the pointers of the lists in which it removes or changes an item.
fn removed_items(path: &str, before: &Value, patch: &Value) -> Vec<String> {
    match before {
        Value::Object(fields) => {
            let patched = fields.iter().filter(|(key, _)| patch.is_null() || patch.get(key).is_some());
            patched.flat_map(|(key, it)| removed_items(&format!("{path}/{key}"), it, &patch[key])).collect()
        }
        Value::Array(old) if !old.iter().all(|it| patch.as_array().is_some_and(|new| new.contains(it))) => {
            vec![path.to_owned()]
        }
        _ => Vec::new(),
    }
}
