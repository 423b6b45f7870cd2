//! From scratch to the first PVC.

use std::collections::BTreeSet;

use jiff::SignedDuration;

use super::stage::{
    CLAIM, CLUSTER, CSI, FILESYSTEMS, Kind, MGR, MONITORS, OBJECT_STORES, OPERATOR, OSDS, POOLS, PREPARATION, Stage,
    State, all, told,
};
use super::{Journey, Trip};
use crate::cluster::csi::ceph_classes;
use crate::cluster::csi::csi_plugins::is_plugin;
use crate::cluster::osd::by_osd;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, View, both, kinds, optional};
use crate::lang::listed;
use crate::objects::ceph::Status;
use crate::objects::kube::{Meta, condition};
use crate::objects::rook::{BlockPool, CephCluster, Filesystem, ObjectStore};
use crate::say;
use crate::status::{self, Phase};
use crate::subject::Subject;

/// How long a cluster counts as new: what is missing later is another matter.
const NEW: SignedDuration = SignedDuration::from_hours(1);

/// Before there is a CephCluster.
pub fn before(facts: &Facts<'_>) -> Result<Trip, Gap> {
    let operator = told(&OPERATOR, operator(facts, None))?;
    let said = match facts.installed(kinds::CEPH_CLUSTER)? {
        true => say!("there is none yet"),
        false => say!("its CustomResourceDefinition does not exist yet"),
    };
    // Not having seen any is not the same as there being none.
    let cluster = match facts.ceph_clusters() {
        Err(Gap::NotInstalled(_)) | Ok(_) => Some(Stage::new(&CLUSTER, State::Going, said)),
        Err(gap) => told(&CLUSTER, Err(gap))?,
    };
    let is_on = operator.is_some();
    Ok(Trip { is_on, ..Trip::new(Journey::Deployment, operator.into_iter().chain(cluster).collect()) })
}

pub fn trip(facts: &Facts<'_>) -> Result<Trip, Gap> {
    let object = match facts.ceph_cluster() {
        Err(gap @ Gap::Wanted(_)) => return Err(gap),
        object => object.ok(),
    };
    // What a drain or a lost node takes from a young cluster is not yet to be deployed.
    let is_node_away =
        optional(facts.nodes())?.is_some_and(|all| all.iter().any(|it| it.is_cordoned() || !it.is_ready()));
    let is_new = object.is_some_and(|object| is_new(facts, object) && !(object.was_ready() && is_node_away));
    let Some(object) = object.filter(|_| is_new) else {
        return Ok(Trip::new(Journey::Deployment, Vec::new()));
    };
    let trip = Trip::new(Journey::Deployment, stages(facts, object)?);
    Ok(Trip { is_on: trip.is_on || !object.was_ready(), since: object.metadata.creation_timestamp, ..trip })
}

fn is_new(facts: &Facts<'_>, object: &CephCluster) -> bool {
    let is_young = object.metadata.creation_timestamp.is_some_and(|made| facts.now().duration_since(made) < NEW);
    !object.was_ready() || is_young
}

type Part = (&'static Kind, Result<Option<Stage>, Gap>);

fn stages(facts: &Facts<'_>, object: &CephCluster) -> Result<Vec<Stage>, Gap> {
    let mut parts: Vec<Part> = vec![(&OPERATOR, operator(facts, Some(object)))];
    if object.spec.external.enable {
        parts.push((&CLUSTER, Ok(Some(connection(object)))));
    } else {
        parts.extend([
            (&MONITORS, monitors(facts, object)),
            (&MGR, mgr(facts, object)),
            (&PREPARATION, preparation(facts, object)),
            (&OSDS, osds(facts)),
        ]);
    }
    parts.extend([
        (&POOLS, resources::<BlockPool>(facts, &POOLS, |it| &it.metadata)),
        (&FILESYSTEMS, resources::<Filesystem>(facts, &FILESYSTEMS, |it| &it.metadata)),
        (&OBJECT_STORES, resources::<ObjectStore>(facts, &OBJECT_STORES, |it| &it.metadata)),
        (&CSI, csi(facts)),
        (&CLAIM, claim(facts)),
    ]);
    let stages = all(parts.into_iter().map(|(kind, part)| told(kind, part)))?;
    let mut stages: Vec<Stage> = stages.into_iter().flatten().collect();
    let has_osds = stages.iter().all(|stage| stage.kind != &OSDS || stage.state == State::Done);
    // The operator says since when it has been at the step that it is at.
    let progressing = condition(&object.status.conditions, "Progressing").and_then(|it| it.last_transition_time);
    for stage in stages.iter_mut().filter(|stage| stage.state == State::Going) {
        if !has_osds && [&POOLS, &FILESYSTEMS, &OBJECT_STORES, &CLAIM].contains(&stage.kind) {
            stage.state = State::Waiting;
        }
        stage.since = stage.since.or(progressing);
    }
    Ok(stages)
}

/// The operator, and what it works at.
pub fn operator(facts: &Facts<'_>, object: Option<&CephCluster>) -> Result<Option<Stage>, Gap> {
    let ns = facts.cluster().ok().map(|cluster| cluster.operator_ns.as_str());
    let mut all = facts.operators()?.iter();
    let Some(operator) = all.find(|operator| ns.is_none_or(|ns| operator.metadata.namespace == ns)) else {
        return Ok(object.map(|_| Stage::new(&OPERATOR, State::Going, say!("there is none yet"))));
    };
    let version = operator.image_tag().unwrap_or("Rook");
    let works = object.filter(|object| object.status.phase == "Progressing" && !object.status.message.is_empty());
    if operator.status.ready_replicas > 0 {
        let said = match works {
            Some(object) => say!("{}: {}", version, object.status.message),
            None => say!("{}", version),
        };
        return Ok(Some(Stage::new(&OPERATOR, State::Done, said)));
    }
    let stage = Stage::new(&OPERATOR, State::Going, say!("{} is not running", version));
    if ns.is_none() {
        return Ok(Some(stage));
    }
    let pods = facts.operator_pods()?.iter().filter(|pod| !pod.is_well() && !pod.is_replaced());
    Ok(Some(stage.for_pods(facts, pods)))
}

fn connection(object: &CephCluster) -> Stage {
    let state = if object.status.phase == "Connected" { State::Done } else { State::Going };
    let fails = object.status.state == "Error";
    Stage { fails, ..Stage::new(&CLUSTER, state, say!("{}", object.status.message)) }
}

/// Ceph's status; `None` if it may not or cannot be queried.
pub fn status<'s>(facts: &Facts<'s>) -> Result<Option<&'s Status>, Gap> {
    match facts.ceph_status() {
        Ok(status) => Ok(Some(status)),
        Err(gap @ Gap::Wanted(_)) => Err(gap),
        Err(_) => Ok(None),
    }
}

/// Those that count: what was evicted or goes has another in its place, and a canary only looks for a node.
fn current(rows: &[PodRow]) -> Vec<&PodRow> {
    rows.iter().filter(|row| !row.is_replaced() && !row.name.contains("-canary-")).collect()
}

fn monitors(facts: &Facts<'_>, object: &CephCluster) -> Result<Option<Stage>, Gap> {
    let (pods, mgrs) = both(facts.mon_pods(), facts.mgr_pods())?;
    let wanted = if object.spec.mon.count == 0 { 3 } else { object.spec.mon.count };
    let pods = current(pods);
    let running = pods.iter().filter(|pod| pod.is_well()).count();
    let missing = pods.into_iter().filter(|pod| !pod.is_well());
    // Without a majority Ceph cannot respond, so skip the query.
    if running * 2 <= wanted {
        let stage = Stage::counted(&MONITORS, (running, wanted), say!("{} of {} running", running, wanted));
        return Ok(Some(stage.for_pods(facts, missing)));
    }
    let stage = match status(facts)? {
        Some(status) => {
            let quorum = status.quorum_names.len();
            Stage::counted(&MONITORS, (quorum, wanted), say!("{} of {} in quorum", quorum, wanted))
        }
        // The operator creates the first mgr once there is quorum.
        None if !mgrs.is_empty() => {
            Stage::counted(&MONITORS, (running, wanted), say!("{} of {} running", running, wanted))
        }
        None => Stage::new(&MONITORS, State::Going, say!("{} of {} running; quorum status unknown", running, wanted)),
    };
    Ok(Some(stage.for_pods(facts, missing)))
}

fn mgr(facts: &Facts<'_>, object: &CephCluster) -> Result<Option<Stage>, Gap> {
    let pods = current(facts.mgr_pods()?);
    if pods.is_empty() {
        return Ok(Some(Stage::waiting(&MGR, say!("after the monitors"))));
    }
    let wanted = object.spec.mgr.count.max(1);
    let running = pods.iter().filter(|pod| pod.is_well()).count();
    let stage = Stage::counted(&MGR, (running, wanted), say!("{} of {} running", running, wanted));
    Ok(Some(stage.for_pods(facts, pods.into_iter().filter(|pod| !pod.is_well()))))
}

/// The job name prefix, followed by the node name.
const PREFIX: &str = "rook-ceph-osd-prepare-";

fn preparation(facts: &Facts<'_>, object: &CephCluster) -> Result<Option<Stage>, Gap> {
    let (jobs, pods) = both(facts.prepare_jobs(), facts.prepare_pods())?;
    let storage = &object.spec.storage;
    let asked = if storage.use_all_nodes { 0 } else { storage.nodes.len() } + storage.claims();
    if jobs.is_empty() {
        return Ok(Some(Stage::waiting(&PREPARATION, say!("after the mgr"))));
    }
    let wanted = jobs.len().max(asked);
    let is_done = |completions: &str| completions.split_once('/').is_some_and(|(done, all)| done == all);
    let open = jobs.iter().filter(|job| !is_done(&job.completions)).map(|job| job.name.as_str());
    let open: Vec<&str> = open.collect();
    let done = jobs.len() - open.len();
    let stage = Stage::counted(&PREPARATION, (done, wanted), say!("{} of {} jobs done", done, wanted));
    let pod = |job: &str| pods.iter().rfind(|pod| pod.is_of_daemon_set(job) && !pod.is_done());
    let stage = stage.for_pods(facts, open.iter().filter_map(|job| pod(job)));
    // A job is named after its node, or its PVC.
    let name = |job: &&str| {
        let name = job.strip_prefix(PREFIX).unwrap_or(job);
        pod(job).map_or_else(|| name.to_owned(), |pod| format!("{name} ({})", pod.status))
    };
    Ok(Some(Stage { waits_for: open.iter().map(name).collect(), ..stage }))
}

fn osds(facts: &Facts<'_>) -> Result<Option<Stage>, Gap> {
    let ((pods, jobs), prepared) = both(both(facts.osd_pods(), facts.prepare_jobs()), facts.prepare_pods())?;
    let osds = by_osd(pods);
    if osds.is_empty() {
        let is_prepared = !jobs.is_empty() && prepared.iter().all(PodRow::is_done);
        return Ok(Some(match is_prepared {
            true => Stage::new(&OSDS, State::Going, say!("none yet, and all nodes are prepared")),
            false => Stage::waiting(&OSDS, say!("after OSD preparation")),
        }));
    }
    let nodes: BTreeSet<&str> = osds.values().filter_map(|osd| osd.node()).collect();
    let running = osds.values().filter(|osd| osd.is_well()).count();
    // Ceph counts an OSD as soon as it is prepared, and as up when the others hear it.
    let (up, all) = match status(facts)? {
        Some(status) => {
            let map = &status.osdmap;
            (running.min(map.num_up_osds as usize), osds.len().max(map.num_osds as usize))
        }
        None => (running, osds.len()),
    };
    let prepared: BTreeSet<&str> = prepared.iter().filter(|pod| pod.is_done()).map(|pod| pod.node.as_str()).collect();
    let bare: Vec<&str> = prepared.difference(&nodes).copied().filter(|node| !node.is_empty()).collect();
    let said = match bare.is_empty() {
        true => say!("{} of {} up, on {} nodes", up, all, nodes.len()),
        false => say!("{} of {} up, on {} nodes; no device was used on {}", up, all, nodes.len(), listed(bare)),
    };
    let stage = Stage::counted(&OSDS, (up, all), said);
    Ok(Some(stage.for_pods(facts, current(pods).into_iter().filter(|pod| !pod.is_well()))))
}

/// Rook's resources of one kind. Their status comes from lists that all of them share.
fn resources<T: View>(facts: &Facts<'_>, kind: &'static Kind, meta: fn(&T) -> &Meta) -> Result<Option<Stage>, Gap> {
    let listed = facts.list::<T>(Some(&facts.cluster()?.ns), Select::all())?;
    let mut open =
        all(listed.iter().map(meta).map(|it| Ok((&it.name, status::status(facts, &Subject::of::<T>(it))?))))?;
    open.retain(|(_, it)| it.phase != Phase::Current);
    let ready = listed.len() - open.len();
    let stage = Stage::counted(kind, (ready, listed.len()), say!("{} of {} ready", ready, listed.len()));
    let waits_for = open.iter().map(|(name, it)| format!("{name} ({})", it.state.english())).collect();
    // A stage has its own deadline, which starts only after the stages before it.
    let fails = open.iter().any(|(_, it)| (it.phase == Phase::Failed && it.error.is_some()) || it.has_failure_phase);
    Ok((!listed.is_empty()).then_some(Stage { waits_for, fails, ..stage }))
}

fn csi(facts: &Facts<'_>) -> Result<Option<Stage>, Gap> {
    let (pods, classes) = both(facts.csi_pods(), ceph_classes(facts))?;
    let pods: Vec<&PodRow> = current(pods).into_iter().filter(|pod| is_plugin(&pod.name)).collect();
    if pods.is_empty() {
        // A cluster for objects alone needs none.
        let is_extra = classes.is_empty();
        return Ok(Some(Stage { is_extra, ..Stage::new(&CSI, State::Going, say!("no drivers yet")) }));
    }
    let running = pods.iter().filter(|pod| pod.is_well()).count();
    let stage = Stage::counted(&CSI, (running, pods.len()), say!("{} of {} pods running", running, pods.len()));
    Ok(Some(stage.for_pods(facts, pods.into_iter().filter(|pod| !pod.is_well()))))
}

/// The first volume that someone gets. Nobody has to want one.
fn claim(facts: &Facts<'_>) -> Result<Option<Stage>, Gap> {
    let (classes, pvcs) = both(ceph_classes(facts), facts.claims())?;
    if classes.is_empty() {
        return Ok(None);
    }
    let ours: Vec<_> = pvcs.iter().filter(|claim| classes.contains_key(claim.storage_class.as_str())).collect();
    if let Some(bound) = ours.iter().find(|claim| claim.status == "Bound") {
        return Ok(Some(Stage::new(&CLAIM, State::Done, say!("{} is bound", bound.name))));
    }
    let at_once =
        |class: &str| classes.get(class).is_some_and(|class| class.volume_binding_mode != "WaitForFirstConsumer");
    let Some(open) = ours.iter().find(|claim| at_once(&claim.storage_class)) else {
        return Ok(Some(Stage { is_extra: true, ..Stage::waiting(&CLAIM, say!("no volume has been requested yet")) }));
    };
    Ok(Some(Stage::new(&CLAIM, State::Going, say!("{} is {}", open.name, open.status))))
}
