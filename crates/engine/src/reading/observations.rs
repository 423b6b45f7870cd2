//! Messages about an object: from its status, events, its own log, and the log of the component it is waiting for.

use jiff::SignedDuration;

use super::candidate::Hop;
use super::{mounted, related, scheduler};
use crate::activity::{OperatorLog, last_edit_or_success, of_event, still_retried};
use crate::check::{Activity, Check, Evidence, Finding, ObjectRef};
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::csi::events::is_of;
use crate::cluster::kube::pods::{scheduler_evidence, unschedulable};
use crate::cluster::kube::refusal::refusal;
use crate::cluster::names::has_name;
use crate::cluster::osd::prepare_error;
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, LogLine, Select, Settled, both};
use crate::log_lines::{is_fault, is_routine};
use crate::objects::kube::{Claim, ContainerStatus, DaemonSet, Deployment, Event, Pod, condition};
use crate::products::ceph_csi::MANAGER;
use crate::reads::Reads;
use crate::time;

/// A message, and where it was found.
pub(super) struct Observation {
    pub evidence: Evidence,
    pub hop: Hop,
    /// The container whose status it is.
    pub container: Option<String>,
    /// The message as it applies to the object, if that is not the quotation.
    pub applied: Option<String>,
    /// Whether its program went on after it, and failed at something else.
    pub is_aside: bool,
    /// Whether its program exited after it.
    pub is_last: bool,
    /// The object mounted where its program cannot find a file.
    pub misses: Option<ObjectRef>,
    /// How long its program has hung, if this is its last line.
    pub silent_for: Option<SignedDuration>,
}

/// Objects of one kind in a finding that are looked at: the others have the same fault.
const OBJECTS: usize = 2;
/// Objects of one finding that are looked at in all.
const AT_MOST: usize = 5;
/// Pods of one workload that are looked at.
pub(super) const PODS: usize = 3;

/// A container that restarts so often, and did so within this time, says why also while it is Ready.
const OFTEN: u32 = 5;
const RESTLESS: SignedDuration = SignedDuration::from_hours(2);

/// By this name in `in`, a fact counts only for the last line of a container that hangs.
const HANGS: &str = "hangs";

impl Observation {
    pub fn of(evidence: &Evidence) -> Self {
        Self {
            evidence: evidence.clone(),
            hop: Hop::Own,
            container: None,
            applied: None,
            is_aside: false,
            is_last: false,
            misses: None,
            silent_for: None,
        }
    }

    pub fn at(self, hop: Hop) -> Self {
        Self { hop, ..self }
    }

    /// The text that facts are matched against.
    pub fn text(&self) -> &str {
        self.applied.as_deref().unwrap_or(&self.evidence.excerpt)
    }

    /// The names of its source.
    pub fn names(&self) -> Vec<&str> {
        let mut names = self.evidence.source().names();
        names.extend(self.container.as_deref().into_iter().chain(self.silent_for.map(|_| HANGS)));
        names
    }

    pub fn is_of_log(&self) -> bool {
        self.evidence.source().is_log()
    }

    /// The pod that it is from, if that has been read.
    pub fn pod<'s>(&self, facts: &Facts<'s>) -> Option<&'s Pod> {
        let name = self.evidence.source().pod()?;
        facts.at_hand::<Pod>().into_iter().find(|pod| pod.metadata.name == name)
    }
}

/// All current messages about a finding's objects.
pub(super) fn about(facts: &Facts<'_>, check: &Check, finding: &Finding) -> Result<Vec<Observation>, Gap> {
    let objects = &finding.objects;
    let is_new = |at: usize| objects[..at].iter().filter(|other| other.kind == objects[at].kind).count() < OBJECTS;
    let looked_at = (0..objects.len()).filter(|at| is_new(*at)).take(AT_MOST).map(|at| {
        let mut said = about_object(facts, &objects[at])?;
        if objects[at].kind == "CephCluster" {
            said.retain(|observation| related::concerns_cluster(check, finding, observation.text()));
        }
        said.into_iter().map(|observation| scheduler::applied(facts, observation)).collect()
    });
    // A volume's operations on a node are handled by the plugin there.
    let node = finding.at.iter().find_map(|place| place.as_node());
    let drivers = objects.iter().filter(|object| object.kind == "CSIDriver").take(1);
    let on_node = drivers.filter_map(|driver| Some(of_node_plugin(facts, &driver.name, node?)));
    gather(looked_at.chain(on_node))
}

pub(super) fn about_object(facts: &Facts<'_>, object: &ObjectRef) -> Result<Vec<Observation>, Gap> {
    let (ns, name) = (object.namespace.as_str(), object.name.as_str());
    let said = match object.kind.as_str() {
        "Pod" => of_pod(facts, ns, name),
        "Deployment" => match facts.object::<Deployment>(ns, name)? {
            Some(deployment) => {
                let failure =
                    condition(&deployment.status.conditions, "ReplicaFailure").filter(|it| it.status == "True");
                let failure =
                    failure.map(|it| Evidence::field(object, "status.conditions[ReplicaFailure]", &it.message));
                let pods = of_pods(facts, ns, &labels(&deployment.spec.selector.match_labels));
                gather([pods, Ok(failure.iter().map(Observation::of).collect())])
            }
            None => Ok(Vec::new()),
        },
        "DaemonSet" => match facts.object::<DaemonSet>(ns, name)? {
            Some(daemon_set) => of_pods(facts, ns, &daemon_set.pod_labels()),
            None => Ok(Vec::new()),
        },
        "CSIDriver" => of_controller(facts, name),
        "Job" => of_pods(facts, ns, &format!("job-name={name}")),
        _ => Ok(Vec::new()),
    };
    let of_csi_operator = if object.kind == "CSIDriver" { of_csi_operator(facts) } else { Ok(Vec::new()) };
    // A pod's own exit message is closer to the cause than its operator waiting for it.
    let speaks = object.kind == "Deployment" && said.as_ref().is_ok_and(|said| !said.is_empty());
    let of_operator = if speaks { Ok(Vec::new()) } else { of_operator(facts, object) };
    gather([said, events_of(facts, object), of_operator, of_csi_operator])
}

/// Everything that could be read; what could not be says nothing. Wants are collected, so that all is read at once.
pub(super) fn gather(parts: impl IntoIterator<Item = Result<Vec<Observation>, Gap>>) -> Result<Vec<Observation>, Gap> {
    let mut reads = Reads::default();
    let said = parts.into_iter().filter_map(|part| reads.take(part)).flatten().collect();
    reads.finish(said)
}

pub(super) fn labels(labels: &std::collections::BTreeMap<String, String>) -> String {
    labels.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(",")
}

/// Of the pods that are not healthy.
fn of_pods(facts: &Facts<'_>, ns: &str, labels: &str) -> Result<Vec<Observation>, Gap> {
    let rows = facts.pods_where(ns, labels)?;
    let unhealthy = rows.iter().filter(|row| !row.is_well() && !row.is_replaced()).take(PODS);
    gather(unhealthy.map(|row| of_pod(facts, ns, &row.name)))
}

pub(super) fn of_pod(facts: &Facts<'_>, ns: &str, name: &str) -> Result<Vec<Observation>, Gap> {
    let pod = facts.pod(ns, name)?;
    let object = ObjectRef::of::<Pod>(&pod.metadata);
    // Conditions outlive the Events.
    let unplaced = unschedulable(pod).map(|it| scheduler_evidence(pod, it));
    let mut said = Vec::from_iter(unplaced.iter().map(Observation::of));
    for status in pod.statuses() {
        let field = format!("container {}", status.name);
        let waits = status.state.waiting.as_ref().filter(|waiting| waiting.reason != "CrashLoopBackOff");
        let waits = waits.map(|waiting| format!("{} {}", waiting.reason, waiting.message));
        let ended = status.terminated().filter(|end| end.exit_code != 0);
        let ended = ended.map(|end| format!("{} exit code {} {}", end.reason, end.exit_code, end.message));
        said.extend(waits.into_iter().chain(ended).map(|words| said_by(&status.name, &object, &field, words)));
    }
    let is_read = !is_an_application(facts, pod);
    let ends = |status: &&ContainerStatus| is_read && has_ended(facts, status);
    let logs = pod.statuses().filter(ends).map(|status| {
        let log = last_run(facts, ns, name, status)?;
        let failed = log.lines.iter().rposition(|line| is_fault(&line.text));
        // ceph-volume's own log file has every command that it tried, also those whose errors it has handled.
        let has_own_error = prepare_error::of_command(log).is_some();
        let lines = log.lines.iter().enumerate().filter(|(_, it)| !has_own_error || !it.text.contains("][ceph_volume"));
        let said = lines.map(|(at, line)| {
            let misses = mounted::behind(pod, &status.name, &line.text);
            let is_aside = failed.is_some_and(|failed| at < failed) && is_routine(&line.text);
            let is_last = at + 1 == log.lines.len();
            Observation { misses, is_aside, is_last, ..Observation::of(&Evidence::log(ns, name, &status.name, line)) }
        });
        Ok(said.collect())
    });
    // One that runs and never gets Ready may lack a permission, log an error, or miss what an init container did not do.
    let waits = |status: &&ContainerStatus| {
        is_read && !status.ready && status.restart_count == 0 && status.state.running.is_some()
    };
    let refused = pod.statuses().filter(waits).map(|status| {
        let is_error = |text: &str| refusal(text).is_some() || (is_fault(text) && has_had_time(facts, pod));
        let refused = lately(facts.log(ns, name, &status.name)?).filter(|line| is_error(&line.text));
        Ok(logged(refused, ns, name, &status.name))
    });
    let is_waiting = pod.status.container_statuses.iter().any(|status| waits(&status)) && has_had_time(facts, pod);
    let steps = pod
        .status
        .init_container_statuses
        .iter()
        .filter(|_| is_waiting)
        .map(|status| Ok(logged(&facts.log(ns, name, &status.name)?.lines, ns, name, &status.name)));
    let hanging = pod
        .status
        .init_container_statuses
        .iter()
        .filter(|_| is_read)
        .map(|status| Ok(of_silent(facts, pod, status)?.into_iter().collect()));
    let further = gather(logs.chain(refused).chain(steps).chain(hanging).chain([events_of(facts, &object)]))?;
    said.extend(further);
    Ok(said)
}

/// Whether a pod has had time to get ready.
fn has_had_time(facts: &Facts<'_>, pod: &Pod) -> bool {
    time::older(facts, pod.unready_since(), time::RECOVERY)
}

/// Whether it does not serve for having ended, or does so between two ends.
pub(super) fn has_ended(facts: &Facts<'_>, status: &ContainerStatus) -> bool {
    let last = status.last_state.terminated.as_ref().and_then(|end| end.finished_at);
    let is_restless = || last.is_some_and(|at| facts.now().duration_since(at) <= RESTLESS);
    let has_failed = status.state.terminated.as_ref().is_some_and(|end| end.exit_code != 0);
    if status.ready { status.restart_count >= OFTEN && is_restless() } else { status.restart_count > 0 || has_failed }
}

/// An application's logs belong to its owner, and show little about the underlying storage.
pub(super) fn is_an_application(facts: &Facts<'_>, pod: &Pod) -> bool {
    let ns = &pod.metadata.namespace;
    let is_ours = facts.cluster().is_ok_and(|cluster| [&cluster.ns, &cluster.operator_ns].contains(&ns));
    let has_pvc = pod.spec.volumes.iter().any(|volume| !volume.persistent_volume_claim.claim_name.is_empty());
    let is_system = rookdoctor_facts::withhold::is_system_pod(ns, &pod.metadata.name);
    if has_pvc { !(is_ours && is_system) } else { !is_ours && !is_system }
}

fn said_by(container: &str, object: &ObjectRef, field: &str, words: String) -> Observation {
    Observation { container: Some(container.to_owned()), ..Observation::of(&Evidence::field(object, field, words)) }
}

pub(super) fn logged<'l>(
    lines: impl IntoIterator<Item = &'l LogLine>,
    ns: &str,
    pod: &str,
    container: &str,
) -> Vec<Observation> {
    lines.into_iter().map(|line| Observation::of(&Evidence::log(ns, pod, container, line))).collect()
}

/// The log of the run that ended.
pub(super) fn last_run<'s>(facts: &Facts<'s>, ns: &str, pod: &str, status: &ContainerStatus) -> Result<&'s Log, Gap> {
    if status.state.terminated.is_some() {
        return facts.log(ns, pod, &status.name);
    }
    match facts.previous_log(ns, pod, &status.name).settled()? {
        Ok(log) => Ok(log),
        Err(_) => facts.log(ns, pod, &status.name),
    }
}

pub(super) fn events_of(facts: &Facts<'_>, object: &ObjectRef) -> Result<Vec<Observation>, Gap> {
    if object.namespace.is_empty() {
        return Ok(Vec::new());
    }
    let events: &[Event] = facts.list(Some(&object.namespace), Select::field("type!=Normal"))?;
    let about = events.iter().filter(|event| event.is_about(&object.kind, &object.namespace, &object.name));
    // That a container is started again says nothing about why.
    let about = about.filter(|event| event.reason != "BackOff");
    let pvcs = if object.kind == "PersistentVolumeClaim" { facts.at_hand::<Claim>() } else { Vec::new() };
    let pvc = pvcs.into_iter().find(|it| it.metadata.namespace == object.namespace && it.metadata.name == object.name);
    let about = about.filter(|event| pvc.is_none_or(|pvc| is_of(event, &pvc.metadata)));
    gather(about.map(|event| {
        let is_current = of_event(facts, event)? == Activity::Current;
        Ok(is_current.then(|| Observation::of(&Evidence::event(event))).into_iter().collect())
    }))
}

/// The lines of the last minutes before its end.
pub(super) fn lately(log: &Log) -> impl Iterator<Item = &LogLine> {
    let end = log.lines.iter().rev().find_map(|line| line.at);
    let is_new = move |line: &&LogLine| {
        line.at.zip(end).is_some_and(|(at, end)| end.duration_since(at) <= time::RECONCILE_REPEAT)
    };
    log.lines.iter().filter(is_new)
}

/// The errors of a CSI pod. One that it has stopped retrying belongs to an earlier fault, unless the pod itself fails.
fn of_running_pod<'l>(
    facts: &Facts<'_>,
    row: &PodRow,
    container: &str,
    errors: impl Iterator<Item = &'l LogLine>,
) -> Vec<Observation> {
    let errors = if row.is_well() { still_retried(errors, facts.now()) } else { errors.collect() };
    logged(errors, &row.ns, &row.name, container)
}

/// Recent logs of a driver's controller sidecars, which provision, attach and expand a PVC.
pub(super) fn of_controller(facts: &Facts<'_>, driver: &str) -> Result<Vec<Observation>, Gap> {
    const SIDECARS: &[&str] = &["csi-provisioner", "csi-attacher", "csi-resizer", "csi-snapshotter"];
    let (plugins, rows) = both(plugins(facts), facts.csi_pods())?;
    let controllers = plugins.iter().filter(|plugin| plugin.is_controller() && plugin.driver() == driver);
    let pods = controllers.flat_map(|plugin| rows.iter().filter(|row| plugin.owns(row) && !row.is_replaced()));
    let logs = pods.take(PODS).flat_map(|row| SIDECARS.iter().map(move |container| (row, *container)));
    gather(logs.map(|(row, container)| {
        let log = facts.log(&row.ns, &row.name, container)?;
        let is_refused = |text: &str| text.starts_with('W') && text.contains("is forbidden");
        let faults = lately(log).filter(|line| line.text.starts_with(['E', 'F']) || is_refused(&line.text));
        // An error about one PVC is also an Event of that PVC. In the log it outlives the PVC, and is about any of them.
        let faults = faults.filter(|line| !line.text.contains("error syncing claim"));
        // The log of a sidecar is quiet, so its last error can be one from its start.
        let faults = faults.filter(|line| !row.is_well() || !time::older(facts, line.at, time::POLL_REPEAT));
        Ok(of_running_pod(facts, row, container, faults))
    }))
}

/// Recent errors from the driver's plugin on a node.
fn of_node_plugin(facts: &Facts<'_>, driver: &str, node: &str) -> Result<Vec<Observation>, Gap> {
    let (plugins, rows) = both(plugins(facts), facts.csi_pods())?;
    let plugin = plugins.iter().find(|plugin| plugin.is_node_plugin() && plugin.driver() == driver);
    let row = plugin.and_then(|plugin| rows.iter().find(|row| row.node == node && plugin.owns(row)));
    let container = plugin.and_then(|plugin| {
        let mut containers = plugin.template.spec.containers.iter();
        containers.find(|container| container.flag("--drivername").is_some() && container.flag("--nodeid").is_some())
    });
    let (Some(row), Some(container)) = (row, container) else { return Ok(Vec::new()) };
    let log = facts.log(&row.ns, &row.name, &container.name)?;
    let faults = lately(log).filter(|line| line.text.starts_with(['E', 'F', 'W']));
    Ok(of_running_pod(facts, row, &container.name, faults))
}

/// Recent errors from the ceph-csi-operator, if present: it deploys the drivers.
fn of_csi_operator(facts: &Facts<'_>) -> Result<Vec<Observation>, Gap> {
    let rows = facts.csi_pods()?.iter().filter(|row| row.is_of_deployment(MANAGER) && !row.is_replaced());
    gather(rows.take(PODS).map(|row| {
        let log = facts.log(&row.ns, &row.name, "manager")?;
        let faults = lately(log).filter(|line| line.text.starts_with('E') || line.text.contains("ERROR"));
        // Its log is quiet, so its last lines can be old. A failed reconcile is retried within this time.
        let is_repeated = |at| facts.now().duration_since(at) <= SignedDuration::from_mins(20);
        let faults = faults.filter(|line| !row.is_well() || line.at.is_some_and(is_repeated));
        Ok(of_running_pod(facts, row, "manager", faults))
    }))
}

/// The operator's current messages about a Rook resource, a driver, or anything it creates. It logs about a Deployment when
/// it gets to it, which may be long ago.
fn of_operator(facts: &Facts<'_>, object: &ObjectRef) -> Result<Vec<Observation>, Gap> {
    let (names, always) = match object.kind.as_str() {
        "CephCluster" => (vec![String::new()], false),
        "CSIDriver" => (vec!["csi".to_owned()], false),
        "Deployment" if object.name.starts_with("rook-ceph-") => (as_operator_says(&object.name), true),
        _ if object.api_version.starts_with("ceph.rook.io") => (vec![object.name.clone()], false),
        _ => return Ok(Vec::new()),
    };
    let Some((pod, log)) = operator_log(facts)? else { return Ok(Vec::new()) };
    let lines: Vec<&LogLine> = if always { log.lines.iter().collect() } else { lately(log).collect() };
    let faults = lines.into_iter().filter(|line| line.text.contains(" E | ") || line.text.contains(" W | "));
    let said = faults.filter(|line| names.iter().any(|name| name.is_empty() || has_name(&line.text, name, "")));
    let ns = &facts.cluster()?.operator_ns;
    // The CephCluster's health checks log errors too, which no reconcile ends.
    let since = if object.kind == "CephCluster" { None } else { last_edit_or_success(facts, object)? };
    let index = OperatorLog::new(facts, log);
    let said = index.current(facts, said.filter(|line| line.at >= since && !index.has_stopped(&line.text)))?;
    let observation = |line| Observation::of(&Evidence::log(ns, &pod.name, OPERATOR, line)).at(Hop::Previous);
    Ok(said.into_iter().map(observation).collect())
}

/// `rook-ceph-osd-3` is `OSD 3` and `osd.3`, too.
fn as_operator_says(deployment: &str) -> Vec<String> {
    deployment
        .strip_prefix("rook-ceph-osd-")
        .map_or_else(|| vec![deployment.to_owned()], |id| related::daemon("osd", id))
}

/// Longer than any step takes that ends.
pub(super) const LONG: SignedDuration = SignedDuration::from_mins(4);

/// Longer than mons with a quorum take to answer.
const NO_ANSWER: SignedDuration = SignedDuration::from_secs(30);

/// How the shell traces a call of the Ceph CLI.
pub(super) const CEPH_CALL: &str = "+ ceph ";

/// The last line of an unfinished init container, if that is long ago: it waits for what that line has requested.
fn of_silent(facts: &Facts<'_>, pod: &Pod, status: &ContainerStatus) -> Result<Option<Observation>, Gap> {
    let age = |since| facts.now().duration_since(since);
    let running = status.state.running.as_ref().and_then(|running| running.started_at);
    if status.ready || status.restart_count > 0 || running.is_none_or(|since| age(since) < NO_ANSWER) {
        return Ok(None);
    }
    let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
    let Some(line) = facts.log(ns, name, &status.name)?.lines.last() else { return Ok(None) };
    let patience = if line.text.starts_with(CEPH_CALL) { NO_ANSWER } else { LONG };
    let silent_for = line.at.map(age).filter(|silent_for| *silent_for >= patience);
    Ok(silent_for.map(|_| Observation { silent_for, ..Observation::of(&Evidence::log(ns, name, &status.name, line)) }))
}
