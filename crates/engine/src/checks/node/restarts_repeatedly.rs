mod externally_killed;

use std::collections::BTreeMap;

use jiff::SignedDuration;
use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::pods::with_events;
use crate::cluster::node::boots::restarted_lately;
use crate::cluster::rook::daemons::{daemon_of, deployment_name, rook_pods};
use crate::cluster::rook::operator::OPERATOR;
use crate::cure::workloads::setting::nested;
use crate::facts::kinds;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, optional};
use crate::lang::listed;
use crate::objects::kube::OOM_KILLED;
use crate::objects::kube::{ContainerStatus, Deployment, Event, Pod, Terminated};
use crate::say;
use crate::shell::Command;
use crate::status::repeated_starts;
use crate::subject::Subject;
use crate::subject::metadata::is_controller;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// A Rook pod is Ready now, but keeps restarting or being replaced.
    ///
    /// # What it looks at
    /// Containers of Rook pods that are Ready now but keep restarting: five times or more, with a last run that lasted
    /// less than two hours and ended less than two hours ago. Those that were OOM-killed are covered by NODE009.
    /// Also a daemon that has started in three new pods less than two minutes apart, or in five within ten minutes.
    ///
    /// # Why it matters
    /// Between restarts everything looks healthy, even to Ceph. Clients of an MDS or a gateway lose their connection
    /// each time, and a restarting monitor or OSD creates work for the others.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod <pod>`: `Last State`, and events `Unhealthy` and `Killing`;
    /// `kubectl -n <ns> logs <pod> -c <container> --previous`.
    ///
    /// # Fix
    /// If the kubelet kills it because its liveness probe fails, give the daemon what it lacks (CPU, a node with less
    /// load). Changing the probe restarts every daemon of that type, so disable it only if the daemon is healthy:
    /// `spec.healthCheck.livenessProbe` in the CephCluster, `spec.metadataServer.livenessProbe` in a CephFilesystem. If
    /// all containers of a pod exit at once (137) and it has no memory requests, the host kills such pods first when it
    /// runs low on memory: set requests for the daemons. Otherwise the previous run's log shows why it exited.
    ///
    /// # References
    /// Kubernetes: Concepts, "Liveness, Readiness, and Startup Probes". Rook: CRDs/Cluster/ceph-cluster-crd, "Health settings"; pull request 15424.
    "NODE016" "restarts-repeatedly" Node,
    needs: [MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, Objects],
    breaks: PodLives,
}

/// Fewer are the starts of a cluster, of a node, or of a release.
const OFTEN: u32 = 5;
const LATELY: SignedDuration = SignedDuration::from_hours(2);
/// Pods that are named.
const NAMED: usize = 4;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let pods = rook_pods(facts)?;
    let replaced = facts
        .each(pods.rows.iter().filter(|row| row.has_started_within(time::RECOVERY)), |facts, row| {
            in_new_pods(facts, row)
        })?;
    let suspects =
        pods.rows.iter().copied().filter(|row| row.is_well() && restarted_lately(row) && row.restarts >= OFTEN);
    let opened = facts.each(suspects, |facts, row| with_events(facts, row, "Unhealthy"))?;
    let cluster = facts.cluster()?;
    let pods_seen: Vec<(&PodRow, &Pod)> = opened.seen.iter().map(|(row, (pod, _))| (*row, *pod)).collect();
    let shot = externally_killed::found(facts, cluster, &pods_seen);
    let is_shot = |row: &PodRow| shot.iter().any(|(names, _)| names.contains(&row.name.as_str()));
    let mut alike: BTreeMap<(&str, &str, &str, bool), Vec<Restless<'_>>> = BTreeMap::new();
    for (row, (pod, events)) in opened.seen.iter().filter(|(row, _)| !is_shot(row)) {
        let probe = events.iter().find(|event| event.message.contains(crate::cluster::kube::probes::LIVENESS));
        // OPR002 reports a recent operator exit.
        let is_reported =
            |end: &Terminated| row.name.starts_with(OPERATOR) && !older(facts, end.finished_at, time::EVENT_TTL);
        let ends = pod.statuses().filter_map(|status| Some((status, last_run(facts, status)?)));
        for (status, end) in ends.filter(|(_, end)| !is_reported(end)) {
            let restless =
                Restless { row, pod, status, end, probe, has_left_crash_loop: has_left_crash_loop(facts, status, end) };
            alike.entry(restless.setting()).or_default().push(restless);
        }
    }
    let findings = alike.values().filter_map(|alike| finding(cluster, alike));
    let findings = findings.chain(shot.iter().map(|(_, finding)| finding.clone()));
    let findings = findings.chain(replaced.seen.into_iter().filter_map(|(_, it)| it)).collect();
    Ok(Answered::judged(findings).blind(opened.blind).blind(pods.blind).blind(replaced.blind))
}

/// A daemon whose pod is replaced again and again.
fn in_new_pods(facts: &Facts<'_>, row: &PodRow) -> Result<Option<Finding>, Gap> {
    let Some(Subject::Daemon { kind, id }) = daemon_of(row).as_ref().and_then(Subject::of_place) else {
        return Ok(None);
    };
    let Some(status) = repeated_starts(facts, &kind, &id)? else { return Ok(None) };
    let object = ObjectRef::new(kinds::DEPLOYMENT, &row.ns, &deployment_name(&kind, &id));
    let deployment = optional(facts.object::<Deployment>(&row.ns, &object.name))?.flatten();
    let write =
        deployment.and_then(|it| it.metadata.written_by(&["f:spec", "f:template"])).filter(|it| it.time > status.since);
    let author = write
        .map(|it| Evidence::field(&object, "spec.template", format!("last written by {}", it.manager)).at(it.time));
    let summary = say!("{} keeps restarting: it has {}", format!("{kind}.{id}"), status.state);
    let remedy = Remedy::advice(say!("find out what restarts its Deployment or deletes its pod, and stop that"));
    let finding = match write.filter(|it| !is_controller(&it.manager)) {
        Some(write) => Finding::warning(
            object,
            say!("{}; {} has last changed its pod template", summary, write.manager).with_headline(say!(
                "{}; its pod template was last changed by {}",
                summary,
                write.manager
            )),
            remedy,
        )
        .inferred(),
        None => Finding::warning(object, summary, remedy),
    };
    let finding = finding.at(daemon_of(row)).at([Place::node(&row.node)]);
    Ok(Some(finding.since(status.since).evidence(status.error).evidence(author)))
}

/// The end of a short run, if there were many.
fn last_run<'s>(facts: &Facts<'_>, status: &'s ContainerStatus) -> Option<&'s Terminated> {
    let end = status.last_state.terminated.as_ref().filter(|_| status.restart_count >= OFTEN)?;
    let lived = end.finished_at?.duration_since(end.started_at?);
    // The runtime writes Unknown for what a boot of the node ended.
    let is_reported_elsewhere = [OOM_KILLED, "Unknown", "ContainerStatusUnknown"].contains(&end.reason.as_str());
    (lived < LATELY && !older(facts, end.finished_at, LATELY) && !is_reported_elsewhere).then_some(end)
}

/// A container that failed within two minutes of its start, and has now run for twice as long, was in a crash loop whose
/// cause is gone.
fn has_left_crash_loop(facts: &Facts<'_>, status: &ContainerStatus, end: &Terminated) -> bool {
    let lived = end.finished_at.zip(end.started_at).map(|(finished, started)| finished.duration_since(started));
    let started = status.state.running.as_ref().and_then(|running| running.started_at);
    let is_over = |lived| lived < SignedDuration::from_mins(2) && older(facts, started, lived * 2);
    started.is_some() && lived.is_some_and(is_over)
}

struct Restless<'s> {
    row: &'s PodRow,
    pod: &'s Pod,
    status: &'s ContainerStatus,
    end: &'s Terminated,
    probe: Option<&'s Event>,
    has_left_crash_loop: bool,
}

impl<'s> Restless<'s> {
    fn label(&self, key: &str) -> &'s str {
        self.pod.metadata.labels.get(key).map_or("", String::as_str)
    }

    /// Daemons of the same type and filesystem share one probe setting. Those that exit on their own are handled
    /// individually.
    fn setting(&self) -> (&'s str, &'s str, &'s str, bool) {
        let own = if self.probe.is_some() { self.label("rook_file_system") } else { &self.row.name };
        (self.label("app"), own, &self.status.name, self.probe.is_some())
    }

    /// Where the probe of a daemon is switched off: the kind and name of the resource, and the keys below `spec`.
    fn switch(&self, cluster: &'s Cluster) -> Option<(&'static str, &'s str, &'static [&'static str])> {
        Some(match self.label("app") {
            "rook-ceph-mds" => ("cephfilesystem", self.label("rook_file_system"), &["metadataServer", "livenessProbe"]),
            "rook-ceph-mon" => ("cephcluster", &cluster.name, &["healthCheck", "livenessProbe", "mon"]),
            "rook-ceph-mgr" => ("cephcluster", &cluster.name, &["healthCheck", "livenessProbe", "mgr"]),
            "rook-ceph-osd" => ("cephcluster", &cluster.name, &["healthCheck", "livenessProbe", "osd"]),
            _ => return None,
        })
    }

    fn remedy(&self, cluster: &Cluster) -> Remedy {
        if self.probe.is_none() {
            return Remedy::guided(say!("fix what caused its last exit, going by its last log lines as quoted"));
        }
        let Some((kind, name, path)) = self.switch(cluster) else {
            return Remedy::guided(say!(
                "raise its CPU limit or reduce its node's load, so that it responds in time; or raise the probe's timeoutSeconds"
            ));
        };
        let setting = format!("spec.{}.disabled", path.join("."));
        let off = json!({"spec": nested(path, json!({"disabled": true}))});
        let off = Command::from(Mutation::patch(Object::new(kind, &cluster.ns, name), off));
        if kind == "cephfilesystem" {
            return Remedy::proved(say!(
                "disable the probe with {}: it queries the monitors, and fails when they are slow or reject its key, as they do before Rook 1.17; Ceph itself replaces an unresponsive MDS. Every MDS of the filesystem restarts once",
                setting
            ))
            .step(off);
        }
        Remedy::guided(say!("raise its CPU limit or reduce its node's load, so that it responds in time; only if it is healthy, disable the probe with {}, which restarts every daemon of that type", setting))
        .step(off.when("if it is healthy, and every daemon of that type may restart"))
    }

    fn evidence(&self) -> impl Iterator<Item = Evidence> {
        let ended = format!("{} exit code {}", self.end.reason, self.end.exit_code);
        let field = format!("last state of container {}", self.status.name);
        let ended = Evidence::field(&ObjectRef::pod(self.pod), field, ended).at(self.end.finished_at);
        self.probe.map(Evidence::event).into_iter().chain([ended])
    }
}

fn finding(cluster: &Cluster, alike: &[Restless<'_>]) -> Option<Finding> {
    let (first, others) = alike.split_first()?;
    let (name, times) = (&first.status.name, first.status.restart_count);
    let pods = listed(alike.iter().take(NAMED).map(|it| it.row.name.as_str()));
    let summary = match first.probe {
        Some(_) => say!(
            "{} keeps restarting ({} times) in {}: the kubelet kills it, as its liveness probe fails",
            name,
            times,
            pods
        ),
        None => {
            say!("{} keeps restarting ({} times) in {}: exit status {}", name, times, pods, first.end.exit_code)
        }
    };
    let severity = if alike.iter().all(|it| it.has_left_crash_loop) { Severity::Info } else { Severity::Warning };
    Some(
        Finding::new(severity, ObjectRef::pod(first.pod), summary, first.remedy(cluster))
            .also(others.iter().map(|other| ObjectRef::pod(other.pod)))
            .detail(name)
            .at(alike.iter().flat_map(|it| [Some(Place::node(&it.row.node)), daemon_of(it.row)]).flatten())
            .evidence(alike.iter().take(NAMED).flat_map(Restless::evidence)),
    )
}
