//! The plan that stops the applications and Ceph, and starts them again.

use std::collections::BTreeSet;

use super::gate::Gate;
use super::mounts::consumers;
use super::next::pod_names;
use super::task::{Task, Workload, names, workload_names};
use super::{Proposal, Risk};
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::kube::Pod;
use crate::objects::object_bucket::BucketClaim;
use crate::products::ceph_csi::MANAGER;
use crate::products::gitops::Owner;
use crate::say;
use crate::watch::stage::all;

/// The Deployments that are clients of Ceph themselves, after `rook-ceph-`.
const GATEWAYS: [&str; 5] = ["rgw-", "nfs-", "nvmeof-", "rbd-mirror-", "fs-mirror"];
/// Parts of the names of their images.
const REGISTRIES: [&str; 8] = ["registry", "distribution", "harbor", "zot", "nexus", "artifactory", "quay", "trow"];

pub(crate) fn plan(facts: &Facts<'_>) -> Result<Proposal, Gap> {
    let (mut plan, cluster) = (Proposal::begin(facts, say!("shut down and start"))?, facts.cluster()?);
    let deployments = both(facts.deployments_of(&cluster.ns), facts.deployments_of(&cluster.operator_ns));
    let maps = both(both(facts.osd_dump(), facts.fs_dump()), facts.ceph_clusters());
    let (((healthy, pods), (own, of_operator)), ((dump, filesystems), clusters)) =
        both(both(both(Gate::Healthy.judge(facts), consumers(facts)), deployments), maps)?;
    plan.require(Gate::Healthy.text(), healthy);
    dependencies(facts, &mut plan, &pods)?;
    let applications = applications(facts, &mut plan, &pods)?;
    let daemons = |prefixes: &[&str]| {
        let is_it = |name: &str| {
            name.strip_prefix("rook-ceph-").is_some_and(|it| prefixes.iter().any(|prefix| it.starts_with(prefix)))
        };
        let rows = own.iter().filter(|it| it.ready.1 > 0 && is_it(&it.name));
        Vec::from_iter(rows.map(|it| Workload::deployment(&cluster.ns, &it.name, it.ready.1.into())))
    };
    // The drivers also serve the other CephClusters.
    let of_csi = |is_it: &dyn Fn(&str) -> bool| {
        let rows = of_operator.iter().filter(|it| clusters.len() == 1 && it.ready.1 > 0 && is_it(&it.name));
        Vec::from_iter(rows.map(|it| Workload::deployment(&cluster.operator_ns, &it.name, it.ready.1.into())))
    };
    let operators = [vec![plan.restarts_operator(facts)?], of_csi(&|it| it.starts_with(MANAGER))].concat();
    let controllers = of_csi(&|it| {
        it.ends_with("csi.ceph.com-ctrlplugin") || (it.starts_with("csi-") && it.ends_with("plugin-provisioner"))
    });
    let (clients, mds) = ([daemons(&GATEWAYS), controllers].concat(), daemons(&["mds-"]));
    let (osds, mgrs, mons) = (daemons(&["osd-"]), daemons(&["mgr-"]), daemons(&["mon-", "floating-mon-"]));
    let noout = (!dump.flags_set.iter().any(|it| it == "noout")).then_some(Task::ClusterNoout { set: true });
    let unmounted = Gate::Unmounted { nodes: Vec::new() };

    plan.add(Task::Scale { workloads: applications.clone(), stop: true });
    plan.wait(unmounted.clone());
    noout.iter().for_each(|it| plan.add_guarded(Gate::Healthy, it.clone()));
    for workloads in [&operators, &clients, &mds, &osds, &mgrs, &mons] {
        plan.add_guarded(unmounted.clone(), Task::Scale { workloads: workloads.clone(), stop: true });
        plan.wait(Gate::Stopped { workloads: workloads.clone() });
    }
    plan.add(Task::PowerCycle);

    // A disk or a node that does not come back must not keep the services down.
    let served = filesystems.filesystems.iter().map(|it| &it.mdsmap).filter(|it| !it.info.is_empty());
    let served = Gate::Filesystems { names: served.map(|it| it.fs_name.clone()).collect() };
    let gates = [Some(Gate::Quorum), None, Some(Gate::PgsActive), Some(served), None, None, None];
    let order = [&mons, &mgrs, &osds, &mds, &clients, &applications, &operators];
    for (workloads, gate) in order.into_iter().zip(gates).filter(|(it, _)| !it.is_empty()) {
        plan.add(Task::Scale { workloads: workloads.clone(), stop: false });
        gate.into_iter().for_each(|it| plan.wait(it));
    }
    plan.wait(Gate::Healthy);
    noout.iter().filter_map(Task::inverse).for_each(|it| plan.add(it));
    plan.wait(Gate::Running { workloads: [clients, operators, applications.clone()].concat() });

    plan.outline.extend(
        (!applications.is_empty())
            .then(|| say!("stop {}, and wait until no volume is mounted", workload_names(&applications))),
    );
    plan.outline.extend([
        say!("set noout; stop the operators, gateways, CSI controllers, MDS, OSDs, mgrs and mons"),
        say!("you power the machines off, and on again"),
        say!("start Ceph, then the applications and the operators; unset noout once it is healthy"),
    ]);
    plan.notes.push(say!("clients of S3 or NFS, and those outside Kubernetes, are not stopped"));
    plan.notes.extend((clusters.len() > 1).then(|| say!("the operator also stops for the other CephClusters")));
    Ok(plan)
}

/// What another controller owns would be scaled up again.
fn applications(facts: &Facts<'_>, plan: &mut Proposal, pods: &[&Pod]) -> Result<Vec<Workload>, Gap> {
    let workload = |pod: &Pod| {
        let (kind, name) = pod.workload().filter(|(kind, _)| ["Deployment", "StatefulSet"].contains(kind))?;
        Some(Workload {
            is_stateful_set: kind == "StatefulSet",
            ..Workload::deployment(&pod.metadata.namespace, name, 0)
        })
    };
    let found = BTreeSet::from_iter(pods.iter().filter_map(|it| workload(it)));
    let wholes = all(found.iter().map(|it| facts.whole(it.kind(), &it.namespace, &it.name)))?;
    let scalable = found.into_iter().zip(wholes).filter_map(|(it, whole)| Some((it, whole?)));
    let scalable = Vec::from_iter(
        scalable.filter(|(_, whole)| whole["metadata"]["ownerReferences"].as_array().is_none_or(Vec::is_empty)),
    );
    let known = BTreeSet::from_iter(scalable.iter().map(|(it, _)| it));
    let others = Vec::from_iter(pods.iter().copied().filter(|pod| workload(pod).is_none_or(|it| !known.contains(&it))));
    if !others.is_empty() {
        plan.refusals
            .push(say!("first stop {}, which has a Ceph volume, through its own controller", pod_names(others)));
    }
    let owners = scalable.iter().filter_map(|(_, whole)| Owner::of_whole(whole)).filter(|it| !it.is_helm());
    let owners = Vec::from_iter(BTreeSet::from_iter(owners.map(|it| it.to_string())));
    plan.notes.extend(
        (!owners.is_empty()).then(|| say!("suspend {} first, or it starts the applications again", names(&owners))),
    );
    let counted = scalable
        .into_iter()
        .map(|(it, whole)| Workload { replicas: whole["spec"]["replicas"].as_u64().unwrap_or(1), ..it });
    Ok(counted.filter(|it| it.replicas > 0).collect())
}

/// A registry or a DNS server on this Ceph cannot start before it, and Ceph may need them to start.
fn dependencies(facts: &Facts<'_>, plan: &mut Proposal, pods: &[&Pod]) -> Result<(), Gap> {
    let is_installed = facts.installed(kinds::BUCKET_CLAIM)?;
    let obcs =
        if is_installed { optional(facts.list::<BucketClaim>(None, Select::all()))?.unwrap_or_default() } else { &[] };
    let namespaces = BTreeSet::from_iter(obcs.iter().map(|it| it.metadata.namespace.as_str()));
    let near = all(namespaces.into_iter().map(|ns| facts.list::<Pod>(Some(ns), Select::all())))?;
    let has_bucket = |pod: &&Pod| {
        obcs.iter().any(|it| it.metadata.namespace == pod.metadata.namespace && pod.uses_secret(&it.metadata.name))
    };
    let all = pods.iter().copied().chain(near.into_iter().flatten().filter(has_bucket));
    let needed = Vec::from_iter(all.filter(|it| is_needed_to_start(it)));
    if !needed.is_empty() {
        let why = say!(
            "{} looks like a registry or a DNS server, and its data is in this Ceph: if the nodes need it, Ceph cannot start",
            pod_names(needed)
        );
        plan.risks.push((Risk::Dependency, why));
    }
    Ok(())
}

fn is_needed_to_start(pod: &Pod) -> bool {
    pod.spec.containers.iter().any(|container| {
        let image = container.image.rsplit('/').next().unwrap_or_default();
        let mut words = image.split([':', '@']).next().unwrap_or_default().split(['-', '_']);
        container.ports.iter().any(|it| it.container_port == 53)
            || words.any(|it| REGISTRIES.iter().any(|name| it.starts_with(name)))
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_registry_is_known_by_its_image_and_not_by_where_that_comes_from() {
        for (image, port, expected) in [
            ("registry:2", 5000, true),
            ("goharbor/registry-photon:v2.11", 5000, true),
            ("sonatype/nexus3", 8081, true),
            ("pihole/pihole", 53, true),
            ("registry.example.org/shop/postgres:16", 5432, false),
            ("quay.io/prometheus/prometheus:v3", 9090, false),
        ] {
            let pod = json!({"spec": {"containers": [{"image": image, "ports": [{"containerPort": port}]}]}});
            assert_eq!(is_needed_to_start(&serde_json::from_value(pod).unwrap()), expected, "{image}");
        }
    }
}
