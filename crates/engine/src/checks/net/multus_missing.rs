use std::collections::BTreeSet;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::names::{grouped, list};
use crate::cluster::net::daemon_rows;
use crate::cluster::net::multus::{multus_daemon_sets, multus_pods};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, both, kinds};
use crate::objects::kube::{DaemonSet, Node, Pod};
use crate::objects::multus::interfaces;
use crate::products::multus;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// The cluster needs Multus, but it is not installed, or missing on a node.
    ///
    /// # What it looks at
    /// If the CephCluster's network provider is `multus`: the NetworkAttachmentDefinition CRD, a Multus DaemonSet
    /// (recognized by its shape, as every distribution names it differently), and one of its pods on every node that
    /// runs Ceph daemons.
    ///
    /// # Why it matters
    /// Without Multus, nothing reads the annotation that requests the storage network. Pods start with the pod network
    /// only, and OSDs and MDS then find no address in Ceph's public network and do not start.
    ///
    /// # Confirm by hand
    /// `kubectl get crd network-attachment-definitions.k8s.cni.cncf.io` and
    /// `kubectl get daemonsets -A | grep -i multus`; on the node, `ls /etc/cni/net.d` shows `00-multus.conf`.
    ///
    /// # Fix
    /// Install Multus from its upstream manifest, or let its DaemonSet tolerate the taints of the storage nodes. Pods
    /// that started without it must be deleted, so that they start again with their interface. Restart a mon only while
    /// the others hold quorum, and an OSD only when ceph osd ok-to-stop passes.
    ///
    /// # References
    /// Rook: CRDs/Cluster/network-providers, "Multus"; k8snetworkplumbingwg/multus-cni, docs/quickstart.
    "NET001" "multus-missing" Net,
    needs: [Discovery, CephClusters, DaemonSets, PodTables, MonPods, MgrPods, MdsPods, RgwPods, OsdPods, Objects],
    breaks: MultusInstalled,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.ceph_cluster()?;
    if cluster.spec.network.provider != "multus" {
        return Ok(Answered::NotApplicable("the cluster's network provider is not Multus"));
    }
    let cluster = ObjectRef::cluster(facts.cluster()?);
    let provider = Evidence::field(&cluster, "spec.network.provider", "multus");
    if !facts.installed(kinds::NETWORK_ATTACHMENT)? {
        let summary = say!("the cluster's networks are NetworkAttachmentDefinitions, but their CRD is not installed");
        return Ok(Answered::judged(vec![Finding::critical(cluster, summary, install()).evidence([provider])]));
    }
    let (daemon_sets, daemons) = both(multus_daemon_sets(facts), daemon_rows(facts))?;
    if daemon_sets.is_empty() {
        return without_daemon_set(facts, &daemons, cluster, provider);
    }
    let present: BTreeSet<&str> = multus_pods(facts)?.iter().map(|pod| pod.node.as_str()).collect();
    let bare = daemons.into_iter().filter(|row| !row.node.is_empty() && !present.contains(row.node.as_str()));
    let bare = grouped(bare.map(|row| (row.node.as_str(), row)));
    // They only show why the DaemonSet keeps away.
    let told = facts.each(bare, |facts, (node, _)| facts.object::<Node>("", node).settled())?;
    let findings = told.seen.into_iter().map(|((node, daemons), whole)| {
        uncovered(node, &daemons, daemon_sets[0]).evidence(whole.ok().flatten().into_iter().flat_map(taints))
    });
    Ok(Answered::judged(findings.collect()).blind(told.blind))
}

fn taints(node: &Node) -> impl Iterator<Item = Evidence> {
    let object = ObjectRef::node(&node.metadata.name);
    node.spec.taints.iter().map(move |it| Evidence::field(&object, "spec.taints", format!("{}:{}", it.key, it.effect)))
}

/// Multus may have been put on the nodes by other means; then the daemons have their interfaces all the same.
fn without_daemon_set(
    facts: &Facts<'_>,
    daemons: &[&PodRow],
    cluster: ObjectRef,
    provider: Evidence,
) -> Result<Answered, Gap> {
    // One that has not started shows nothing.
    let mut daemons = daemons.to_vec();
    daemons.sort_by_key(|row| !row.is_well());
    let opened = facts.each(daemons.iter().take(3), |facts, row| facts.pod(&row.ns, &row.name))?;
    let attached = |pod: &Pod| interfaces(pod).is_ok_and(|interfaces| interfaces.is_some());
    if opened.seen.iter().any(|(_, pod)| attached(pod)) {
        return Ok(Answered::passed());
    }
    // A pod that could not be read may be the one that has its interface.
    opened.all()?;
    let summary = say!("the cluster's networks need Multus, but there is no Multus DaemonSet in any namespace");
    let nodes = daemons.iter().map(|row| Place::node(&row.node));
    Ok(Answered::judged(vec![Finding::critical(cluster, summary, install()).at(nodes).evidence([provider])]))
}

fn uncovered(node: &str, daemons: &[&PodRow], set: &DaemonSet) -> Finding {
    let daemon_set = ObjectRef::of::<DaemonSet>(&set.metadata);
    let selector = set.spec.template.spec.node_selector.iter().map(|(key, value)| format!("{key}={value}"));
    let severity = if daemons.iter().all(|row| row.is_well()) { Severity::Warning } else { Severity::Critical };
    let edit = Mutation::OpenEditor(Object::new("daemonset", &daemon_set.namespace, &daemon_set.name));
    let remedy = Remedy::proved(say!(
"let the DaemonSet run on node {}: compare its tolerations and node selector with the node's taints and labels; then delete the pods that started without their interface, one at a time. Restart a mon only while the others hold quorum, and an OSD only when ceph osd ok-to-stop passes",
        node
    ))
    .step(Command::from(edit).when("to add a toleration or widen its selector"));
    let summary =
        say!("node {} runs Ceph daemons ({}) but has no Multus pod", node, list(daemons.iter().map(|row| &row.name)));
    // The DaemonSet wants a pod that the API server refuses.
    let is_refused = set.status.current_number_scheduled < set.status.desired_number_scheduled;
    let finding = Finding::new(severity, daemon_set.clone(), summary, remedy);
    let finding = match is_refused {
        true => {
            let does = say!(
                "the DaemonSet wants that pod: fix what its Events report. Its controller may take 17 minutes to try again"
            );
            Finding { remedy: Remedy::open(does), ..finding }
        }
        false => finding,
    };
    finding
        .detail(node)
        .at([Place::node(node)])
        .evidence(daemons.iter().take(3).map(|row| Evidence::pod_row(row, &row.ns)))
        .evidence(selector.map(|label| Evidence::field(&daemon_set, "nodeSelector", label)))
}

fn install() -> Remedy {
    let remedy = Remedy::guided(say!(
        "install Multus, with a pinned image tag and more memory than its release manifest sets; then restart the Ceph pods that started without it, monitors one at a time. Restart a mon only while the others hold quorum, and an OSD only when ceph osd ok-to-stop passes"
    ));
    remedy.steps(multus::install().map(Command::disrupts))
}
