//! May these nodes go down now? Who would stop, what a drain would wait for, and the order of the work.

use std::collections::BTreeSet;
use std::sync::Arc;

use rookdoctor_engine::degraded::{Degradation, Kind};
use rookdoctor_knowledge::action::Mutation;

use super::{About, Answer, Reason, Step, words};
use crate::check::{Check, ObjectRef, Place, Severity, Text};
use crate::checks;
use crate::checks::ceph::{
    bucket_claim_pending, gateway_down, mds_down, pgs_damaged, pgs_degraded, pgs_unavailable, rgw_down,
};
use crate::checks::csi::{
    mount_failing, mount_hangs, operation_pending, provisioning_failing, snapshot_failing, volume_operation_failing,
    volume_stuck_attached, volume_unusable,
};
use crate::checks::mon::{all_mons_down, mon_out_of_quorum, quorum_lost};
use crate::checks::node::{drain_blocked, node_not_ready};
use crate::checks::osd::{osd_down, osd_slow_ops};
use crate::checks::ovn::ovn_central_down;
use crate::cluster::node::budgets;
use crate::cluster::osd::osds::is_crush_host;
use crate::cluster::ovn::{central, namespace};
use crate::cure::commands::ceph;
use crate::diagnosis::{Also, Diagnosis, Placed, Scope, ask, diagnose};
use crate::facts::overlay::Kept;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Select, Source, Why};
use crate::impact::services::serving;
use crate::lang::{Lang, listed};
use crate::lookup;
use crate::objects::kube::{DisruptionBudget, Pod};
use crate::operation::CephChange;
use crate::report::Report;
use crate::shell::Command;
use crate::suppress::Entry;
use crate::trace::human::{hanging_io, stopping_pools};
use crate::trace::{Asking, Effect, Loss, Trace, trace_nodes};
use crate::{plural, say};

/// Conditions that must clear, on any node, before the next node goes down.
static BEFORE: &[&Check] = &[
    &node_not_ready::CHECK,
    &quorum_lost::CHECK,
    &mon_out_of_quorum::CHECK,
    &all_mons_down::CHECK,
    &osd_down::CHECK,
    &pgs_unavailable::CHECK,
    &pgs_degraded::CHECK,
    &pgs_damaged::CHECK,
];

/// Their findings are about requests of users that fail or wait.
pub(super) static REQUESTS: &[&Check] = &[
    &provisioning_failing::CHECK,
    &mount_failing::CHECK,
    &volume_stuck_attached::CHECK,
    &volume_operation_failing::CHECK,
    &snapshot_failing::CHECK,
    &bucket_claim_pending::CHECK,
    &operation_pending::CHECK,
];

/// Their findings are about I/O that hangs, and with it an unmount, on whichever node.
static HANGING: &[&Check] = &[&mount_hangs::CHECK, &osd_slow_ops::CHECK];

/// Their findings are about mounts that fail on a node.
static MOUNTS: &[&Check] = &[&mount_failing::CHECK, &volume_unusable::CHECK];

/// Judges the nodes as down together. An error names what there is, where no node is called so.
pub async fn ask_nodes(
    source: &dyn Source,
    scope: &Scope,
    nodes: &[String],
    suppressions: &[Entry],
) -> anyhow::Result<Answer> {
    let kept = Kept::new(source);
    let mut known = BTreeSet::new();
    let nodes: &[String] = &Vec::from_iter(nodes.iter().filter(|it| known.insert(*it)).cloned());
    let wanted = nodes.to_vec();
    let also: Also = Arc::new(move |facts| match trace_nodes(facts, &wanted) {
        Err(Gap::Wanted(more)) => more,
        _ => BTreeSet::new(),
    });
    let scope = Scope { also: vec![also], ..scope.clone() };
    let mut answer = Answer::new(About::Nodes(nodes.to_vec()));
    let mut is_anywhere = false;
    for diagnosis in diagnose(&kept, checks::ALL, &scope, &|_, _| {}).await {
        let Some(cluster) = &diagnosis.cluster else {
            let outcomes = diagnosis.outcomes.iter().filter(|it| it.check == &quorum_lost::CHECK);
            answer.blind.extend(outcomes.filter_map(|it| it.reason.clone()));
            continue;
        };
        match trace_nodes(&diagnosis.facts(), nodes) {
            Ok(Trace::Loss(loss)) => {
                is_anywhere = true;
                let report = Report::for_verdict(&diagnosis, source.now(), suppressions, Lang::English);
                answer.add(readiness(&diagnosis, &report, nodes));
                lost(cluster, &loss, &mut answer);
                let there = ask(&kept, cluster, scope.timeout, |facts| there(facts, nodes)).await;
                let osds = there.as_ref().map(|there| there.osds.clone()).unwrap_or_default();
                match there {
                    Ok(there) => there.tell(cluster, &loss, &mut answer),
                    Err(gap) => answer.blind.push(words(gap)),
                }
                steps(cluster, nodes, &osds, &mut answer);
            }
            Ok(Trace::Nothing { near, blind: None }) => {
                let facts = diagnosis.facts();
                let is_missing =
                    |it: &&String| matches!(trace_nodes(&facts, std::slice::from_ref(it)), Ok(Trace::Nothing { .. }));
                let node = nodes.iter().find(is_missing).map_or("", String::as_str);
                anyhow::bail!("no node is called \"{node}\"{}", lookup::hint(&near));
            }
            Ok(Trace::Nothing { blind: Some(why), .. }) => answer.blind.push(why),
            Err(gap) => answer.blind.push(words(gap)),
            _ => {}
        }
    }
    if !is_anywhere && answer.blind.is_empty() {
        answer.blind.push(say!("there is no CephCluster"));
    }
    Ok(answer.sorted())
}

/// What speaks against it in the diagnosis. A problem on these nodes themselves may be why they have to go down.
pub(crate) fn readiness(diagnosis: &Diagnosis, report: &Report, nodes: &[String]) -> Answer {
    let mut answer = Answer::default();
    let own = |placed: &&Placed| {
        let mut at = placed.finding.at.iter().filter_map(Place::as_node).peekable();
        at.peek().is_some() && at.all(|at| nodes.iter().any(|it| it == at))
    };
    let before = diagnosis.findings.iter().filter(|it| BEFORE.contains(&it.check) && !own(it));
    answer.reasons.extend(before.map(|it| Reason::found(it.check, &it.finding)));
    let counts = |at: &usize| report.findings[*at].counts() && !diagnosis.findings[*at].check.about_sight;
    for &at in &diagnosis.roots {
        let root = &diagnosis.findings[at];
        let tree = Vec::from_iter(
            diagnosis.below(at).into_iter().chain([at]).filter(counts).map(|at| &diagnosis.findings[at]),
        );
        let objects = |it: &&Placed| {
            let is_serious = it.finding.severity == Severity::Critical || REQUESTS.contains(&it.check);
            HANGING.contains(&it.check) || (is_serious && !own(&root) && !own(it))
        };
        let is_listed = BEFORE.contains(&root.check) && !own(&root);
        let has_broken_mount = tree.iter().any(|it| MOUNTS.contains(&it.check) && own(it));
        match tree.into_iter().filter(objects).map(|it| it.finding.severity).max() {
            Some(severity) if !is_listed => {
                answer.reasons.push(Reason { severity, ..Reason::found(root.check, &root.finding) })
            }
            None if has_broken_mount => {
                let found = Reason::found(root.check, &root.finding);
                let summary = say!(
                    "{}. A drain can hang at these mounts: if the node must restart, power it off when the drain stalls",
                    found.summary
                );
                answer.reasons.push(Reason { severity: Severity::Warning, summary, ..found });
            }
            None if !is_listed && counts(&at) => {
                answer.reasons.push(Reason { severity: Severity::Info, ..Reason::found(root.check, &root.finding) });
            }
            _ => {}
        }
    }
    let is_own = |state: &Degradation| diagnosis.findings.iter().filter(own).any(|it| state.is_reported_by(it));
    let has_osd_down = diagnosis.degraded().degradations.iter().any(|it| it.kind == Kind::OsdDown && is_own(it));
    answer.add_degraded(diagnosis, |it| !(is_own(it) || (has_osd_down && it.kind == Kind::PgsDegraded)));
    answer.add_outstanding(diagnosis, report);
    answer
}

/// Impact of losing it.
fn lost(cluster: &Cluster, loss: &Loss, answer: &mut Answer) {
    let object = ObjectRef::cluster(cluster);
    if loss.ends_quorum {
        let summary = say!("the remaining monitors would have no quorum: all of Ceph stops");
        answer.reasons.push(Reason::of(&quorum_lost::CHECK, Some(&object), summary));
    }
    let stops: Vec<&str> =
        loss.volumes.iter().filter(|hit| hit.effect > Effect::Redundancy).map(|hit| hit.claim.as_str()).collect();
    if !stops.is_empty() && !loss.ends_quorum {
        let shown = listed(stops.iter().take(4));
        let summary = match (loss.is_certain, stops.len()) {
            (true, count @ ..=4) => {
                say!(
                    "{} would be unavailable for reads and writes: {}",
                    plural!(count, "1 volume", "{} volumes"),
                    shown
                )
            }
            (true, count) => say!("{} volumes would be unavailable for reads and writes, including {}", count, shown),
            (false, count) => {
                say!(
                    "{} may be unavailable for reads and writes, including {}",
                    plural!(count, "1 volume", "{} volumes"),
                    shown
                )
            }
        };
        answer.reasons.push(Reason::of(&pgs_unavailable::CHECK, Some(&object), summary));
    }
    if !loss.pools.is_empty() && !loss.ends_quorum {
        answer.reasons.push(Reason::of(&pgs_unavailable::CHECK, Some(&object), stopping_pools(loss)));
    }
    if !loss.hanging.is_empty() {
        answer.reasons.push(Reason::of(&mount_hangs::CHECK, Some(&object), hanging_io(loss)));
    }
    answer.blind.extend(loss.blind.iter().cloned());
    if loss.is_down {
        answer.notes.push(say!("its OSDs are already down"));
    }
}

/// Workloads on the node, apart from the volumes.
struct There {
    /// All OSDs of the node, running or not.
    osds: BTreeSet<i64>,
    /// Ceph's own word, which only a live cluster has.
    refusal: Option<String>,
    /// That allow no pod to go.
    budgets: Vec<ObjectRef>,
    /// Services whose last pod is here, with the check that would report it.
    alone: Vec<(&'static Check, String)>,
    /// Or why they were not seen. Few clusters have any, so that this is no reason to stay.
    machines: Result<Vec<String>, Text>,
    /// Pods of ovn-central that are Ready elsewhere, and all that there are; none if there is none here.
    ovn: Option<(usize, usize)>,
    blind: Vec<Text>,
}

fn there(facts: &Facts<'_>, nodes: &[String]) -> Result<There, Gap> {
    let mut asking = Asking::default();
    let mut gaps = Vec::new();
    let rows = asking.ask(facts.osd_pods()).unwrap_or_default();
    let here = || rows.iter().filter(|row| nodes.contains(&row.node) && !row.is_replaced());
    let id = |row: &PodRow| row.daemon_id("rook-ceph-osd-")?.parse::<i64>().ok();
    let running: Vec<i64> = here().filter(|row| row.is_well()).filter_map(id).collect();
    let mut osds: BTreeSet<i64> = here().filter_map(id).collect();
    // An OSD whose pod is evicted already is still below its host in the CRUSH map.
    if let Ok(tree) = asking.ask(facts.osd_tree()) {
        let is_here =
            |id: &i64| *id >= 0 && tree.host_of(*id).is_some_and(|host| nodes.iter().any(|it| is_crush_host(it, host)));
        osds.extend(tree.nodes.iter().map(|it| it.id).filter(is_here));
    }
    let asked = if running.is_empty() { Ok(None) } else { facts.ok_to_stop(&running).map(Some) };
    let asked = match asked {
        // A bundle cannot contain the answer; the placement groups are used instead.
        Err(Gap::Unknown(unknown)) if unknown.why == Why::NotCaptured => None,
        asked => asking
            .ask(asked)
            .map_err(|why| gaps.push(say!("whether Ceph considers the node's OSDs OK to stop: {}", why)))
            .ok()
            .flatten(),
    };
    let refusal = asked.filter(|it| !it.ok_to_stop).map(|it| match it.num_not_ok_pgs {
        0 => it.reason.clone(),
        count => format!("{count} placement groups"),
    });
    let tight = asking.ask(budgets::tight(facts));
    let pods = Vec::from_iter(nodes.iter().map(|node| asking.ask(budgets::pods_on(facts, node))));
    let pods: Result<Vec<_>, Text> = pods.into_iter().collect();
    let budgets = match (tight, pods) {
        (Ok((tight, _)), Ok(pods)) => {
            let holds = tight
                .into_iter()
                .filter(|budget| pods.iter().flat_map(|it| it.iter()).any(|pod| budgets::covers(budget, pod)));
            holds.map(|budget| ObjectRef::of::<DisruptionBudget>(&budget.metadata)).collect()
        }
        (Err(why), _) | (_, Err(why)) => {
            gaps.push(say!("whether a PodDisruptionBudget would block a drain: {}", why));
            Vec::new()
        }
    };
    let services = [
        (&mds_down::CHECK, facts.mds_pods(), "rook-ceph-mds-"),
        (&rgw_down::CHECK, facts.rgw_pods(), "rook-ceph-rgw-"),
        (&gateway_down::CHECK, facts.gateway_pods(), "rook-ceph-nfs-"),
    ];
    let mut alone = Vec::new();
    for (check, rows, prefix) in services {
        match asking.ask(rows) {
            Ok(rows) => {
                let is_here = |on: &BTreeSet<&str>| on.iter().all(|node| nodes.iter().any(|it| it == node));
                let here = serving(facts, rows, prefix).into_iter().filter(|(_, on)| is_here(on));
                alone.extend(here.map(|(name, _)| (check, name.to_owned())));
            }
            Err(why) => gaps.push(say!("which gateways run there: {}", why)),
        }
    }
    let select = |node| Select { label: "kubevirt.io=virt-launcher".into(), field: format!("spec.nodeName={node}") };
    let name = |pod: &Pod| pod.metadata.labels.get("vm.kubevirt.io/name").unwrap_or(&pod.metadata.name).clone();
    let machines = Vec::from_iter(nodes.iter().map(|node| asking.ask(facts.list::<Pod>(None, select(node)))));
    let machines: Result<Vec<_>, Text> = machines.into_iter().collect();
    let machines = machines.map(|pods| pods.into_iter().flatten().map(name).collect());
    let central = match namespace(facts).and_then(|ns| central(facts, ns)) {
        // Another network.
        Err(Gap::NotInstalled(_) | Gap::NotOffered(_)) => None,
        read => asking.ask(read).map_err(|why| gaps.push(say!("which Kube-OVN databases run there: {}", why))).ok(),
    };
    let ovn = central.filter(|pods| pods.iter().any(|pod| nodes.contains(&pod.spec.node_name))).map(|pods| {
        let left = pods.iter().filter(|pod| !nodes.contains(&pod.spec.node_name) && pod.is_ready()).count();
        (left, pods.len())
    });
    asking.end()?;
    Ok(There { osds, refusal, budgets, alone, machines, ovn, blind: gaps })
}

impl There {
    fn tell(self, cluster: &Cluster, loss: &Loss, answer: &mut Answer) {
        let object = ObjectRef::cluster(cluster);
        let here = if let [node] = loss.nodes.as_slice() { ObjectRef::node(node) } else { object.clone() };
        let is_reported =
            answer.reasons.iter().any(|it| it.check.is_some_and(|(code, _)| code == pgs_unavailable::CHECK.code));
        if let Some(refusal) = self.refusal.filter(|_| !is_reported && !loss.ends_quorum) {
            let summary = say!("Ceph reports that its OSDs are not OK to stop now: {}", refusal);
            answer.reasons.push(Reason::of(&pgs_unavailable::CHECK, Some(&object), summary));
        }
        for budget in &self.budgets {
            let summary =
                say!("a drain would block: the PodDisruptionBudget {} currently allows no disruptions", budget.name);
            let reason = Reason::of(&drain_blocked::CHECK, Some(budget), summary);
            answer.reasons.push(Reason { severity: Severity::Warning, ..reason });
        }
        for (check, name) in self.alone {
            let summary =
                say!("all running daemons of {} are on this node: it will be down until they run elsewhere", name);
            answer.reasons.push(Reason { severity: Severity::Info, ..Reason::of(check, Some(&here), summary) });
        }
        if let Some((left, all)) = self.ovn.filter(|(left, all)| left * 2 <= *all) {
            let summary = say!(
                "{} of {} ovn-central pods would remain: without a leader, no pod gets a network until this one is back",
                left,
                all
            );
            answer.reasons.push(Reason::of(&ovn_central_down::CHECK, Some(&here), summary));
        }
        match &self.machines {
            Ok(machines) if machines.is_empty() => {}
            Ok(machines) => answer.notes.push(say!(
                "virtual machines on the node, which migrate or stop with it: {}",
                listed(machines.iter().take(8))
            )),
            Err(why) => answer.notes.push(say!("which virtual machines run there: {}", why)),
        }
        if !loss.pods_there.is_empty() {
            answer.notes.push(say!("pods with volumes that have to start elsewhere: {}", loss.pods_there.len()));
        }
        answer.blind.extend(self.blind);
    }
}

/// The steps in order. Rook sets noout on the drained failure domain for half an hour, and otherwise removes the flag from
/// it, no matter who set it (`clusterdisruption/osd.go`, `updateNoout`). It leaves per-OSD flags alone.
fn steps(cluster: &Cluster, nodes: &[String], osds: &BTreeSet<i64>, answer: &mut Answer) {
    let names: Vec<String> = osds.iter().map(|id| format!("osd.{id}")).collect();
    let noout = |set| ceph(cluster, CephChange::Flag { set, flag: "noout".into(), of: names.clone() });
    let has_osds = !cluster.external && !osds.is_empty();
    if has_osds {
        answer.before.push(Step::new(
            say!("if it will be down for more than half an hour, keep Ceph from rebalancing its data"),
            [noout(true)],
        ));
    }
    answer.before.push(Step::new(
        say!("drain it, and let the drain finish before taking it down; its pods lose their emptyDir volumes"),
        nodes.iter().map(|node| Mutation::Drain(node.clone()).into()),
    ));
    answer.after.push(Step::new(say!("uncordon the node"), nodes.iter().map(|node| Mutation::uncordon(node).into())));
    if has_osds {
        answer.after.push(Step::new(say!("unset the flag, if it was set"), [noout(false)]));
    }
    answer.after.push(Step::new(
        say!("wait until everything is healthy before taking down the next node"),
        [Command::reads("kubectl rookdoctor --wait")],
    ));
}
