//! CSI006: the pod of a CSI node plugin is recreated on a node that does not know its driver, and registers again.
//!
//! Kernel mounts survive. Mounts by ceph-fuse or rbd-nbd would die with the pod, so it is left alone unless it is proven
//! that there are none.

use crate::check::FixKind;
use crate::cluster::csi::csi_plugins::plugins;
use crate::facts::{Facts, Gap, Select, both};
use crate::fix::condition::Held;
use crate::fix::reach::{Reach, Where};
use crate::fix::restart::{mend_first, of_daemon_set};
use crate::fix::{Case, Condition, Plan, Proposal, Risk};
use crate::objects::kube::{CsiNode, Pod};
use crate::say;

pub const REACH: Reach = Reach::OnePod { at: Where::All, asks_ceph: false };

pub fn plan(case: &Case<'_>) -> Result<Proposal, Gap> {
    if let Some(why) = mend_first(case) {
        return Ok(Proposal::Guided(why));
    }
    let (Some(object), Some(driver)) = (case.finding.objects.first(), case.finding.detail.as_deref()) else {
        return Ok(Proposal::Guided(say!("no driver is specified")));
    };
    if object.kind == crate::facts::kinds::DAEMON_SET.kind {
        return Ok(Proposal::Guided(say!("a restart will not help, as the node plugins have a wrong setting")));
    }
    let node = &object.name;
    let (pod, known) = both(node_plugin(case.facts, node, driver), known_elsewhere(case.facts, node, driver))?;
    let Some(pod) = pod else {
        return Ok(Proposal::Guided(say!("the node plugin of {} has no pod on {} to register it", driver, node)));
    };
    if !known {
        return Ok(Proposal::Guided(say!(
            "{} is not registered on any node: the kubelet path or the driver name is wrong, and a restart will not help",
            driver
        )));
    }
    let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
    let outlive =
        Condition::MountsOutlive { ns: ns.clone(), pod: name.clone(), node: node.clone(), driver: driver.to_owned() };
    let (held, steps) = both(outlive.judge(case.facts), of_daemon_set(case.facts, pod))?;
    if let Held::No(seen) = held {
        return Ok(Proposal::Guided(say!(
            "mounts on {} may break when the pod exits: {}. Stop the pods that use them first",
            node,
            seen
        )));
    }
    if case.finding.remedy.fix != FixKind::Auto {
        return Ok(Proposal::Guided(say!(
            "a StorageClass mounts with ceph-fuse or rbd-nbd: stop the pods that use its volumes on {} first",
            node
        )));
    }
    let Some([delete, wait]) = steps else {
        return Ok(Proposal::Guided(say!("pod {} has no DaemonSet, and might not be recreated", name)));
    };
    let does = say!("recreate the node plugin of {} on {}, so that it re-registers", driver, node);
    let plan = Plan::new(does, Risk::Disruptive)
        .interrupts(say!(
            "no volume of {} is mounted or unmounted on {} until the new pod is Ready; mounted volumes stay mounted",
            driver,
            node
        ))
        .step(delete.guard(outlive))
        .step(wait)
        .next(say!("if {} still has not registered {}, check on the host whether plugins_registry under the kubelet's --root-dir contains the driver's socket, and compare that directory with the registrar's --kubelet-registration-path", node, driver));
    Ok(Proposal::Plan(plan))
}

/// The pod that serves the driver on this node.
fn node_plugin<'s>(facts: &Facts<'s>, node: &str, driver: &str) -> Result<Option<&'s Pod>, Gap> {
    let (plugins, rows) = both(plugins(facts), facts.csi_pods())?;
    let plugin = plugins.iter().find(|plugin| plugin.is_node_plugin() && plugin.driver() == driver);
    let Some(plugin) = plugin else { return Ok(None) };
    match rows.iter().find(|row| row.node == node && plugin.owns(row)) {
        Some(row) => facts.object::<Pod>(&plugin.metadata.namespace, &row.name),
        None => Ok(None),
    }
}

/// Whether another node knows the driver; a single node proves nothing.
fn known_elsewhere(facts: &Facts<'_>, node: &str, driver: &str) -> Result<bool, Gap> {
    let all = facts.list::<CsiNode>(None, Select::all())?;
    let mut others = all.iter().filter(|it| it.metadata.name != node).peekable();
    let alone = others.peek().is_none();
    Ok(alone || others.any(|it| it.spec.drivers.iter().any(|known| known.name == driver)))
}
