use std::collections::BTreeSet;

use jiff::SignedDuration;
use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, Place, Remedy, Severity, Text};
use crate::cluster::kube::pods::unschedulable;
use crate::cluster::mon::{PREFIX, daemon, deployment, own};
use crate::cluster::node::hostnames::{BoundNode, bound_node};
use crate::cluster::node::maintenance::in_maintenance;
use crate::cure::taints;
use crate::cure::taints::Tainted;
use crate::cure::workloads::placement;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, Settled, both};
use crate::knowledge::{Failure, Step};
use crate::lang::listed;
use crate::objects::kube::Pod;
use crate::route::mon::unscheduled;
use crate::say;
use crate::shell::Command;
use crate::time::older;

check! {
    /// # What it finds
    /// A mon or its canary pod stays Pending because no node fits.
    ///
    /// # What it looks at
    /// Monitor pods, and the canary pods that Rook uses to find a node for them, that have been unscheduled for more
    /// than a minute, with the scheduler's own message from the PodScheduled condition. For a monitor on a host path,
    /// the node selector names its node; one on a volume may go anywhere that has no other monitor.
    ///
    /// # Why it matters
    /// Such a monitor is out of quorum, and the failover that Rook starts after twenty minutes hits the same obstacle:
    /// it schedules a canary under the same rules.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod -l app=rook-ceph-mon,mon=<id>`, event FailedScheduling; `kubectl get nodes`.
    ///
    /// # Fix
    /// If the CephCluster's `resources` or `placement` keep it off its node, `fix` corrects them. Otherwise
    /// make its node available again: uncordon it if no maintenance is in progress, bring it up, remove its taint. Only
    /// if the node is gone for good, delete its Node object; Rook then fails the monitor over to a free node, so there
    /// must be one. `allowMultiplePerNode` trades one fault for a worse one.
    ///
    /// # References
    /// Rook: Storage-Configuration/Advanced/ceph-mon-health, "Failing over a Monitor"; mon/health.go.
    "MON006" "mon-unschedulable" Mon,
    needs: [MonPods, Nodes, Objects],
    breaks: MonRuns,
}

/// Volume creation keeps a pod waiting for a few seconds.
const WAITING: SignedDuration = SignedDuration::from_mins(1);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = own(facts)?.ns.as_str();
    let opened = facts.each(unscheduled(facts)?, |facts, row| facts.pod(ns, &row.name))?;
    // Nodes only supply the location and the remedy: the finding holds without them.
    let nodes = if opened.seen.is_empty() { &[] } else { facts.nodes().settled()?.unwrap_or(&[]) };
    let planned = if opened.seen.is_empty() { BTreeSet::new() } else { in_maintenance(facts)? };
    let refused = opened.seen.iter().filter_map(|(row, pod)| Some((*row, *pod, unschedulable(pod)?.message.as_str())));
    let refused = facts.each(refused, |facts, (_, pod, words)| {
        let taints = both(taints::named(facts, pod, words), taints::on_bound_node(facts, pod, words));
        both(taints, both(bound_node(facts, pod), placement::fix(facts, pod, words)))
    })?;
    let findings = refused.seen.into_iter().filter_map(|((row, pod, words), ((named, tainted), (bound, fix)))| {
        // Waiting changes no taint or setting.
        let id = row
            .daemon_id(PREFIX)
            .filter(|_| tainted.is_some() || fix.is_some() || older(facts, pod.metadata.creation_timestamp, WAITING))?;
        let found = finding(ns, id, pod, [words, &named], nodes, bound.as_ref(), tainted.as_ref());
        let found = match fix.filter(|_| tainted.is_none()) {
            Some((fix, obstacle)) => fix.add_to(found, obstacle.condition()),
            None => found,
        };
        let found = found.evidence([Evidence::pod_row(row, ns)]);
        let mut blocking = found.at.iter().filter_map(Place::as_node);
        let waits =
            blocking.next().is_some_and(|node| planned.contains(node)) && blocking.all(|it| planned.contains(it));
        Some(if waits { Finding { severity: Severity::Info, ..found } } else { found })
    });
    Ok(Answered::judged(findings.collect()).blind(opened.blind).blind(refused.blind))
}

/// `words` is the scheduler's message; `named` adds the taints that it only counts.
fn finding(
    ns: &str,
    id: &str,
    pod: &Pod,
    [words, named]: [&str; 2],
    nodes: &[NodeRow],
    bound: Option<&BoundNode>,
    tainted: Option<&Tainted>,
) -> Finding {
    let (mon, is_canary) = id.split_once('-').map_or((id, false), |(mon, _)| (mon, true));
    let gone = bound.filter(|it| it.is_gone).map(|it| it.name.as_str());
    let bound = bound.map(|it| it.name.as_str());
    let blocked = blocked(named, bound, nodes);
    let (why, remedy) = match (gone, tainted) {
        (Some(node), _) => (
            say!("its node {} no longer exists in Kubernetes, and it is pinned to that name", node),
            without_node(ns, mon, node),
        ),
        (None, Some(tainted)) => (tainted.cause.clone(), tainted.remedy.clone()),
        (None, None) => (why(named, bound, &blocked), remedy(named, &blocked)),
    };
    let object = deployment(ns, id);
    let summary = if is_canary {
        Summary::quoting(say!("the canary for mon.{} cannot be scheduled", mon), &why)
    } else {
        Summary::quoting(say!("mon.{} cannot be scheduled", mon), &why)
    };
    let scheduled = Evidence::field(&object, "pod status.conditions[PodScheduled]", words);
    let places = [daemon(mon)].into_iter().chain(blocked.iter().map(|node| Place::node(node.name.as_str())));
    Finding::warning(object, summary, remedy)
        .since(pod.metadata.creation_timestamp)
        .at(places.chain(bound.map(Place::node)))
        .evidence(tainted.map(|it| it.evidence.clone()))
        .evidence([scheduled])
}

/// The nodes that would be right and are barred: the one it is bound to, else those that are cordoned or away, if
/// the scheduler says that this matters.
fn blocked<'n>(words: &str, bound: Option<&str>, nodes: &'n [NodeRow]) -> Vec<&'n NodeRow> {
    let cordon = words.contains("were unschedulable") || words.contains("node.kubernetes.io/unschedulable");
    let away = words.contains("node.kubernetes.io/unreachable") || words.contains("node.kubernetes.io/not-ready");
    let barred = |node: &&NodeRow| (cordon && node.is_cordoned()) || (away && !node.is_ready());
    nodes.iter().filter(barred).filter(|node| bound.is_none_or(|bound| bound == node.name)).collect()
}

fn why(words: &str, bound: Option<&str>, blocked: &[&NodeRow]) -> Text {
    let state = |node: &&NodeRow| match node.is_ready() {
        true => say!("{} is cordoned", node.name),
        false => say!("{} is not Ready", node.name),
    };
    let reasons = blocked.iter().map(state);
    let reasons = reasons.chain(Step::MonPlacement.failures().filter(|it| it.is_in(words)).map(Failure::why));
    let bound = bound.filter(|_| blocked.is_empty());
    let mut reasons: Vec<Text> = reasons.chain(bound.map(|bound| say!("it is pinned to {}", bound))).collect();
    reasons.sort_by_key(Text::english);
    reasons.dedup();
    if reasons.is_empty() { say!("{}", words) } else { say!("{}", listed(reasons)) }
}

/// For a monitor whose node was deleted, or came back under another name.
fn without_node(ns: &str, mon: &str, node: &str) -> Remedy {
    let selector = json!({"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "<node>"}}}}});
    let pin = Mutation::patch(Object::deployment(ns, &format!("{PREFIX}{mon}")), selector);
    Remedy::proved(say!(
        "bring {} back under that name, if its disk still exists: the monitor starts there with its data. If a node with a different name now has that data (dataDirHostPath), stop the operator, point both the Deployment's nodeSelector and the mon.{} entry under mapping in the rook-ceph-mon-endpoints ConfigMap to that node, and start the operator again. If the data is lost, Rook creates a new monitor as long as the others hold quorum",
        node,
        mon
    ))
    .step(Command::from(pin).when("if another node has the data"))
}

fn remedy(words: &str, blocked: &[&NodeRow]) -> Remedy {
    let cordoned: Vec<&str> = blocked.iter().filter(|it| it.is_ready()).map(|it| it.name.as_str()).collect();

    if !cordoned.is_empty() {
        let names = cordoned.join(" ");
        return Remedy::proved(say!("ask whoever cordoned {} whether maintenance is in progress; if not, uncordon it: the scheduler places the monitor within seconds (do not delete the monitor and do not set allowMultiplePerNode)", names))
            .step(Command::of(cordoned.into_iter().map(Mutation::uncordon)));
    }
    if let Some(node) = blocked.first() {
        return Remedy::proved(say!(
            "bring {} back: its monitor returns with its data. Only if that node is gone for good and can no longer run any process, delete its Node object: Rook fails the monitor over to a free node while the others hold quorum",
            node.name
        ));
    }
    let fix = Step::MonPlacement.failure(words).map(Failure::cure);
    Remedy::advice(fix.unwrap_or_else(|| {
        say!("provide a suitable node, based on the scheduler's message; do not delete any monitor")
    }))
}
