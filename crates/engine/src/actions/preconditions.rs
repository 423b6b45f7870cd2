//! Decides the preconditions of actions.

use super::mounts::{self, Mounts};
use crate::action::{Object, Precondition, Scope};
use crate::checks::common::csi_plugins::{Plugin, plugins};
use crate::checks::common::namespaces::system_namespaces;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
use crate::objects::kube::Pod;

/// `None` if what was read does not decide it.
pub(super) fn holds(facts: &Facts<'_>, precondition: &Precondition) -> Result<Option<bool>, Gap> {
    match precondition {
        Precondition::OsdsCanStop(ids) => osds_can_stop(facts, ids),
        Precondition::MonCanStop(id) => mon_can_stop(facts, id),
        Precondition::NetworkCanStop(scope) => network_can_stop(facts, scope),
        Precondition::MountsSurvive(scope) => mounts_survive(facts, scope),
        Precondition::IsReplaceable(pod) => is_replaceable(facts, pod),
        Precondition::IsReplicatedPool(name) => {
            // Without a quorum any further query would wait for its timeout.
            facts.ceph_status()?;
            Ok(facts.pools()?.iter().find(|it| it.pool_name == *name).map(|it| it.erasure_code_profile.is_empty()))
        }
        Precondition::IsUndamaged(name) => {
            facts.ceph_status()?;
            let mut maps = facts.fs_dump()?.filesystems.iter().map(|it| &it.mdsmap);
            Ok(maps.find(|it| it.fs_name == *name).map(|it| it.damaged.is_empty()))
        }
        Precondition::IsVersionAllowed(version) => {
            let ns = &facts.cluster()?.operator_ns;
            let operator = facts.operators()?.iter().find(|it| it.metadata.namespace == *ns);
            Ok((operator.and_then(|it| it.image_tag()) == Some(version)).then_some(true))
        }
        _ => Ok(None),
    }
}

/// Whether no pod of a daemon runs. One that runs and is not Ready may still serve.
fn is_stopped(pods: &[PodRow], deployment: &str) -> bool {
    !pods.iter().any(|row| row.is_of_deployment(deployment) && ["Running", "Terminating"].contains(&&*row.status))
}

fn osds_can_stop(facts: &Facts<'_>, ids: &[String]) -> Result<Option<bool>, Gap> {
    let Ok(ids) = ids.iter().map(|id| id.parse()).collect::<Result<Vec<i64>, _>>() else { return Ok(None) };
    let pods = facts.osd_pods()?;
    if !pods.is_empty() && ids.iter().all(|id| is_stopped(pods, &format!("rook-ceph-osd-{id}"))) {
        return Ok(Some(true));
    }
    let status = facts.ceph_status()?;
    let (dump, pools) = both(facts.osd_dump(), facts.pools())?;
    let up = Vec::from_iter(ids.into_iter().filter(|id| dump.osds.iter().any(|it| it.osd == *id && it.up == 1)));
    let states = &status.pgmap.pgs_by_state;
    let is_clean = !states.is_empty() && states.iter().all(|it| it.is_clean());
    if up.is_empty() || (is_clean && pools.iter().all(|it| it.size as usize >= it.min_size as usize + up.len())) {
        return Ok(Some(true));
    }
    // Ceph also refuses for the inactive PGs of an OSD that hangs, which its restart cures.
    let can_stop = facts.ok_to_stop(&up)?.ok_to_stop;
    Ok((can_stop || !states.iter().any(|it| it.is_inactive())).then_some(can_stop))
}

fn mon_can_stop(facts: &Facts<'_>, id: &str) -> Result<Option<bool>, Gap> {
    let pods = facts.mon_pods()?;
    if !pods.is_empty()
        && id.bytes().all(|it| it.is_ascii_lowercase())
        && is_stopped(pods, &format!("rook-ceph-mon-{id}"))
    {
        return Ok(Some(true));
    }
    let is_known = pods.iter().any(|row| row.is_of_deployment(&format!("rook-ceph-mon-{id}")));
    Ok(Some(keeps_quorum(facts, |mon| mon == id)?).filter(|_| is_known))
}

fn keeps_quorum(facts: &Facts<'_>, stops: impl Fn(&str) -> bool) -> Result<bool, Gap> {
    let status = facts.ceph_status()?;
    Ok(2 * status.quorum_names.iter().filter(|mon| !stops(mon)).count() > status.monmap.num_mons as usize)
}

fn node<'s>(facts: &Facts<'s>, scope: &'s Scope) -> Result<Option<&'s str>, Gap> {
    Ok(match scope {
        Scope::Pod(pod) if !pod.name.contains('<') => Some(&facts.pod(&pod.ns, &pod.name)?.spec.node_name),
        Scope::Node(node) if facts.nodes()?.iter().any(|row| row.name == *node) => Some(node),
        _ => None,
    })
}

fn network_can_stop<'s>(facts: &Facts<'s>, scope: &'s Scope) -> Result<Option<bool>, Gap> {
    let Some(node) = node(facts, scope)? else { return Ok(None) };
    let mons = Vec::from_iter(facts.mon_pods()?.iter().filter(|row| row.node == node && row.is_well()));
    let is_here = |id: &str| mons.iter().any(|row| row.is_of_deployment(&format!("rook-ceph-mon-{id}")));
    Ok(Some(mons.is_empty() || keeps_quorum(facts, is_here)?))
}

fn mounts_survive<'s>(facts: &Facts<'s>, scope: &'s Scope) -> Result<Option<bool>, Gap> {
    let (node, plugins) = both(node(facts, scope), plugins(facts))?;
    let is_restarted = |plugin: &&Plugin<'_>| match scope {
        Scope::Pod(pod) => pod.name.starts_with(&plugin.metadata.name),
        _ => true,
    };
    let plugins = Vec::from_iter(plugins.iter().filter(|it| it.is_node_plugin()).filter(is_restarted));
    if plugins.is_empty() && matches!(scope, Scope::Pod(_)) {
        return Ok(None);
    }
    let mut survive = Some(true);
    for plugin in plugins {
        match mounts::of(facts, &plugin.template.spec, node, plugin.driver())? {
            // Those of another node than the one that is meant say nothing.
            Mounts::Hang(_) if node.is_some() || *scope == Scope::AllNodes => return Ok(Some(false)),
            Mounts::Hang(_) | Mounts::MayHang(_) => survive = None,
            Mounts::Survive => {}
        }
    }
    Ok(survive)
}

fn is_replaceable(facts: &Facts<'_>, pod: &Object) -> Result<Option<bool>, Gap> {
    if pod.name.contains('<') || pod.ns.contains('<') {
        return Ok(None);
    }
    let pod: &Pod = facts.pod(&pod.ns, &pod.name)?;
    let owner = pod.metadata.controller().map(|it| it.kind.as_str());
    Ok(match owner {
        _ if ["Succeeded", "Failed"].contains(&pod.status.phase.as_str()) => Some(true),
        None => Some(false),
        Some("ReplicaSet" | "DaemonSet" | "StatefulSet") => {
            (!system_namespaces(facts)?.contains(pod.metadata.namespace.as_str())).then_some(true)
        }
        Some(_) => None,
    })
}
