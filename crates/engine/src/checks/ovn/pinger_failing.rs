use super::{LOG_ERRORS, pods};
use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity};
use crate::cluster::ovn::namespace;
use crate::facts::{Facts, Gap};
use crate::findings::agent;
use crate::findings::agent::{each_down, how};
use crate::objects::kube::Pod;
use crate::say;

check! {
    /// # What it finds
    /// The pinger that tests a node's pod network crashes or is not Ready.
    ///
    /// # What it looks at
    /// The pods of the DaemonSet `kube-ovn-pinger`, node by node: not Ready, or crashing; and in that case the last
    /// error in the log.
    ///
    /// # Why it matters
    /// The pinger's only job is to test its node's pod network. If it does not even start, neither do other pods with
    /// their own network: it is the one symptom that shows on any node.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get pods -l app=kube-ovn-pinger -o wide`.
    ///
    /// # Fix
    /// No remedy of its own: fix the underlying cause. `kubectl ko diagnose node <node>` retests the path.
    ///
    /// # References
    /// Kube-OVN: operation manual, "kubectl-ko plugin"; reference, "kube-ovn-pinger".
    "OVN005" "pinger-failing" Ovn,
    needs: [Discovery, DaemonSets, PodTables, Objects, Logs],
    shows: PodReached,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let rows = pods(facts, namespace(facts)?, "kube-ovn-pinger-")?;
    let (findings, gaps) = each_down(facts, rows, ("pinger", LOG_ERRORS), finding)?;
    Ok(Answered::judged(findings).blind(gaps))
}

fn finding(pod: &Pod) -> Finding {
    let node = &pod.spec.node_name;
    let remedy = Remedy::advice(say!("fix the pod network on {}: the pinger only shows that it is failing", node));
    agent::finding(Severity::Warning, pod, say!("kube-ovn-pinger on {} {}", node, how(pod)), remedy)
}
