use super::scale_up;
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Text};
use crate::cluster::ovn::{central, central_object, namespace};
use crate::facts::{Facts, Gap};
use crate::lang::{Words, listed};
use crate::objects::kube::{Deployment, Pod};
use crate::say;
use crate::shell::Command;
use crate::status::{self, Phase};
use crate::subject::Subject;
use crate::time;

check! {
    /// # What it finds
    /// An OVN database or ovn-northd has no Ready leader, or more than one.
    ///
    /// # What it looks at
    /// The three ovn-central leaders: exactly one Ready pod must have each of the labels `ovn-nb-leader=true`,
    /// `ovn-sb-leader=true` and `ovn-northd-leader=true`, as the database Services select on them.
    ///
    /// # Why it matters
    /// Without a leader no pod gets a port and nothing is programmed. Running pods keep running, but if ovs-ovn is
    /// restarted on a node in this state, all pods there lose their network. Two leaders for one database mean
    /// split-brain.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get pods -l app=ovn-central -L ovn-nb-leader,ovn-sb-leader,ovn-northd-leader`,
    /// and in such a pod `ovn-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound`.
    ///
    /// # Fix
    /// Bring the ovn-central pods back, one by one; do not restart ovs-ovn in the meantime. A restore can lose part of
    /// the database, and with it the ports of running pods: first save `/etc/origin/ovn` of every member. Only if the
    /// northbound database does not regain quorum, restore it with `nb restore` of the `ko` plugin. If only ovn-northd has no leader, it
    /// is paused or hangs, and the databases need no repair.
    ///
    /// # References
    /// Kube-OVN: operation manual, "OVN DB backup and recovery"; kube-ovn #3919, #1575.
    "OVN001" "ovn-central-down" Ovn,
    needs: [Discovery, DaemonSets, Objects],
    shows: OvnCentral,
}

const LEADERS: [(Words, &str); 3] = [
    (|| say!("northbound database"), "ovn-nb-leader"),
    (|| say!("southbound database"), "ovn-sb-leader"),
    (|| say!("northd"), "ovn-northd-leader"),
];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let pods = central(facts, ns)?;
    if pods.is_empty() && facts.object::<Deployment>(ns, "ovn-central")?.is_none() {
        return Ok(Answered::NotApplicable("ovn-central is not running in this cluster"));
    }
    // A restart of the pods, or of the only one, is over in a moment.
    let mut gaps = Vec::new();
    let starting = status::select(facts, Phase::InProgress, pods, |it| Subject::of::<Pod>(&it.metadata), &mut gaps)?;
    let may_start =
        !gaps.is_empty() && pods.iter().any(|it| !it.is_ready() && time::is_young(facts, it.unready_since()));
    if !starting.is_empty() || may_start {
        return Ok(Answered::passed().blind(gaps));
    }
    let faults = faults(pods);
    Ok(Answered::judged(if faults.is_empty() { Vec::new() } else { vec![finding(ns, &faults, pods)] }))
}

/// Problems with the leaders, and the evidence.
pub fn faults(pods: &[Pod]) -> Vec<(Text, Text)> {
    LEADERS.iter().filter_map(|(what, label)| fault(what(), label, pods)).collect()
}

fn fault(what: Text, label: &str, pods: &[Pod]) -> Option<(Text, Text)> {
    let ready: Vec<&str> = pods.iter().filter(|pod| leads(pod, label)).map(|pod| pod.metadata.name.as_str()).collect();
    let named = if ready.is_empty() { say!("none") } else { say!("{}", ready.join(", ")) };
    let shown = say!("Ready pods with {}=true: {}", label, named);
    match ready.len() {
        1 => None,
        0 => Some((say!("no Ready leader for its {}", what), shown)),
        _ => Some((say!("more than one leader for its {}", what), shown)),
    }
}

fn finding(ns: &str, faults: &[(Text, Text)], pods: &[Pod]) -> Finding {
    let object = central_object(ns, pods);
    let ns = &object.namespace;
    let what = listed(faults.iter().map(|(what, _)| what));
    let down: Vec<&Pod> = pods.iter().filter(|pod| !pod.is_ready()).collect();
    let remedy = Remedy::guided(say!(
        "bring the ovn-central pods back one at a time and check the database status; do not restart ovs-ovn on any node until there is a leader"
    ));
    let [northbound, southbound, northd] =
        LEADERS.map(|(_, label)| pods.iter().filter(|pod| leads(pod, label)).count());
    let remedy = match pods.first() {
        Some(_) if (northbound, southbound, northd) == (1, 1, 0) && down.is_empty() => of_northd(ns, pods),
        Some(pod) => {
            let (when, name) = match down.first() {
                Some(pod) => (
                    "if no other finding names its fault, and the next only when it is Ready",
                    pod.metadata.name.as_str(),
                ),
                None => ("for a pod whose labels stay different from its role in cluster/status", "<pod>"),
            };
            let status = match northbound {
                1 => "ovn-appctl -t /var/run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound",
                _ => "ovn-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound",
            };
            let restore = Command::destroys("kubectl ko nb restore")
                .when("only if no quorum forms again, with /etc/origin/ovn of every member saved");
            remedy
                .step(Command::reads(format!("kubectl -n {ns} exec {} -- {status}", pod.metadata.name)))
                .step(Command::from(Mutation::Restart(Object::pod(ns, name))).when(when))
                .steps((northbound != 1).then_some(restore))
        }
        None => remedy.step(scale_up(ns, "ovn-central").when("if it was scaled down")),
    };
    let unready = down.iter().map(|pod| Evidence::field(&ObjectRef::pod(pod), "status.conditions[Ready]", "not True"));
    Finding::critical(object.clone(), say!("ovn-central has {}", what), remedy)
        .at(down.iter().map(|pod| Place::node(&pod.spec.node_name)))
        .evidence(faults.iter().map(|(_, shown)| Evidence::field(&object, "leader", shown.english())))
        .evidence(unready.take(3))
}

/// Both databases have their leader, so they need no repair.
fn of_northd(ns: &str, pods: &[Pod]) -> Remedy {
    let northd = |pod: &str, command: &str| {
        format!("kubectl -n {ns} exec {pod} -c ovn-central -- ovn-appctl -t ovn-northd {command}")
    };
    let pod = if let [only] = pods { only.metadata.name.as_str() } else { "<pod>" };
    Remedy::guided(say!("both databases have a leader, but no ovn-northd is active: resume it if it is paused, or else restart one ovn-central pod"))
        .steps(pods.iter().map(|it| Command::reads(northd(&it.metadata.name, "status"))))
        .step(Command::changes(northd(pod, "resume")).when("for one that is paused, and not on purpose"))
        .step(Command::from(Mutation::Restart(Object::pod(ns, pod))).when("for one that does not answer"))
}

/// Whether the pod is Ready and has this label of a leader.
pub(super) fn leads(pod: &Pod, label: &str) -> bool {
    pod.is_ready() && pod.metadata.labels.get(label).is_some_and(|value| value == "true")
}
