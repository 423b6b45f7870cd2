use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::kube::pods::delete;
use crate::cluster::net::multus::multus_pods;
use crate::facts::{Facts, Gap, both};
use crate::findings::sandbox::{Blame, Failure, failures, is_settled};
use crate::objects::kube::Pod;
use crate::say;

check! {
    /// # What it finds
    /// Pods cannot start because the API server rejects the Multus token.
    ///
    /// # What it looks at
    /// Sandboxes that fail because the API server rejects the Multus token: `error getting pod: Unauthorized` or `error
    /// waiting for pod: Unauthorized`, reported after that node's Multus pod was created.
    ///
    /// # Why it matters
    /// Multus queries the API server for every pod that it serves, using a kubeconfig with a token that expires. Thin
    /// Multus used to write that token only once, when its pod started, until later versions began to watch it; a new
    /// signing key or a clock that is far off invalidates it early. From then on no pod on the node starts or stops;
    /// running pods keep running.
    ///
    /// # Confirm by hand
    /// `kubectl get events -A --field-selector reason=FailedCreatePodSandBox`; on the node `timedatectl`, and the
    /// age of `/etc/cni/net.d/multus.d/multus.kubeconfig`.
    ///
    /// # Fix
    /// Delete the Multus pod on that node: the new one writes a new token. `kubectl rookdoctor fix NET004` does so and
    /// waits. If the problem recurs, upgrade Multus to a version that renews the token.
    ///
    /// # References
    /// multus-cni #852, #1094; kubespray #12002.
    "NET004" "multus-unauthorized" Net,
    needs: [DaemonSets, PodTables, Objects, SandboxEvents],
    breaks: Multus,
    cures: RestartNetworkPod,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (pods, failures) = both(multus_pods(facts), failures(facts))?;
    if pods.is_empty() {
        return Ok(Answered::NotApplicable("there are no Multus pods"));
    }
    // On a node without a Multus pod the plugin was left behind, and NET001 has the word.
    let refused = failures
        .blamed_on(Blame::MultusToken)
        .filter_map(|failure| Some((*pods.iter().find(|pod| pod.node == failure.node)?, failure)));
    let opened = facts.each(refused, |facts, (row, _)| facts.pod(&row.ns, &row.name))?;
    let is_current = |failure: &Failure<'_>, pod: &Pod| {
        let seen = failure.events.first().and_then(|event| event.last_seen());
        is_settled(pod, facts.now()) && seen.is_none_or(|seen| pod.status.start_time.is_none_or(|start| seen > start))
    };
    let refused = opened.seen.iter().filter(|((_, failure), pod)| is_current(failure, pod));
    let findings = refused.map(|((_, failure), pod)| finding(pod, failure)).collect();
    Ok(Answered::judged(findings).blind(failures.blind.clone()).blind(opened.blind))
}

fn finding(pod: &Pod, failure: &Failure<'_>) -> Finding {
    let node = &failure.node;
    let summary = say!("the API server rejects the Multus token on {}: no pod on that node gets a network", node);
    let remedy = Remedy::guided(say!(
        "delete the Multus pod on {}, which generates a new token; pods on that node then start automatically. If it recurs, check the node's clock, and upgrade Multus to a version that renews the token",
        node
    ))
    .step(delete(pod))
    .auto();
    let object = ObjectRef::pod(pod);
    let started = pod.status.start_time.map(|start| Evidence::field(&object, "status.startTime", start));
    Finding::critical(object, summary, remedy)
        .at([Place::node(node)])
        .since(failure.since())
        .evidence(failure.quoted(2))
        .evidence(started)
}
