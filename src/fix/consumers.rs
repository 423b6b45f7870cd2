//! The applications' pods and PVCs that a fault affects. A fix is verified only when they work.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::condition::Held;
use crate::check::{Area, Finding, Text};
use crate::checks::common::namespaces::system_namespaces;
use crate::checks::csi::support::pending_pvcs::unprovisioned;
use crate::diagnosis::Placed;
use crate::facts::{Facts, Gap, OPEN_AT_MOST, kinds, optional};
use crate::objects::kube::{Claim, Pod, StorageClass};
use crate::say;
use crate::status::{Phase, status};
use crate::subject::Subject;
use crate::watch::stage::all;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "camelCase")]
#[non_exhaustive]
pub enum Consumer {
    Pvc {
        ns: String,
        name: String,
    },
    /// `selector` finds its successor; it is empty for a pod without an owner.
    Pod {
        ns: String,
        name: String,
        selector: String,
    },
}

impl Consumer {
    pub(super) fn text(&self) -> Text {
        match self {
            Self::Pvc { ns, name } => say!("PVC {}/{} is Bound", ns, name),
            Self::Pod { ns, name, .. } => say!("pod {}/{} or its successor is Ready", ns, name),
        }
    }

    /// Its name and status if it does not work. One that its user has deleted waits for nothing.
    fn failure(&self, facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
        let failure = |kind, ns: &str, name: &str| {
            let own = status(facts, &Subject::object(kind, ns, name))?;
            Ok((own.phase != Phase::Current).then(|| say!("{}/{}: {}", ns, name, own.state)))
        };
        match self {
            Self::Pvc { ns, name } => match facts.object::<Claim>(ns, name)? {
                // One that waits for its first pod is current, but proves nothing.
                Some(pvc) if pvc.status.phase != "Bound" => Ok(Some(say!("{}/{}: {}", ns, name, pvc.status.phase))),
                Some(pvc) if pvc.metadata.deletion_timestamp.is_none() => failure(kinds::CLAIM, ns, name),
                _ => Ok(None),
            },
            Self::Pod { ns, name, selector } => match facts.object::<Pod>(ns, name)? {
                Some(pod) if pod.metadata.deletion_timestamp.is_none() => failure(kinds::POD, ns, name),
                _ if selector.is_empty() => Ok(None),
                _ => {
                    let mut rows: Vec<_> =
                        facts.pods_where(ns, selector)?.iter().filter(|it| !it.is_replaced()).collect();
                    rows.sort_by_key(|it| it.is_well());
                    let failures = all(rows.iter().take(OPEN_AT_MOST).map(|it| failure(kinds::POD, ns, &it.name)))?;
                    Ok(failures.into_iter().flatten().next())
                }
            },
        }
    }
}

pub(super) fn work(facts: &Facts<'_>, consumers: &[Consumer]) -> Result<Held, Gap> {
    let mut read = facts.each(consumers, |facts, consumer| consumer.failure(facts))?;
    match (read.seen.into_iter().find_map(|(_, failure)| failure), read.blind.pop()) {
        (Some(failure), _) => Ok(Held::No(failure)),
        (None, Some(unknown)) => Err(Gap::Unknown(unknown)),
        (None, None) => Ok(Held::Yes),
    }
}

/// The consumers that these findings name, and the PVCs that wait for their StorageClasses; a sample if there are many.
pub(crate) fn of(facts: &Facts<'_>, findings: &[&Placed]) -> Result<Vec<Consumer>, Gap> {
    let system = system_namespaces(facts)?;
    let objects =
        findings.iter().flat_map(|it| &it.finding.objects).filter(|it| !system.contains(it.namespace.as_str()));
    let pvc = |ns: &str, name: &str| Consumer::Pvc { ns: ns.to_owned(), name: name.to_owned() };
    let mut all: BTreeSet<Consumer> =
        objects.clone().filter(|it| it.kind == kinds::CLAIM.kind).map(|it| pvc(&it.namespace, &it.name)).collect();
    for placed in findings.iter().filter(|it| it.check.area == Area::Csi) {
        all.extend(
            pending_pvcs(facts, &placed.finding)?.iter().map(|(it, _)| pvc(&it.metadata.namespace, &it.metadata.name)),
        );
    }
    let pods = objects.filter(|it| it.kind == kinds::POD.kind).take(OPEN_AT_MOST);
    let pods = facts.each(pods, |facts, it| optional(facts.object::<Pod>(&it.namespace, &it.name)))?;
    all.extend(
        pods.seen.into_iter().filter(|(_, pod)| pod.flatten().is_none_or(|it| it.status.phase != "Failed")).map(
            |(object, pod)| {
                let selector =
                    pod.flatten().filter(|it| it.metadata.controller().is_some()).map(selector).unwrap_or_default();
                Consumer::Pod { ns: object.namespace.clone(), name: object.name.clone(), selector }
            },
        ),
    );
    Ok(all.into_iter().take(OPEN_AT_MOST).collect())
}

/// The PVCs that wait for the provisioner of a StorageClass that the finding names, or whose clusterID it is about.
pub(super) fn pending_pvcs<'s>(
    facts: &Facts<'s>,
    finding: &Finding,
) -> Result<Vec<(&'s Claim, &'s StorageClass)>, Gap> {
    let is_affected = |class: &StorageClass| {
        finding.objects.iter().any(|it| it.kind == kinds::STORAGE_CLASS.kind && it.name == class.metadata.name)
            || class.parameters.get("clusterID").is_some_and(|id| finding.detail.as_ref() == Some(id))
    };
    let mut waiting = optional(unprovisioned(facts))?.unwrap_or_default();
    waiting.retain(|(_, class)| is_affected(class));
    Ok(waiting)
}

/// Selects a pod, its successor and the other replicas.
pub(super) fn selector(pod: &Pod) -> String {
    const OF_ONE_POD: [&str; 4] = ["-hash", "pod-name", "pod-index", "-generation"];
    let shared = pod.metadata.labels.iter().filter(|(key, _)| !OF_ONE_POD.iter().any(|end| key.ends_with(end)));
    shared.map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(",")
}
