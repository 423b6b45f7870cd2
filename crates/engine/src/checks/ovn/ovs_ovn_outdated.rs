use std::collections::BTreeSet;

use super::wait;
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::ovn::{app_of, namespace};
use crate::facts::{Facts, Gap, Select};
use crate::lang::listed;
use crate::objects::kube::{DaemonSet, Pod};
use crate::products::kube_ovn::{APP, OVS, OVS_DPDK};
use crate::products::version::minor;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A node still runs the old ovs-ovn pod after the DaemonSet was changed.
    ///
    /// # What it looks at
    /// The DaemonSet `ovs-ovn` after it was changed: nodes that still run the old pod, and the image that it runs. With
    /// `OnDelete`, as Kube-OVN ships it, a pod is updated only when it is deleted.
    ///
    /// # Why it matters
    /// An upgrade that stops halfway leaves ovn-controller at the old version, while the databases and ovn-northd are
    /// at the new one. It then skips the flows that it cannot parse: running pods keep their network, new ones get
    /// none.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get pods -l app=ovs -o custom-columns=NODE:.spec.nodeName,IMAGE:.spec.containers[0].image`,
    /// and `error parsing actions` in their logs.
    ///
    /// # Fix
    /// Delete the ovs-ovn pods one node at a time: the pods on that node lose their network for a minute. Continue when
    /// the new pod and kube-ovn-cni there are Ready, the monitors have quorum and all placement groups are
    /// active+clean.
    ///
    /// # References
    /// kube-ovn: `dist/images/upgrade-ovs.sh`; issue 4795.
    "OVN014" "ovs-ovn-outdated" Ovn,
    needs: [Discovery, DaemonSets, Objects],
    breaks: Ovs,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let sets = facts.daemon_sets()?.iter().filter(|set| set.metadata.namespace == ns);
    let waits = |set: &&DaemonSet| {
        let status = &set.status;
        let is_ovs = app_of(set).is_some_and(|app| [OVS, OVS_DPDK].contains(&app));
        is_ovs
            && set.spec.update_strategy.kind == "OnDelete"
            && status.updated_number_scheduled < status.desired_number_scheduled
    };
    let sets: Vec<&DaemonSet> = sets.filter(waits).collect();
    if sets.is_empty() {
        return Ok(Answered::passed());
    }
    // Whole, as a row does not show the image.
    let pods: &[Pod] = facts.list(Some(ns), Select::label(format!("{APP} in ({OVS},{OVS_DPDK})")))?;
    Ok(Answered::judged(sets.into_iter().filter_map(|set| finding(set, pods)).collect()))
}

/// Pods only waiting for new settings are not a fault, and old and new are compatible within a minor version.
fn finding(set: &DaemonSet, pods: &[Pod]) -> Option<Finding> {
    let wanted = set.spec.template.spec.containers.first()?.image.as_str();
    let image = |pod: &Pod| pod.spec.containers.first().map(|container| container.image.clone()).unwrap_or_default();
    let is_its = |pod: &&Pod| pod.metadata.controller().is_some_and(|owner| owner.name == set.metadata.name);
    let old: Vec<&Pod> = pods.iter().filter(is_its).filter(|pod| image(pod) != wanted).collect();
    let first = old.first()?;
    let tag = |image: &str| image.rsplit_once(':').map_or(image, |(_, tag)| tag).to_owned();
    let (has, wants) = (tag(&image(first)), tag(wanted));
    let (ns, name) = (&set.metadata.namespace, &set.metadata.name);
    let nodes: BTreeSet<&str> = old.iter().map(|pod| pod.spec.node_name.as_str()).collect();
    let summary = say!(
        "{} still runs Kube-OVN {} on {}, but its DaemonSet specifies {}: its pods are updated only when they are deleted",
        name,
        has,
        listed(nodes.iter().copied()),
        wants
    );
    let node = &first.spec.node_name;
    let remedy = Remedy::proved(say!(
        "delete the ovs-ovn pods one node at a time, {} first: the node's pods lose their network for a minute. Continue when ovs-ovn and kube-ovn-cni there are Ready again, the monitors have quorum and all placement groups are active+clean",
        node
    ))
    .step(Command::from(Mutation::Restart(Object::pod(ns, &first.metadata.name))).when("if ovn-central is Ready on the new version, and the node can pull that image"))
    .step(wait(ns, app_of(set).unwrap_or(OVS), node))
.by_hand(say!("the new pod runs another version, which is an upgrade"));
    let severity = if minor(&has) == minor(&wants) { Severity::Info } else { Severity::Warning };
    let evidence =
        old.iter().take(2).map(|pod| Evidence::field(&ObjectRef::pod(pod), "spec.containers[0].image", image(pod)));
    let object = ObjectRef::of::<DaemonSet>(&set.metadata);
    let template = Evidence::field(&object, "spec.template.spec.containers[0].image", wanted);
    let finding = Finding::new(severity, object, summary, remedy).at(nodes.into_iter().map(Place::node));
    Some(finding.evidence([template]).evidence(evidence))
}
