//! A driver that has volumes, and a node plugin on no node.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{Evidence, Finding, Remedy};
use crate::cluster::csi::csi_plugins::{Plugin, is_ceph_driver};
use crate::cluster::csi::driver_object;
use crate::cluster::node::placement::barred;
use crate::cure::kept_away::{Reason, reason};
use crate::cure::workloads::placement::Obstacle;
use crate::cure::workloads::{Workload, placement};
use crate::facts::{Facts, Gap, Unknown, both, optional};
use crate::objects::kube::{Node, StorageClass};
use crate::status::{Phase, status};
use crate::subject::Subject;
use crate::{say, time};

/// One for each driver whose DaemonSets exist, and have no pod.
pub(crate) fn findings(
    facts: &Facts<'_>,
    plugins: &[Plugin<'_>],
    classes: &BTreeMap<&str, &StorageClass>,
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<Finding>, Gap> {
    let node_plugins = || plugins.iter().filter(|it| it.is_node_plugin() && is_ceph_driver(it.driver()));
    let by_driver: BTreeMap<&str, &Plugin<'_>> = node_plugins().map(|it| (it.driver(), it)).collect();
    let read = facts.each(by_driver, |facts, (driver, plugin)| {
        let rows = facts.csi_pods()?;
        let mut own = node_plugins().filter(|it| it.driver() == *driver);
        let has_pod = own.any(|it| rows.iter().any(|row| it.owns(row) && !row.is_replaced()));
        if has_pod || !stays_empty(facts, plugin)? {
            return Ok(None);
        }
        volume(facts, driver, classes)?.map(|volume| finding(facts, plugin, volume)).transpose()
    })?;
    gaps.extend(read.blind);
    Ok(read.seen.into_iter().filter_map(|(_, it)| it).collect())
}

/// A new DaemonSet has no status yet, so only its placement can show that. Pods that the API server refuses have their own findings.
fn stays_empty(facts: &Facts<'_>, plugin: &Plugin<'_>) -> Result<bool, Gap> {
    let meta = plugin.metadata;
    if plugin.wanted == 0 && !time::is_within(facts, meta.creation_timestamp, time::FIRST_RETRIES) {
        return Ok(true);
    }
    let subject = Subject::object(plugin.kind, &meta.namespace, &meta.name);
    let (own, node) = both(status(facts, &subject), client_node(facts, plugin.driver()))?;
    let is_barred = node.is_some_and(|it| barred(it, &plugin.template.spec).is_some());
    let has_failed = plugin.ready == 0 && own.phase == Phase::Failed;
    Ok((has_failed || is_barred) && own.error.is_none() && facts.flaws().is_empty())
}

/// The evidence that a driver has a volume. Not every driver attaches its volumes, and a StorageClass can be deleted.
pub(crate) fn volume(
    facts: &Facts<'_>,
    driver: &str,
    classes: &BTreeMap<&str, &StorageClass>,
) -> Result<Option<Evidence>, Gap> {
    let of = |excerpt: String| Evidence::field(&driver_object(driver), "volumes", excerpt);
    let attached = facts.attachments().map(|all| {
        let row = all.iter().find(|it| it.attached && it.attacher == driver)?;
        Some(of(format!("PV {} is attached to {}", row.volume, row.node)))
    });
    let bound = facts.claims().map(|all| {
        let is_own = |class: &str| classes.get(class).is_some_and(|it| it.provisioner == driver);
        let row = all.iter().find(|it| it.status == "Bound" && is_own(&it.storage_class))?;
        Some(of(format!("PVC {} is Bound", row.name)))
    });
    match both(optional(attached.clone()), optional(bound.clone()))? {
        (Some(Some(found)), _) | (_, Some(Some(found))) => Ok(Some(found)),
        _ => attached.and(bound),
    }
}

fn finding(facts: &Facts<'_>, plugin: &Plugin<'_>, volume: Evidence) -> Result<Finding, Gap> {
    let (driver, object) = (plugin.driver(), plugin.object());
    let problem = say!("no node runs the node plugin of {}, so its volumes cannot be mounted or unmounted", driver);
    let reason = optional(client_node(facts, driver))?.flatten().map(|it| reason(facts, plugin, it)).transpose()?;
    let (summary, remedy, evidence) = match reason.flatten() {
        Some(Reason { words, remedy, evidence }) => (say!("{}: {}", problem, words), remedy, evidence),
        None => (problem, Remedy::open(say!("fix what keeps {} from creating pods", object)), Vec::new()),
    };
    let fix = Workload::of_plugin(plugin).map_or(Ok(None), |it| placement::of_daemon_set(facts, &it))?;
    let finding = Finding::critical(driver_object(driver), summary, remedy)
        .evidence(evidence)
        .evidence([Evidence::field(&object, "status.desiredNumberScheduled", plugin.wanted), volume])
        .also([object]);
    Ok(match fix {
        Some(fix) => fix.add_to(finding, Obstacle::Rule.condition()),
        None => finding,
    })
}

/// The node that most needs the plugin: one with an attached volume, or else a worker.
fn client_node<'s>(facts: &Facts<'s>, driver: &str) -> Result<Option<&'s Node>, Gap> {
    let (nodes, attachments) = both(facts.nodes(), optional(facts.attachments()))?;
    let attached: BTreeSet<&String> =
        attachments.into_iter().flatten().filter(|it| it.attacher == driver).map(|it| &it.node).collect();
    let best = nodes.iter().min_by_key(|it| (!attached.contains(&it.name), it.roles.contains("control-plane")));
    best.map_or(Ok(None), |it| facts.object("", &it.name))
}
