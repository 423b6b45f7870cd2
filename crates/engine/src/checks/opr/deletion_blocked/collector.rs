//! Causes of a stalled Kubernetes garbage collector: it watches every kind and waits for all of them before it runs.

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, ObjectRef, Remedy, Text};
use crate::cluster::kube::webhooks::service;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, LogLine, Select, Settled, both};
use crate::objects::kube::{Definition, Lease};
use crate::say;
use crate::shell::Command;

/// Its namespace, its name, and that of its container and Lease.
const NS: &str = "kube-system";
const MANAGER: &str = "kube-controller-manager";

/// Reason for the stall, from its own log.
pub(crate) struct Standstill {
    pub why: Text,
    pub remedy: Remedy,
    pub evidence: Vec<Evidence>,
}

/// None where that log is not to be had, as with a provider's own control plane, or names nothing.
pub(crate) fn standstill(facts: &Facts<'_>) -> Result<Option<Standstill>, Gap> {
    let rows = facts.pods_where(NS, "component=kube-controller-manager").settled();
    let (rows, lease) = both(rows, facts.object::<Lease>(NS, MANAGER).settled())?;
    let (rows, lease) = (rows.unwrap_or_default(), lease.unwrap_or_default());
    // `<host>_<id>`, and a static pod is named after its host.
    let host = lease.and_then(|lease| lease.spec.holder_identity.split('_').next()).unwrap_or_default();
    let leads = |row: &&PodRow| !host.is_empty() && row.name.ends_with(host);
    let Some(row) = rows.iter().find(leads).or(rows.first()) else { return Ok(None) };
    let Ok(log) = facts.log(NS, &row.name, MANAGER).settled()? else { return Ok(None) };
    let Some(line) = log.last("conversion webhook for ").or(log.last("failed to list ")) else { return Ok(None) };
    let waits = log.last("timed out waiting for dependency graph builder sync");
    let quote = |line: &LogLine| Evidence::log(NS, &row.name, MANAGER, line);
    let evidence = [Some(quote(line)), waits.map(quote)].into_iter().flatten().collect();
    Ok(Some(match converted(&line.text) {
        Some((group, kind)) => conversion(facts, group, kind, &line.text, evidence)?,
        None => {
            let error = line.text.rsplit_once("failed to list ").map_or(line.text.as_str(), |(_, error)| error);
            let remedy =
                Remedy::proved(say!("restore whatever serves this kind, so that it can be listed").then_losing(
                    say!("deleting a CustomResourceDefinition deletes all its objects, so back them up first"),
                    say!("If it is not needed, delete its APIService or CustomResourceDefinition"),
                ))
                .step(Command::reads("kubectl get apiservices | grep False"));
            Standstill { why: say!("it cannot list {}", error), remedy, evidence }
        }
    }))
}

/// The first definitions that need a webhook to be listed: the suspects, where no log names one.
pub(crate) fn suspects(facts: &Facts<'_>) -> Result<Vec<Evidence>, Gap> {
    let definitions = facts.list::<Definition>(None, Select::all()).settled()?.unwrap_or_default();
    let converted = definitions.iter().filter_map(|it| {
        let service = it.spec.conversion.pointer("/webhook/clientConfig/service")?;
        let service = format!("{}/{}", service["namespace"].as_str()?, service["name"].as_str()?);
        Some(Evidence::field(&ObjectRef::of::<Definition>(&it.metadata), "Service of its conversion webhook", service))
    });
    Ok(converted.take(8).collect())
}

/// Group and kind of `conversion webhook for legacy.example.com/v1alpha1, Kind=Widget failed`.
fn converted(text: &str) -> Option<(&str, &str)> {
    let (_, rest) = text.split_once("conversion webhook for ")?;
    let (group, rest) = rest.split_once('/')?;
    let kind = rest.split_once("Kind=")?.1.split([' ', ':', ',']).next()?;
    let is_name =
        |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_alphanumeric() || b"-.".contains(&it));
    (is_name(group) && is_name(kind)).then_some((group, kind))
}

fn conversion(
    facts: &Facts<'_>,
    group: &str,
    kind: &str,
    text: &str,
    mut evidence: Vec<Evidence>,
) -> Result<Standstill, Gap> {
    let definitions = facts.list::<Definition>(None, Select::all()).settled()?.unwrap_or_default();
    let definition = definitions.iter().find(|it| it.spec.group == group && it.spec.names.kind == kind);
    let crd = definition.map_or_else(|| format!("{}.{group}", kind.to_lowercase()), |it| it.metadata.name.clone());
    let served = service(text).map_or_else(String::new, |(name, ns)| format!("{ns}/{name}"));
    let why = say!("it cannot list {}, whose conversion webhook {} is not responding", crd, served);
    let no_webhook = json!({"spec": {"conversion": {"strategy": "None", "webhook": null}}});
    let remedy = Remedy::proved(
        say!("restore the conversion webhook {}. If it is gone for good, remove the webhook from CustomResourceDefinition {} with the last command, which leaves the objects unchanged. The deletion then completes on its own; removing the finalizer manually helps only until the next reconcile", served, crd)
        .then_losing(
            say!("deleting a CustomResourceDefinition deletes all its objects, so back them up first"),
            say!("Or delete CustomResourceDefinition {} and its objects if they are not needed", crd),
        ),
    )
    .step(Command::reads(format!("kubectl get {crd} -A")))
    .step(Command::from(Mutation::patch(Object::new("crd", "", &crd), no_webhook)).when("if the webhook is gone for good"));
    evidence.extend(definition.map(|it| {
        let object = ObjectRef::of::<Definition>(&it.metadata);
        Evidence::field(
            &object,
            "metadata.creationTimestamp",
            it.metadata.creation_timestamp.map_or_else(String::new, |at| at.to_string()),
        )
    }));
    Ok(Standstill { why, remedy, evidence })
}

#[cfg(test)]
mod tests {
    use super::converted;

    #[test]
    fn a_conversion_names_its_kind() {
        let text = "conversion webhook for legacy.example.com/v1alpha1, Kind=Widget failed: Post x";
        assert_eq!(converted(text), Some(("legacy.example.com", "Widget")));
        assert_eq!(converted("failed to list *v1.Pod: x"), None);
    }
}
