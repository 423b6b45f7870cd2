//! NET002, NET003, NET004: the Multus pod of one node is recreated.
//!
//! A new pod starts immediately instead of waiting out the back-off, rebinds its socket, and gets a new token. Running pods
//! are unaffected: Multus is called only when a pod starts or stops. If the image, arguments, memory limit or node's disk
//! is at fault, a new pod would fail the same way, so nothing is done.

use crate::check::Text;
use crate::facts::Gap;
use crate::fix::reach::{Reach, Where};
use crate::fix::restart::{in_vain, of_daemon_set};
use crate::fix::{Case, Condition, Plan, Proposal, Risk};
use crate::objects::kube::Pod;
use crate::say;

pub const REACH: Reach = Reach::OnePod { at: Where::Ground, asks_ceph: false };

pub fn plan(case: &Case<'_>) -> Result<Proposal, Gap> {
    if let Some(why) = in_vain(case) {
        return Ok(Proposal::Guided(why));
    }
    let Some(object) = case.finding.objects.first() else { return Ok(Proposal::Guided(say!("no pod is specified"))) };
    let Some(pod) = case.facts.object::<Pod>(&object.namespace, &object.name)? else {
        return Ok(Proposal::Guided(say!("{} is gone: diagnose again", object)));
    };
    let Some([delete, wait]) = of_daemon_set(case.facts, pod)? else {
        return Ok(Proposal::Guided(say!("{} has no DaemonSet, and might not be recreated", object)));
    };
    let node = &pod.spec.node_name;
    // One that was not Ready may be by now; one that was Ready all the time is refused or not reached.
    let delete = if pod.is_ready() {
        delete
    } else {
        delete.guard(Condition::StillDown { ns: object.namespace.clone(), pod: object.name.clone() })
    };
    let does = say!("recreate the Multus pod on {} and wait until it is Ready", node);
    let mut plan = Plan::new(does, Risk::Disruptive)
        .interrupts(say!(
            "a pod that starts on {} before the new Multus pod is Ready waits, or gets no storage network (NET016); running pods keep running",
            node
        ))
        .step(delete)
        .step(wait);
    plan.next = next(case.check.code, pod);
    Ok(Proposal::Plan(plan))
}

fn next(code: &str, pod: &Pod) -> Vec<Text> {
    let node = &pod.spec.node_name;
    match code {
        "NET004" => vec![
            say!(
                "if the new token is also rejected, compare the clock on {} with the control plane's (timedatectl)",
                node
            ),
            say!("if it is rejected again after a few hours, upgrade Multus to a version that renews its token"),
        ],
        "NET002" => vec![say!(
            "if the new pod also crashes, read its init container's log and the container runtime log on {}",
            node
        )],
        _ => vec![
            say!("if the new pod also crashes, its log shows why; if it is OOM-killed, raise its limit"),
            say!(
                "if it is Ready but its socket is missing, compare the daemon's socketDir with the one in /etc/cni/net.d/00-multus.conf on {}",
                node
            ),
        ],
    }
}
