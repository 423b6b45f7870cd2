mod multus_fails;

use self::multus_fails::{evicted, rolled_out};
use super::multus_init_crash::init_crash;
use crate::check;
use crate::check::Evidence;
use crate::check::{Answered, Finding, ObjectRef, Remedy, Severity, Text};
use crate::cluster::kube::pods::delete;
use crate::cluster::kube::quantity;
use crate::cluster::net::multus::multus_pods;
use crate::cure::workloads;
use crate::cure::workloads::memory;
use crate::facts::{Facts, Gap, both};
use crate::findings::agent;
use crate::findings::agent::{by_its_owner, down, fail_everywhere, fails_again, how, killed, undone, unreached};
use crate::findings::sandbox::{Blame, Failure, failures};
use crate::objects::kube::Pod;
use crate::say;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// A Multus pod crashes or is not Ready, or its socket is missing.
    ///
    /// # What it looks at
    /// Multus pods whose main container crashes, runs out of memory or stays not Ready, and nodes where the shim
    /// reports that the daemon's socket is missing. If it crashes, whether its pods were replaced and how they differ
    /// from the running ones; if it was evicted, which resource the node was low on.
    ///
    /// # Why it matters
    /// Thick Multus serves every pod on its node through `/run/multus/multus.sock`. While the daemon is down, no pod
    /// there starts or stops; running pods keep running. After a reboot all pods call it at once, and the 50Mi limit in
    /// the upstream manifest may be too small for that. Thin Multus is only a plugin on disk: while its pod is down,
    /// pods continue to start, until the token that it refreshes expires.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get pods -l name=multus -o wide`, and
    /// `kubectl get events -A --field-selector reason=FailedCreatePodSandBox`.
    ///
    /// # Fix
    /// Delete the Multus pod on that node; `kubectl rookdoctor fix NET003` does so and waits for the new one. If it ran
    /// out of memory, a new pod will do no better: raise the DaemonSet's limit to 256Mi or more, with maxUnavailable 1,
    /// so that its pods are replaced node by node and the rollout stops at the first that fails.
    ///
    /// # References
    /// multus-cni #1346, #1349, #1383, #1416 (memory), #1331, #1361 (socket).
    "NET003" "multus-daemon-down" Net,
    needs: [DaemonSets, PodTables, Objects, SandboxEvents, Logs],
    shows: Multus,
    cures: RestartNetworkPod,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let pods = multus_pods(facts)?;
    if pods.is_empty() {
        return Ok(Answered::NotApplicable("there are no Multus pods"));
    }
    let (down, failures) = both(down(facts, pods.iter().copied()), failures(facts))?;
    let mut refused = failures.by_node(Blame::Multus);
    // A daemon that its init container keeps from starting is NET002's.
    let failing: Vec<&Pod> = down.seen.iter().map(|(_, pod)| *pod).filter(|pod| init_crash(pod).is_none()).collect();
    let replaced = rolled_out(facts, &failing)?;
    let is_reported = |pod: &Pod| replaced.iter().any(|finding| finding.objects.contains(&ObjectRef::pod(pod)));
    let everywhere = fail_everywhere(&down.seen, &pods);
    let mut findings = Vec::new();
    for pod in failing.iter().filter(|pod| !is_reported(pod)) {
        let refused = refused.get(pod.spec.node_name.as_str());
        let finding = evicted(pod).unwrap_or_else(|| stopped(pod, refused.is_some()));
        let finding = finding.evidence(refused.iter().flat_map(|failure| failure.quoted(1)));
        findings.push(if everywhere { undone(finding, pod) } else { finding });
    }
    refused.retain(|node, _| down.seen.iter().all(|(_, pod)| pod.spec.node_name != *node));
    // A pod that is down and could not be read may be NET002's.
    let (unserved, unread) =
        unreached(facts, pods.iter().copied().filter(|row| row.is_well()), &refused, "/multus.sock", not_reached)?;
    let restarted = pods.iter().filter(|row| row.is_well() && row.restarts > 1 && row.has_just_restarted());
    let restarted = facts.each(restarted, |facts, row| facts.pod(&row.ns, &row.name))?;
    let killed = restarted.seen.iter().filter_map(|(_, pod)| killed_between_starts(facts, pod));
    let mut findings = workloads::explain(facts, findings)?;
    findings.extend(replaced.into_iter().chain(unserved).chain(killed));
    Ok(Answered::judged(findings).blind(down.blind).blind(failures.blind).blind(unread))
}

/// A daemon that is Ready now, but was killed moments ago and before. The runtime may report an OOM kill as `Error`.
fn killed_between_starts(facts: &Facts<'_>, pod: &Pod) -> Option<Finding> {
    let (container, status) = pod.containers().find_map(|(container, status)| {
        let status = status?;
        let ended = status.last_state.terminated.as_ref()?;
        (ended.got_sigkill() && !older(facts, ended.finished_at, time::POD_START)).then_some((container, status))
    })?;
    let limit = container.resources.limits.get("memory").filter(|_| container.liveness_probe.is_none())?;
    let summary = say!(
        "the Multus daemon on {} keeps being killed, probably at its memory limit of {}: pods that start meanwhile get no network",
        pod.spec.node_name,
        quantity::text(limit)
    );
    let evidence =
        Evidence::field(&ObjectRef::pod(pod), "lastState", format!("exit code 137, {} restarts", status.restart_count));
    Some(
        agent::finding(Severity::Critical, pod, summary, memory::remedy_in_workload(pod, &container.name))
            .evidence([evidence])
            .inferred(),
    )
}

fn stopped(pod: &Pod, is_missed: bool) -> Finding {
    let node = &pod.spec.node_name;
    let how = if killed(pod).is_some() { say!("is OOMKilled") } else { how(pod) };
    let remedy = match killed(pod) {
        Some(status) => memory::remedy_in_workload(pod, &status.name),
        None if fails_again(pod) => by_its_owner(pod),
        None => Remedy::guided(say!("delete the Multus pod on {}; pods on that node then start automatically", node))
            .step(delete(pod))
            .auto(),
    };
    if is_thin(pod) && !is_missed {
        let summary = say!(
            "thin Multus on {} {}: pods still get their networks from the plugin on disk, until its token expires",
            node,
            how
        );
        return agent::finding(Severity::Warning, pod, summary, remedy);
    }
    let summary = say!("the Multus daemon on {} {}: no pod on that node gets a network", node, &how)
        .with_headline(say!("no pod on {} gets a network, and the Multus daemon there {}", node, how));
    agent::finding(Severity::Critical, pod, summary, remedy)
}

/// Thin Multus is a plugin that the runtime calls; its pod only keeps configuration and token fresh.
fn is_thin(pod: &Pod) -> bool {
    let words = pod.spec.containers.iter().flat_map(|container| container.command.iter().chain(&container.args));
    words.into_iter().any(|word| word.ends_with("/thin_entrypoint") || word.ends_with("/entrypoint.sh"))
}

fn not_reached(Failure { node, error, .. }: &Failure<'_>) -> (Text, Text) {
    (
        say!("pods on {} cannot reach the Multus daemon: {}", node, error)
            .with_headline(say!("pods on {} get no network: they cannot reach the Multus daemon", node)),
        say!(
            "delete the Multus pod on {}; if the socket is still missing, compare the shim's socketDir with the daemon's",
            node
        ),
    )
}
