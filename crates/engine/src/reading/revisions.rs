//! The change of a pod template as a candidate: a Deployment's pod has failed ever since its revision was created.

use std::collections::BTreeSet;

use serde_json::Value;

use super::candidate::{Candidate, Cause, Proximity};
use super::effective::quoted_pods;
use crate::check::{Confidence, Evidence, Finding, ObjectRef, Remedy};
use crate::checks::common::namespaces::system_namespaces;
use crate::clean::clean;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::lang::listed;
use crate::objects::kube::{Deployment, Pod, ReplicaSet};
use crate::redact::REDACTED;
use crate::shell::Command;
use crate::{say, time};

/// With more fields, as in an upgrade, none stands out.
const FIELDS: usize = 3;
const VALUE_LENGTH: usize = 80;

pub(super) fn candidate(facts: &Facts<'_>, finding: &Finding) -> Result<Option<Candidate>, Gap> {
    let namespaces = optional(system_namespaces(facts))?.unwrap_or_default();
    let pod =
        quoted_pods(facts, finding).find(|it| !it.is_ready() && namespaces.contains(it.metadata.namespace.as_str()));
    pod.map_or(Ok(None), |pod| optional(of_pod(facts, pod)).map(Option::flatten))
}

fn of_pod(facts: &Facts<'_>, pod: &Pod) -> Result<Option<Candidate>, Gap> {
    let ns = &pod.metadata.namespace;
    let Some((deployment, [old, new])) = revisions(facts, pod)? else { return Ok(None) };
    let whole = |set: &ReplicaSet| facts.whole(kinds::REPLICA_SET, ns, &set.metadata.name);
    let ((Some(before), Some(after)), Some(owner)) =
        both(both(whole(old), whole(new)), facts.object::<Deployment>(ns, deployment))?
    else {
        return Ok(None);
    };
    let changes = differences("spec", &before["spec"]["template"]["spec"], &after["spec"]["template"]["spec"]);
    if !(1..=FIELDS).contains(&changes.len()) {
        return Ok(None);
    }
    let manager = owner.metadata.written_by(&["f:spec", "f:template"]).map_or("?", |it| it.manager.as_str());
    let remedy = match manager.starts_with("kubectl") {
        true => Remedy::guided(say!("roll back that change")).step(Command::disrupts(format!(
            "kubectl -n {ns} rollout undo deployment {deployment} --to-revision={}",
            revision(old)
        ))),
        false => Remedy::advice(say!(
            "roll back that change in the resource or the values from which {} writes the Deployment",
            manager
        )),
    };
    let cause = say!("Deployment {} was changed by {} just before: {}", deployment, manager, listed(&changes));
    let evidence = Evidence::field(&ObjectRef::of::<ReplicaSet>(&new.metadata), "spec.template", changes.join("; "))
        .at(new.metadata.creation_timestamp);
    Ok(Some(Candidate::specific(
        Cause::Rule { id: "template-changed", cause, remedy: Box::new(remedy) },
        evidence,
        Confidence::Medium,
        Proximity::Object,
    )))
}

fn revision(set: &ReplicaSet) -> u64 {
    set.metadata.annotations.get("deployment.kubernetes.io/revision").and_then(|it| it.parse().ok()).unwrap_or_default()
}

/// The pod's Deployment, with the revision before and the pod's own, if the pod has been failing since that.
fn revisions<'s>(facts: &Facts<'s>, pod: &Pod) -> Result<Option<(&'s str, [&'s ReplicaSet; 2])>, Gap> {
    let owner = |set: &'s ReplicaSet| set.metadata.owner_references.first().map(|it| it.name.as_str());
    let Some(own) = pod.metadata.owner_references.iter().find(|it| it.kind == kinds::REPLICA_SET.kind) else {
        return Ok(None);
    };
    let Some(new) = facts.object::<ReplicaSet>(&pod.metadata.namespace, &own.name)? else { return Ok(None) };
    let worked = pod
        .unready_since()
        .zip(new.metadata.creation_timestamp)
        .map(|(failing, created)| failing.duration_since(created));
    if revision(new) < 2 || worked.is_none_or(|it| it > time::POD_START) {
        return Ok(None);
    }
    // Every OSD has its own revisions.
    let label =
        ["ceph_daemon_id", "app"].iter().find_map(|key| Some(format!("{key}={}", new.metadata.labels.get(*key)?)));
    let all = facts.list::<ReplicaSet>(Some(&pod.metadata.namespace), label.map_or_else(Select::all, Select::label))?;
    let old =
        all.iter().filter(|it| owner(it) == owner(new) && revision(it) < revision(new)).max_by_key(|it| revision(it));
    Ok(owner(new).zip(old.map(|old| [old, new])))
}

/// `path: old → new` for each field that differs. Items of a list are matched by name.
fn differences(path: &str, before: &Value, after: &Value) -> Vec<String> {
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
        let named =
            |items: &[Value], name: &str| items.iter().find(|it| it["name"] == name).cloned().unwrap_or_default();
        return names
            .into_iter()
            .flat_map(|name| differences(&format!("{path}[{name}]"), &named(old, name), &named(new, name)))
            .collect();
    }
    let [before, after] = [(before, new), (after, old)].map(|(value, others)| {
        let own =
            value.as_array().map(|items| items.iter().filter(|it| !others.contains(it)).cloned().collect::<Value>());
        let text = own.as_ref().unwrap_or(value).to_string();
        let may_be_secret = ["pass", "secret", "token", "key", "@"]
            .iter()
            .any(|word| format!("{path}{text}").to_lowercase().contains(word));
        if may_be_secret { REDACTED.to_owned() } else { clean(&text, VALUE_LENGTH) }
    });
    vec![format!("{path}: {before} → {after}")]
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_what_differs_is_shown_and_no_secret() {
        let before = json!([{"name": "osd", "args": ["-f"]}]);
        let after = json!([{"name": "osd", "args": ["-f", "-x"], "env": [{"name": "VAULT_TOKEN", "value": "canary"}]}]);
        let hidden = format!("c[osd].env[VAULT_TOKEN].value: {REDACTED} → {REDACTED}");
        assert_eq!(differences("c", &before, &after), [r#"c[osd].args: [] → ["-x"]"#, hidden.as_str()]);
    }
}
