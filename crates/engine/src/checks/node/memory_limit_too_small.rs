use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::support::source::nested;
use super::{daemon_of, restarted_lately, rook_pods};
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::checks::common::changed_options;
use crate::checks::common::multus::change_daemon_set;
use crate::checks::common::quantity::{MIB, bytes, text};
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Each, Facts, Gap, Kind, both, kinds};
use crate::objects::kube::{Container, ContainerStatus, DaemonSet, Pod, Terminated};
use crate::objects::rook::CephCluster;
use crate::operation::Edit;
use crate::products::multus::DAEMON_SET;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A Rook or Multus container was OOMKilled, or its memory limit is too low.
    ///
    /// # What it looks at
    /// Containers of Rook pods and of Multus whose last termination was OOMKilled, and limits in the CephCluster's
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
    /// Raise the limit in the resource that Rook creates the pods from: `spec.resources.<daemon>` in the CephCluster,
    /// `spec.metadataServer.resources` in a CephFilesystem, `spec.gateway.resources` in a CephObjectStore; a change in
    /// a Deployment would not last. `kubectl rookdoctor fix NODE009` doubles a limit that has proved too small for a
    /// mgr, an MDS, an exporter or the prepare jobs, if every host has room for it. Changing the OSDs' limit restarts
    /// every one of them. The Multus limit is in its DaemonSet.
    ///
    /// # References
    /// Rook: CRDs/Cluster/ceph-cluster-crd, "Resource Requirements/Limits"; multus-cni issues 1346 and 1383.
    "NODE009" "memory-limit-too-small" Node,
    needs: [Discovery, CephClusters, DaemonSets, PodTables, MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, Objects],
    breaks: PodLives,
}

/// Keys of `spec.resources` and what Rook's documentation calls their minimum, in MiB.
const MINIMUM: &[(&str, f64)] = &[("mon", 1024.0), ("mgr", 512.0), ("osd", 2048.0), ("prepareosd", 50.0)];
/// The exporters, one on each node with Ceph daemons.
const EXPORTER: &str = "app=rook-ceph-exporter";
/// Documented in units of 1000; a limit of `2G` is not too small for 2 GiB.
const SLACK: f64 = 0.9;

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
    let resources = cluster.seen.first().map(|(_, cluster)| &cluster.spec.resources);
    let home = facts.cluster()?;
    let setting = |pod: &Pod, container: &str| -> Option<Setting> {
        let setting = Setting::of(home, resources, pod, container)?;
        if container == "osd"
            && let Some((_, object)) = cluster.seen.first()
        {
            let limit = text(pod.container(container)?.resources.limits.get("memory")?);
            if !is_source_of_osd_limit(object, setting.path.last()?, &limit) {
                return None;
            }
        }
        Some(setting)
    };
    let all = || killed.seen.iter().flat_map(|(row, pod)| Killed::of(row, pod));
    let osd = all().find(|killed| killed.container.name == "osd").and_then(|killed| bytes(&killed.limit()));
    let found = ooms(all(), setting).into_iter().map(|found| match found.detail.as_deref() {
        Some("osd") => changed_options::blamed(facts, "OOMKilled", found.summary.clone(), osd, found),
        _ => Ok(found),
    });
    let mut findings = found.collect::<Result<Vec<_>, Gap>>()?;
    // The runtime does not report every kill by the cgroup as OOMKilled.
    let sigkilled = |name: &str| {
        let is_it = |it: &ContainerStatus| {
            it.name == name && it.terminated().is_some_and(|end| end.exit_code == 137 && end.reason != "OOMKilled")
        };
        Vec::from_iter(
            killed.seen.iter().filter(|(_, pod)| pod.statuses().any(is_it)).filter_map(|(row, _)| daemon_of(row)),
        )
    };
    for finding in cluster.seen.iter().flat_map(|(_, cluster)| too_small(cluster)) {
        let daemons = finding.detail.as_deref().map(sigkilled).unwrap_or_default();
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
    restarted_lately(row) || row.status.ends_with("OOMKilled")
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
            let end = status.terminated().filter(|end| end.reason == "OOMKilled")?;
            Some(Self { row, pod, container, status, end })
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
        let node = (!self.row.node.is_empty()).then(|| Place::node(&self.row.node));
        node.into_iter().chain(daemon_of(self.row))
    }

    fn evidence(&self) -> Evidence {
        let field = format!("last state of container {}", self.container.name);
        Evidence::field(&ObjectRef::pod(self.pod), field, "OOMKilled").at(self.end.finished_at)
    }
}

fn ooms<'s>(
    killed: impl IntoIterator<Item = Killed<'s>>,
    setting: impl Fn(&Pod, &str) -> Option<Setting>,
) -> Vec<Finding> {
    let mut settings: BTreeMap<_, Vec<Killed<'s>>> = BTreeMap::new();
    for killed in killed {
        settings.entry(killed.setting()).or_default().push(killed);
    }
    settings.values().filter_map(|killed| oom(killed, &setting)).collect()
}

fn oom(killed: &[Killed<'_>], setting: impl Fn(&Pod, &str) -> Option<Setting>) -> Option<Finding> {
    let (first, others) = killed.split_first()?;
    let Killed { row, pod, container, .. } = first;
    let limit = first.limit();
    let (name, pod_name) = (&container.name, &row.name);
    let limit_said = if limit.is_empty() { say!("none") } else { say!("{}", limit) };
    let summary = match others.len() {
        0 => say!("container {} of pod {} was OOMKilled (limit {})", name, pod_name, limit_said),
        more => say!(
            "container {} of pod {} and {} more like it were OOMKilled (limit {})",
            name,
            pod_name,
            more,
            limit_said
        ),
    };
    let remedy = if is_of_multus(&row.name) {
        more_memory(pod, &container.name)
    } else {
        let by_hand = || {
            Remedy::guided(say!(
                "raise its memory limit (for a Ceph daemon, in the CephCluster's resources); if it has none, the node is low on memory. An OSD's limit may be set for its device class, device set or node"
            ))
        };
        let raised = bytes(&limit).map(|limit| raised(&container.name, limit));
        let setting = setting(pod, &container.name).zip(raised);
        setting.map_or_else(by_hand, |(setting, raised)| setting.remedy(&raised))
    };
    let serves = killed.iter().all(|killed| killed.status.ready);
    let severity = if serves { Severity::Warning } else { Severity::Critical };
    let finding = Finding::new(severity, ObjectRef::pod(pod), summary, remedy)
        .also(others.iter().map(|other| ObjectRef::pod(other.pod)))
        .detail(&container.name)
        .at(killed.iter().flat_map(Killed::places))
        .since(killed.iter().filter_map(|killed| killed.end.finished_at).min())
        .evidence(killed.iter().map(Killed::evidence));
    Some(finding)
}

/// Location of a daemon's resource settings: the resource that Rook creates its pods from.
pub struct Setting {
    pub kind: Kind,
    pub ns: String,
    pub name: String,
    /// The keys below `spec` that lead to its limits and requests.
    pub path: Vec<String>,
    /// Every pod that has its resources from there.
    pub label: String,
    /// A new limit restarts daemons that the cluster can do without for a moment.
    pub is_mild: bool,
}

impl Setting {
    /// `None` for pods not created from a Rook resource, and for containers other than the daemon itself.
    pub fn of(
        cluster: &Cluster,
        resources: Option<&BTreeMap<String, Value>>,
        pod: &Pod,
        container: &str,
    ) -> Option<Self> {
        let label = |key: &str| pod.metadata.labels.get(key).map_or("", String::as_str);
        let app = label("app");
        let of_cluster = |key: &str, is_mild: bool| Self {
            kind: kinds::CEPH_CLUSTER,
            ns: cluster.ns.clone(),
            name: cluster.name.clone(),
            path: vec!["resources".to_owned(), key.to_owned()],
            label: format!("app={app}"),
            is_mild,
        };
        let of_resource = |kind: Kind, key: &str, below: &str, is_mild: bool| {
            let (ns, name, path) = (cluster.ns.clone(), label(key).to_owned(), [below, "resources"]);
            let path = path.map(str::to_owned).to_vec();
            (!name.is_empty()).then(|| Self { kind, ns, label: format!("app={app},{key}={name}"), name, path, is_mild })
        };
        match (app, container) {
            ("rook-ceph-mon", "mon") => Some(of_cluster("mon", false)),
            ("rook-ceph-mgr", "mgr") => Some(of_cluster("mgr", true)),
            ("rook-ceph-exporter", "ceph-exporter") => Some(of_cluster("exporter", true)),
            // Rook gives all containers of the job the same.
            ("rook-ceph-osd-prepare", _) => Some(of_cluster("prepareosd", true)),
            ("rook-ceph-osd", "osd") => {
                let of_class = format!("osd-{}", label("device-class"));
                let is_set = resources.is_some_and(|resources| resources.contains_key(&of_class));
                Some(of_cluster(if is_set { &of_class } else { "osd" }, false))
            }
            ("rook-ceph-mds", "mds") => of_resource(kinds::FILESYSTEM, "rook_file_system", "metadataServer", true),
            ("rook-ceph-rgw", "rgw") => of_resource(kinds::OBJECT_STORE, "rook_object_store", "gateway", false),
            _ => None,
        }
    }

    /// `spec.resources.mgr.limits.memory`
    pub fn field(&self) -> String {
        format!("spec.{}.limits.memory", self.path.join("."))
    }

    fn remedy(&self, limit: &str) -> Remedy {
        let object = ObjectRef::new(self.kind, &self.ns, &self.name);
        let remedy = if self.path.iter().any(|key| key.starts_with("osd")) {
            Remedy::guided(say!(
                "raise {} in {}, for example to {}, if every host has room for it: Rook then restarts all these OSDs, one at a time",
                self.field(),
                object,
                limit
            ))
        } else {
            Remedy::guided(say!(
                "raise {} in {}, for example to {}, if its hosts have room for it: Rook then restarts these daemons, one at a time",
                self.field(),
                object,
                limit
            ))
        };
        let remedy = remedy.step(self.patch(nested(&self.path, json!({"limits": {"memory": limit}}))));
        let remedy = if self.kind == kinds::FILESYSTEM { self.or_less_cache(remedy) } else { remedy };
        if self.is_mild { remedy.auto() } else { remedy }
    }

    fn patch(&self, spec: Value) -> Command {
        Mutation::patch(Object::new(self.kind.kind, &self.ns, &self.name), json!({"spec": spec})).into()
    }

    /// An MDS takes more than its cache, at times twice as much, and Rook lets the cache grow with the limit.
    fn or_less_cache(&self, remedy: Remedy) -> Remedy {
        let summary = say!(
            "{}. Rook gives half of the limit to the MDS cache; if the limit is already large, lower that share with cacheMemoryLimitFactor instead (Rook 1.18.5 and later)",
            remedy.summary
        );
        let patch = self.patch(json!({"metadataServer": {"cacheMemoryLimitFactor": 0.25}}));
        Remedy { summary, ..remedy }.step(patch.when("or, for a smaller cache"))
    }
}

/// Whether this key of `spec.resources` holds an OSD's limit, or is unset while no device class, device set or node has
/// resources of its own. Otherwise a value for that key would miss this OSD, and could lower the limit of the others.
pub(crate) fn is_source_of_osd_limit(cluster: &CephCluster, key: &str, limit: &str) -> bool {
    let resources = &cluster.spec.resources;
    if let Some(set) = resources.get(key).and_then(|it| it.pointer("/limits/memory")) {
        return bytes(&text(set)) == bytes(limit);
    }
    let has_own = |path: &str| {
        let entries = cluster.spec.all.pointer(path).and_then(Value::as_array);
        entries.is_some_and(|all| all.iter().any(|it| it.pointer("/resources/limits/memory").is_some()))
    };
    let has_class = resources.keys().any(|it| it.starts_with("osd-"));
    !(has_class || has_own("/storage/storageClassDeviceSets") || has_own("/storage/nodes"))
}

/// Twice the limit that was too small, and no less than what the daemon needs to work at all.
pub fn raised(container: &str, limit: f64) -> String {
    let key = if container == "provision" { "prepareosd" } else { container };
    let least = MINIMUM.iter().find(|(daemon, _)| *daemon == key).map_or(0.0, |(_, least)| *least);
    format!("{}Mi", (2.0 * limit / MIB).max(least).ceil() as u64)
}

/// Gives a container of a DaemonSet more memory.
pub(crate) fn more_memory(pod: &Pod, name: &str) -> Remedy {
    let owner = pod.metadata.controller().map_or(DAEMON_SET, |owner| owner.name.as_str());
    if pod.container(name).is_some_and(|it| !it.resources.limits.contains_key("memory")) {
        return Remedy::proved(say!(
            "free memory on {}: {} has no limit, so the node itself ran out",
            pod.spec.node_name,
            name
        ));
    }
    let remedy = Remedy::proved(say!("give {} more memory", name));
    change_daemon_set(remedy, pod, set_memory(pod, "daemonset", owner, name))
}

/// The command that gives a container twice the limit that was too small, and no less than what the issues of
/// Multus found to do.
pub(crate) fn set_memory(pod: &Pod, kind: &str, owner: &str, name: &str) -> Command {
    const LEAST: u64 = 256;
    let container = pod.spec.containers.iter().find(|container| container.name == name);
    let limit = container.and_then(|it| bytes(&text(it.resources.limits.get("memory")?)));
    let limit = limit.map_or(LEAST, |limit| (2.0 * limit / MIB) as u64).max(LEAST);
    let patch = json!({"resources": {"limits": {"memory": format!("{limit}Mi")}}});
    Mutation::Edit(Object::new(kind, &pod.metadata.namespace, owner), Edit::Container { name: name.into(), patch })
        .into()
}

fn too_small(cluster: &CephCluster) -> impl Iterator<Item = Finding> {
    cluster.spec.resources.iter().filter_map(|(daemon, resources)| {
        // OSDs may have limits by device class, as `osd-nvme`.
        let is_it = |(name, _): &&(&str, f64)| name == daemon || (*name == "osd" && daemon.starts_with("osd-"));
        let (_, minimum) = MINIMUM.iter().find(is_it)?;
        let limit = resources.pointer("/limits/memory")?;
        if bytes(&text(limit))? >= minimum * MIB * SLACK {
            return None;
        }
        let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
        let (ns, name) = (&cluster.metadata.namespace, &cluster.metadata.name);
        let summary =
            say!("memory limit of {} is {}, below the {} MiB that it needs to work", daemon, text(limit), minimum);
        let patch = json!({"spec": {"resources": {daemon: {"limits": {"memory": format!("{minimum}Mi")}}}}});
        let remedy = Remedy::guided(say!(
            "raise spec.resources.{}.limits.memory; Rook then restarts these daemons one at a time",
            daemon
        ))
        .step(Mutation::patch(Object::new("cephcluster", ns, name), patch).into());
        let evidence = Evidence::field(&object, format!("spec.resources.{daemon}.limits.memory"), text(limit));
        Some(Finding::warning(object, summary, remedy).detail(daemon).lacks(Some(&[])).evidence([evidence]))
    })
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
