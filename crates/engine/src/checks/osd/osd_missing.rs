mod skipped_node;

use std::collections::BTreeMap;

use super::of_osds;
use super::osd_phantom::unused_ids;
use super::osd_prepare_failed::interrupted_prepare;
use super::osd_prepare_failed::prepare_jobs::short;
use crate::activity::recovering;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::ceph::is_new;
use crate::cluster::osd::osds::names;
use crate::cluster::osd::prepare_log::{Verdict, parse};
use crate::cluster::osd::walk::{Stop, stopped_at, walk};
use crate::cluster::osd::{OsdPods, by_osd, deployed};
use crate::cluster::rook::operator;
use crate::cure::commands::ceph_call;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Settled, both};
use crate::lang::listed;
use crate::objects::ceph::TreeNode;
use crate::objects::rook::{Storage, StorageNode};
use crate::route::disk::selection::{expected_on, host_osds, total};
use crate::say;
use crate::shell::Effect;
use crate::state::State;
use crate::status::{Phase, reconcile};

check! {
    /// # What it finds
    /// Fewer OSDs are deployed than the CephCluster or Ceph expects.
    ///
    /// # What it looks at
    /// How many OSDs are expected and how many exist: the devices that the CephCluster lists by node (with
    /// `osdsPerDevice`), the counts of its device sets, and the OSDs that `ceph osd tree` counts as in, compared with
    /// the Deployments.
    ///
    /// # Why it matters
    /// A cluster with fewer OSDs than planned looks healthy to Ceph and fills up sooner than anyone expects; an OSD
    /// that Ceph counts but nothing runs is a lost replica. With `useAllDevices` or filters, no particular number is
    /// expected.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get deployments -l app=rook-ceph-osd` compared with the CephCluster's `spec.storage` and `ceph
    /// osd tree`.
    ///
    /// # Fix
    /// See the findings about that node's devices and prepare jobs. For an OSD without a Deployment, restart the
    /// operator, which recreates it from its disk, unless ceph-volume does not list what it created: in that case see
    /// OSD003. An ID that has never been up, and of which no prepare job has found a disk, holds no data: `fix` purges it.
    ///
    /// # References
    /// Rook: CRDs/Cluster, "Storage Selection Settings"; "Ceph OSD Management".
    "OSD005" "osd-missing" Osd,
    needs: [Discovery, CephClusters, OsdPods, PrepareJobs, PreparePods, Logs, DaemonDeployments, OsdTree, OsdDump, Objects],
    breaks: OsdThere,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(Answered::NotApplicable("an external cluster's OSDs run elsewhere"));
    }
    let jobs = both(facts.prepare_jobs(), facts.prepare_pods());
    let rows = both(both(facts.daemon_deployments(), facts.osd_pods()), jobs);
    let (((deployments, pods), (jobs, prepare)), tree) = both(rows, facts.osd_tree().settled())?;
    let deployed = deployed(deployments);
    if deployed.is_empty() && jobs.is_empty() {
        // The operator has not reached the OSDs, which OSD001 reports.
        return Ok(Answered::passed());
    }
    let object = facts.ceph_cluster()?;
    let osds = by_osd(pods);
    // While the operator is at work the OSDs are still on their way.
    let at_work = is_new(object, facts.now()) || reconcile(&facts.fresh())?.phase == Phase::InProgress;
    let is_awaited = at_work && prepare.iter().all(|pod| pod.is_well() || pod.is_starting() || pod.is_initializing());
    let severity = if at_work && !is_awaited { Severity::Info } else { Severity::Warning };
    let on_hosts = host_osds(facts)?;
    let few = too_few(cluster, &object.spec.storage, deployed.len(), &Vec::from_iter(on_hosts.values()), severity);
    let few = few.map(|it| skipped_node::explain(facts, it)).transpose()?;
    // Where the jobs still fail, the OSDs are missing.
    let failing = prepare.iter().filter(|pod| !pod.is_well()).map(|pod| Place::node(&pod.node));
    let few = few.map(|few| if is_awaited { recovering(few) } else { few }.at(failing));
    let mut gone = stopped_at(&walk(&osds, Some(&deployed), tree.as_ref().ok().copied()), Stop::NoDeployment);
    // A prepare job registers an OSD before the operator deploys it.
    let is_prepared = |osd: &&TreeNode| tree.iter().any(|tree| tree.stray.iter().any(|it| it.id == osd.id));
    let (half_made, gaps) = match gone.is_empty() {
        true => Default::default(),
        false => interrupted_prepare::places(facts, prepare, &osds.keys().copied().collect())?,
    };
    gone.retain(|osd| !half_made.contains(&Place::daemon("osd", osd.id)) && (gaps.is_empty() || !is_prepared(osd)));
    let unlisted = if gone.is_empty() { Vec::new() } else { unlisted(facts, &object.spec.storage, prepare, &osds)? };
    let is_being_added =
        at_work && unlisted.is_empty() && gone.iter().all(is_prepared) && prepare.iter().any(PodRow::is_new);
    let undeployed = match without_deployment(cluster, &gone, unlisted) {
        Some(found) if !is_being_added => Some(unused_ids::explain(facts, found)?),
        found => found.map(recovering),
    };
    let lacks = object.awaits_deletion().then_some(&[State::OperatorMay][..]);
    Ok(Answered::judged(few.into_iter().chain(undeployed).map(|it| it.lacks(lacks)).collect())
        .blind(tree.err())
        .blind(gaps))
}

/// Fewer OSDs than devices and PVCs listed in the CephCluster.
fn too_few(
    cluster: &Cluster,
    storage: &Storage,
    present: usize,
    osds: &[&OsdPods<'_>],
    severity: Severity,
) -> Option<Finding> {
    let on = |node: &str| osds.iter().filter(|osd| osd.node() == Some(node)).count();
    let nodes = storage.nodes.iter().map(|node| (node, on(&node.name), expected_on(storage, node)));
    let nodes: Vec<(&StorageNode, usize, usize)> = nodes.collect();
    let pvcs = storage.claims();
    let expected = total(nodes.iter().map(|(.., expected)| *expected).chain([pvcs]));
    let lacking = total(nodes.iter().map(|(_, here, expected)| expected.saturating_sub(*here)));
    let elsewhere = present.saturating_sub(total(nodes.iter().map(|(_, here, _)| *here)));
    // Extra OSDs on one node do not make up for another, except those that may belong there: OSDs whose pod currently has
    // no node. PVC-backed OSDs can run on any node.
    let missing = if pvcs == 0 { lacking.saturating_sub(elsewhere) } else { expected.saturating_sub(present) };
    if missing == 0 {
        return None;
    }
    let short: Vec<_> = nodes.into_iter().filter(|(_, here, expected)| here < expected).collect();
    let object = ObjectRef::cluster(cluster);
    let lists = short.iter().map(|(node, here, expected)| {
        Evidence::field(&object, "spec.storage.nodes", format!("{}: {here} OSDs of {expected}", node.name))
    });
    let sets = storage.storage_class_device_sets.iter().filter(|_| short.is_empty());
    let sets = sets.map(|set| {
        Evidence::field(&object, "spec.storage.storageClassDeviceSets", format!("{}: count {}", set.name, set.count))
    });
    let remedy = Remedy::open(say!(
        "make the disks in spec.storage that have no OSD available to the prepare jobs, which use only empty ones; then restart the operator"
    ))
    .step(
        operator::restart(&cluster.operator_ns).when("when the devices can be used, so that they are looked at again"),
    );
    let summary = if short.is_empty() {
        say!("{} of {} expected OSDs exist", present, expected)
    } else {
        let hosts = short.iter().map(|(node, here, expected)| say!("{} has {} of {}", node.name, here, expected));
        say!("{} of {} expected OSDs are missing: {}", missing, expected, listed(hosts))
    };
    let finding = Finding::new(severity, object.clone(), summary, remedy);
    Some(finding.at(short.iter().map(|(node, ..)| Place::node(&node.name))).evidence(lists).evidence(sets))
}

/// Nodes where OSDs were created but the subsequent scan does not list them: Rook creates no Deployment for them, however
/// often it restarts.
fn unlisted(
    facts: &Facts<'_>,
    storage: &Storage,
    jobs: &[PodRow],
    present: &BTreeMap<i64, OsdPods<'_>>,
) -> Result<Vec<Place>, Gap> {
    // A log that cannot be read leaves the usual advice, and OSD003 says that it lacked data.
    let logs = facts.each(short(storage, jobs, present), |facts, pod| facts.log(&pod.ns, &pod.name, "provision"))?;
    let made = logs.seen.iter().filter(|(_, log)| parse(log).devices.iter().any(|it| it.verdict == Verdict::Unlisted));
    Ok(made.map(|(pod, _)| Place::node(&pod.node)).collect())
}

/// OSDs that Ceph counts as in and that no Deployment runs.
fn without_deployment(cluster: &Cluster, gone: &[&TreeNode], unlisted: Vec<Place>) -> Option<Finding> {
    let first = gone.first()?;
    let ids = || gone.iter().map(|osd| osd.id);
    let remedy = if unlisted.is_empty() {
        Remedy::proved(say!(
            "restart the operator, which recreates the Deployment from the disk; purge an OSD only if its data is safe"
        ))
        .step(operator::restart(&cluster.operator_ns))
        .step(ceph_call(Effect::Reads, cluster, &format!("osd safe-to-destroy {}", first.id)))
    } else {
        Remedy::advice(say!(
            "do not purge or wipe anything: the disks are fine, but ceph-volume raw list does not show them; upgrade Rook to 1.20.4 or later, which checks each disk separately"
        ))
    };
    let summary = say!("{} is in the OSD map but has no Deployment", names(ids()));
    let lines = gone.iter().map(|osd| Evidence::ceph("osd tree", format!("{} {}, in", osd.name, osd.status)));
    Some(of_osds(cluster, Severity::Warning, ids(), summary, remedy).at(unlisted).evidence(lines))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn absurd_numbers_are_only_large() {
        let device = json!({"name": "sdb", "config": {"osdsPerDevice": u64::MAX.to_string()}});
        let sets = [json!({"name": "a", "count": usize::MAX}), json!({"name": "b", "count": 2})];
        let storage = json!({"nodes": [{"name": "w1", "devices": [device, device]}], "storageClassDeviceSets": sets});
        let storage: Storage = serde_json::from_value(storage).unwrap();
        assert_eq!(storage.claims(), usize::MAX);
        assert_eq!(expected_on(&storage, &storage.nodes[0]), usize::MAX);
        let cluster =
            Cluster { ns: "n".into(), name: "c".into(), operator_ns: "n".into(), external: false, without_rook: false };
        assert!(too_few(&cluster, &storage, 1, &[], Severity::Warning).is_some());
    }
}
