use serde_json::json;

use super::{pods, wait};
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::Culprit;
use crate::check::{Answered, Finding, Remedy, Severity};
use crate::cluster::kube::pods::delete;
use crate::cluster::ovn::namespace;
use crate::cure::workloads;
use crate::cure::workloads::memory;
use crate::facts::{Facts, Gap};
use crate::findings::agent;
use crate::findings::agent::{by_its_owner, each_down, fails_again, how, killed};
use crate::objects::kube::Pod;
use crate::products::kube_ovn::{OVS, OVS_FAULTS};
use crate::say;

check! {
    /// # What it finds
    /// The ovs-ovn pod, a node's data plane, crashes or is not Ready.
    ///
    /// # What it looks at
    /// The pods of the DaemonSet `ovs-ovn` (label `app=ovs`), node by node: not Ready, or crashing.
    ///
    /// # Why it matters
    /// It is the node's data plane: ovsdb-server, ovs-vswitchd and ovn-controller. Flows in the kernel survive for a
    /// while, but nothing new is programmed, kube-ovn-cni waits for OVS, and after an unclean exit the node's pods have
    /// no network at all.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get pods -l app=ovs -o wide`, and the log of container `openvswitch`.
    ///
    /// # Fix
    /// Delete the ovs-ovn pod on that node and wait until it and kube-ovn-cni are Ready before touching another;
    /// `kubectl rookdoctor fix OVN002` does so, with the same guards as OVN007. If its memory limit or its image is at
    /// fault, a new pod will do no better: change the DaemonSet, with OnDelete, so that you choose when each node is
    /// updated.
    ///
    /// # References
    /// kube-ovn #1946, #3519, #4219 (flows flushed after an abnormal restart), #1575, #2291.
    "OVN002" "ovs-ovn-unhealthy" Ovn,
    needs: [Discovery, DaemonSets, PodTables, Objects, Logs],
    shows: Ovs,
    cures: RestartOvs,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let rows = pods(facts, namespace(facts)?, "ovs-ovn-")?;
    let errors = [OVS_FAULTS, &["|ERR|", "|EMER|"]].concat();
    let (findings, gaps) = each_down(facts, rows, ("openvswitch", &errors), finding)?;
    Ok(Answered::judged(workloads::explain(facts, findings)?).blind(gaps))
}

fn finding(pod: &Pod) -> Finding {
    let summary = say!("ovs-ovn on {} {}: the node's pod network is not programmed", pod.spec.node_name, how(pod));
    agent::finding(Severity::Critical, pod, summary, remedy(pod))
}

fn remedy(pod: &Pod) -> Remedy {
    let (ns, node) = (&pod.metadata.namespace, &pod.spec.node_name);
    let replaced = |remedy: Remedy| remedy.step(delete(pod)).step(wait(ns, OVS, node));
    if killed(pod).is_some() {
        let owner = pod.metadata.controller().map_or("ovs-ovn", |owner| owner.name.as_str());
        let strategy = json!({"spec": {"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}}});
        let remedy = Remedy::proved(say!(
            "give openvswitch more memory. With OnDelete, no pod is replaced until it is deleted: start with {}, and move on to each further node only when the monitors have quorum and PGs are clean; stop at the first node that is not Ready",
            node
        ))
        .step(Mutation::patch(Object::new("daemonset", ns, owner), strategy).into())
        .steps(memory::culprit_in_workload(pod, "openvswitch").iter().flat_map(Culprit::steps));
        return replaced(remedy);
    }
    if fails_again(pod) {
        return by_its_owner(pod);
    }
    let remedy = Remedy::guided(say!(
        "check that ovn-central has its leaders (OVN001), then delete the ovs-ovn pod on {} only, and wait until it and kube-ovn-cni there are Ready",
        node
    ));
    replaced(remedy).auto()
}
