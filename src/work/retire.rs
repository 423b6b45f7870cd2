//! The plan that takes OSDs, or a node with its OSDs, out of the cluster for good.

use std::collections::BTreeSet;

use serde_json::Value;

use super::drain::{cordon, mons_on};
use super::gate::{Gate, variable};
use super::next::{evictable, unmanaged};
use super::task::{List, Osd, Task, Workload, osd_names};
use super::{Proposal, Risk};
use crate::cluster::osd::osds::is_crush_host;
use crate::cure::osd_removal::obstacle;
use crate::facts::{Facts, Gap, both, kinds};
use crate::fix::Object;
use crate::impact::placement::Placement;
use crate::lang::{Text, listed};
use crate::objects::kube::{Claim, Deployment, Node};
use crate::say;
use crate::watch::stage::all;

#[derive(Clone, Debug)]
pub(crate) enum Target {
    Osd(i64),
    Node(String),
}

impl std::str::FromStr for Target {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let osd = ["osd.", "osd/"]
            .iter()
            .find_map(|it| text.strip_prefix(it)?.parse::<u32>().ok())
            .map(|it| Self::Osd(it.into()));
        let node = || text.strip_prefix("node/").filter(|it| kinds::is_name(it)).map(|it| Self::Node(it.to_owned()));
        osd.or_else(node).ok_or("write osd.3 or node/NAME")
    }
}

pub(crate) fn plan(facts: &Facts<'_>, target: &Target) -> Result<Proposal, Gap> {
    let (name, nodes) = match target {
        Target::Osd(id) => (format!("osd.{id}"), Vec::new()),
        Target::Node(node) => (format!("node/{node}"), vec![node.clone()]),
    };
    let mut plan = Proposal::begin(facts, say!("retire {}", name))?;
    let node = all(nodes.iter().map(|it| facts.object::<Node>("", it)));
    let ((placement, healthy), node) = both(both(Placement::read(facts, true), Gate::Healthy.judge(facts)), node)?;
    let ids = Vec::from_iter(if let Target::Osd(id) = target { [*id].into() } else { placement.osds_on(&nodes) });
    let (osds, obstacle) = both(all(ids.iter().map(|id| osd(facts, *id))), obstacle(facts, &ids))?;
    let (Some(osds), Some(node)) =
        (osds.into_iter().collect::<Option<Vec<_>>>(), node.into_iter().collect::<Option<Vec<_>>>())
    else {
        plan.refusals.push(say!("there is no {}", name));
        return Ok(plan);
    };
    plan.require(Gate::Healthy.text(), healthy);
    plan.refusals.extend(obstacle);
    if !osds.is_empty() {
        plan.outline
            .push(say!("move the data off {}, and wait until it is safe to destroy", osd_names(ids.iter().copied())));
        plan.add_guarded(Gate::Healthy, Task::Weight { osds: osds.clone(), empty: true });
        plan.wait(Gate::SafeToDestroy { osds: osds.clone() });
    }
    plan.add(cordon(facts, &nodes)?);
    move_mons(facts, &mut plan, &nodes)?;
    if !osds.is_empty() {
        remove_osds(facts, &mut plan, &osds, nodes.first())?;
    }
    if let [node] = node[..] {
        plan.refusals.extend(unmanaged(&evictable(facts, &nodes)?));
        plan.add_guarded(Gate::MayStop { nodes: nodes.clone() }, Task::Drain { nodes: nodes.clone() });
        plan.wait(Gate::Unmounted { nodes });
        plan.add(Task::DeleteNode { name: node.metadata.name.clone(), uid: node.metadata.uid.clone() });
        plan.wait(Gate::PodsRemoved { node: node.metadata.name.clone() });
        plan.outline.push(say!("drain {}, and delete its Node", node.metadata.name));
        plan.risks.push((
            Risk::Irreversible,
            say!("the Node is deleted; switch the machine off afterwards, or its kubelet registers it again"),
        ));
    }
    plan.wait(Gate::Healthy);
    Ok(plan)
}

/// `None` if the OSD map has no such OSD.
fn osd(facts: &Facts<'_>, id: i64) -> Result<Option<Osd>, Gap> {
    let deployment = facts.object::<Deployment>(&facts.cluster()?.ns, &format!("rook-ceph-osd-{id}"));
    let ((dump, tree), (deployment, pods)) =
        both(both(facts.osd_dump(), facts.osd_tree()), both(deployment, facts.osd_pods()))?;
    let pod = pods.iter().find(|it| it.is_of_deployment(&format!("rook-ceph-osd-{id}")) && !it.node.is_empty());
    let pvc = deployment.and_then(|it| it.metadata.labels.get("ceph.rook.io/pvc"));
    let claim = pvc.map(|name| facts.object::<Claim>(&facts.cluster()?.ns, name)).transpose()?.flatten();
    let label = |key: &str| Some(format!("{key}={}", claim?.metadata.labels.get(key)?));
    let selector = label("ceph.rook.io/DeviceSet").zip(label("ceph.rook.io/setIndex"));
    Ok(dump.osds.iter().find(|it| it.osd == id).map(|it| Osd {
        id,
        uuid: it.uuid.clone(),
        crush_weight: tree.osds().find(|it| it.id == id).map_or(0.0, |it| it.crush_weight),
        node: pod.map(|it| it.node.as_str()).or(tree.host_of(id)).unwrap_or_default().to_owned(),
        device: deployment.and_then(|it| variable(it, "ROOK_BLOCK_PATH")).unwrap_or("<device>").to_owned(),
        is_lvm: deployment.and_then(|it| variable(it, "ROOK_CV_MODE")) == Some("lvm"),
        pvc: pvc.cloned().unwrap_or_default(),
        pvc_selector: selector.map(|(set, index)| format!("{set},{index}")).unwrap_or_default(),
    }))
}

/// Rook replaces a mon that stays out of quorum, on a node that is not cordoned.
fn move_mons(facts: &Facts<'_>, plan: &mut Proposal, nodes: &[String]) -> Result<(), Gap> {
    let (mons, (all_nodes, cluster)) = both(mons_on(facts, nodes), both(facts.nodes(), facts.ceph_cluster()))?;
    if mons.is_empty() {
        return Ok(());
    }
    let taken = BTreeSet::from_iter(facts.mon_pods()?.iter().map(|it| &it.node));
    let others = all_nodes.iter().filter(|it| it.is_ready() && !it.is_cordoned() && !nodes.contains(&it.name));
    if others.filter(|it| cluster.spec.mon.allow_multiple_per_node || !taken.contains(&it.name)).count() < mons.len() {
        plan.refusals.push(say!("no other node is free for mon {}: first add one", listed(&mons)));
    }
    let health_check = &cluster.spec.health_check.daemon_health.mon;
    if health_check.disabled || ["0", "0s", "0m"].contains(&health_check.timeout.as_str()) {
        plan.refusals.push(say!(
            "Rook would not replace mon {}, as healthCheck.daemonHealth.mon turns the failover off",
            listed(&mons)
        ));
    }
    let quorum = Gate::QuorumWithout { mons: mons.clone() };
    plan.require(quorum.text(), quorum.judge(facts)?);
    let workloads =
        mons.iter().map(|it| Workload::deployment(&cluster.metadata.namespace, &format!("rook-ceph-mon-{it}"), 1));
    plan.add_guarded(quorum, Task::Scale { workloads: workloads.collect(), stop: true });
    plan.outline.push(say!("stop mon {}, and wait until Rook has replaced it", listed(&mons)));
    plan.wait(Gate::MonsReplaced { mons });
    Ok(())
}

fn remove_osds(facts: &Facts<'_>, plan: &mut Proposal, osds: &[Osd], node: Option<&String>) -> Result<(), Gap> {
    let (cluster, tree) = (facts.cluster()?, facts.osd_tree()?);
    let whole = facts.whole(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name)?.unwrap_or(&Value::Null);
    let operator = vec![plan.restarts_operator(facts)?];
    let selection = selection(facts, &whole["spec"]["storage"], osds, node)?;
    let owner = Object::owner_outside(whole);
    if let Some(((_, _, change), owner)) = selection.as_ref().zip(owner.clone()) {
        plan.outline.push(say!("you, in {}: {}", owner, change));
        plan.add(Task::Commit { owner, change: change.clone() });
    }
    let stopped = Gate::Stopped { workloads: operator.clone() };
    plan.add(Task::Scale { workloads: operator.clone(), stop: true });
    plan.wait(stopped.clone());
    match selection {
        Some((list, new, change)) if owner.is_none() => {
            let old = whole["spec"]["storage"][list.key()].clone();
            plan.outline.push(say!("in the CephCluster: {}", change));
            plan.add(Task::Deselect { list, old, new, osds: osds.to_vec(), restore: false });
        }
        None if node.is_none() => plan.notes.push(say!(
            "the CephCluster does not list this disk by name. If a filter selects it, pull it or change the filter: on a wiped disk Rook creates a new OSD"
        )),
        _ => {}
    }
    let safe = Gate::SafeToDestroy { osds: osds.to_vec() };
    plan.add_guarded(safe.clone(), Task::ScaleOsds { osds: osds.to_vec(), stop: true });
    plan.add_guarded(Gate::All { gates: vec![stopped, safe] }, Task::Purge { osds: osds.to_vec() });
    let is_emptied =
        |children: &[i64]| !children.is_empty() && children.iter().all(|id| osds.iter().any(|it| it.id == *id));
    let hosts = tree.nodes.iter().filter(|it| it.kind == "host" && is_emptied(&it.children));
    plan.add(Task::RemoveCrushHosts { hosts: hosts.map(|it| it.name.clone()).collect() });
    plan.add(Task::Wipe { osds: osds.to_vec() });
    plan.add(Task::Scale { workloads: operator.clone(), stop: false });
    plan.wait(Gate::Running { workloads: operator });
    plan.wait(Gate::Removed { osds: osds.to_vec() });
    plan.outline.push(say!("stop the operator and the OSD; purge it, with its key and its Deployment"));
    plan.outline.push(say!("you wipe or pull the disk; then the operator starts again"));
    plan.risks.push((Risk::Irreversible, say!("a purged OSD cannot be brought back")));
    Ok(())
}

/// The list of `spec.storage` without these OSDs, and that change in words. `None` if no entry names them.
fn selection(
    facts: &Facts<'_>,
    storage: &Value,
    osds: &[Osd],
    node: Option<&String>,
) -> Result<Option<(List, Value, Text)>, Gap> {
    let ns = &facts.cluster()?.ns;
    let deployments = all(osds.iter().map(|it| facts.object::<Deployment>(ns, &it.deployment())))?;
    let sets = Vec::from_iter(
        deployments.into_iter().flatten().filter_map(|it| it.metadata.labels.get("ceph.rook.io/DeviceSet")),
    );
    if !sets.is_empty() {
        return Ok(with_lower_counts(storage, &sets));
    }
    let name = node.or(osds.first().map(|it| &it.node)).map_or("", String::as_str);
    Ok(if node.is_some() {
        without_node(storage, name)
    } else {
        osds.first().and_then(|it| without_device(storage, it))
    })
}

fn entries(storage: &Value, list: List) -> Vec<Value> {
    storage[list.key()].as_array().cloned().unwrap_or_default()
}

fn is_entry_of(entry: &Value, node: &str) -> bool {
    entry["name"].as_str().is_some_and(|it| it == node || is_crush_host(node, it))
}

fn with_lower_counts(storage: &Value, sets: &[&String]) -> Option<(List, Value, Text)> {
    let (mut all, mut changes) = (entries(storage, List::StorageClassDeviceSets), Vec::new());
    for set in &mut all {
        let fewer = sets.iter().filter(|it| set["name"] == ***it).count() as u64;
        // Rook accepts no count of 0.
        if let Some(count) =
            set["count"].as_u64().and_then(|it| it.checked_sub(fewer)).filter(|it| fewer > 0 && *it > 0)
        {
            changes.push(say!("set count of the device set {} to {}", set["name"].as_str().unwrap_or_default(), count));
            set["count"] = count.into();
        }
    }
    (!changes.is_empty()).then(|| (List::StorageClassDeviceSets, all.into(), say!("{}", listed(changes))))
}

fn without_node(storage: &Value, node: &str) -> Option<(List, Value, Text)> {
    let (own, others): (Vec<Value>, Vec<Value>) =
        entries(storage, List::Nodes).into_iter().partition(|it| is_entry_of(it, node));
    (!own.is_empty()).then(|| (List::Nodes, others.into(), say!("remove {} from storage.nodes", node)))
}

/// A node without devices of its own would get those of the whole cluster, so the last device takes the entry with it.
fn without_device(storage: &Value, osd: &Osd) -> Option<(List, Value, Text)> {
    let mut all = entries(storage, List::Nodes);
    let entry = all.iter_mut().find(|it| is_entry_of(it, &osd.node) && storage["useAllNodes"] != true)?;
    let has_filter =
        entry["useAllDevices"] == true || ["deviceFilter", "devicePathFilter"].iter().any(|it| entry[it].is_string());
    let short = |name: &str| name.trim_start_matches("/dev/").to_owned();
    let devices = entry.get_mut("devices")?.as_array_mut().filter(|_| !has_filter)?;
    let at = devices.iter().position(|it| it["name"].as_str().map(short) == Some(short(&osd.device)))?;
    devices.remove(at);
    match devices.is_empty() {
        true => without_node(storage, &osd.node),
        false => Some((List::Nodes, all.into(), say!("remove {} from the devices of {}", osd.device, osd.node))),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_the_entry_of_the_disk_leaves_the_spec() {
        let osd = |device: &str| Osd { node: "w1".into(), device: device.into(), ..Osd::default() };
        let node = |name: &str, devices: &[&str]| json!({"name": name, "devices": Vec::from_iter(devices.iter().map(|it| json!({"name": it})))});
        let left = |nodes: Value, device| without_device(&json!({"nodes": nodes}), &osd(device)).map(|(_, new, _)| new);
        let other = node("w2", &["sdb"]);
        assert_eq!(
            left(json!([node("w1", &["sdb", "/dev/sdc"]), other]), "/dev/sdc"),
            Some(json!([node("w1", &["sdb"]), other]))
        );
        assert_eq!(left(json!([node("w1", &["sdb"]), other]), "/dev/sdb"), Some(json!([other])));
        assert_eq!(left(json!([node("w1", &["/dev/disk/by-id/x"]), other]), "/dev/sdb"), None);
        assert_eq!(left(json!([{"name": "w1", "deviceFilter": "^sd"}]), "/dev/sdb"), None);
    }

    #[test]
    fn a_device_set_keeps_a_count_above_zero() {
        let storage = json!({"storageClassDeviceSets": [{"name": "a", "count": 4}, {"name": "b", "count": 1}]});
        let counts = |set: &str| {
            with_lower_counts(&storage, &[&set.to_owned()]).map(|(_, new, _)| [0, 1].map(|at| new[at]["count"].clone()))
        };
        assert_eq!((counts("a"), counts("b")), (Some([3.into(), 1.into()]), None));
    }
}
