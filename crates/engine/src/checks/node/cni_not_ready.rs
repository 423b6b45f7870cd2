mod cni_files;

use self::cni_files::despite_agent;
use crate::action::{Mutation, Object, Pods};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::pods::unschedulable;
use crate::cluster::node::boots::boots;
use crate::cluster::node::unplaced;
use crate::cure::taints;
use crate::facts::tables::{NodeRow, PodRow};
use crate::facts::{Each, Facts, Gap, both};
use crate::objects::kube::{Condition, DaemonSet, Node, Pod, condition};
use crate::say;
use crate::shell::Command;
use crate::time::is_young;

check! {
    /// # What it finds
    /// A node's network plugin is not ready, so new pods get no network.
    ///
    /// # What it looks at
    /// Nodes that are not Ready because their network plugin is not (`NetworkPluginNotReady`, `cni plugin not
    /// initialized`), nodes whose NetworkUnavailable condition (set after they booted) keeps a Rook pod off them, and,
    /// on Ready nodes, the pods of the CNI's own DaemonSet: calico-node, cilium, kube-flannel-ds, canal, weave-net,
    /// antrea-agent. Kube-OVN has its own checks.
    ///
    /// # Why it matters
    /// Calico and Cilium leave a node Ready while their agent is down: running pods keep working, but no new pod gets a
    /// network. Monitors and OSDs that restart there then hang in ContainerCreating.
    ///
    /// # Confirm by hand
    /// `kubectl describe node <node>` and the log of the agent's pod on that node.
    ///
    /// # Fix
    /// Fix the agent; after a reboot, give it two minutes.
    ///
    /// If the agent is running and the node stays NotReady, delete the pod that writes the first file in
    /// `/etc/cni/net.d`: the Multus pod, or otherwise the agent's.
    ///
    /// # References
    /// Kubernetes: Concepts, Extending Kubernetes, "Network Plugins".
    "NODE007" "cni-not-ready" Node,
    needs: [
        Nodes, DaemonSets, MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, RebootEvents, PodTables,
        Objects, Logs,
    ],
    breaks: PodNetwork,
}

/// The agents of the common CNIs. `kube-ovn-cni` is not among them: it has checks of its own.
pub(crate) const AGENTS: &[&str] = &[
    "calico-node",
    "cilium",
    "kube-flannel-ds",
    "kube-flannel",
    "canal",
    "rke2-canal",
    "weave-net",
    "antrea-agent",
    "kube-router",
    "kindnet",
    "aws-node",
    "anetd",
    "ovnkube-node",
];

/// The taint that NetworkUnavailable brings.
const NO_NETWORK: &str = "node.kubernetes.io/network-unavailable";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (nodes, sets) = both(facts.nodes(), facts.daemon_sets())?;
    let lacking = |set: &&DaemonSet| set.status.number_ready < set.status.desired_number_scheduled;
    let agents = sets.iter().filter(|set| AGENTS.contains(&set.metadata.name.as_str())).filter(lacking);
    let pods = facts.each(agents, |facts, set| facts.pods_where(&set.metadata.namespace, &set.pod_labels()));
    let down = nodes.iter().filter(|node| !node.is_ready());
    let objects = facts.each(down, |facts, node| facts.object::<Node>("", &node.name));
    let (pods, objects) = both(pods, objects)?;
    let unready = objects.seen.iter().filter_map(|(row, node)| Some((*row, plugin_not_ready(row, (*node)?)?)));
    let unready = facts.each(unready, |facts, (row, finding)| {
        if is_young(facts, finding.since) { Ok(finding.clone()) } else { despite_agent(facts, row, finding.clone()) }
    })?;
    let mut findings: Vec<Finding> = unready.seen.into_iter().map(|(_, finding)| finding).collect();
    // Of a node that is not Ready the row says nothing new: NODE001 has it, or the finding above.
    let ready = |row: &PodRow| nodes.iter().any(|node| node.name == row.node && node.is_ready());
    let unhealthy = pods.seen.iter().flat_map(|(set, rows)| rows.iter().map(move |row| (*set, row)));
    let unhealthy = unhealthy.filter(|(_, row)| !row.is_well() && ready(row));
    let agents = facts.each(unhealthy, |facts, (_, row)| facts.pod(&row.ns, &row.name))?;
    findings.extend(agents.seen.iter().filter_map(|((set, row), pod)| agent_down(facts, set, row, pod)));
    let refusing = refusing(facts, nodes, &findings)?;
    findings.extend(refusing.seen.into_iter().map(|(_, finding)| finding));
    let gaps = [pods.blind, objects.blind, unready.blind, agents.blind, refusing.blind];
    Ok(Answered::judged(findings).blind(gaps.into_iter().flatten()))
}

/// Nodes that are Ready and take no pod since they have no network, if one of Rook's pods says that it waits for such
/// a node. Beside those that were found already: a row does not show the condition, so all of them are opened.
fn refusing<'s>(facts: &Facts<'s>, nodes: &'s [NodeRow], found: &[Finding]) -> Result<Each<&'s NodeRow, Finding>, Gap> {
    let pending = unplaced(facts)?;
    let refused = pending.seen.iter().filter_map(|(_, pod)| Some((*pod, unschedulable(pod)?)));
    let refused = facts.each(refused, |facts, (pod, words)| taints::named(facts, pod, &words.message))?;
    if !refused.seen.iter().any(|(_, words)| words.contains(NO_NETWORK)) {
        return Ok(Each { seen: Vec::new(), blind: pending.blind });
    }
    let known = |node: &NodeRow| found.iter().any(|finding| finding.at.contains(&Place::node(&node.name)));
    let suspects = nodes.iter().filter(|node| node.is_ready() && !known(node));
    let opened = facts.each(suspects, |facts, node| facts.object::<Node>("", &node.name));
    let (opened, boots) = both(opened, boots(facts, |_| true))?;
    let agent = facts.daemon_sets()?.iter().find(|set| AGENTS.contains(&set.metadata.name.as_str()));
    let unavailable = opened.seen.into_iter().filter_map(|(row, node)| {
        let said = condition(&node?.status.conditions, "NetworkUnavailable").filter(|it| it.status == "True")?;
        // Status written before the boot says nothing about the network after it.
        let is_old = boots.seen.get(&row.name).is_some_and(|boot| said.last_heartbeat_time < Some(boot.at));
        // A boot that was not seen may be younger still.
        let is_sure = boots.blind.is_empty();
        (is_sure && !is_old).then(|| (row, unavailable(row, said, agent)))
    });
    let seen = unavailable.collect();
    let gaps = [pending.blind, opened.blind, boots.blind].into_iter().flatten().collect();
    Ok(Each { seen, blind: gaps })
}

fn unavailable(row: &NodeRow, said: &Condition, agent: Option<&DaemonSet>) -> Finding {
    let object = ObjectRef::node(&row.name);
    let summary = say!("node {} is Ready, but its network is not set up: it accepts no pods", row.name);
    let remedy = Remedy::guided(say!(
        "check what sets up the network on {}: the CNI agent there, or the cloud route controller",
        row.name
    ));
    let remedy = agent.iter().fold(remedy, |remedy, set| {
        let (ns, labels) = (&set.metadata.namespace, &set.spec.selector.match_labels);
        let delete = match ["k8s-app", "app"].into_iter().find_map(|key| labels.get_key_value(key)) {
            Some((label, app)) => Mutation::RestartPods(Pods::new(ns, label, &[app], Some(&row.name))).into(),
            None => Command::disrupts(format!(
                "kubectl -n {ns} delete pod -l {} --field-selector spec.nodeName={}",
                set.pod_labels(),
                row.name
            )),
        };
        remedy.step(delete.when("so that the agent reports again"))
    });
    let excerpt = format!("True, {}: {}", said.reason, said.message);
    let evidence = Evidence::field(&object, "status.conditions[NetworkUnavailable]", excerpt);
    Finding::new(Severity::Critical, object, summary, remedy)
        .at([Place::node(&row.name)])
        .since(said.last_transition_time)
        .evidence([evidence.at(said.last_heartbeat_time)])
}

/// Whether the kubelet lives and lacks nothing but the network of its pods.
pub fn is_of_network(ready: &Condition) -> bool {
    let words = ["NetworkPluginNotReady", "cni plugin not initialized", "network plugin is not ready"];
    ready.status == "False" && words.iter().any(|word| ready.message.contains(word))
}

fn plugin_not_ready(row: &NodeRow, node: &Node) -> Option<Finding> {
    let ready = condition(&node.status.conditions, "Ready").filter(|ready| is_of_network(ready))?;
    let object = ObjectRef::node(&row.name);
    let summary = say!("network plugin on node {} is not ready: no pod can start there", row.name);
    let remedy = Remedy::guided(say!("get the CNI agent running on {}: it writes to /etc/cni/net.d on the host. If that directory is empty and no agent is installed, install one", row.name)).step(Command::reads("ls -l /etc/cni/net.d").on(&row.name));
    let evidence = Evidence::field(&object, "status.conditions[Ready]", &ready.message).at(ready.last_transition_time);
    let finding = Finding::new(Severity::Critical, object, summary, remedy).at([Place::node(&row.name)]);
    Some(finding.since(ready.last_transition_time).evidence([evidence]))
}

/// None while it may only be starting: in a roll-out, or after a boot.
fn agent_down(facts: &Facts<'_>, set: &DaemonSet, row: &PodRow, pod: &Pod) -> Option<Finding> {
    let ready = condition(&pod.status.conditions, "Ready").filter(|ready| ready.status != "True")?;
    let since = ready.last_transition_time;
    if is_young(facts, since) && !row.status.ends_with("CrashLoopBackOff") {
        return None;
    }
    let (ns, name) = (&set.metadata.namespace, &set.metadata.name);
    let object = ObjectRef::pod(pod);
    let summary = say!("{} on node {} is not Ready: pods that start there get no network", name, row.node);
    let remedy = Remedy::open(say!("fix what keeps {} from becoming Ready", row.name));
    // One that crashes is started again anyway.
    let remedy = match row.status.ends_with("CrashLoopBackOff") {
        true => remedy.step(
            Command::from(Mutation::RollBack(Object::new("daemonset", ns, name), None))
                .when("if it began with a change of the DaemonSet"),
        ),
        false => remedy
            .step(Command::from(Mutation::Restart(Object::pod(ns, &row.name))).when("if it hangs and names no fault")),
    };
    let said = Evidence::field(&object, "status.conditions[Ready]", &ready.message).at(since);
    let finding = Finding::warning(object, summary, remedy).at([Place::node(&row.node)]);
    Some(finding.since(since).evidence([Evidence::pod_row(row, ns), said]))
}
