use std::collections::BTreeMap;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, named};
use crate::cluster::kube::pods::{scheduler_evidence, unschedulable};
use crate::cluster::rook::daemons::{daemon_of, is_of_rook, other_pods, rook_pods};
use crate::cure::known::remedy_for_missing;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, both, known};
use crate::lang::listed;
use crate::objects::kube::{Claim, ConfigMap, Event, Pod};
use crate::say;
use crate::shell::{Command, quoted};
use crate::status::{self, Phase};
use crate::subject::Subject;
use crate::time;

check! {
    /// # What it finds
    /// A Rook pod waits for a ConfigMap, Secret or PVC that does not exist.
    ///
    /// # What it looks at
    /// Rook pods that have waited for two minutes (15 seconds for a ConfigMap) without a running container, and what the scheduler, the kubelet and
    /// the container statuses report as not found: a ConfigMap, a Secret, a PVC. Secrets are never read; these messages
    /// show that one is missing. The drivers' configuration is covered by CSI009, the keys of encrypted OSDs by OSD016,
    /// and gateway certificates by CEPH019.
    ///
    /// # Why it matters
    /// A pod waits forever for an object that it references. Running pods keep working without it, so a deleted object
    /// is often noticed only at the next restart, on node after node.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod <pod>`: the events at the end; then `kubectl -n <ns> get configmaps,secrets,pvc`.
    ///
    /// # Fix
    /// The operator recreates its own objects at startup, except for two that identify its cluster: the Secret
    /// `rook-ceph-mon` and the ConfigMap `rook-ceph-mon-endpoints`. Without them it may start a new cluster, so stop
    /// the operator first, then restore them. A first install has neither until it starts the mons, and is no fault.
    ///
    /// # References
    /// Kubernetes: Concepts, Configuration, "ConfigMaps" and "Secrets". Rook: Troubleshooting/disaster-recovery.
    "NODE015" "needed-object-missing" Node,
    needs: [
        PodTables,
        Discovery, CephClusters, Operators, DaemonSets, Nodes, MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods,
        GatewayPods, CsiPods, MountEvents, Objects,
    ],
    breaks: Existence,
}

/// Message substrings that other checks report.
const REPORTED_ELSEWHERE: &[&str] =
    &["rook-ceph-csi-config", "ceph-csi-config", "rook-ceph-osd-encryption-key-", "rook-ceph-rgw-cert"];

/// A waiting pod and the message that names what it waits for.
struct Waiting<'s> {
    row: &'s PodRow,
    pod: &'s Pod,
    said: Evidence,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ((pods, others), events) = both(both(rook_pods(facts), other_pods(facts)), facts.mount_events().settled())?;
    let mut gaps = pods.blind;
    gaps.extend(others.blind);
    let others = others.seen.iter().flat_map(|(_, rows)| rows.iter()).filter(|row| is_of_rook(&row.name));
    let events = known(events, &mut gaps).unwrap_or_default();
    let events = events
        .iter()
        .filter(|event| event.last_seen().is_some_and(|at| facts.now().duration_since(at) <= time::POLL_REPEAT));
    let events: Vec<&Event> = events.collect();
    let opened = facts.each(pods.rows.into_iter().chain(others).filter(|row| may_wait(row)), |facts, row| {
        facts.pod(&row.ns, &row.name)
    })?;
    let mut missing: BTreeMap<String, (ObjectRef, Vec<Waiting<'_>>)> = BTreeMap::new();
    for (row, pod) in status::select(facts, Phase::Failed, &opened.seen, |(row, _)| Subject::pod(row), &mut gaps)? {
        for said in words(pod, &events) {
            for object in named::objects(&said.excerpt, &row.ns) {
                let waiting = &mut missing.entry(object.to_string()).or_insert((object, Vec::new())).1;
                if waiting.iter().all(|other| other.row != *row) {
                    waiting.push(Waiting { row, pod, said: said.clone() });
                }
            }
        }
    }
    // It may have been created since.
    let looked = facts.each(missing.into_values(), |facts, (object, _)| is_there(facts, object))?;
    let gone = looked.seen.iter().filter(|(_, there)| !there);
    let findings = gone.map(|((object, waiting), _)| finding(facts, object, waiting));
    Ok(Answered::judged(findings.collect::<Result<_, _>>()?).blind(gaps).blind(opened.blind).blind(looked.blind))
}

fn may_wait(row: &PodRow) -> bool {
    let waits = ["Pending", "ContainerCreating", "PodInitializing", "ConfigError"];
    !row.is_replaced() && (waits.iter().any(|word| row.status.ends_with(word)) || row.status.starts_with("Init:0/"))
}

/// Messages on why a pod is waiting.
fn words(pod: &Pod, events: &[&Event]) -> Vec<Evidence> {
    let object = ObjectRef::pod(pod);
    let statuses = pod.statuses().filter_map(|status| {
        let waiting = status.state.waiting.as_ref().filter(|waiting| !waiting.message.is_empty())?;
        Some(Evidence::field(&object, format!("container {}", status.name), &waiting.message))
    });
    let scheduler = unschedulable(pod).map(|it| scheduler_evidence(pod, it));
    let meta = &pod.metadata;
    let events = events.iter().filter(|event| event.is_about("Pod", &meta.namespace, &meta.name));
    let said = statuses.chain(scheduler).chain(events.map(|event| Evidence::event(event)));
    said.filter(|said| !REPORTED_ELSEWHERE.iter().any(|other| said.excerpt.contains(other))).collect()
}

fn is_there(facts: &Facts<'_>, object: &ObjectRef) -> Result<bool, Gap> {
    Ok(match object.kind.as_str() {
        "ConfigMap" => facts.object::<ConfigMap>(&object.namespace, &object.name)?.is_some(),
        "PersistentVolumeClaim" => facts.object::<Claim>(&object.namespace, &object.name)?.is_some(),
        _ => false,
    })
}

/// No API shows its old contents.
fn made_again(object: &ObjectRef) -> Remedy {
    let (ns, name) = (&object.namespace, quoted(&object.name));
    let remedy = Remedy::guided(say!(
        "recreate {}, or fix the name that the pods reference; the pods then continue automatically",
        object
    ))
    .step(Command::changes(format!("kubectl -n {ns} apply -f <file>")).when("from its manifest or a backup"));
    let kind = match object.kind.as_str() {
        "ConfigMap" => "configmap",
        "Secret" => "secret generic",
        _ => return remedy,
    };
    remedy.step(
        Command::changes(format!("kubectl -n {ns} create {kind} {name} --from-file=<directory>"))
            .when("or from the files that it held"),
    )
}

fn finding(facts: &Facts<'_>, object: &ObjectRef, waiting: &[Waiting<'_>]) -> Result<Finding, Gap> {
    let names = listed(waiting.iter().take(6).map(|it| it.pod.stable_name()));
    let summary = match waiting.len() {
        1 => say!("{} does not exist, and a pod is waiting for it: {}", object, names),
        count => say!("{} does not exist, and {} pods are waiting for it: {}", object, count, names),
    };
    let remedy = remedy_for_missing(facts, object)?.unwrap_or_else(|| made_again(object));
    let nodes = waiting.iter().map(|it| Place::node(&it.row.node));
    Ok(Finding::warning(object.clone(), summary, remedy)
        .also(waiting.iter().map(|it| ObjectRef::pod(it.pod)))
        .at(waiting.iter().filter_map(|it| daemon_of(it.row)).chain(nodes))
        .since(waiting.iter().filter_map(|it| it.pod.unready_since()).min())
        .evidence(waiting.iter().take(4).map(|it| it.said.clone()))
        // Secrets are not read.
        .evidence((object.kind != "Secret").then(|| Evidence::field(object, "get", "NotFound"))))
}
