//! May this node go down now? Who would stop, what a drain would wait for, and the order of the work.

use std::collections::BTreeSet;
use std::sync::Arc;

use rookdoctor_engine::degraded::{Degradation, Kind};
use rookdoctor_knowledge::action::Mutation;

use super::{About, Answer, Reason, Step};
use crate::check::{Check, ObjectRef, Place, Severity, Text};
use crate::checks::ceph::{gateway_down, mds_down, pgs_damaged, pgs_degraded, pgs_unavailable, rgw_down};
use crate::checks::common::budgets;
use crate::checks::common::commands::ceph;
use crate::checks::mon::{all_mons_down, mon_out_of_quorum, quorum_lost};
use crate::checks::node::{drain_blocked, node_not_ready};
use crate::checks::osd::{is_crush_host, osd_down};
use crate::checks::ovn::{central, namespace, ovn_central_down};
use crate::diagnosis::{Also, Diagnosis, Scope, Status, ask, diagnose};
use crate::facts::overlay::Kept;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Select, Source, Why};
use crate::lang::listed;
use crate::lookup;
use crate::objects::kube::{DisruptionBudget, Pod};
use crate::operation::CephChange;
use crate::shell::Command;
use crate::trace::{Asking, Effect, Loss, Trace, Wanted, trace, wants};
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

/// An error names what there is, where no node is called so.
pub async fn ask_node(source: &dyn Source, scope: &Scope, node: &str) -> anyhow::Result<Answer> {
    let kept = Kept::new(source);
    let wanted = Wanted::new(&format!("node/{node}"), None);
    let also = wanted.clone();
    let also: Also = Arc::new(move |facts| wants(facts, &also));
    let scope = Scope { also: vec![also], as_written: true, ..scope.clone() };
    let mut answer = Answer::new(About::Node(node.to_owned()));
    let mut is_anywhere = false;
    for diagnosis in diagnose(&kept, BEFORE, &scope, &|_, _| {}).await {
        let Some(cluster) = &diagnosis.cluster else {
            let reason = diagnosis.outcomes.iter().find_map(|outcome| outcome.reason.clone());
            answer.blind.extend(reason);
            is_anywhere = true;
            continue;
        };
        match trace(&diagnosis.facts(), &wanted) {
            Ok(Trace::Loss(loss)) => {
                is_anywhere = true;
                state(&diagnosis, node, &mut answer);
                lost(cluster, &loss, &mut answer);
                let there = ask(&kept, cluster, scope.timeout, |facts| there(facts, node)).await;
                let osds = there.as_ref().map(|there| there.osds.clone()).unwrap_or_default();
                match there {
                    Ok(there) => there.tell(cluster, &loss, node, &mut answer),
                    Err(gap) => answer.blind.push(words(gap)),
                }
                steps(cluster, node, &osds, &mut answer);
            }
            Ok(Trace::Nothing { near, blind: None }) => {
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

fn words(gap: Gap) -> Text {
    Asking::default().ask::<()>(Err(gap)).err().unwrap_or_else(|| say!("unknown"))
}

/// Existing problems. A problem on this node itself may be why it has to go down.
fn state(diagnosis: &Diagnosis, node: &str, answer: &mut Answer) {
    let own = |placed: &&crate::diagnosis::Placed| {
        let mut nodes = placed.finding.at.iter().filter_map(Place::as_node).peekable();
        nodes.peek().is_some() && nodes.all(|at| at == node)
    };
    for placed in diagnosis.findings.iter().filter(|placed| !own(placed)) {
        answer.reasons.push(Reason::found(placed.check, &placed.finding));
    }
    let is_own = |state: &Degradation| diagnosis.findings.iter().filter(own).any(|it| state.is_reported_by(it));
    let has_osd_down = diagnosis.degraded().degradations.iter().any(|it| it.kind == Kind::OsdDown && is_own(it));
    answer.add_degraded(diagnosis, |it| !(is_own(it) || (has_osd_down && it.kind == Kind::PgsDegraded)));
    let unknown = diagnosis.outcomes.iter().filter(|outcome| outcome.status == Status::Unknown);
    answer.blind.extend(unknown.filter_map(|outcome| outcome.reason.clone()));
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

fn there(facts: &Facts<'_>, node: &str) -> Result<There, Gap> {
    let mut asking = Asking::default();
    let mut gaps = Vec::new();
    let rows = asking.ask(facts.osd_pods()).unwrap_or_default();
    let here = || rows.iter().filter(|row| row.node == node && !row.is_replaced());
    let id = |row: &PodRow| row.daemon_id("rook-ceph-osd-")?.parse::<i64>().ok();
    let running: Vec<i64> = here().filter(|row| row.is_well()).filter_map(id).collect();
    let mut osds: BTreeSet<i64> = here().filter_map(id).collect();
    // An OSD whose pod is evicted already is still below its host in the CRUSH map.
    if let Ok(tree) = asking.ask(facts.osd_tree()) {
        let is_here = |id: &i64| *id >= 0 && tree.host_of(*id).is_some_and(|host| is_crush_host(node, host));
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
    let pods = asking.ask(budgets::pods_on(facts, node));
    let budgets = match (tight, pods) {
        (Ok((tight, _)), Ok(pods)) => {
            let holds = tight.into_iter().filter(|budget| pods.iter().any(|pod| budgets::covers(budget, pod)));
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
            Ok(rows) => alone.extend(only_here(rows, prefix, node).into_iter().map(|name| (check, name))),
            Err(why) => gaps.push(say!("which gateways run there: {}", why)),
        }
    }
    let select = Select { label: "kubevirt.io=virt-launcher".into(), field: format!("spec.nodeName={node}") };
    let name = |pod: &Pod| pod.metadata.labels.get("vm.kubevirt.io/name").unwrap_or(&pod.metadata.name).clone();
    let machines = asking.ask(facts.list::<Pod>(None, select)).map(|pods| pods.iter().map(name).collect());
    let central = match namespace(facts).and_then(|ns| central(facts, ns)) {
        // Another network.
        Err(Gap::NotInstalled(_) | Gap::NotOffered(_)) => None,
        read => asking.ask(read).map_err(|why| gaps.push(say!("which Kube-OVN databases run there: {}", why))).ok(),
    };
    let ovn = central.filter(|pods| pods.iter().any(|pod| pod.spec.node_name == node)).map(|pods| {
        let left = pods.iter().filter(|pod| pod.spec.node_name != node && pod.is_ready()).count();
        (left, pods.len())
    });
    asking.end()?;
    Ok(There { osds, refusal, budgets, alone, machines, ovn, blind: gaps })
}

/// `myfs`, where all daemons of it that are healthy run on this node.
fn only_here(rows: &[PodRow], prefix: &str, node: &str) -> BTreeSet<String> {
    let healthy = || rows.iter().filter(|row| row.is_well() && !row.is_done());
    let service = |row: &PodRow| Some(row.daemon_id(prefix)?.rsplit_once('-')?.0.to_owned());
    let elsewhere: BTreeSet<String> = healthy().filter(|row| row.node != node).filter_map(service).collect();
    let here = healthy().filter(|row| row.node == node).filter_map(service);
    here.filter(|name| !elsewhere.contains(name)).collect()
}

impl There {
    fn tell(self, cluster: &Cluster, loss: &Loss, node: &str, answer: &mut Answer) {
        let (here, object) = (ObjectRef::node(node), ObjectRef::cluster(cluster));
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
fn steps(cluster: &Cluster, node: &str, osds: &BTreeSet<i64>, answer: &mut Answer) {
    let names: Vec<String> = osds.iter().map(|id| format!("osd.{id}")).collect();
    let noout = |set| ceph(cluster, CephChange::Flag { set, flag: "noout".into(), of: names.clone() });
    let has_osds = !cluster.external && !osds.is_empty();
    if has_osds {
        answer.before.push(Step::new(
            say!("if it will be down for more than half an hour, keep Ceph from rebalancing its data"),
            [noout(true)],
        ));
    }
    let drain = Mutation::Drain(node.to_owned()).into();
    answer.before.push(Step::new(
        say!("drain it, and let the drain finish before taking it down; its pods lose their emptyDir volumes"),
        [drain],
    ));
    answer.after.push(Step::new(say!("uncordon the node"), [Mutation::uncordon(node).into()]));
    if has_osds {
        answer.after.push(Step::new(say!("unset the flag, if it was set"), [noout(false)]));
    }
    answer.after.push(Step::new(
        say!("wait until everything is healthy before taking down the next node"),
        [Command::reads("kubectl rookdoctor --wait")],
    ));
}
