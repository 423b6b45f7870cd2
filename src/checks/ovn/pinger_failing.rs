use super::{LOG_ERRORS, namespace, pods};
use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity};
use crate::checks::net::agent::{self, each_down, how};
use crate::facts::{Facts, Gap};
use crate::objects::kube::Pod;
use crate::say;

check! {
    /// # What it looks at
    /// The pods of the DaemonSet `kube-ovn-pinger`, node by node: not Ready, or crashing; and then the
    /// last error of its log.
    ///
    /// # Why it matters
    /// The pinger has no task but to try the pod network of its node. Where it does not even start, other pods
    /// with a network of their own do not either: it is the symptom that every node has.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get pods -l app=kube-ovn-pinger -o wide`.
    ///
    /// # Fix
    /// None of its own: fix what causes it. `kubectl ko diagnose node <node>` tries the path again.
    ///
    /// # References
    /// Kube-OVN: operation manual, "kubectl-ko plugin"; reference, "kube-ovn-pinger".
    "OVN005" "pinger-failing" Ovn,
    needs: [Discovery, DaemonSets, PodTables, Objects, Logs],
    shows: PodReached,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let rows = pods(facts, namespace(facts)?, "kube-ovn-pinger-")?;
    let (findings, blind) = each_down(facts, rows, ("pinger", LOG_ERRORS), finding)?;
    Ok(Answered::judged(findings).blind(blind))
}

fn finding(pod: &Pod) -> Finding {
    let node = &pod.spec.node_name;
    let remedy = Remedy::advice(say!("repair the pod network of {}: the pinger only shows that it fails", node));
    agent::finding(Severity::Warning, pod, say!("kube-ovn-pinger on {} {}", node, how(pod)), remedy)
}
