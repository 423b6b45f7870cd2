//! Decides the preconditions of actions.

use super::mounts::{self, Mounts};
use super::reconcile::{mons_are_known, operator_can_start};
use crate::action::{Object, Precondition, Scope};
use crate::checks::common::csi_plugins::{Plugin, plugins};
use crate::checks::common::namespaces::system_namespaces;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};

/// `None` if what was read does not decide it.
pub(super) fn holds(facts: &Facts<'_>, precondition: &Precondition) -> Result<Option<bool>, Gap> {
    match precondition {
        Precondition::OsdsCanStop(ids) => match ids.iter().map(|id| id.parse()).collect::<Result<Vec<i64>, _>>() {
            Ok(ids) => osds_can_stop(facts, &ids, ids.len()),
            Err(_) => Ok(None),
        },
        Precondition::MonCanStop(id) => mon_can_stop(facts, id),
        Precondition::NetworkCanStop(scope) => network_can_stop(facts, scope),
        Precondition::MountsSurvive(scope) => mounts_survive(facts, scope),
        Precondition::IsRecreated(pod) => is_recreated(facts, pod),
        Precondition::IsReplaceable(pod) => {
            let is_of_system = system_namespaces(facts)?.contains(pod.ns.as_str());
            Ok(is_recreated(facts, pod)?.filter(|is_recreated| !is_recreated || !is_of_system))
        }
        Precondition::OperatorCanStart => operator_can_start(facts),
        Precondition::MonsAreKnown => mons_are_known(facts),
        Precondition::HasReplicas { pool, min_size } => {
            let states = &facts.ceph_status()?.pgmap.pgs_by_state;
            let pool = facts.pools()?.iter().find(|it| it.pool_name == *pool);
            let Some((pool, wanted)) = pool.zip(min_size.parse().ok()) else { return Ok(None) };
            let is_whole =
                !states.is_empty() && !states.iter().any(|it| it.is_inactive() || it.has_any(&["undersized"]));
            Ok((pool.min_size >= wanted || pool.size < wanted || is_whole).then_some(pool.size >= wanted))
        }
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
    !pods.iter().any(|row| row.is_of_deployment(deployment) && may_serve(row))
}

/// The status may be that of a sidecar.
fn may_serve(row: &PodRow) -> bool {
    row.ready.0 > 0 || ["Running", "Terminating", "Unknown", "NodeLost"].contains(&&*row.status)
}

/// Together these OSDs have at most `replicas` replicas of a PG.
fn osds_can_stop(facts: &Facts<'_>, ids: &[i64], replicas: usize) -> Result<Option<bool>, Gap> {
    let pods = facts.osd_pods()?;
    if !pods.is_empty() && ids.iter().all(|id| is_stopped(pods, &format!("rook-ceph-osd-{id}"))) {
        return Ok(Some(true));
    }
    let status = facts.ceph_status()?;
    let (dump, pools) = both(facts.osd_dump(), facts.pools())?;
    let up = Vec::from_iter(ids.iter().copied().filter(|id| dump.osds.iter().any(|it| it.osd == *id && it.up == 1)));
    let states = &status.pgmap.pgs_by_state;
    let is_clean = !states.is_empty() && states.iter().all(|it| it.is_clean());
    if up.is_empty() || (is_clean && pools.iter().all(|it| it.size >= it.min_size + replicas.min(up.len()))) {
        return Ok(Some(true));
    }
    let node =
        |id: i64| pods.iter().find(|row| row.is_of_deployment(&format!("rook-ceph-osd-{id}"))).map(|row| &row.node);
    let mut down = dump.osds.iter().filter(|it| it.up == 0).filter_map(|it| node(it.osd)).filter(|it| !it.is_empty());
    let is_down_elsewhere = down.any(|down| up.iter().any(|id| node(*id).is_some_and(|it| it != down)));
    Ok((is_down_elsewhere && states.iter().any(|it| it.has_any(&["undersized"]))).then_some(false))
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
    Ok(2 * status.quorum_names.iter().filter(|mon| !stops(mon)).count() > status.monmap.num_mons)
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
    let (mons, osds) = both(facts.mon_pods(), facts.osd_pods())?;
    let is_here = |row: &&PodRow| row.node == node && may_serve(row);
    if !mons.iter().chain(osds).filter(is_here).any(|row| row.ready.0 > 0) {
        return Ok(Some(true));
    }
    let has_mon =
        |id: &str| mons.iter().filter(is_here).any(|row| row.is_of_deployment(&format!("rook-ceph-mon-{id}")));
    let osds =
        Vec::from_iter(osds.iter().filter(is_here).filter_map(|row| row.daemon_id("rook-ceph-osd-")?.parse().ok()));
    if keeps_quorum(facts, has_mon)? { osds_can_stop(facts, &osds, 1) } else { Ok(Some(false)) }
}

fn mounts_survive<'s>(facts: &Facts<'s>, scope: &'s Scope) -> Result<Option<bool>, Gap> {
    let (node, plugins) = both(node(facts, scope), plugins(facts))?;
    let is_restarted = |plugin: &&Plugin<'_>| match scope {
        Scope::Pod(pod) => pod.name.starts_with(&plugin.metadata.name),
        _ => true,
    };
    let plugins = Vec::from_iter(plugins.iter().filter(|it| it.is_node_plugin()).filter(is_restarted));
    if plugins.is_empty() && *scope != Scope::AllNodes {
        return Ok(None);
    }
    let (pods, nodes) = both(facts.csi_pods(), facts.nodes())?;
    let is_off_host =
        |row: &PodRow| nodes.iter().any(|it| it.name == row.node && !row.ip.is_empty() && it.address != row.ip);
    let mut survive = Some(true);
    for plugin in plugins {
        let mut running =
            pods.iter().filter(|row| plugin.owns(row) && may_serve(row) && node.is_none_or(|it| row.node == it));
        let spec = match scope {
            Scope::Pod(pod) if node.is_some() => &facts.pod(&pod.ns, &pod.name)?.spec,
            // Its pods are older than its template.
            _ if plugin.template.spec.host_network && running.any(is_off_host) => return Ok(None),
            _ => &plugin.template.spec,
        };
        match mounts::of(facts, spec, node, plugin.driver())? {
            // Those of another node than the one that is meant say nothing.
            Mounts::Hang(_) if node.is_some() || *scope == Scope::AllNodes => return Ok(Some(false)),
            Mounts::Hang(_) | Mounts::MayHang(_) => survive = None,
            Mounts::Survive => {}
        }
    }
    Ok(survive)
}

fn is_recreated(facts: &Facts<'_>, pod: &Object) -> Result<Option<bool>, Gap> {
    if pod.name.contains('<') || pod.ns.contains('<') {
        return Ok(None);
    }
    let pod = facts.pod(&pod.ns, &pod.name)?;
    Ok(match pod.metadata.controller() {
        _ if ["Succeeded", "Failed"].contains(&pod.status.phase.as_str()) => Some(true),
        Some(owner) => ["ReplicaSet", "DaemonSet", "StatefulSet"].contains(&owner.kind.as_str()).then_some(true),
        None => Some(false),
    })
}
