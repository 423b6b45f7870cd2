//! The plan for work on nodes, one failure domain at a time.

use std::collections::{BTreeMap, BTreeSet};

use super::Proposal;
use super::gate::{Gate, may_stop};
use super::mounts::consumers;
use super::next::{evictable, pod_names, unmanaged};
use super::task::{Task, names};
use crate::cluster::csi::csi_plugins::is_ceph_driver;
use crate::cluster::names::some_of;
use crate::facts::{Facts, Gap, Select, both};
use crate::fix::condition::Held;
use crate::impact::placement::Placement;
use crate::impact::services::serving;
use crate::objects::kube::{CsiNode, Node, Pod};
use crate::say;
use crate::watch::stage::all;

/// The nodes with these names, or else with this label.
pub(crate) fn selected(facts: &Facts<'_>, named: &[String], selector: Option<&str>) -> Result<Vec<String>, Gap> {
    let mut known = BTreeSet::new();
    Ok(match selector {
        Some(label) => {
            facts.list::<Node>(None, Select::label(label))?.iter().map(|it| it.metadata.name.clone()).collect()
        }
        None => named.iter().filter(|it| known.insert(*it)).cloned().collect(),
    })
}

/// The nodes of one failure domain go together, if Ceph can do without them all.
pub(crate) fn batches(facts: &Facts<'_>, nodes: &[String]) -> Result<Vec<Vec<String>>, Gap> {
    let placement = Placement::read(facts, true)?;
    let (mut domains, mut places): (Vec<Vec<String>>, _) = (Vec::new(), BTreeMap::new());
    for node in nodes {
        let at = *places.entry(placement.failure_domain(node)).or_insert(domains.len());
        domains.resize(domains.len().max(at + 1), Vec::new());
        domains[at].push(node.clone());
    }
    let split = domains.into_iter().map(|nodes| {
        let is_together = nodes.len() == 1 || may_stop(facts, &placement, &nodes)? == Held::Yes;
        Ok(if is_together { vec![nodes] } else { nodes.into_iter().map(|it| vec![it]).collect() })
    });
    Ok(all(split)?.concat())
}

pub(crate) fn plan(facts: &Facts<'_>, batches: &[Vec<String>]) -> Result<Proposal, Gap> {
    let nodes = batches.concat();
    let mut plan = Proposal::begin(facts, say!("drain {}", names(&nodes)))?;
    let placement = Placement::read(facts, true)?;
    let may_stop = all(batches.iter().map(|it| may_stop(facts, &placement, it)));
    let drivers = all(nodes.iter().map(|it| facts.object::<CsiNode>("", it)));
    let (((may_stop, pods), consumers), _) =
        both(both(both(may_stop, evictable(facts, &nodes)), consumers(facts)), drivers)?;
    for (batch, held) in batches.iter().zip(may_stop) {
        plan.require(Gate::MayStop { nodes: batch.clone() }.text(), held);
    }
    plan.refusals.extend(unmanaged(&pods));
    let mut ephemeral =
        pods.iter().copied().filter(|pod| pod.spec.volumes.iter().any(|it| it.ephemeral.is_some())).peekable();
    if ephemeral.peek().is_some() {
        plan.notes.push(say!(
            "the drain waits until you have deleted {}, whose ephemeral PVC goes with it",
            pod_names(ephemeral)
        ));
    }
    let evicted = BTreeSet::from_iter(pods.iter().map(|it| &it.metadata.uid));
    let is_pinned = |pod: &&Pod| !evicted.contains(&pod.metadata.uid) && nodes.contains(&pod.spec.node_name);
    let pinned = Vec::from_iter(consumers.into_iter().filter(is_pinned));
    if !pinned.is_empty() {
        plan.notes
            .push(say!("a drain leaves {}, whose Ceph volume can hang the reboot", pod_names(pinned.iter().copied())));
    }
    for (at, batch) in batches.iter().enumerate() {
        if at > 0 {
            plan.wait(Gate::BudgetsOpen);
        }
        add_batch(facts, &placement, &mut plan, batch, !pinned.iter().any(|it| batch.contains(&it.spec.node_name)))?;
    }
    let order = some_of(batches.iter().map(|it| it.join("+")), 6);
    let drain = say!("set noout on its OSDs, keep its mon from being failed over, and drain it");
    plan.outline = match batches.len() {
        1 => vec![say!("{} {}", say!("on {}:", order), drain)],
        _ => vec![say!("in turn, each when Ceph is healthy again: {}", order), drain],
    };
    plan.outline.extend([
        say!("the work on the node: by you, or by --reboot-command"),
        say!("uncordon it, wait for its OSDs, its mon and its CSI drivers, and restore both settings"),
    ]);
    plan.notes.push(say!("evicted pods lose their emptyDir volumes"));
    let services = [
        (facts.mds_pods()?, "rook-ceph-mds-", "CephFilesystem"),
        (facts.rgw_pods()?, "rook-ceph-rgw-", "CephObjectStore"),
    ];
    for (rows, prefix, kind) in services {
        let is_in_one =
            |on: &BTreeSet<&str>| batches.iter().any(|batch| on.iter().all(|node| batch.iter().any(|it| it == node)));
        let alone = serving(facts, rows, prefix).into_iter().filter(|(_, on)| is_in_one(on));
        plan.notes.extend(
            alone.map(|(name, _)| say!("{} is down until its daemons run on another node", format!("{kind} {name}"))),
        );
    }
    Ok(plan)
}

pub(super) fn mons_on(facts: &Facts<'_>, nodes: &[String]) -> Result<Vec<String>, Gap> {
    let here = facts.mon_pods()?.iter().filter(|it| nodes.contains(&it.node) && !it.name.contains("-canary-"));
    Ok(Vec::from_iter(BTreeSet::from_iter(here.filter_map(|it| it.daemon_id("rook-ceph-mon-")).map(str::to_owned))))
}

/// The cordon of those that have none.
pub(super) fn cordon(facts: &Facts<'_>, nodes: &[String]) -> Result<Task, Gap> {
    let open = facts.nodes()?.iter().filter(|it| nodes.contains(&it.name) && !it.is_cordoned());
    Ok(Task::Cordon { nodes: open.map(|it| it.name.clone()).collect(), cordon: true })
}

fn add_batch(
    facts: &Facts<'_>,
    placement: &Placement<'_>,
    plan: &mut Proposal,
    batch: &[String],
    can_unmount: bool,
) -> Result<(), Gap> {
    let (dump, (mut mons, marked)) = both(facts.osd_dump(), both(mons_on(facts, batch), facts.marked_deployments()))?;
    let (nodes, here) = (batch.to_vec(), placement.osds_on(batch));
    let unflagged = dump.osds.iter().filter(|it| here.contains(&it.osd) && !it.state.iter().any(|it| it == "noout"));
    mons.retain(|mon| !marked.iter().any(|it| it.metadata.name == format!("rook-ceph-mon-{mon}")));
    let noout = Task::Noout { osds: unflagged.map(|it| it.osd).collect(), set: true };
    let (hold, cordon) = (Task::HoldMons { mons, hold: true }, cordon(facts, batch)?);
    let may_stop = Gate::MayStop { nodes: nodes.clone() };
    plan.add_guarded(may_stop.clone(), noout.clone());
    plan.add(hold.clone());
    plan.add(cordon.clone());
    plan.add_guarded(may_stop.clone(), Task::Drain { nodes: nodes.clone() });
    if can_unmount {
        plan.wait(Gate::Unmounted { nodes: nodes.clone() });
    }
    plan.add_guarded(may_stop, Task::Reboot { nodes: nodes.clone() });
    plan.wait(Gate::NodesReady { nodes: nodes.clone() });
    // A node that was cordoned beforehand has to take its daemons back too.
    let stayed = Vec::from_iter(
        nodes.into_iter().filter(|it| !matches!(&cordon, Task::Cordon { nodes, .. } if nodes.contains(it))),
    );
    cordon.inverse().into_iter().chain([Task::Cordon { nodes: stayed, cordon: false }]).for_each(|it| plan.add(it));
    let mut drivers = Vec::new();
    for node in batch {
        let registered = facts.object::<CsiNode>("", node)?.into_iter().flat_map(|it| &it.spec.drivers);
        drivers.extend(registered.filter(|it| is_ceph_driver(&it.name)).map(|it| (node.clone(), it.name.clone())));
    }
    if !drivers.is_empty() {
        plan.wait(Gate::Registered { drivers });
    }
    plan.wait(Gate::Healthy);
    [hold, noout].iter().filter_map(Task::inverse).for_each(|it| plan.add(it));
    Ok(())
}
