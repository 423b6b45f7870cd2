use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::kube::pods::{bound_to, scheduler_evidence, unschedulable};
use crate::cluster::node::budgets::{closed_on, held_up, pods_on, tight};
use crate::cluster::node::hostnames::bound_node;
use crate::cluster::node::maintenance::{cordoned_at, in_maintenance};
use crate::cluster::node::unplaced;
use crate::cluster::rook::daemons::{daemon_of, rook_pods};
use crate::cure::commands::patch_spec;
use crate::cure::taints;
use crate::facts::tables::{NodeRow, PodRow};
use crate::facts::{Cluster, Facts, Gap, Settled, both};
use crate::hazard::Hazard;
use crate::lang::listed;
use crate::objects::ceph::Status;
use crate::objects::kube::{DisruptionBudget, Node, Pod};
use crate::operation::Edit;
use crate::say;
use crate::shell::Command;
use crate::time;

check! {
    /// # What it finds
    /// A node is left cordoned or tainted out-of-service, or its drain is stuck.
    ///
    /// # What it looks at
    /// Cordoned nodes: since when, whether a Pending Rook pod would fit there, and whether a PodDisruptionBudget has
    /// been blocking a drain for an hour or more: in that case the only Rook pods left on the node are those that the
    /// budget covers. A budget that keeps OSDs on a node whose other OSDs were already evicted deadlocks the drain.
    /// Also the taint `node.kubernetes.io/out-of-service` on a node that is Ready again and that rejects a Pending pod.
    /// A cordon that `fix` has set and not ended is always a warning.
    ///
    /// # Why it matters
    /// A cordon alone is harmless, and for half an hour it is assumed to be ongoing maintenance. It does harm when a
    /// monitor, an OSD or a provisioner finds no other node: the operator's failover then hits the same wall. A drain
    /// that is waiting for Rook's OSD disruption budget continues once the placement groups are clean; it must not be
    /// forced.
    ///
    /// # Confirm by hand
    /// `kubectl get nodes`, `kubectl describe node <node>`, `kubectl -n <ns> get poddisruptionbudgets`. A reboot
    /// without a drain can hang on Ceph mounts that lack `_netdev`, which is not observable from the API: the host's
    /// console shows `libceph: connect … error -101`. Drain first, uncordon afterwards.
    ///
    /// # Fix
    /// Ask whoever cordoned the node; if no maintenance is going on, `kubectl uncordon <node>`. Remove
    /// `out-of-service` only after a power cycle: old mounts can corrupt volumes.
    ///
    /// # References
    /// Kubernetes: "Safely Drain a Node", "Non-graceful node shutdown"; Rook:
    /// CRDs/Cluster/ceph-cluster-crd, `disruptionManagement`.
    "NODE011" "drain-blocked" Node,
    needs: [Nodes, MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, Objects, DisruptionBudgets, CephStatus],
    breaks: Schedulable,
}

pub(crate) const OUT_OF_SERVICE: &str = "node.kubernetes.io/out-of-service";
/// Scheduler message fragments for a cordoned node.
const CORDON: &[&str] = &["were unschedulable", "node.kubernetes.io/unschedulable"];

type Pending<'s> = (&'s PodRow, &'s Pod);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (nodes, pods) = both(facts.nodes(), unplaced(facts))?;
    let told = pods.seen.iter().filter_map(|(row, pod)| Some((*row, *pod, unschedulable(pod)?)));
    let told = facts.each(told, |facts, (_, pod, words)| taints::named(facts, pod, &words.message))?;
    let refused = |texts: &[&str]| -> Vec<Pending<'_>> {
        let says = |words: &str| texts.iter().any(|text| words.contains(text));
        told.seen.iter().filter(|(_, words)| says(words)).map(|((row, pod, _), _)| (*row, *pod)).collect()
    };
    let (by_cordon, by_taint) = (refused(CORDON), refused(&[OUT_OF_SERVICE]));
    let suspects: Vec<&NodeRow> = nodes.iter().filter(|node| node.is_cordoned() || !by_taint.is_empty()).collect();
    if suspects.is_empty() {
        return Ok(Answered::passed().blind(pods.blind).blind(told.blind));
    }
    let opened = facts.each(suspects.iter().copied(), |facts, row| facts.object::<Node>("", &row.name));
    let ((opened, tight), rook) = both(both(opened, tight(facts)), rook_pods(facts))?;
    let (tight, unread) = tight;
    // Without a blocking budget, the pods it would cover are irrelevant.
    let drained = suspects.iter().copied().filter(|row| row.is_cordoned() && !tight.is_empty());
    let there = facts.each(drained, |facts, row| pods_on(facts, &row.name))?;
    let cluster = facts.cluster()?;
    let planned = in_maintenance(facts)?;
    let status = facts.ceph_status().settled()?.ok();
    let object = |row: &NodeRow| opened.seen.iter().find(|(seen, _)| seen.name == row.name).and_then(|(_, node)| *node);
    let mut findings = Vec::new();
    for row in suspects {
        if row.is_cordoned() {
            let carried: Vec<&PodRow> = rook.rows.iter().copied().filter(|pod| pod.node == row.name).collect();
            let there = there.seen.iter().find(|(seen, _)| seen.name == row.name).map_or(&[][..], |(_, pods)| *pods);
            let held = held(facts, row, &by_cordon)?;
            if let Some(finding) = in_a_circle(row, object(row), &held, closed_on(facts, there, &tight)) {
                findings.push(finding);
                continue;
            }
            let left: Vec<&PodRow> = carried.iter().copied().filter(|pod| is_running_osd(pod)).collect();
            let budgets = held_up(&carried, there, &tight);
            let closed = closed_on(facts, there, &tight).or(budgets.first().copied());
            if let Some(finding) =
                status.and_then(|status| trimming(cluster, row, object(row), closed?, status, facts.now()))
            {
                findings.push(finding);
                continue;
            }
            let patience = if status.is_some_and(is_whole) { time::RECOVERY } else { time::MAINTENANCE };
            let found = cordoned(row, object(row), &held, &budgets, &left, facts.now(), patience);
            // A drain that has long waited for nothing does not finish by itself.
            let is_new = time::is_within(facts, object(row).and_then(cordoned_at), patience);
            let goes_on = is_new || budgets.is_empty() || left.is_empty();
            let is_planned = planned.contains(row.name.as_str()) && goes_on;
            let severity = match object(row).is_some_and(is_cordoned_by_fix) {
                true => Severity::Warning,
                false if is_planned => Severity::Info,
                false => found.severity,
            };
            findings.push(Finding { severity, ..found });
        } else if let Some(node) = object(row).filter(|node| row.is_ready() && is_out_of_service(node)) {
            findings.push(out_of_service(node, &held(facts, row, &by_taint)?));
        }
    }
    let gaps = [pods.blind, told.blind, opened.blind, unread, there.blind, rook.blind];
    Ok(Answered::judged(findings).blind(gaps.into_iter().flatten()))
}

/// A drain that waits for itself: OSDs that it evicted can only come back here, and until they are back a budget keeps
/// the others from leaving.
fn in_a_circle(
    row: &NodeRow,
    node: Option<&Node>,
    held: &[Pending<'_>],
    budget: Option<&DisruptionBudget>,
) -> Option<Finding> {
    let budget = budget?;
    let own = held.iter().filter(|(row, pod)| row.name.starts_with("rook-ceph-osd-") && bound_to(pod).is_some());
    let own: Vec<&Pending<'_>> = own.collect();
    let names = listed(own.iter().map(|(row, _)| name_of(row)));
    let (ns, name) = (&budget.metadata.namespace, &budget.metadata.name);
    let object = ObjectRef::node(&row.name);
    let since = node.and_then(cordoned_at);
    let summary = say!(
        "the drain of node {} is deadlocked: {} can run only there, and until it does, PodDisruptionBudget {} keeps the node's other OSDs there",
        row.name,
        names,
        name
    );
    let remedy = Remedy::proved(
        say!("uncordon {}, wait until its OSDs are up and all placement groups are active+clean, and drain it again, one node at a time", row.name)
        .then_interrupting(
            say!("without the PDB, a drain can stop OSDs that placement groups need"),
            say!("Or, if every other node's OSDs are up, delete that PDB, which Rook recreates when needed"),
        ),
    )
    .step(Mutation::uncordon(&row.name).into())
    .step(
        Command::changes(format!("kubectl -n {ns} delete poddisruptionbudget {name}")).with_hazard(Hazard::LowerRedundancy)
            .when("instead, to go on with the drain"),
    );
    let closed = ObjectRef::of::<DisruptionBudget>(&budget.metadata);
    let closed = Evidence::field(&closed, "spec.maxUnavailable", 0).at(budget.metadata.creation_timestamp);
    let cordon = Evidence::field(&object, "spec.unschedulable", "true").at(since);
    let finding = Finding::warning(object, summary, remedy).at([Place::node(&row.name)]).since(since);
    let evidence = [cordon, closed].into_iter().chain(own.iter().filter_map(|pending| words(pending)));
    (!own.is_empty()).then(|| finding.evidence(evidence))
}

fn is_whole(status: &Status) -> bool {
    let states = &status.pgmap.pgs_by_state;
    !states.is_empty() && states.iter().all(|state| state.is_clean())
}

/// A budget that still blocks with all OSDs up and all data replicated: Rook before 1.18.8 treats placement groups that
/// only trim snapshots as unhealthy.
fn trimming(
    cluster: &Cluster,
    row: &NodeRow,
    node: Option<&Node>,
    budget: &DisruptionBudget,
    status: &Status,
    now: Timestamp,
) -> Option<Finding> {
    const HEALTHY: &str = r"^active(\+(clean|deep|scrubbing|snaptrim|snaptrim_wait))+$";
    let map = &status.osdmap;
    let is_up = map.num_osds > 0 && map.num_osds == map.num_up_osds;
    let trims = status.pgmap.pgs_by_state.iter().filter(|state| state.state_name.contains("snaptrim"));
    let trims: Vec<&str> = trims.map(|state| state.state_name.as_str()).collect();
    let since = node.and_then(cordoned_at);
    let is_settled = since.is_some_and(|since| now.duration_since(since) >= time::RECOVERY);
    let name = &budget.metadata.name;
    let is_of_osds = name.starts_with("rook-ceph-osd");
    if !(is_whole(status) && is_up && is_settled && is_of_osds) || trims.is_empty() {
        return None;
    }
    let object = ObjectRef::node(&row.name);
    let summary = say!(
        "node {} cannot be drained: all OSDs are up and all data is intact, but Rook keeps PodDisruptionBudget {} blocking while old snapshots are trimmed",
        row.name,
        name
    );
    let remedy = Remedy::proved(say!(
        "upgrade Rook to 1.18.8 or later, which treats placement groups in snaptrim as healthy; until then, set spec.disruptionManagement.pgHealthyRegex in the CephCluster to do the same. Or wait until trimming finishes. Do not force the drain"
    ))
    .step(patch_spec(cluster, json!({"disruptionManagement": {"pgHealthyRegex": HEALTHY}})));
    let closed = Evidence::field(&ObjectRef::of::<DisruptionBudget>(&budget.metadata), "status.disruptionsAllowed", 0);
    Some(
        Finding::warning(object, summary, remedy)
            .at([Place::node(&row.name)])
            .since(since)
            .evidence([Evidence::ceph("status", trims.join(", ")), closed.at(budget.metadata.creation_timestamp)]),
    )
}

/// Pods that this node could take: bound to it, or to none.
fn held<'s>(facts: &Facts<'_>, row: &NodeRow, pending: &[Pending<'s>]) -> Result<Vec<Pending<'s>>, Gap> {
    let mut held = Vec::new();
    for waiting @ (_, pod) in pending {
        held.extend(bound_node(facts, pod)?.is_none_or(|it| it.name == row.name).then_some(*waiting));
    }
    Ok(held)
}

pub(crate) fn is_out_of_service(node: &Node) -> bool {
    node.spec.taints.iter().any(|taint| taint.key == OUT_OF_SERVICE)
}

/// A fix ends its own cordon, so this one is still running, or was killed.
fn is_cordoned_by_fix(node: &Node) -> bool {
    node.metadata.written_by(&["f:spec", "f:unschedulable"]).is_some_and(|it| it.manager == "kubectl-rookdoctor")
}

fn cordoned(
    row: &NodeRow,
    node: Option<&Node>,
    held: &[Pending<'_>],
    waiting: &[&DisruptionBudget],
    left: &[&PodRow],
    now: Timestamp,
    patience: SignedDuration,
) -> Finding {
    let object = ObjectRef::node(&row.name);
    let since = node.and_then(cordoned_at);
    let by = node.and_then(|node| node.metadata.written_by(&["f:spec", "f:unschedulable"]));
    let mut said = vec![Evidence::field(&object, "spec.unschedulable", "true").at(since)];
    said.extend(
        by.map(|by| Evidence::field(&object, "metadata.managedFields", format!("set by {}", by.manager)).at(by.time)),
    );
    let at = [Place::node(&row.name)];
    said.extend(waiting.iter().map(|budget| {
        let budget = ObjectRef::of::<DisruptionBudget>(&budget.metadata);
        Evidence::field(&budget, "status.disruptionsAllowed", "0: a drain waits for it")
    }));
    if let (true, Some(budget)) = (held.is_empty(), waiting.first()) {
        let name = &budget.metadata.name;
        let long = since.is_some_and(|since| now.duration_since(since) >= time::ROLLOUT);
        let severity = if long { Severity::Warning } else { Severity::Info };
        let summary = say!("drain of node {} is waiting on PodDisruptionBudget {}", row.name, name);
        let remedy = Remedy::proved(say!("get Ceph healthy and the drain continues automatically: the PDB allows the next eviction once the other monitors are in quorum and all placement groups are active+clean; do not force the drain and do not delete the PDB"))
            .step(
                Command::from(Mutation::uncordon(&row.name))
                    .when("if Ceph needs this node to get healthy, stop the drain, then"),
            );
        return Finding::new(severity, object, summary, remedy).at(at).since(since).evidence(said);
    }
    if held.is_empty() && node.is_some_and(is_cordoned_by_fix) {
        let summary = say!("node {} is still cordoned by a fix that has not finished", row.name);
        let remedy = Remedy::proved(say!(
            "unless that fix is still running, finish or undo it where it was started, or uncordon the node"
        ))
        .step(Mutation::uncordon(&row.name).into());
        return Finding::warning(object, summary, remedy).at(at).since(since).evidence(said);
    }
    if held.is_empty() {
        let summary = say!("node {} is cordoned; this does not block any Rook pod", row.name);
        let remedy = Remedy::advice(say!("uncordon it after maintenance")).step(Mutation::uncordon(&row.name).into());
        return Finding::info(object, summary, remedy).at(at).since(since).evidence(said);
    }
    let names: Vec<Text> = held.iter().map(|(row, _)| name_of(row)).collect();
    said.extend(held.iter().filter_map(words));
    let summary = say!("node {} is cordoned, and there is no other node for {}", row.name, listed(names));
    let hangs = since.is_some_and(|since| now.duration_since(since) >= patience);
    if let (true, Some(budget), Some(_)) = (hangs, waiting.first(), left.first()) {
        let summary = say!("{}; its drain is waiting on PodDisruptionBudget {}", summary, budget.metadata.name);
        return Finding::warning(object, summary, by_hand(row, budget, left)).at(at).since(since).evidence(said);
    }
    let remedy =
        Remedy::proved(say!("ask whoever cordoned {}; if no maintenance is in progress, uncordon it", row.name))
            .step(Mutation::uncordon(&row.name).into());
    Finding::warning(object, summary, remedy).at(at).since(since).evidence(said)
}

/// Rook opens the budget for the node that is drained while placement groups are not clean, and OSDs without data leave
/// them clean.
fn by_hand(row: &NodeRow, budget: &DisruptionBudget, left: &[&PodRow]) -> Remedy {
    let remedy = Remedy::proved(say!(
        "uncordon {} if no maintenance is in progress. Otherwise manually delete the remaining OSD pods there, once Ceph reports that they can be stopped (ceph osd ok-to-stop): the drain will not continue on its own, as Rook relaxes PDB {} only while placement groups are not clean",
        row.name,
        budget.metadata.name
    ))
    .step(Mutation::uncordon(&row.name).into());
    let delete = left.iter().map(|pod| Mutation::Restart(Object::pod(&pod.ns, &pod.name)));
    remedy.steps(delete.map(|it| Command::from(it).when("instead, if Ceph reports that it is OK to stop")))
}

fn is_running_osd(pod: &PodRow) -> bool {
    pod.is_well() && daemon_of(pod).is_some_and(|it| it.as_daemon("osd").is_some())
}

/// `mon.c`, or the pod's own name where it is no daemon.
fn name_of(row: &PodRow) -> Text {
    match daemon_of(row) {
        Some(Place::Daemon(daemon)) => say!("{}", daemon),
        _ => say!("pod {}", row.name),
    }
}

fn out_of_service(node: &Node, held: &[Pending<'_>]) -> Finding {
    let object = ObjectRef::of::<Node>(&node.metadata);
    let name = &node.metadata.name;
    let summary = say!("node {} still has the out-of-service taint: nothing can run there", name);
    let untaint = Edit::Untaint { key: OUT_OF_SERVICE.into(), effect: String::new() };
    let remedy =
        Remedy::proved(say!("remove the taint, which keeps old mounts on {} from writing until it has rebooted", name))
            .step(Mutation::Edit(Object::node(name), untaint).into());
    let taint = Evidence::field(&object, "spec.taints", OUT_OF_SERVICE);
    Finding::warning(object, summary, remedy)
        .at([Place::node(name.as_str())])
        .evidence([taint].into_iter().chain(held.iter().filter_map(words)))
}

fn words((_, pod): &Pending<'_>) -> Option<Evidence> {
    unschedulable(pod).map(|it| scheduler_evidence(pod, it).at(it.last_transition_time))
}
