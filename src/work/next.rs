//! What a step still needs, from fresh facts.

use serde_json::Value;

use super::Step;
use super::gate::{deployment_of, existing};
use super::mounts::has_ended;
use super::task::{List, Osd, Task, Workload};
use crate::cluster::names::some_of;
use crate::cluster::rook::operator::DO_NOT_RECONCILE;
use crate::facts::{Facts, Gap, Kind, Select, both, kinds};
use crate::fix::condition::Held;
use crate::fix::{Act, Object};
use crate::lang::Text;
use crate::objects::kube::{Deployment, Pod};
use crate::operation::CephChange;
use crate::say;
use crate::watch::stage::all;

pub(super) enum Next {
    Done,
    /// With the state that is seen instead.
    Wait(Text),
    Write(Vec<Act>),
    /// Its guard holds, and a person has to act.
    Person,
}

impl Step {
    pub(super) fn next(&self, facts: &Facts<'_>) -> Result<Next, Gap> {
        let next = self.task.next(facts)?;
        let Some(guard) = self.guard.as_ref().filter(|_| matches!(next, Next::Write(_) | Next::Person)) else {
            return Ok(next);
        };
        Ok(match guard.judge(facts)? {
            Held::Yes => next,
            Held::No(seen) => Next::Wait(say!("waiting until {}: {}", guard.text(), seen)),
        })
    }
}

impl Task {
    fn next(&self, facts: &Facts<'_>) -> Result<Next, Gap> {
        let ns = &facts.cluster()?.ns;
        let acts = match self {
            Self::Wait { until } => {
                return Ok(if let Held::No(seen) = until.judge(facts)? { Next::Wait(seen) } else { Next::Done });
            }
            Self::Wipe { osds } if !existing(facts, osds)?.is_empty() => Vec::new(),
            Self::Reboot { .. } | Self::PowerCycle | Self::Wipe { .. } | Self::Commit { .. } => {
                return Ok(Next::Person);
            }
            Self::Drain { nodes } => return drain(facts, nodes),
            Self::Purge { osds } => return purge(facts, osds),
            Self::Deselect { restore: true, osds, .. } if existing(facts, osds)?.len() < osds.len() => Vec::new(),
            Self::Deselect { list, old, new, restore, .. } => return deselect(facts, *list, [old, new], *restore),
            Self::ScaleOsds { osds, stop } => patches(osds.iter().map(|it| scale_osd(facts, it, *stop)))?,
            Self::Noout { osds, set } => {
                let differs = facts
                    .osd_dump()?
                    .osds
                    .iter()
                    .filter(|it| osds.contains(&it.osd) && it.state.iter().any(|it| it == "noout") != *set);
                let of = Vec::from_iter(differs.map(|it| format!("osd.{}", it.osd)));
                Vec::from_iter((!of.is_empty()).then(|| noout(*set, of)))
            }
            Self::ClusterNoout { set } => {
                let is_set = facts.osd_dump()?.flags_set.iter().any(|it| it == "noout");
                Vec::from_iter((is_set != *set).then(|| noout(*set, Vec::new())))
            }
            Self::HoldMons { mons, hold } => patches(mons.iter().map(|mon| {
                patch(facts, kinds::DEPLOYMENT, ns, &format!("rook-ceph-mon-{mon}"), |it| match hold {
                    true => it["metadata"]["labels"][DO_NOT_RECONCILE] = "true".into(),
                    false => drop(it["metadata"]["labels"].as_object_mut().and_then(|it| it.remove(DO_NOT_RECONCILE))),
                })
            }))?,
            Self::Cordon { nodes, cordon } => patches(nodes.iter().map(|node| {
                patch(facts, kinds::NODE, "", node, |it| {
                    if (it["spec"]["unschedulable"] == true) != *cordon {
                        it["spec"]["unschedulable"] = (*cordon).into();
                    }
                })
            }))?,
            Self::Scale { workloads, stop } => patches(workloads.iter().map(|it| scale(facts, it, *stop)))?,
            Self::Weight { osds, empty } => {
                let (osds, tree) = both(existing(facts, osds), facts.osd_tree())?;
                // A weight that someone else has set since is kept.
                let differs = |osd: &&Osd| tree.osds().any(|it| it.id == osd.id && (it.crush_weight == 0.0) != *empty);
                let weight = |osd: &Osd| if *empty { 0.0 } else { osd.crush_weight };
                let changed = osds.into_iter().filter(differs).filter(|it| it.crush_weight > 0.0 || *empty);
                changed
                    .map(|it| ceph(&["osd", "crush", "reweight", &format!("osd.{}", it.id), &weight(it).to_string()]))
                    .collect()
            }
            Self::RemoveCrushHosts { hosts } => {
                let empty = facts
                    .osd_tree()?
                    .nodes
                    .iter()
                    .filter(|it| it.kind == "host" && it.children.is_empty() && hosts.contains(&it.name));
                empty.map(|it| ceph(&["osd", "crush", "rm", &it.name])).collect()
            }
            Self::DeleteNode { name, uid } => {
                let node = facts.whole(kinds::NODE, "", name)?.filter(|it| it["metadata"]["uid"] == **uid);
                Vec::from_iter(node.map(|it| Act::Delete { object: Object::of(kinds::NODE, it), saved: None }))
            }
        };
        Ok(if acts.is_empty() { Next::Done } else { Next::Write(acts) })
    }
}

fn ceph(words: &[&str]) -> Act {
    Act::Ceph { words: words.iter().map(|it| (*it).to_owned()).collect(), inverse: None }
}

fn noout(set: bool, of: Vec<String>) -> Act {
    Act::Ceph { words: CephChange::Flag { set, flag: "noout".into(), of }.words(), inverse: None }
}

/// `None` if the object is gone, or is so already.
fn patch(facts: &Facts<'_>, kind: Kind, ns: &str, name: &str, edit: impl Fn(&mut Value)) -> Result<Option<Act>, Gap> {
    let Some(before) = facts.whole(kind, ns, name)? else { return Ok(None) };
    let mut after = before.clone();
    edit(&mut after);
    Ok((after != *before).then(|| Act::Patch { object: Object::of(kind, before), before: before.clone(), after }))
}

fn patches(each: impl Iterator<Item = Result<Option<Act>, Gap>>) -> Result<Vec<Act>, Gap> {
    Ok(all(each)?.into_iter().flatten().collect())
}

/// A count that someone else has set since is kept.
fn scale(facts: &Facts<'_>, workload: &Workload, stop: bool) -> Result<Option<Act>, Gap> {
    patch(facts, workload.kind(), &workload.namespace, &workload.name, |it| {
        if stop || it["spec"]["replicas"] == 0 {
            it["spec"]["replicas"] = if stop { 0 } else { workload.replicas }.into();
        }
    })
}

/// The Deployment of a purged OSD is deleted instead.
fn scale_osd(facts: &Facts<'_>, osd: &Osd, stop: bool) -> Result<Option<Act>, Gap> {
    let (Some(deployment), left) = both(deployment_of(facts, osd), existing(facts, std::slice::from_ref(osd)))? else {
        return Ok(None);
    };
    match left.is_empty() {
        true => Ok(deletion(deployment)),
        false => {
            scale(facts, &Workload::deployment(&deployment.metadata.namespace, &deployment.metadata.name, 1), stop)
        }
    }
}

fn deletion(deployment: &Deployment) -> Option<Act> {
    let it = &deployment.metadata;
    it.deletion_timestamp
        .is_none()
        .then(|| Act::Delete { object: Object::new(kinds::DEPLOYMENT, &it.namespace, &it.name, &it.uid), saved: None })
}

/// A list that someone else has changed since is not restored.
fn deselect(facts: &Facts<'_>, list: List, [old, new]: [&Value; 2], restore: bool) -> Result<Next, Gap> {
    let (from, to) = if restore { (new, old) } else { (old, new) };
    let cluster = facts.cluster()?;
    let act = patch(facts, kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name, |it| {
        it["spec"]["storage"][list.key()] = to.clone()
    })?;
    Ok(match act {
        None => Next::Done,
        Some(Act::Patch { before, .. }) if restore && before["spec"]["storage"][list.key()] != *from => Next::Done,
        Some(Act::Patch { before, .. }) if before["spec"]["storage"][list.key()] != *from => {
            Next::Wait(say!("someone else has changed spec.storage.{}: set it back, or abort", list.key()))
        }
        Some(act) => Next::Write(vec![act]),
    })
}

/// The pods of a node that `kubectl drain --ignore-daemonsets` would evict.
pub(super) fn evictable<'s>(facts: &Facts<'s>, nodes: &[String]) -> Result<Vec<&'s Pod>, Gap> {
    let lists = all(nodes.iter().map(|node| facts.list::<Pod>(None, Select::field(format!("spec.nodeName={node}")))))?;
    let stays = |pod: &Pod| {
        has_ended(pod) || pod.metadata.controller().is_some_and(|it| ["DaemonSet", "Node"].contains(&&*it.kind))
    };
    Ok(lists.into_iter().flatten().filter(|it| !stays(it)).collect())
}

pub(super) fn unmanaged(pods: &[&Pod]) -> Option<Text> {
    let bare = Vec::from_iter(
        pods.iter().filter(|it| it.metadata.controller().is_none() && it.metadata.deletion_timestamp.is_none()),
    );
    (!bare.is_empty())
        .then(|| say!("no controller would recreate {}: delete or move it first", pod_names(bare.into_iter().copied())))
}

pub(super) fn pod_names<'p>(pods: impl IntoIterator<Item = &'p Pod>) -> Text {
    some_of(pods.into_iter().map(|it| format!("{}/{}", it.metadata.namespace, it.metadata.name)), 3)
}

fn drain(facts: &Facts<'_>, nodes: &[String]) -> Result<Next, Gap> {
    let pods = evictable(facts, nodes)?;
    let running = pods.iter().filter(|it| it.metadata.deletion_timestamp.is_none()).map(|it| &it.metadata);
    let evictions = Vec::from_iter(
        running.map(|it| Act::Evict { object: Object::new(kinds::POD, &it.namespace, &it.name, &it.uid) }),
    );
    Ok(match unmanaged(&pods) {
        Some(why) => Next::Wait(why),
        None if pods.is_empty() => Next::Done,
        None if evictions.is_empty() => Next::Wait(say!("{} is terminating", pod_names(pods))),
        None => Next::Write(evictions),
    })
}

/// Without `--force`, Ceph itself refuses an OSD that is up or still needed.
fn purge(facts: &Facts<'_>, osds: &[Osd]) -> Result<Next, Gap> {
    let (left, deployments) = both(existing(facts, osds), all(osds.iter().map(|it| deployment_of(facts, it))))?;
    let dump = facts.osd_dump()?;
    if let Some(up) = left.iter().find(|osd| dump.osds.iter().any(|it| it.osd == osd.id && it.up == 1)) {
        return Ok(Next::Wait(say!("osd.{} is still up", up.id)));
    }
    let purges = left.iter().map(|it| ceph(&["osd", "purge", &format!("osd.{}", it.id)]));
    let acts = Vec::from_iter(purges.chain(deployments.into_iter().flatten().filter_map(deletion)));
    Ok(if acts.is_empty() { Next::Done } else { Next::Write(acts) })
}
