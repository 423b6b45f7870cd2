use crate::check;
use crate::check::{Answered, Finding, ObjectRef, Place, Remedy};
use crate::cluster::net::multus::multus_pods;
use crate::cluster::net::networks;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Settled, both};
use crate::findings::sandbox::{Blame, Failure, failures, missing_nad, without_address};
use crate::knowledge::Step;
use crate::say;

check! {
    /// # What it finds
    /// Pods stay in ContainerCreating because their sandbox cannot be created.
    ///
    /// # What it looks at
    /// FailedCreatePodSandBox events from the last few minutes whose pod still has no sandbox, grouped by node and by
    /// the innermost error: the kubelet, the runtime, Multus and its shim each wrap the last plugin's error.
    ///
    /// # Why it matters
    /// A pod without a sandbox does not start, and waits in ContainerCreating with a multi-line error of which only the
    /// end matters. One group is one fault, however many pods show it.
    ///
    /// # Confirm by hand
    /// `kubectl get events -A --field-selector reason=FailedCreatePodSandBox --sort-by=.lastTimestamp`.
    ///
    /// # Fix
    /// The finding is usually nested under the check that covers its error. If it stands alone, the quoted plugin error
    /// shows where to look. An exhausted range (NET009), an interface missing from the node (NET013), a missing
    /// plugin (NET014) and an MTU above that of the master (NET021) are not reported again here.
    ///
    /// # References
    /// Multus: docs/troubleshooting; containernetworking/plugins; Kube-OVN: FAQ.
    "NET023" "sandbox-failing" Net,
    needs: [SandboxEvents, DaemonSets, PodTables, Objects],
    shows: Sandbox,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let (failures, multus) = both(failures(facts), multus_pods(facts).settled())?;
    // They only tie a failure to its cause.
    let multus = multus.unwrap_or_default();
    let left = failures.groups.iter().filter(|failure| !is_reported_elsewhere(failure.blame));
    let findings = left.filter_map(|failure| Some(finding(cluster, failure)?.also(multus_on(&multus, failure))));
    Ok(Answered::judged(findings.collect()).blind(failures.blind))
}

/// These errors are the whole fault: what another check says of them leaves nothing to add.
fn is_reported_elsewhere(blame: Blame) -> bool {
    use Blame::{MasterMissing, MtuAboveMaster, PluginMissing, PoolExhausted, RangeExhausted};
    matches!(blame, PoolExhausted | RangeExhausted | MasterMissing | MtuAboveMaster | PluginMissing)
}

/// The node's Multus pod, if the error is that it is not serving or not authorized; a plugin's error is not its fault.
fn multus_on(multus: &[&PodRow], failure: &Failure<'_>) -> Option<ObjectRef> {
    let on_node = multus.iter().find(|pod| pod.node == failure.node);
    let pod = on_node.filter(|_| matches!(failure.blame, Blame::Multus | Blame::MultusToken))?;
    Some(ObjectRef::new(crate::facts::kinds::POD, &pod.ns, &pod.name))
}

fn finding(cluster: &Cluster, failure: &Failure<'_>) -> Option<Finding> {
    let newest = *failure.events.first()?;
    let node = failure.node_name();
    let summary = say!("{} on {} cannot get a network: {}", failure.victims(cluster), node, failure.error);
    let known = Step::Sandbox.failure(&failure.error);
    let advice = match known {
        Some(known) => say!("{}: {}", known.why(), known.cure()),
        None => say!("on {}, fix what the plugin's error reports", node),
    };
    let network = missing_nad(&newest.message).map(|(ns, name)| Place::Network(format!("{ns}/{name}")));
    let network = network.or_else(|| without_address(&newest.message).map(networks::network));
    let finding = failure.finding(cluster, failure.object(), summary, Remedy::advice(advice)).at(network);
    Some(finding.detail(known.map_or("other", |known| &known.name)).lacks(known.and_then(|it| it.lacks.as_deref())))
}
