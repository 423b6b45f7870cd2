//! Decides the preconditions of actions.

use std::collections::BTreeSet;

use super::capacity::{has_no_data, is_above_osd_use, is_above_pool_use, keeps_backfill};
use super::fencing::has_rebooted;
use super::mounts::{self, Mounts};
use super::reconcile::{mons_are_known, operator_can_start};
use crate::action::{Kind, Object, Precondition, Scope};
use crate::checks::opr::operator_rights_or_crds_stale::missing_crds;
use crate::checks::ovn;
use crate::cluster::ceph::health::failing_disks;
use crate::cluster::csi::csi_plugins::{Plugin, is_ceph_driver, plugins};
use crate::cluster::kube::namespaces::system_namespaces;
use crate::cluster::osd::osd_ids;
use crate::cluster::rook::operator::{chart_version, clusters, operator};
use crate::cure::kubelet_directory::socket;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::movement;
use crate::objects::kube::{Claim, CsiNode, DaemonSet, Deployment, Namespace, Pod};
use crate::objects::object_bucket::BucketClaim;
use crate::objects::rook::Nfs;
use crate::products::ceph_csi::MANAGER;
use crate::products::gitops::{Owner, Tool};
use crate::products::version::parse_version;

/// `None` if what was read does not decide it.
pub fn holds(facts: &Facts<'_>, precondition: &Precondition) -> Result<Option<bool>, Gap> {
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
        Precondition::OperatorHasCrds => Ok(Some(missing_crds::find(facts)?.is_none_or(|it| !it.is_operator_running))),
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
            Ok((operator(facts)?.and_then(|it| it.image_tag()) == Some(version)).then_some(true))
        }
        Precondition::IsPlainInstall(version) => {
            let Some(operator) = operator(facts)? else { return Ok(None) };
            let is_own = Owner::of(&operator.metadata).is_none_or(|it| it.tool == Tool::Helm);
            let is_newer = chart_version(operator) > parse_version(version);
            let is_changed =
                || Ok::<_, Gap>(Owner::of(&operator.metadata).is_none() && may_have_changed_manifests(facts)?);
            let (clusters, is_changed) = both(clusters(facts), is_changed())?;
            Ok((is_own && !is_newer && !is_changed && clusters.len() <= 1).then_some(true))
        }
        Precondition::PgsAreWhole => {
            let states = &facts.ceph_status()?.pgmap.pgs_by_state;
            let is_whole = !states.is_empty() && !states.iter().any(|it| it.has_any(&["undersized"]));
            Ok((is_whole || facts.pools()?.iter().all(|it| it.min_size >= 2)).then_some(true))
        }
        Precondition::IsUnbound(obc) if obc.kind == Kind::ObjectBucketClaim => {
            Ok(facts.object::<BucketClaim>(&obc.ns, &obc.name)?.filter(|it| !it.status.phase.is_empty()).map(|_| false))
        }
        Precondition::IsUnbound(pvc) => {
            Ok(facts.object::<Claim>(&pvc.ns, &pvc.name)?.filter(|it| !it.spec.volume_name.is_empty()).map(|_| false))
        }
        Precondition::KeepsNodePlugins => keeps_node_plugins(facts),
        Precondition::CsiOperatorCanStart => {
            let manager = facts.object::<Deployment>(&facts.cluster()?.operator_ns, MANAGER)?;
            let runs = manager.is_some_and(|it| it.status.ready_replicas > 0);
            Ok((runs || mounts_survive(facts, &Scope::AllNodes)? == Some(true)).then_some(true))
        }
        Precondition::HasNoNfs => {
            let has_none = !facts.installed(kinds::NFS)? || facts.list::<Nfs>(None, Select::all())?.is_empty();
            Ok(has_none.then_some(true))
        }
        Precondition::KeepsVolumes(pod) => keeps_volumes(facts, pod),
        Precondition::IsNotInMaintenance(name) => is_not_in_maintenance(facts, name),
        Precondition::OvnHasLeaders => {
            let central = crate::cluster::ovn::central(facts, crate::cluster::ovn::namespace(facts)?)?;
            Ok((!central.is_empty()).then(|| ovn::ovn_central_down::faults(central).is_empty()))
        }
        Precondition::NoDriverIsRegistered => {
            let nodes = facts.each(facts.nodes()?, |facts, node| facts.object::<CsiNode>("", &node.name))?;
            let mut drivers = nodes.seen.iter().filter_map(|(_, it)| *it).flat_map(|it| &it.spec.drivers);
            // A node keeps listing a driver whose pod was replaced.
            Ok((nodes.blind.is_empty() && !drivers.any(|it| is_ceph_driver(&it.name))).then_some(true))
        }
        Precondition::IsKubeletDirectory(directory) => is_kubelet_directory(facts, directory),
        Precondition::UsesPublicImages => {
            let plugins = plugins(facts)?;
            let mut containers = plugins.iter().flat_map(|it| &it.template.spec.containers);
            Ok(containers.any(|it| it.image.starts_with("registry.k8s.io/")).then_some(true))
        }
        Precondition::IsOnlyOperator => Ok(Some(facts.operators()?.len() <= 1)),
        Precondition::NoGatewayServes(store) => {
            let deployment = format!("rook-ceph-rgw-{}-a", store.name);
            let gateways = facts.object::<Deployment>(&store.ns, &deployment)?;
            Ok(gateways.is_none_or(|it| it.status.ready_replicas == 0).then_some(true))
        }
        Precondition::IsUnusedOsdId(osd) => osd_ids::is_unused(facts, *osd),
        Precondition::IsFreeOsdId(osd) => osd_ids::is_free(facts, *osd),
        Precondition::HasRebooted(host) => has_rebooted(facts, host),
        Precondition::IsAboveOsdUse(ratio) => is_above_osd_use(facts, ratio),
        Precondition::KeepsBackfill(ratio) => keeps_backfill(facts, ratio),
        Precondition::IsAbovePoolUse { pool, field, quota } => is_above_pool_use(facts, pool, field, quota),
        Precondition::HasNoData(owner) => has_no_data(facts, owner),
        Precondition::DataFits(movements) => Ok(movement::forecast(facts, movements)?.fits()),
        Precondition::HasNoDiskErrors(osd) => {
            let failing = failing_disks(facts.ceph_health()?);
            Ok(osd.parse().ok().map(|id| !failing.contains(&id)))
        }
        _ => Ok(None),
    }
}

/// An apply removes the fields that an earlier apply has set, such as those that let pods be admitted or pull their image.
fn may_have_changed_manifests(facts: &Facts<'_>) -> Result<bool, Gap> {
    const ENFORCE: &str = "pod-security.kubernetes.io/enforce";
    let cluster = facts.cluster()?;
    let account = optional(facts.whole(kinds::SERVICE_ACCOUNT, &cluster.operator_ns, "rook-ceph-system"));
    let (namespace, account) = both(optional(facts.object::<Namespace>("", &cluster.ns)), account)?;
    let is_applied = |it: &Namespace| {
        let writer = it.metadata.written_by(&["f:metadata", "f:labels", &format!("f:{ENFORCE}")]);
        it.metadata.labels.contains_key(ENFORCE) && writer.is_none_or(|it| it.manager != "kubectl-label")
    };
    Ok(namespace.is_none_or(|it| it.is_some_and(is_applied))
        || account.is_none_or(|it| it.is_some_and(|it| it["imagePullSecrets"].is_array())))
}

/// Without the ceph-csi-operator, Rook overwrites a node plugin's template when it starts.
fn keeps_node_plugins(facts: &Facts<'_>) -> Result<Option<bool>, Gap> {
    let is_edited = |it: &Plugin<'_>| {
        it.is_node_plugin()
            && !it.is_of_csi_operator()
            && it
                .metadata
                .managed_fields
                .iter()
                .any(|it| it.manager.starts_with("kubectl") && it.manager != "kubectl-label")
    };
    let is_any_edited = plugins(facts)?.iter().any(is_edited);
    Ok((!is_any_edited || mounts_survive(facts, &Scope::AllNodes)? == Some(true)).then_some(true))
}

/// Rook's plugin gives a daemon a `-maintenance` Deployment. A quorum is restored while the operator is stopped.
fn is_not_in_maintenance(facts: &Facts<'_>, name: &str) -> Result<Option<bool>, Gap> {
    let rows = facts.daemon_deployments()?;
    let replaced = Vec::from_iter(rows.iter().filter_map(|row| row.name.strip_suffix("-maintenance")));
    let is_mon = |name: &str| name.starts_with("rook-ceph-mon-");
    Ok(match name {
        _ if replaced.contains(&name) => Some(false),
        _ if name.starts_with("rook-ceph-osd-") => Some(true),
        _ if replaced.iter().any(|it| is_mon(it)) => None,
        _ if is_mon(name) && operator(facts)?.is_some_and(|it| it.spec.replicas == Some(0)) => None,
        _ => Some(true),
    })
}

/// A pod keeps its PVCs whatever its phase. Those of one that has finished were meant to go, if they are ephemeral.
fn keeps_volumes(facts: &Facts<'_>, pod: &Object) -> Result<Option<bool>, Gap> {
    if pod.name.contains('<') || pod.ns.contains('<') {
        return Ok(None);
    }
    let Some(pod) = facts.object::<Pod>(&pod.ns, &pod.name)? else { return Ok(Some(true)) };
    let has_finished = ["Succeeded", "Failed"].contains(&pod.status.phase.as_str());
    let volumes = &pod.spec.volumes;
    let names = volumes.iter().map(|it| &it.persistent_volume_claim.claim_name).filter(|it| !it.is_empty());
    let pvcs = facts.each(names, |facts, name| facts.object::<Claim>(&pod.metadata.namespace, name))?;
    let is_deleted = pvcs.seen.iter().any(|(_, pvc)| pvc.is_some_and(|it| it.metadata.deletion_timestamp.is_some()));
    let has_ephemeral = !has_finished && volumes.iter().any(|it| it.ephemeral.is_some());
    // A person may want that PVC to go.
    Ok((pvcs.blind.is_empty() && !is_deleted && !has_ephemeral).then_some(true))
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
    if !keeps_quorum(facts, has_mon)? {
        return Ok(Some(false));
    }
    let may_share_host = || {
        let (pools, rules) = both(facts.pools(), facts.crush_rules())?;
        let mut used = rules.iter().filter(|rule| pools.iter().any(|it| it.crush_rule == rule.rule_id));
        Ok::<_, Gap>(
            used.any(|rule| rule.steps.iter().find(|it| it.op.starts_with("choose")).is_none_or(|it| it.kind == "osd")),
        )
    };
    osds_can_stop(facts, &osds, if osds.len() > 1 && may_share_host()? { osds.len() } else { 1 })
}

/// The node plugins whose pods are restarted.
fn restarted<'s>(facts: &Facts<'s>, scope: &Scope) -> Result<Vec<Plugin<'s>>, Gap> {
    let is_restarted = |plugin: &Plugin<'_>| match scope {
        Scope::Pod(pod) => pod.name.starts_with(&plugin.metadata.name),
        Scope::Driver(driver) => plugin.driver() == driver,
        _ => true,
    };
    Ok(plugins(facts)?.into_iter().filter(|it| it.is_node_plugin() && is_restarted(it)).collect())
}

/// The pods that keep a node plugin from being restarted, as far as they were read.
pub(super) fn pods_in_the_way<'s>(facts: &Facts<'s>, scope: &'s Scope) -> Result<BTreeSet<String>, Gap> {
    let (node, plugins) = both(node(facts, scope), restarted(facts, scope))?;
    Ok(plugins.iter().flat_map(|it| mounts::dependent_pods(facts, node, it.driver()).unwrap_or_default()).collect())
}

/// Whether each kubelet that has registered a driver of Ceph has registered one in this directory.
fn is_kubelet_directory(facts: &Facts<'_>, directory: &str) -> Result<Option<bool>, Gap> {
    let nodes = facts.each(facts.nodes()?, |facts, node| facts.object::<CsiNode>("", &node.name));
    let (nodes, daemon_sets) = both(nodes, facts.daemon_sets())?;
    let mut of_ceph = nodes
        .seen
        .iter()
        .filter_map(|(_, it)| *it)
        .filter(|it| it.spec.drivers.iter().any(|it| is_ceph_driver(&it.name)));
    let agree = of_ceph.all(|node| {
        let is_registered = |it: &DaemonSet| {
            let socket = socket(&it.spec.template.spec).unwrap_or_default();
            node.spec.drivers.iter().any(|driver| socket.starts_with(&format!("{directory}/plugins/{}/", driver.name)))
        };
        daemon_sets.iter().any(is_registered)
    });
    Ok((nodes.blind.is_empty() && agree).then_some(true))
}

fn mounts_survive<'s>(facts: &Facts<'s>, scope: &'s Scope) -> Result<Option<bool>, Gap> {
    let (node, plugins) = both(node(facts, scope), restarted(facts, scope))?;
    if plugins.is_empty() && *scope != Scope::AllNodes {
        return Ok(None);
    }
    let (pods, nodes) = both(facts.csi_pods(), facts.nodes())?;
    let is_off_host =
        |row: &PodRow| nodes.iter().any(|it| it.name == row.node && !row.ip.is_empty() && it.address != row.ip);
    let mut survive = Some(true);
    // Without a pod, there is nothing to restart.
    for plugin in plugins.iter().filter(|it| it.wanted > 0 || pods.iter().any(|row| it.owns(row))) {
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
            Mounts::Hang(_) if node.is_some() || matches!(scope, Scope::AllNodes | Scope::Driver(_)) => {
                return Ok(Some(false));
            }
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
