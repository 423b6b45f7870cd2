use jiff::SignedDuration;

use super::leader_log;
use crate::action::{Mutation, Pods};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::names::grouped;
use crate::cluster::ovn::namespace;
use crate::facts::{Facts, Gap, LogLine, Settled, both};
use crate::objects::kube::Node;
use crate::say;
use crate::shell::Command;
use crate::time;

check! {
    /// # What it finds
    /// A node has no chassis in OVN's southbound database, or several.
    ///
    /// # What it looks at
    /// What the kube-ovn-controller leader logs about a node's chassis, its entry in the southbound database: several
    /// for one node, none for the node's annotation `ovn.kubernetes.io/chassis`, or a live node's chassis being
    /// garbage-collected. It must have been logged over at least five minutes within the last half hour: a node that is
    /// booting or joining briefly has no chassis.
    ///
    /// # Why it matters
    /// The other nodes build their tunnels from that entry. With two for one host, the tunnels alternate between them;
    /// with none, pods on that node cannot reach any pod on another. This happens when `/etc/origin/openvswitch` is
    /// lost and OVS takes a new system-id, or when two machines were cloned with the same one.
    ///
    /// # Confirm by hand
    /// In an ovn-central pod `ovn-sbctl --columns=name,hostname list chassis`, on the node
    /// `ovs-vsctl get open . external-ids:system-id`, and the annotation of the Node.
    ///
    /// # Fix
    /// Only the entry with the node's real system-id may stay. The node's pods lose their network while ovs-ovn
    /// restarts, so take one node at a time, and only if ovn-central is healthy. Delete the ovs-ovn pod there, and then
    /// its kube-ovn-cni pod, which rewrites the annotation; the controller deletes what is left over.
    ///
    /// # References
    /// Kube-OVN: pkg/controller/node.go, gc.go (gcChassis), cmd/daemon (initChassisAnno); kube-ovn #745.
    "OVN013" "stale-chassis" Ovn,
    needs: [Discovery, DaemonSets, PodTables, Objects, Logs, Nodes],
    breaks: Chassis,
}

/// The controller tries again ever more seldom, up to a quarter of an hour apart.
const FRESH: SignedDuration = SignedDuration::from_mins(30);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let (leader, nodes) = both(leader_log(facts, ns), facts.nodes())?;
    let Some((pod, log)) = leader else { return Ok(Answered::NotApplicable("kube-ovn-controller has no leader")) };
    let fresh = log.lines.iter().filter(|line| time::is_within(facts, line.at, FRESH));
    let mut said = grouped(fresh.filter_map(|line| Some((about(&line.text)?, line))));
    said.retain(|node, lines| nodes.iter().any(|row| row.name == *node) && lasts(lines));
    let opened = facts.each(said, |facts, (node, _)| facts.object::<Node>("", node).settled())?;
    let findings = opened.seen.into_iter().map(|((node, lines), object)| {
        // The annotation only shows which one is right.
        let annotated = object.ok().flatten().and_then(|it| it.metadata.annotations.get("ovn.kubernetes.io/chassis"));
        finding(ns, pod, node, &lines, annotated)
    });
    Ok(Answered::judged(findings.collect()))
}

fn lasts(lines: &[&LogLine]) -> bool {
    let times = || lines.iter().filter_map(|line| line.at);
    times().min().zip(times().max()).is_some_and(|(first, last)| last.duration_since(first) >= time::RECOVERY)
}

/// The node whose chassis a controller log line refers to, in each version's wording.
fn about(text: &str) -> Option<&str> {
    let after = |mark: &str| text.split_once(mark).map(|(_, rest)| rest);
    if let Some((before, _)) = text.split_once(" has multiple chassis") {
        return before.rsplit_once("node ").map(|(_, node)| node);
    }
    let collected = after("gc node ").filter(|rest| rest.contains(" chassis "));
    let missing = || after(" not registered for node ").or_else(|| after(" not found for node "));
    let rest = collected
        .or_else(|| missing().filter(|_| text.contains("chassis ")))
        .or_else(|| after("chassis reset, reboot ovs-ovn on this node: "))?;
    rest.split([',', ' ', ':']).next()
}

fn finding(ns: &str, pod: &str, node: &str, lines: &[&LogLine], annotated: Option<&String>) -> Finding {
    let object = ObjectRef::node(node);
    let summary = say!(
        "OVN's southbound database has a wrong or duplicate chassis for {}: the node's tunnels to other nodes are flapping",
        node
    );
    let restart = |app| Command::from(Mutation::RestartPods(Pods::new(ns, "app", &[app], Some(node))));
    let remedy = Remedy::guided(say!("compare the chassis of {} with its system-id and its annotation. If ovn-central is healthy, delete that node's ovs-ovn pod and, when the new one is Ready, its kube-ovn-cni pod; one node at a time", node))
        .step(Command::reads(format!("kubectl -n {ns} exec deploy/ovn-central -- ovn-sbctl --no-leader-only --columns=name,hostname list chassis")))
        .step(restart("ovs").when("if ovn-central is healthy"))
        .step(restart("kube-ovn-cni").when("when the new one is Ready"));
    let annotation =
        annotated.map(|id| Evidence::field(&object, "metadata.annotations[ovn.kubernetes.io/chassis]", id));
    let quoted = [lines.first(), lines.last()].into_iter().flatten();
    let quoted: Vec<Evidence> = quoted.map(|line| Evidence::log(ns, pod, "kube-ovn-controller", line)).collect();
    Finding::warning(object, summary, remedy)
        .at([Place::node(node)])
        .since(lines.first().and_then(|line| line.at))
        .evidence(quoted)
        .evidence(annotation)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_about_the_node_that_they_name() {
        for (text, node) in [
            ("W0217 13:01:02.000000       1 node.go:640] node elm-02 has multiple chassis", Some("elm-02")),
            (
                "E0217 13:01:02.000000       1 node.go:88] chassis not registered for node elm-02, will try again later",
                Some("elm-02"),
            ),
            (
                "I0217 13:01:02.000000       1 node.go:88] chassis \"a7f1\" not registered for node elm-02, do chassis gc once",
                Some("elm-02"),
            ),
            ("E0217 13:01:02.000000       1 node.go:88] chassis a7f1 not found for node elm-02", Some("elm-02")),
            (
                "E0217 13:01:02.000000       1 node.go:88] error syncing 'elm-02': chassis reset, reboot ovs-ovn on this node: elm-02, requeuing",
                Some("elm-02"),
            ),
            ("I0217 13:01:02.000000       1 gc.go:400] gc node elm-02 chassis 0d1e", Some("elm-02")),
            ("I0217 13:01:02.000000       1 gc.go:200] gc node elm-09", None),
            ("I0217 13:01:02.000000       1 gc.go:155] start to gc logical switch", None),
        ] {
            assert_eq!(about(text), node, "{text}");
        }
    }
}
