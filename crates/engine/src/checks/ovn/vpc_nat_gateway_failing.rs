use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity};
use crate::cluster::ovn::namespace;
use crate::facts::{Facts, Gap};
use crate::findings::agent;
use crate::findings::agent::{down, how};
use crate::objects::kube::Pod;
use crate::say;

check! {
    /// # What it finds
    /// The NAT gateway that links a VPC to the outside crashes or is not Ready.
    ///
    /// # What it looks at
    /// The pods of Kube-OVN's VPC NAT gateways (label `ovn.kubernetes.io/vpc-nat-gw=true`): not Ready, or
    /// crashing.
    ///
    /// # Why it matters
    /// A tenant's VPC reaches the outside only through its gateway. The gateway needs Multus and its node's pod
    /// network, so a fault in either takes it down; Ceph does not use it.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get pods -l ovn.kubernetes.io/vpc-nat-gw=true -o wide`.
    ///
    /// # Fix
    /// Fix the underlying cause; it then starts on its own. If it does not, delete its pod.
    ///
    /// # References
    /// Kube-OVN: user guide, "VPC internal gateway".
    "OVN006" "vpc-nat-gateway-failing" Ovn,
    needs: [Discovery, DaemonSets, PodTables, Objects],
    breaks: PodReached,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let pods = facts.pods_where(ns, "ovn.kubernetes.io/vpc-nat-gw=true")?;
    if pods.is_empty() {
        return Ok(Answered::NotApplicable("there are no VPC NAT gateways"));
    }
    let down = down(facts, pods)?;
    let findings = down.seen.iter().map(|(_, pod)| finding(pod)).collect();
    Ok(Answered::judged(findings).blind(down.blind))
}

fn finding(pod: &Pod) -> Finding {
    let (name, node, how) = (&pod.metadata.name, &pod.spec.node_name, how(pod));
    let summary = if node.is_empty() {
        say!("the VPC NAT gateway pod {} (not on any node) {}", name, how)
    } else {
        say!("the VPC NAT gateway pod {} on {} {}", name, node, how)
    };
    let remedy = Remedy::advice(say!("it starts on its own once the node's network works"));
    agent::finding(Severity::Warning, pod, summary, remedy)
}
