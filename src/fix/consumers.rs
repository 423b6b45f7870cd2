//! The state that a fix is meant to bring about, such as a Bound PVC or a new OSD. It is verified only when that is seen.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::condition::Held;
use crate::check::{Area, Finding, Text};
use crate::checks::opr::do_not_reconcile_left::{self, image_of};
use crate::checks::osd::osds_not_deployed;
use crate::cluster::csi::pending_pvcs::{is_waiting, pvcs_among, unprovisioned};
use crate::cluster::kube::namespaces::system_namespaces;
use crate::cluster::names::grouped;
use crate::cluster::sample::{ListedPods, name_of};
use crate::diagnosis::Placed;
use crate::facts::{Facts, Gap, OPEN_AT_MOST, Select, View, both, kinds, optional};
use crate::lang::listed;
use crate::objects::kube::{Claim, Deployment, Meta, Pod, StorageClass};
use crate::objects::object_bucket::BucketClaim;
use crate::objects::snapshot::VolumeSnapshot;
use crate::say;
use crate::state::State;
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
    /// A VolumeSnapshot, an ObjectBucketClaim or an application's Deployment.
    #[non_exhaustive]
    Object {
        of_kind: String,
        ns: String,
        name: String,
    },
    /// An OSD on this node, other than those that were there.
    #[non_exhaustive]
    NewOsd {
        node: String,
        known: Vec<String>,
    },
    /// Any OSD of a cluster that had none.
    FirstOsd,
    /// A daemon that the operator gives the cluster's image again.
    #[non_exhaustive]
    Image {
        ns: String,
        deployment: String,
        image: String,
    },
    /// A pod that runs once.
    #[non_exhaustive]
    Finished {
        ns: String,
        name: String,
    },
}

impl Consumer {
    fn text(&self) -> Text {
        match self {
            Self::Pvc { ns, name } => say!("PVC {}/{} is Bound", ns, name),
            Self::Pod { ns, name, .. } => say!("pod {}/{} or its successor is Ready", ns, name),
            Self::Object { of_kind, ns, name } => say!("{} {}/{} is ready", of_kind, ns, name),
            Self::Image { deployment, image, .. } => say!("{} is Ready with the image {}", deployment, image),
            Self::NewOsd { node, .. } => say!("a new OSD on {} is up", node),
            Self::FirstOsd => say!("an OSD is up"),
            Self::Finished { ns, name } => say!("pod {}/{} has succeeded", ns, name),
        }
    }

    /// Whether it is expected only of one particular fix, as a new OSD is of wiping a disk.
    pub(crate) fn is_result_of_fix(&self) -> bool {
        matches!(self, Self::NewOsd { .. } | Self::Image { .. } | Self::Finished { .. })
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
            Self::Object { of_kind, ns, name } => {
                let Some(subject) = Subject::named(of_kind, ns, name) else { return Ok(None) };
                let own = status(facts, &subject)?;
                Ok(matches!(own.phase, Phase::InProgress | Phase::Failed)
                    .then(|| say!("{}/{}: {}", ns, name, own.state)))
            }
            Self::NewOsd { node, known } => {
                let (ids, dump) = both(osds_on(facts, node), facts.osd_dump())?;
                let is_new = |id: String| ids.contains(&id) && !known.contains(&id);
                let is_up = dump.osds.iter().any(|it| it.up == 1 && is_new(it.osd.to_string()));
                Ok((!is_up).then(|| say!("{} has no new OSD that is up", node)))
            }
            Self::FirstOsd => Ok((facts.ceph_status()?.osdmap.num_up_osds == 0).then(|| say!("no OSD is up yet"))),
            Self::Image { ns, deployment, image } => match facts.object::<Deployment>(ns, deployment)?.map(image_of) {
                Some(used) if used != image => Ok(Some(say!("{}/{}: {}", ns, deployment, used))),
                _ => failure(kinds::DEPLOYMENT, ns, deployment),
            },
            Self::Finished { ns, name } => {
                let phase = facts.object::<Pod>(ns, name)?.map_or("NotFound", |it| &it.status.phase);
                Ok((phase != "Succeeded").then(|| say!("{}/{}: {}", ns, name, phase)))
            }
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

fn osds_on(facts: &Facts<'_>, node: &str) -> Result<Vec<String>, Gap> {
    let here = facts.osd_pods()?.iter().filter(|row| row.node == node);
    Ok(here.filter_map(|row| row.daemon_id("rook-ceph-osd-")).map(str::to_owned).collect())
}

/// The state of each that does not work. Of many, the first are opened, and the others are judged by one list of each kind.
pub(super) fn failures<'c>(
    facts: &Facts<'_>,
    consumers: impl IntoIterator<Item = &'c Consumer>,
) -> Vec<Result<Option<Text>, Gap>> {
    let pvcs = LazyCell::new(|| listed_of(facts, |it: &Claim| (&it.metadata, unless_bound(&it.status.phase))));
    let obcs = LazyCell::new(|| listed_of(facts, |it: &BucketClaim| (&it.metadata, unless_bound(&it.status.phase))));
    let snapshots =
        LazyCell::new(|| listed_of(facts, |it: &VolumeSnapshot| (&it.metadata, (!it.is_ready()).then_some("Pending"))));
    let consumers = Vec::from_iter(consumers);
    let namespaces = consumers.iter().skip(OPEN_AT_MOST).filter_map(|it| match it {
        Consumer::Pod { ns, .. } => Some(ns.as_str()),
        _ => None,
    });
    let pods = pods_of(facts, namespaces.collect());
    let failure = |(at, consumer): (usize, &&Consumer)| {
        let unready = |list: &Result<Unready<'_>, Gap>, ns: &str, name: &str| {
            let state = list.as_ref().map_err(Gap::clone)?.get(&(ns, name)).copied();
            Ok(state.map(|state| say!("{}/{}: {}", ns, name, state)))
        };
        match consumer {
            _ if at < OPEN_AT_MOST => consumer.failure(facts),
            Consumer::Pvc { ns, name } => unready(&pvcs, ns, name),
            Consumer::Object { of_kind, ns, name } if of_kind == kinds::BUCKET_CLAIM.kind => unready(&obcs, ns, name),
            Consumer::Object { of_kind, ns, name } if of_kind == kinds::VOLUME_SNAPSHOT.kind => {
                unready(&snapshots, ns, name)
            }
            Consumer::Pod { ns, name, selector } => {
                let here = pods.as_ref().map_err(Gap::clone)?.get(ns.as_str()).map_or(&[][..], Vec::as_slice);
                Ok(unready_pod(here, name, selector).map(|it| say!("{}/{}: {}", ns, it.metadata.name, "NotReady")))
            }
            _ => consumer.failure(facts),
        }
    };
    consumers.iter().enumerate().map(failure).collect()
}

/// The states of those that do not work, by namespace and name.
type Unready<'s> = BTreeMap<(&'s str, &'s str), &'s str>;

fn listed_of<'s, T: View>(
    facts: &Facts<'s>,
    state: impl Fn(&'s T) -> (&'s Meta, Option<&'s str>),
) -> Result<Unready<'s>, Gap> {
    let all = facts.list::<T>(None, Select::all())?.iter().map(state);
    Ok(all.filter_map(|(it, state)| Some((name_of(it), state?))).collect())
}

fn unless_bound(phase: &str) -> Option<&str> {
    (phase != "Bound").then_some(if phase.is_empty() { "Pending" } else { phase })
}

/// By namespace, without those that are being deleted.
fn pods_of<'s>(facts: &Facts<'s>, namespaces: BTreeSet<&str>) -> Result<BTreeMap<&'s str, Vec<&'s Pod>>, Gap> {
    let scopes = if namespaces.len() > OPEN_AT_MOST { vec![None] } else { namespaces.into_iter().map(Some).collect() };
    let pods = all(scopes.into_iter().map(|ns| facts.list::<Pod>(ns, Select::all())))?.into_iter().flatten();
    Ok(grouped(
        pods.filter(|it| it.metadata.deletion_timestamp.is_none()).map(|it| (it.metadata.namespace.as_str(), it)),
    ))
}

/// The pod of this name if it does not work, or else such a successor.
fn unready_pod<'s>(pods: &[&'s Pod], name: &str, selector: &str) -> Option<&'s Pod> {
    let fails = |pod: &&Pod| {
        pod.status.phase != "Succeeded" && !(pod.is_ready() && pod.status.container_statuses.iter().all(|it| it.ready))
    };
    if let Some(own) = pods.iter().copied().find(|it| it.metadata.name == name) {
        return Some(own).filter(fails);
    }
    let is_successor = |pod: &&Pod| {
        let has = |pair: &str| {
            pair.split_once('=').is_some_and(|(key, value)| pod.metadata.labels.get(key).is_some_and(|it| it == value))
        };
        pod.status.phase != "Failed" && selector.split(',').all(has)
    };
    pods.iter().copied().filter(fails).find(is_successor)
}

pub(super) fn work(facts: &Facts<'_>, consumers: &[Consumer]) -> Result<Held, Gap> {
    let mut unknown = None;
    let read = all(failures(facts, consumers).into_iter().map(|it| match it {
        Err(gap @ Gap::Unknown(_)) => {
            unknown = Some(gap);
            Ok(None)
        }
        Err(Gap::NotOffered(_)) => Ok(None),
        read => read,
    }))?;
    read.into_iter().flatten().next().map_or_else(|| unknown.map_or(Ok(Held::Yes), Err), |it| Ok(Held::No(it)))
}

/// The first few, and how many more there are.
pub(super) fn text(consumers: &[Consumer]) -> Text {
    const SHOWN: usize = 4;
    let more = (consumers.len() > SHOWN).then(|| say!("{} more", consumers.len() - SHOWN));
    say!("{}", listed(consumers.iter().take(SHOWN).map(Consumer::text).chain(more)))
}

/// The consumers that these findings name, and the PVCs that wait for their StorageClasses.
pub(crate) fn of(facts: &Facts<'_>, findings: &[&Placed]) -> Result<Vec<Consumer>, Gap> {
    let system = system_namespaces(facts)?;
    let objects =
        findings.iter().flat_map(|it| &it.finding.objects).filter(|it| !system.contains(it.namespace.as_str()));
    let pvc = |ns: &str, name: &str| Consumer::Pvc { ns: ns.to_owned(), name: name.to_owned() };
    let mut all: BTreeSet<Consumer> =
        objects.clone().filter(|it| it.kind == kinds::CLAIM.kind).map(|it| pvc(&it.namespace, &it.name)).collect();
    let classes = findings.iter().flat_map(|it| &it.finding.objects).filter(|it| it.kind == kinds::STORAGE_CLASS.kind);
    all.extend(waiting_for(facts, &classes.map(|it| it.name.as_str()).collect())?);
    for placed in findings.iter().filter(|it| it.check.area == Area::Csi) {
        all.extend(
            pending_pvcs(facts, &placed.finding)?.iter().map(|(it, _)| pvc(&it.metadata.namespace, &it.metadata.name)),
        );
    }
    let others = [kinds::VOLUME_SNAPSHOT.kind, kinds::BUCKET_CLAIM.kind, kinds::DEPLOYMENT.kind];
    all.extend(objects.clone().filter(|it| others.contains(&&*it.kind)).map(|it| Consumer::Object {
        of_kind: it.kind.to_string(),
        ns: it.namespace.clone(),
        name: it.name.clone(),
    }));
    let released = findings.first().filter(|it| it.check == &do_not_reconcile_left::CHECK);
    if let Some(it) = released.and_then(|it| it.finding.objects.first()).filter(|it| it.kind == kinds::DEPLOYMENT.kind)
    {
        let (cluster, deployment) = both(facts.ceph_cluster(), facts.object::<Deployment>(&it.namespace, &it.name))?;
        let image = cluster.spec.ceph_version.image.clone();
        if deployment.is_some_and(|it| image_of(it) != image) {
            all.insert(Consumer::Image { ns: it.namespace.clone(), deployment: it.name.clone(), image });
        }
    }
    // That finding goes as soon as the prepare jobs exist.
    all.extend(findings.iter().any(|it| it.check == &osds_not_deployed::CHECK).then_some(Consumer::FirstOsd));
    let selection = findings.first().filter(|it| it.check.state == State::Selection);
    if let Some(node) = selection.and_then(|it| it.finding.objects.first()).filter(|it| it.kind == kinds::NODE.kind) {
        all.insert(Consumer::NewOsd { node: node.name.clone(), known: osds_on(facts, &node.name)? });
    }
    let pods = Vec::from_iter(objects.filter(|it| it.kind == kinds::POD.kind));
    let listed = ListedPods::of(facts, pods.iter().map(|it| (it.namespace.as_str(), it.name.as_str())))?;
    let read = pods.iter().map(|it| match listed.get((&it.namespace, &it.name)) {
        None if listed.may_be((&it.namespace, &it.name), |_| true) => {
            optional(facts.object::<Pod>(&it.namespace, &it.name)).map(Option::flatten)
        }
        pod => Ok(pod),
    });
    for (object, pod) in pods.iter().zip(crate::watch::stage::all(read)?) {
        if pod.is_none_or(|it| it.status.phase != "Failed") {
            let selector = pod.filter(|it| it.metadata.controller().is_some()).map(selector).unwrap_or_default();
            all.insert(Consumer::Pod { ns: object.namespace.clone(), name: object.name.clone(), selector });
        }
    }
    Ok(all.into_iter().collect())
}

/// The PVCs and OBCs that wait for one of these StorageClasses, whichever provisioner it names, and even if it is missing.
fn waiting_for(facts: &Facts<'_>, classes: &BTreeSet<&str>) -> Result<Vec<Consumer>, Gap> {
    if classes.is_empty() {
        return Ok(Vec::new());
    }
    let obcs = match facts.list::<BucketClaim>(None, Select::all()) {
        Err(Gap::NotInstalled(_)) => Ok(None),
        read => optional(read),
    };
    let (rows, obcs) = both(optional(facts.claims()), obcs)?;
    let pending =
        rows.into_iter().flatten().filter(|it| it.status == "Pending" && classes.contains(&*it.storage_class));
    let (pvcs, mut gaps) = pvcs_among(facts, pending.map(|it| it.name.as_str()).collect())?;
    gaps.pop().map_or(Ok(()), |it| Err(Gap::Unknown(it)))?;
    let pvcs =
        pvcs.into_iter().filter(|it| it.status.phase == "Pending" && classes.contains(&*it.spec.storage_class_name));
    let all_classes = optional(facts.storage_classes())?.unwrap_or_default();
    let pvcs = pvcs.filter(|pvc| match all_classes.iter().find(|it| it.metadata.name == pvc.spec.storage_class_name) {
        Some(class) => is_waiting(pvc, class),
        None => pvc.metadata.deletion_timestamp.is_none(),
    });
    let pvcs = pvcs.map(|it| Consumer::Pvc { ns: it.metadata.namespace.clone(), name: it.metadata.name.clone() });
    let obcs = obcs.into_iter().flatten().filter(|it| classes.contains(&*it.spec.storage_class_name));
    let obcs = obcs.filter(|it| it.status.phase != "Bound").map(|it| Consumer::Object {
        of_kind: kinds::BUCKET_CLAIM.kind.to_owned(),
        ns: it.metadata.namespace.clone(),
        name: it.metadata.name.clone(),
    });
    Ok(pvcs.chain(obcs).collect())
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
