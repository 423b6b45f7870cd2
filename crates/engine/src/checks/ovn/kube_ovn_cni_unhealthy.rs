use super::{LOG_ERRORS, pods};
use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity, Text};
use crate::cluster::kube::pods::{delete, last_words};
use crate::cluster::ovn::namespace;
use crate::cure::workloads;
use crate::cure::workloads::memory;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
use crate::findings::agent;
use crate::findings::agent::{by_its_owner, down, fail_everywhere, fails_again, how, killed, undone, unreached};
use crate::findings::rollout::rollout;
use crate::findings::sandbox::{Blame, Failure, failures};
use crate::objects::kube::{DaemonSet, Pod};
use crate::products::kube_ovn::OVS_FAULTS;
use crate::say;

check! {
    /// # What it finds
    /// A node's kube-ovn-cni crashes, is not Ready, or has no working socket.
    ///
    /// # What it looks at
    /// The pods of the DaemonSet `kube-ovn-cni`, node by node: not Ready or crashing; and nodes where sandboxes fail
    /// because `/run/openvswitch/kube-ovn-daemon.sock` is missing or refuses connections.
    ///
    /// # Why it matters
    /// Every pod on the node gets its network from it, through that socket. It starts listening only when both OVS and
    /// the join subnet's gateway respond, so it is often the first to show a fault in either.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get pods -l app=kube-ovn-cni -o wide`, and the log of container `cni-server`:
    /// `waiting for ovs ready`, `network not ready after N ping to gateway`.
    ///
    /// # Fix
    /// If its log names OVS or the gateway, fix ovs-ovn on that node first (OVN007, OVN002). Otherwise delete the
    /// kube-ovn-cni pod on that node: `kubectl rookdoctor fix OVN003` does so, if ovn-central has its leaders and
    /// ovs-ovn there is Ready, and waits. If only pods with a new image fail, roll back to the image that the others
    /// use.
    ///
    /// # References
    /// kube-ovn #5836 and #6775 (socket gone after a long uptime), #4845, #4730.
    "OVN003" "kube-ovn-cni-unhealthy" Ovn,
    needs: [Discovery, DaemonSets, PodTables, Objects, Logs, SandboxEvents],
    breaks: KubeOvnCni,
    cures: RestartNetworkPod,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let pods = pods(facts, ns, "kube-ovn-cni-")?;
    let (down, failures) = both(down(facts, pods), failures(facts))?;
    let mut refused = failures.by_node(Blame::KubeOvnSocket);
    let everywhere = fail_everywhere(&down.seen, pods);
    let told = facts.each(down.seen, |facts, (_, pod)| {
        both(last_words(facts, pod, "cni-server", OVS_FAULTS), last_words(facts, pod, "cni-server", LOG_ERRORS))
    })?;
    let mut findings = Vec::new();
    for ((_, pod), (of_ovs, error)) in told.seen {
        let refused = refused.remove(pod.spec.node_name.as_str());
        let is_reported = of_ovs.is_some() || fails_again(pod);
        let finding = not_ready(pod, of_ovs.is_some()).evidence(of_ovs.or(error));
        let finding = finding.evidence(refused.iter().flat_map(|failure| failure.quoted(1)));
        findings.push(match everywhere {
            true => undone(finding, pod),
            false if is_reported => finding,
            false => beside_others(facts, pod, pods, finding)?,
        });
    }
    let (unserved, unread) = unreached(facts, pods.iter(), &refused, "/kube-ovn-daemon.sock", not_reached)?;
    let mut findings = workloads::explain(facts, findings)?;
    findings.extend(unserved);
    Ok(Answered::judged(findings).blind(down.blind).blind(failures.blind).blind(unread))
}

/// Differences between this pod and the working ones, if its log shows nothing.
fn beside_others(facts: &Facts<'_>, pod: &Pod, pods: &[PodRow], finding: Finding) -> Result<Finding, Gap> {
    let is_its = |set: &&DaemonSet| {
        set.metadata.namespace == pod.metadata.namespace
            && pod.metadata.controller().is_some_and(|owner| owner.name == set.metadata.name)
    };
    let Some(set) = facts.daemon_sets()?.iter().find(is_its) else { return Ok(finding) };
    let rows: Vec<&PodRow> = pods.iter().collect();
    Ok(match rollout(facts, set, &[pod], &rows)? {
        Some(rollout) => rollout.blame(set, finding),
        None => finding,
    })
}

fn not_ready(pod: &Pod, names_ovs: bool) -> Finding {
    let node = &pod.spec.node_name;
    let remedy = match killed(pod) {
        Some(status) => memory::remedy_in_workload(pod, &status.name),
        None if fails_again(pod) => by_its_owner(pod),
        None if names_ovs => Remedy::guided(say!("fix ovs-ovn on {} first: this pod's log mentions OVS or the gateway. Delete this pod only if it does not recover after that", node))
            .step(delete(pod).preparing()),
        None => Remedy::open(say!("delete the kube-ovn-cni pod on {}", node)).step(delete(pod)).auto(),
    };
    let summary = say!("kube-ovn-cni on {} {}: no pod on that node gets a network", node, how(pod));
    agent::finding(Severity::Critical, pod, summary, remedy)
}

fn not_reached(Failure { node, error, .. }: &Failure<'_>) -> (Text, Text) {
    (
        say!("pods on {} cannot reach kube-ovn-cni: {}", node, error),
        say!(
            "delete the kube-ovn-cni pod on {}; if the socket is still missing, delete that node's ovs-ovn pod, and no other",
            node
        ),
    )
}
