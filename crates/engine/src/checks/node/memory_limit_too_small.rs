use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::Basis;
use crate::check::{Answered, Evidence, Finding, FixKind, ObjectRef, Place, Remedy, Severity};
use crate::check::{Culprit, Flaw, ValueSource};
use crate::cluster::kube::quantity::{MIB, bytes, text};
use crate::cluster::names::grouped;
use crate::cluster::node::boots::restarted_lately;
use crate::cluster::rook::daemons::{daemon_of, rook_pods};
use crate::cure::workloads::component::{Component, SetIn, sidecar_key};
use crate::cure::workloads::{Workload, memory};
use crate::facts::tables::PodRow;
use crate::facts::{Each, Facts, Gap, both, kinds};
use crate::findings::changed_options;
use crate::objects::kube::OOM_KILLED;
use crate::objects::kube::{Container, ContainerStatus, DaemonSet, Pod, Terminated};
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A Rook or Multus container was OOMKilled, or its memory limit is too low.
    ///
    /// # What it looks at
    /// Containers of Rook pods and of Multus whose last termination was OOMKilled, or exit code 137 under a limit of less
    /// than an eighth of the usual one; and limits in the CephCluster's
    /// `resources` below what a daemon needs to work at all: mon 1 GiB, mgr 512 MiB, OSD 2 GiB, prepare job 50 MiB. The
    /// 50 MiB that Multus ships with is reported as informational.
    ///
    /// # Why it matters
    /// A daemon that is OOM-killed restarts, refills its caches and is killed again. OSDs derive `osd_memory_target`
    /// from their limit; below 2 GiB they are killed during recovery, when they are needed most. Multus is killed in
    /// the burst of sandboxes after a boot.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get pod <pod> -o jsonpath='{.status.containerStatuses[*].lastState}'`.
    ///
    /// # Fix
    /// Raise the limit where it is set: in the CephCluster (also for a device class, device set or node), a CephFilesystem, a
    /// CephObjectStore, a Driver or the operator's ConfigMap; a change in a Deployment that an operator writes would not last.
    /// `kubectl rookdoctor fix NODE009` restores the limit from before the last update, takes that of healthy peers, or doubles
    /// it. `--yes` alone does that for a mgr, an MDS, an exporter or the prepare jobs, if every host has room for it.
    ///
    /// # References
    /// Rook: CRDs/Cluster/ceph-cluster-crd, "Resource Requirements/Limits"; multus-cni issues 1346 and 1383.
    "NODE009" "memory-limit-too-small" Node,
    needs: [Discovery, CephClusters, DaemonSets, PodTables, MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, Objects],
    breaks: PodLives,
    cures: RaiseMemoryLimit,
}

/// The exporters, one on each node with Ceph daemons.
const EXPORTER: &str = "app=rook-ceph-exporter";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let exporters = facts.each([()], |facts, ()| facts.pods_where(&facts.cluster()?.ns, EXPORTER));
    let ((pods, multus), exporters) = both(both(rook_pods(facts), multus(facts)), exporters)?;
    let multus_rows = multus.seen.iter().flat_map(|(_, rows)| rows.iter());
    let rows = pods.rows.into_iter().chain(multus_rows).chain(exporters.seen.iter().flat_map(|(_, rows)| rows.iter()));
    let suspects = rows.filter(|row| may_be_killed(row));
    let (killed, cluster) = both(
        facts.each(suspects, |facts, row| facts.pod(&row.ns, &row.name)),
        facts.each([()], |facts, ()| facts.ceph_cluster()),
    )?;
    let all = || killed.seen.iter().flat_map(|(row, pod)| Killed::of(row, pod));
    let osd = all().find(|killed| killed.container.name == "osd").and_then(|killed| bytes(&killed.limit()));
    let found = ooms(facts, all())?.into_iter().map(|found| match found.detail.as_deref() {
        Some("osd") => changed_options::blamed(facts, OOM_KILLED, found.summary.clone(), osd, found),
        _ => Ok(found),
    });
    let mut findings = found.collect::<Result<Vec<_>, Gap>>()?;
    // The runtime does not report every kill by the cgroup as OOMKilled.
    let sigkilled = |name: &str| {
        let is_it = |it: &ContainerStatus| {
            it.name == name && it.terminated().is_some_and(|end| end.got_sigkill() && !end.is_oom_killed())
        };
        Vec::from_iter(
            killed.seen.iter().filter(|(_, pod)| pod.statuses().any(is_it)).filter_map(|(row, _)| daemon_of(row)),
        )
    };
    let resources =
        cluster.seen.iter().flat_map(|(_, cluster)| cluster.spec.resources.iter().map(move |it| (cluster, it)));
    for mut finding in
        resources.filter_map(|(cluster, (daemon, it))| below_minimum(cluster, daemon, it.pointer("/limits/memory")?))
    {
        // One setting gets one new value. A kill that was not reported as such is only further evidence.
        if let Some(at) = findings.iter().position(|it| finding.evidence.iter().all(|own| it.evidence.contains(own))) {
            finding.remedy = Remedy { fix: FixKind::Guided, ..findings[at].remedy.clone() };
            if !all().any(|it| it.is_reported() && findings[at].objects.contains(&ObjectRef::pod(it.pod))) {
                let kill = findings.remove(at);
                finding = finding.at(kill.at).evidence(kill.evidence.into_iter().take(1));
            }
        }
        let daemons = finding.detail.as_deref().map(sigkilled).unwrap_or_default();
        let is_mgr =
            finding.detail.as_deref() == Some("mgr") && finding.remedy.steps.iter().all(|it| it.writes().len() == 1);
        if is_mgr {
            finding.remedy = finding.remedy.auto();
        } else if finding.evidence.len() == 1 {
            finding.remedy = finding.remedy.not_auto(say!(
                "no container has been OOM-killed yet: decide for yourself whether the limit is too low"
            ));
        }
        findings.push(finding.at(daemons));
    }
    let sets = multus.seen.iter().filter(|(set, _)| set.metadata.name.contains("multus"));
    findings.extend(sets.filter_map(|(set, _)| small_default(set)));
    let gaps = [pods.blind, multus.blind, exporters.blind, killed.blind, cluster.blind];
    Ok(Answered::judged(findings).blind(gaps.into_iter().flatten()))
}

/// Whether its pods are worth a look: of Multus always, as the node waits for it; of whereabouts if some are not Ready.
fn is_suspect(set: &DaemonSet) -> bool {
    let is_whole = set.status.number_ready >= set.status.desired_number_scheduled;
    is_of_multus(&set.metadata.name) && (set.metadata.name.contains("multus") || !is_whole)
}

/// Multus itself, and whereabouts, which gives the addresses in its networks.
fn is_of_multus(name: &str) -> bool {
    name.contains("multus") || name.contains("whereabouts")
}

/// The DaemonSets of Multus with their pods.
fn multus<'s>(facts: &Facts<'s>) -> Result<Each<&'s DaemonSet, &'s [PodRow]>, Gap> {
    let sets = facts.each([()], |facts, ()| facts.daemon_sets())?;
    let all = sets.seen.iter().flat_map(|(_, all)| all.iter());
    let multus = all.filter(|set| is_suspect(set) && set.metadata.namespace != "openshift-multus");
    let mut pods = facts.each(multus, |facts, set| facts.pods_where(&set.metadata.namespace, &set.pod_labels()))?;
    pods.blind.extend(sets.blind);
    Ok(pods)
}

/// Whether its last end is young enough to matter.
fn may_be_killed(row: &PodRow) -> bool {
    restarted_lately(row) || [OOM_KILLED, "StartError", "RunContainerError"].iter().any(|it| row.status.ends_with(it))
}

/// A container that was killed for memory.
struct Killed<'s> {
    row: &'s PodRow,
    pod: &'s Pod,
    container: &'s Container,
    status: &'s ContainerStatus,
    end: &'s Terminated,
}

impl<'s> Killed<'s> {
    fn of(row: &'s PodRow, pod: &'s Pod) -> impl Iterator<Item = Self> {
        pod.containers().filter_map(move |(container, status)| {
            let status = status?;
            let end = memory::kill(pod, container, status)?;
            // NET003 reports a Multus that ends with only a signal.
            let is_own = end.is_oom_killed() || !end.got_sigkill() || !row.name.contains("multus");
            is_own.then_some(Self { row, pod, container, status, end })
        })
    }

    fn limit(&self) -> String {
        self.container.resources.limits.get("memory").map_or_else(String::new, text)
    }

    /// Containers that share it have their limit from one place: the daemons of a kind (of one filesystem or object
    /// store) from their resource, others from their owner.
    fn setting(&self) -> (&'s str, String, &'s str, String) {
        let labels = &self.pod.metadata.labels;
        let of = ["ceph_daemon_type", "rook_file_system", "rook_object_store"];
        let daemon: Vec<&str> = of.iter().filter_map(|key| labels.get(*key)).map(String::as_str).collect();
        let stable = self.pod.stable_name();
        let owner = stable.split('@').next().unwrap_or_default();
        let who = if daemon.is_empty() { owner.to_owned() } else { daemon.join(" ") };
        (&self.pod.metadata.namespace, who, &self.container.name, self.limit())
    }

    fn places(&self) -> impl Iterator<Item = Place> {
        [Place::node(&self.row.node)].into_iter().chain(daemon_of(self.row))
    }

    fn evidence(&self) -> Evidence {
        let field = format!("last state of container {}", self.container.name);
        let Terminated { reason, exit_code, finished_at, .. } = self.end;
        let state = if self.is_reported() { reason.clone() } else { format!("{reason}, exit code {exit_code}") };
        Evidence::field(&ObjectRef::pod(self.pod), field, state).at(*finished_at)
    }

    fn is_reported(&self) -> bool {
        self.end.is_oom_killed()
    }
}

fn ooms<'s>(facts: &Facts<'_>, killed: impl IntoIterator<Item = Killed<'s>>) -> Result<Vec<Finding>, Gap> {
    let mut settings = grouped(killed.into_iter().map(|it| (it.setting(), it)));
    settings.values_mut().for_each(|all| all.sort_by_key(|it| !it.is_reported()));
    let raised = facts.each(settings.values().filter_map(|it| it.split_first()), |facts, (first, _)| {
        memory::culprit(facts, first.pod, &first.container.name)
    })?;
    // Without a report of the kill only the setting shows the fault, and that has been corrected.
    let current = raised
        .seen
        .into_iter()
        .filter(|((first, _), it)| first.is_reported() || it.as_ref().is_none_or(|it| it.right().is_some()));
    Ok(current.map(|((first, others), culprit)| oom(first, others, culprit)).collect())
}

fn oom(first: &Killed<'_>, others: &[Killed<'_>], culprit: Option<Culprit>) -> Finding {
    let killed = || [first].into_iter().chain(others);
    let Killed { row, pod, container, .. } = first;
    let limit = first.limit();
    let (name, pod_name) = (&container.name, &row.name);
    let limit_said = if limit.is_empty() { say!("none") } else { say!("{}", limit) };
    let summary = match others.len() {
        _ if !first.is_reported() => {
            say!("container {} of pod {} is killed at its memory limit of {}", name, pod_name, limit)
        }
        0 => say!("container {} of pod {} was OOMKilled (limit {})", name, pod_name, limit_said),
        more => say!(
            "container {} of pod {} and {} more like it were OOMKilled (limit {})",
            name,
            pod_name,
            more,
            limit_said
        ),
    };
    let setting = culprit.as_ref().filter(|it| it.is_set()).map(Culprit::evidence);
    let remedy = match culprit {
        _ if is_of_multus(&row.name) => memory::remedy_in_workload(pod, name),
        Some(culprit) if culprit.flaw == Flaw::TooLow => remedy(first, &culprit),
        Some(culprit) => culprit.remedy(),
        None => Remedy {
            culprit: memory::culprit_in_workload(pod, name).map(|it| Box::new(Culprit { fits: Vec::new(), ..it })),
            ..Remedy::guided(say!(
                "raise its memory limit (for a Ceph daemon, in the CephCluster's resources); if it has none, the node is low on memory. An OSD's limit may be set for its device class, device set or node"
            ))
        },
    };
    let severity = if killed().all(|it| it.status.ready) { Severity::Warning } else { Severity::Critical };
    Finding::new(severity, ObjectRef::pod(pod), summary, remedy)
        .also(others.iter().map(|other| ObjectRef::pod(other.pod)))
        .detail(name)
        .at(killed().flat_map(Killed::places))
        .since(killed().filter_map(|it| it.end.finished_at).min())
        .lacks(setting.as_ref().map(|_| &[][..]))
        .evidence(killed().map(Killed::evidence))
        .evidence(setting)
}

fn remedy(killed @ Killed { pod, container, .. }: &Killed<'_>, culprit: &Culprit) -> Remedy {
    let (component, mut remedy) = (Workload::of_pod(pod).map(|it| it.component), culprit.remedy());
    if component.is_some_and(|it| matches!(it.set_in, SetIn::Cluster { .. } | SetIn::Resource { .. })) {
        remedy.summary = match culprit.right().map(|it| it.source) {
            Some(ValueSource::Computed) => say!(
                "{}, if every host has room for it: Rook then restarts these daemons, one at a time",
                remedy.summary
            ),
            _ => say!("{}: Rook then restarts the daemons that have another limit", remedy.summary),
        };
    }
    let is_auto = component.is_some_and(|it| it.is_safe_to_restart)
        && sidecar_key(&container.name).is_none()
        && killed.is_reported()
        && culprit.is_set()
        && remedy.steps.iter().all(|it| it.writes().len() == 1);
    // Under a usual limit, a message may show why it needs more.
    if !culprit.is_set() || !memory::is_far_too_low(pod, container) {
        remedy.basis = Basis::Likely;
    }
    let remedy = or_less_cache(remedy, pod, &container.name);
    match component {
        _ if is_auto => remedy.auto(),
        Some(it) if !it.is_safe_to_restart && matches!(it.set_in, SetIn::Cluster { .. } | SetIn::Resource { .. }) => remedy.not_auto(say!(
            "changing {} restarts all daemons of that type, which serve data or maintain quorum: choose the time yourself",
            culprit.field
        )),
        Some(it) if it.is_safe_to_restart && !culprit.is_set() => {
            remedy.not_auto(say!("{} is not set: raise the limit at its source, such as a LimitRange in the namespace", culprit.field))
        }
        _ => remedy,
    }
}

/// An MDS takes more than its cache, at times twice as much, and Rook lets the cache grow with the limit.
fn or_less_cache(mut remedy: Remedy, pod: &Pod, container: &str) -> Remedy {
    let Some(filesystem) = pod.metadata.labels.get("rook_file_system").filter(|_| container == "mds") else {
        return remedy;
    };
    if remedy.basis != Basis::Tested {
        remedy.summary = say!(
            "{}. Rook gives half of the limit to the MDS cache; if the limit is already large, lower that share with cacheMemoryLimitFactor instead (Rook 1.18.5 and later)",
            remedy.summary
        );
    }
    let object = Object::new(kinds::FILESYSTEM.kind, &pod.metadata.namespace, filesystem);
    let patch = Mutation::patch(object, json!({"spec": {"metadataServer": {"cacheMemoryLimitFactor": 0.25}}}));
    remedy.step(Command::from(patch).when("or, for a smaller cache"))
}

/// Whether a field sets the resources of daemons that the cluster can do without for a moment.
pub fn is_mild(kind: &str, path: &[String]) -> bool {
    Component::with_resources_at(kind, path).is_some_and(|it| it.is_safe_to_restart)
}

/// A limit in the CephCluster that is below Rook's minimum. OSDs may have limits by device class, as `osd-nvme`.
fn below_minimum(cluster: &CephCluster, daemon: &str, limit: &Value) -> Option<Finding> {
    let key = if daemon.starts_with("osd-") { "osd" } else { daemon };
    let component =
        Component::with_resources_at(kinds::CEPH_CLUSTER.kind, &["spec", "resources", key].map(String::from))?;
    let (minimum, right) = (component.minimum, format!("{}Mi", component.memory));
    bytes(&text(limit)).filter(|it| *it < f64::from(minimum) * MIB * memory::SLACK)?;
    let summary =
        say!("memory limit of {} is {}, below the {} MiB that it needs to work", daemon, text(limit), minimum)
            .with_headline(say!(
                "the {} memory limit is {}, below the {} MiB that it needs",
                daemon,
                text(limit),
                minimum
            ));
    let (object, field) =
        (ObjectRef::of::<CephCluster>(&cluster.metadata), format!("spec.resources.{daemon}.limits.memory"));
    let patch = json!({"spec": {"resources": {daemon: {"limits": {"memory": right}}}}});
    let step = Mutation::patch(Object::new("cephcluster", &object.namespace, &object.name), patch).into();
    let does = say!("raise spec.resources.{}.limits.memory; Rook then restarts these daemons one at a time", daemon);
    let culprit = Culprit::new(object.clone(), field, limit.clone(), Flaw::TooLow).fitting(
        (right.into(), ValueSource::Computed),
        does,
        step,
    );
    let remedy = Remedy { basis: Basis::Likely, ..culprit.remedy() };
    Some(Finding::warning(object, summary, remedy).detail(daemon).lacks(Some(&[])).evidence([culprit.evidence()]))
}

/// The Multus default: it works until many pods start at once.
fn small_default(set: &DaemonSet) -> Option<Finding> {
    let containers = set.spec.template.spec.containers.iter();
    let limit = containers.filter_map(|container| container.resources.limits.get("memory")).map(text).next()?;
    if bytes(&limit)? > 50.0 * MIB {
        return None;
    }
    let object = ObjectRef::of::<DaemonSet>(&set.metadata);
    let (ns, name) = (&set.metadata.namespace, &set.metadata.name);
    let summary =
        say!("memory limit of DaemonSet {} is only {}, which a burst of pods after a boot can exceed", name, limit);
    let remedy = Remedy::advice(say!("raise it proactively: 256Mi or more"))
        .step(Mutation::OpenEditor(Object::new("daemonset", ns, name)).into());
    let evidence = Evidence::field(&object, "spec.template.spec.containers[].resources.limits.memory", &limit);
    Some(Finding::info(object, summary, remedy).evidence([evidence]))
}
