//! Pods that are recreated, one after the other.

use std::collections::{BTreeMap, BTreeSet};

use super::condition::ceph::holds_nothing;
use super::{Act, Condition, Object, Step};
use crate::check::Text;
use crate::checks::node::cni_not_ready::is_of_network;
use crate::checks::opr::do_not_reconcile_left::waits;
use crate::facts::{Facts, Gap, Select, Settled, both, kinds, optional};
use crate::lang::listed;
use crate::objects::kube::{DaemonSet, DisruptionBudget, Node, Pod, condition};
use crate::objects::rook::Storage;
use crate::overview::devices;
use crate::say;

/// The label of the pod of Rook's operator.
pub const OPERATOR_LABEL: &str = "app=rook-ceph-operator";

/// A new pod has so long to become Ready: its image may have to be pulled.
pub const READY_WITHIN: u64 = 600;

/// Deletes a DaemonSet pod if it would come back unchanged, and waits for its replacement on that node. `None` if no label
/// identifies its DaemonSet.
pub fn of_daemon_set(facts: &Facts<'_>, pod: &Pod) -> Result<Option<[Step; 2]>, Gap> {
    let (ns, name, node) = (&pod.metadata.namespace, &pod.metadata.name, &pod.spec.node_name);
    let Some(owner) = pod.metadata.controller().filter(|owner| owner.kind == "DaemonSet") else { return Ok(None) };
    let (set, delete) = both(facts.object::<DaemonSet>(ns, &owner.name), take_away(facts, pod))?;
    let label = set.map(DaemonSet::pod_labels).filter(|label| !label.is_empty() && !node.is_empty());
    // Such a node becomes Ready through the new pod, which its kubelet can start.
    let is_cure = pod.spec.host_network && lacks_only_network(facts, node)?;
    Ok(label.map(|label| {
        let unchanged = Condition::SameRevision { ns: ns.clone(), pod: name.clone() };
        let delete = if is_cure { delete } else { delete.guard(Condition::NodeReady { node: node.clone() }) };
        [delete.guard(unchanged), wait_for_successor(pod, &label)]
    }))
}

fn lacks_only_network(facts: &Facts<'_>, node: &str) -> Result<bool, Gap> {
    if !optional(facts.nodes())?.is_some_and(|all| all.iter().any(|it| it.name == node && !it.is_ready())) {
        return Ok(false);
    }
    let node = optional(facts.object::<Node>("", node))?.flatten();
    Ok(node.and_then(|it| condition(&it.status.conditions, "Ready")).is_some_and(is_of_network))
}

/// Takes a pod away: by eviction where it is healthy and a disruption budget covers it, else by deletion. With a
/// monitor out the budget would never let the unhealthy pod go, which is the one that must.
pub fn take_away(facts: &Facts<'_>, pod: &Pod) -> Result<Step, Gap> {
    let object = Object::new(kinds::POD, &pod.metadata.namespace, &pod.metadata.name, &pod.metadata.uid);
    let budgets = facts.list::<DisruptionBudget>(Some(&pod.metadata.namespace), Select::all())?;
    let covered = budgets.iter().any(|budget| budget.spec.selector.matches(&pod.metadata.labels));
    let (name, node) = (&pod.metadata.name, pod.spec.node_name.as_str());
    Ok(match (covered && pod.is_ready(), node) {
        (true, "") => Step::new(say!("evict pod {}", name), Act::Evict { object }),
        (true, node) => Step::new(say!("evict pod {} on {}", name, node), Act::Evict { object }),
        (false, "") => {
            Step::new(say!("delete pod {}; its owner recreates it", name), Act::Delete { object, saved: None })
        }
        (false, node) => Step::new(
            say!("delete pod {} on {}; its owner recreates it", name, node),
            Act::Delete { object, saved: None },
        ),
    })
}

/// Waits for the pod that comes in the place of this one: of the same label and, for a DaemonSet, on the same node.
pub fn wait_for_successor(pod: &Pod, label: &str) -> Step {
    let of_node = pod.metadata.controller().is_some_and(|owner| owner.kind == "DaemonSet");
    let node = of_node.then(|| pod.spec.node_name.clone());
    let until = Condition::PodWell {
        ns: pod.metadata.namespace.clone(),
        label: label.to_owned(),
        node,
        instead_of: vec![pod.metadata.name.clone()],
    };
    Step::wait(say!("wait until the new pod is Ready"), until, READY_WITHIN)
}

/// Ceph has so long to be clean again after the OSDs of a node were away for the time of a restart.
const CLEAN_WITHIN: u64 = 1800;

/// The steps that recreate pods of a Ceph cluster, in the order that is safe.
#[derive(Clone, Debug, Default)]
pub struct Restarts {
    pub monitors: Vec<Step>,
    /// mgr, then MDS, gateways and helpers, then OSDs.
    pub rest: Vec<Step>,
}

impl Restarts {
    pub fn steps(self) -> impl Iterator<Item = Step> {
        self.monitors.into_iter().chain(self.rest)
    }
}

/// Recreates these Ceph pods one at a time: first the monitors, each back in quorum before the next; then mgr and MDS,
/// standbys before active ones; then all others; finally the OSDs, node by node. A node is within one failure domain at
/// host level or above; if replicas may share a host, Ceph's own verdict on each OSD is used instead.
pub fn in_order(facts: &Facts<'_>, pods: &[&Pod]) -> Result<Restarts, Gap> {
    // A canary only tries whether a monitor would find a place, and is soon gone.
    let pods = pods.iter().copied().filter(|pod| label(pod, "mon_canary").is_empty());
    let mut of: BTreeMap<Kind, Vec<&Pod>> = BTreeMap::new();
    pods.for_each(|pod| of.entry(kind(pod)).or_default().push(pod));
    let mut take = |kind| of.remove(&kind).unwrap_or_default();
    let mgr_pods = take(Kind::Mgr);
    let osds = osds(facts, take(Kind::Osd), mgr_pods.is_empty());
    let first = both(monitors(facts, take(Kind::Monitor)), mgrs(facts, mgr_pods));
    let last = both(mdss(facts, take(Kind::Mds)), both(others(facts, take(Kind::Other)), osds));
    let ((monitors, mgrs), (mdss, (others, osds))) = both(first, last)?;
    Ok(Restarts { monitors, rest: [mgrs, mdss, others, osds].concat() })
}

/// The daemon a pod runs, if its restart needs special handling.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Monitor,
    Mgr,
    Mds,
    Osd,
    Other,
}

fn kind(pod: &Pod) -> Kind {
    match label(pod, "app") {
        "rook-ceph-mon" | "rook-ceph-floating-mon" => Kind::Monitor,
        "rook-ceph-mgr" => Kind::Mgr,
        "rook-ceph-mds" => Kind::Mds,
        "rook-ceph-osd" => Kind::Osd,
        _ => Kind::Other,
    }
}

fn label<'p>(pod: &'p Pod, key: &str) -> &'p str {
    pod.metadata.labels.get(key).map_or("", String::as_str)
}

/// `a` of mon.a, `files-a` of mds.files-a
fn daemon(pod: &Pod) -> &str {
    label(pod, "ceph_daemon_id")
}

/// Selects a daemon's pods, old and new: Rook gives both labels to every daemon.
fn selector(pod: &Pod) -> String {
    format!("app={},ceph_daemon_id={}", label(pod, "app"), daemon(pod))
}

/// Takes a pod away, but from no node that would not have it back.
fn take(facts: &Facts<'_>, pod: &Pod) -> Result<Step, Gap> {
    let step = take_away(facts, pod)?;
    let node = pod.spec.node_name.clone();
    Ok(if node.is_empty() { step } else { step.guard(Condition::TakesPods { node }) })
}

fn monitors(facts: &Facts<'_>, mut pods: Vec<&Pod>) -> Result<Vec<Step>, Gap> {
    pods.sort_by_key(|pod| daemon(pod));
    if pods.is_empty() {
        return Ok(Vec::new());
    }
    let (nothing, quorum) = both(holds_nothing(facts).settled(), facts.quorum_status().settled())?;
    let are_in = |names: &[String]| pods.iter().all(|pod| names.iter().any(|name| name == daemon(pod)));
    // Monitors that never found each other do so only when all of them are repaired.
    let at_the_end = nothing.is_ok_and(|nothing| nothing) && !quorum.is_ok_and(|status| are_in(&status.quorum_names));
    let joined = |pod: &Pod| {
        let mon = daemon(pod).to_owned();
        Step::wait(say!("wait until mon.{} is back in quorum", mon), Condition::MonRejoined { mon }, READY_WITHIN)
    };
    let mut steps = Vec::new();
    for pod in &pods {
        let without = vec![daemon(pod).to_owned()];
        steps.push(take(facts, pod)?.guard(Condition::Quorum { without }));
        steps.push(wait_for_successor(pod, &selector(pod)));
        if !at_the_end {
            steps.push(joined(pod));
        }
    }
    steps.extend(pods.iter().filter(|_| at_the_end).map(|pod| joined(pod)));
    Ok(steps)
}

/// Standbys first, so that the active one has someone to hand over to.
fn mgrs(facts: &Facts<'_>, mut pods: Vec<&Pod>) -> Result<Vec<Step>, Gap> {
    pods.sort_by_key(|pod| (label(pod, "mgr_role") == "active", daemon(pod)));
    let mut steps = Vec::new();
    for pod in &pods {
        steps.push(take(facts, pod)?);
        steps.push(wait_for_successor(pod, &selector(pod)));
        steps.push(Step::wait(say!("wait until a mgr is active"), Condition::MgrActive, READY_WITHIN));
    }
    Ok(steps)
}

/// Standbys first; one that serves only while its filesystem is whole.
fn mdss(facts: &Facts<'_>, mut pods: Vec<&Pod>) -> Result<Vec<Step>, Gap> {
    if pods.is_empty() {
        return Ok(Vec::new());
    }
    // Without the monitors' word on who serves, any order is as good as another.
    let dump = facts.fs_dump().settled()?;
    let active: BTreeSet<&str> = dump
        .iter()
        .flat_map(|dump| &dump.filesystems)
        .flat_map(|filesystem| filesystem.mdsmap.info.values())
        .filter(|mds| mds.state == "up:active")
        .map(|mds| mds.name.as_str())
        .collect();
    pods.sort_by_key(|pod| (active.contains(daemon(pod)), daemon(pod)));
    let mut steps = Vec::new();
    for pod in &pods {
        let name = label(pod, "rook_file_system").to_owned();
        let serves = Condition::FilesystemServes { name: name.clone() };
        let works = active.contains(daemon(pod));
        let step = take(facts, pod)?;
        steps.push(if works { step.guard(serves.clone()) } else { step });
        steps.push(wait_for_successor(pod, &selector(pod)));
        steps.extend(
            works.then(|| Step::wait(say!("wait until the filesystem {} is available", name), serves, READY_WITHIN)),
        );
    }
    Ok(steps)
}

/// Gateways and helper pods: this one and as many as before must be healthy before the next.
fn others(facts: &Facts<'_>, mut pods: Vec<&Pod>) -> Result<Vec<Step>, Gap> {
    pods.sort_by_key(|pod| (label(pod, "app"), pod.metadata.name.as_str()));
    let mut steps = Vec::new();
    let rows =
        facts.each(pods.iter().copied(), |facts, pod| facts.pods_where(&pod.metadata.namespace, &of_app(pod)))?;
    for (pod, rows) in rows.all()? {
        let name = &pod.metadata.name;
        let beside = rows.iter().filter(|row| row.name != *name && row.is_well()).count();
        let until = Condition::PodsWell {
            ns: pod.metadata.namespace.clone(),
            label: of_app(pod),
            at_least: beside + 1,
            instead_of: vec![name.clone()],
        };
        steps.push(take(facts, pod)?);
        steps.push(Step::wait(say!("wait until the new pod is Ready"), until, READY_WITHIN));
    }
    Ok(steps)
}

/// Selector for a pod and its replacement. Helper pods on all nodes share an id.
fn of_app(pod: &Pod) -> String {
    let last = if daemon(pod).is_empty() { "pod-template-hash" } else { "ceph_daemon_id" };
    let keys = ["app", last, "node_name"].into_iter().filter(|key| !label(pod, key).is_empty());
    keys.map(|key| format!("{key}={}", label(pod, key))).collect::<Vec<_>>().join(",")
}

/// Whether an OSD may stop, a mgr says; one that has just taken over needs a moment for it.
fn osds(facts: &Facts<'_>, pods: Vec<&Pod>, mgr_is_settled: bool) -> Result<Vec<Step>, Gap> {
    let mut nodes: BTreeMap<&str, BTreeMap<i64, &Pod>> = BTreeMap::new();
    for pod in pods {
        let Ok(id) = daemon(pod).parse() else { continue };
        nodes.entry(&pod.spec.node_name).or_default().insert(id, pod);
    }
    let mut steps = Vec::new();
    for (node, pods) in nodes {
        if !steps.is_empty() {
            let does = say!("before {}, wait until all PGs are clean", node);
            steps.push(Step::wait(does, Condition::PgsClean, CLEAN_WITHIN));
        }
        for (id, pod) in pods {
            let may_stop = Condition::OkToStop { osds: vec![id] };
            if !steps.is_empty() || !mgr_is_settled {
                // The PGs of the one before peer for a moment.
                steps.push(Step::wait(say!("wait until osd.{} is OK to stop", id), may_stop.clone(), CLEAN_WITHIN));
            }
            steps.push(take(facts, pod)?.guard(may_stop));
            steps.push(wait_for_successor(pod, &selector(pod)));
            let up = Condition::OsdsUp { osds: vec![id] };
            steps.push(Step::wait(say!("wait until osd.{} is up", id), up, READY_WITHIN));
        }
    }
    Ok(steps)
}

/// Recreates the pods of an operator, one after the other; no step where it has none. An operator that starts goes
/// through everything it looks after, and so it must not where the monitors have no quorum: it would take that for
/// the state to work from.
pub fn operator_steps(facts: &Facts<'_>, ns: &str, label: &str) -> Result<Vec<Step>, Gap> {
    let rows = facts.pods_where(ns, label)?;
    let pods = facts.each(rows.iter().filter(|row| !row.is_replaced()), |facts, row| {
        let pod = facts.pod(ns, &row.name)?;
        Ok((pod, take_away(facts, pod)?))
    })?;
    let steps = pods.all()?.into_iter().flat_map(|(_, (pod, take_away))| {
        [take_away.guard(Condition::Quorum { without: Vec::new() }), wait_for_successor(pod, label)]
    });
    Ok(steps.collect())
}

/// Warnings to show before the Rook operator reconciles a whole cluster, as it does at startup and when the CephCluster
/// changes.
pub fn reconcile_warnings(facts: &Facts<'_>) -> Result<Vec<Text>, Gap> {
    let cluster = facts.ceph_cluster()?;
    let disks = disks(facts, &cluster.spec.storage)?;
    Ok(waits(cluster).into_iter().chain(disks).collect())
}

/// The disks that a reconcile may turn into OSDs. What is on them then cannot be brought back.
fn disks(facts: &Facts<'_>, storage: &Storage) -> Result<Vec<Text>, Gap> {
    if !storage.takes_blank_disks() {
        return Ok(Vec::new());
    }
    let (blank, gap) = match devices::blank(facts).settled()? {
        Ok((blank, gaps)) => (blank, !gaps.is_empty()),
        Err(_) => (Vec::new(), true),
    };
    let mut warnings = vec![match gap {
        true => say!("any selected blank disk becomes an OSD; which are blank is unknown"),
        false => say!("any new blank disk that the CephCluster selects becomes an OSD"),
    }];
    warnings.extend((!blank.is_empty()).then(|| say!("known to be blank: {}", listed(blank))));
    Ok(warnings)
}
