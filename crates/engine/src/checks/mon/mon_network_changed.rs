mod switched_network;

use serde_json::json;

use self::switched_network::{ENFORCE, switched};
use crate::action::Mutation;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::mon::{by_id, daemon, deployment, failing_over, flag, list, own};
use crate::cluster::rook::operator::{OPERATOR_CONFIG, operator};
use crate::cure::commands::patch_spec;
use crate::facts::{Facts, Gap, Settled, both, known};
use crate::objects::address::is_masked;
use crate::objects::kube::ConfigMap;
use crate::objects::rook::CephCluster;
use crate::route::mon::exits::failed_with;
use crate::say;
use crate::shell::{Command, quoted};

check! {
    /// # What it finds
    /// A mon's network or address does not match the host network setting.
    ///
    /// # What it looks at
    /// Whether the monitors are on the network that the CephCluster specifies: `hostNetwork` in their Deployments
    /// compared with `spec.network` (and `ROOK_ENFORCE_HOST_NETWORK`), a monitor on the pod network that advertises a
    /// node's address to clients, and one on the host network that exits because its address is not on its node: that
    /// is its Service's address, if the setting was changed on a running cluster.
    ///
    /// # Why it matters
    /// A monitor's address is its identity in the monmap and does not change with the setting: a monitor keeps its
    /// network until it is failed over. Until then, clients that can reach only the new network find no monitor, and a
    /// monitor that was moved with its old address serves no one.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get deploy -l app=rook-ceph-mon -o
    /// custom-columns=NAME:.metadata.name,HOST:.spec.template.spec.hostNetwork` compared with `spec.network` in the
    /// CephCluster, and `ceph mon dump`.
    ///
    /// # Fix
    /// Let Rook fail the monitors over one by one: recent versions do so automatically while all are in quorum.
    /// Otherwise scale one monitor's Deployment to 0, wait until its replacement is in quorum, and move on to the next.
    /// If one can no longer start, first restore the setting or the node's address. Never change the monmap of a
    /// cluster that has a quorum.
    ///
    /// # References
    /// Rook: CRDs/Cluster/network-providers; Storage-Configuration/Advanced/ceph-mon-health; issue 6206.
    "MON010" "mon-network-changed" Mon,
    needs: [Discovery, CephClusters, Operators, MonDeployments, MonPods, Nodes, Objects, Logs],
    breaks: MonNetwork,
}

/// A monitor on the host network binds the address that it is known by.
const ABSENT: &[&str] = &["(99) Cannot assign requested address"];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    own(facts)?;
    let cluster = facts.ceph_cluster()?;
    let (deployments, nodes) = both(facts.mon_deployments(), facts.nodes().settled())?;
    let mut findings = Vec::new();
    let mut gaps = Vec::new();
    let deployments = by_id(deployments);
    let host = cluster.spec.network.is_host();
    let other = deployments.iter().filter(|(_, it)| it.spec.template.spec.host_network != host);
    let other: Vec<&str> = other.map(|(id, _)| *id).collect();
    if !other.is_empty() {
        match enforced(facts).settled()? {
            // The operator's own setting goes before that of the CephCluster.
            Ok(true) if !host => {}
            Ok(_) => {
                let under_way = cluster.status.phase != "Ready" || failing_over(facts, &deployments);
                findings.push(left_behind(cluster, host, &other, under_way));
            }
            Err(unknown) => gaps.push(unknown),
        }
    }
    let nodes = known(nodes, &mut gaps).unwrap_or_default();
    let on_pod_network = || deployments.iter().filter(|(_, it)| !it.spec.template.spec.host_network);
    for (id, it) in on_pod_network() {
        let public = flag(&it.spec.template.spec, "--public-addr").filter(|address| !is_masked(address));
        let Some(node) = nodes.iter().find(|node| Some(node.address.as_str()) == public) else { continue };
        let what = say!("the address of node {}, though its pod is on the pod network", node.name);
        let told = format!("--public-addr={}, hostNetwork false", node.address);
        let told = Evidence::field(&deployment(&cluster.metadata.namespace, id), "spec.template arguments", told);
        let back = patch_spec(facts.cluster()?, json!({"network": {"provider": "host"}}));
        let back = back.when("if the cluster was on the host network before");
        findings.push(cut_off(cluster, id, &node.address, &what, back).evidence([told]));
    }
    let ended = failed_with(facts, ABSENT)?;
    for (failed, words) in ended.seen.into_iter().filter(|(failed, _)| failed.pod.spec.host_network) {
        let Some(public) = flag(&failed.pod.spec, "--public-addr") else { continue };
        let left: Vec<&str> = on_pod_network().map(|(id, _)| *id).filter(|id| *id != failed.mon.id).collect();
        if let Some(finding) = switched(facts, cluster, &failed.mon, public, &left)? {
            findings.push(finding.evidence([words]));
            continue;
        }
        let what = say!("no longer an address of node {}", failed.mon.pod.node);
        let back = Command::changes(format!("ip address add {}/<prefix> dev <interface>", quoted(public)))
            .on(&failed.mon.pod.node)
            .when("if the address is free and the others can still reach it");
        let finding = cut_off(cluster, failed.mon.id, public, &what, back).at([Place::node(&failed.mon.pod.node)]);
        findings.push(finding.evidence([words]));
    }
    Ok(Answered::judged(findings).blind(gaps).blind(ended.blind))
}

/// The operator's ConfigMap goes before its environment.
fn enforced(facts: &Facts<'_>) -> Result<bool, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let (config, operator) = both(facts.object::<ConfigMap>(ns, OPERATOR_CONFIG), operator(facts))?;
    if let Some(setting) = config.and_then(|config| config.data.get(ENFORCE)) {
        return Ok(setting == "true");
    }
    let mut variables =
        operator.into_iter().flat_map(|it| &it.spec.template.spec.containers).flat_map(|container| &container.env);
    Ok(variables.any(|variable| variable.name == ENFORCE && variable.value == "true"))
}

/// Monitors that keep the network of before until they are failed over.
fn left_behind(cluster: &CephCluster, host: bool, ids: &[&str], under_way: bool) -> Finding {
    let ns = &cluster.metadata.namespace;
    let names = list(ids.iter().copied());
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let severity = if under_way { Severity::Info } else { Severity::Warning };
    let summary = if host {
        say!("the CephCluster specifies the host network, but {} are still on the pod network", names)
    } else {
        say!("the CephCluster specifies the pod network, but {} are still on the host network", names)
    };
    let remedy = Remedy::proved(say!(
        "let Rook fail over these monitors one at a time: recent versions do this automatically while all are in quorum; otherwise scale one monitor's Deployment to 0, wait until its replacement is in quorum (takes ten minutes and a free node), and move on to the next; or revert the setting"
    ));
    let remedy = ids.iter().fold(remedy, |remedy, id| {
        let stop = Mutation::scale(ns, &deployment(ns, id).name, 0);
        remedy.step(
            Command::from(stop)
                .when("if Rook does not replace it by itself, and only while all monitors are in quorum"),
        )
    });
    let spec = &cluster.spec.network;
    let asked = format!("provider {:?}, hostNetwork {}", spec.provider, spec.host_network);
    let has = |id: &&str| Evidence::field(&deployment(ns, id), "spec.template.spec.hostNetwork", !host);
    let evidence = [Evidence::field(&object, "spec.network", asked)];
    Finding::new(severity, object, summary, remedy)
        .at(ids.iter().map(|id| daemon(id)))
        .evidence(evidence)
        .evidence(ids.iter().map(has))
}

/// A monitor whose address leads nowhere.
fn cut_off(cluster: &CephCluster, id: &str, address: &str, what: &Text, back: Command) -> Finding {
    let ns = &cluster.metadata.namespace;
    let summary = say!("the address of mon.{} ({}) is {}", id, address, what);
    let remedy = Remedy::proved(say!("restore the previous network setting or the node's previous address, so that mon.{} serves again. Then change the network by failing over the monitors one at a time, while the others hold quorum. Without quorum, try the old address before you touch the monmap", id))
        .step(back);
    Finding::warning(deployment(ns, id), summary, remedy).at([daemon(id)])
}
