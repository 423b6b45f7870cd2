use std::collections::BTreeSet;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::quantity::{MIB, bytes};
use crate::cluster::rook::daemons::rook_pods;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, Settled, both};
use crate::knowledge::{Step, steps};
use crate::lang::listed;
use crate::objects::kube::{Event, Node};
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A node is low on memory, disk or PIDs, or has evicted Rook pods.
    ///
    /// # What it looks at
    /// The MemoryPressure, DiskPressure and PIDPressure conditions of nodes that have an `EvictionThresholdMet` event
    /// from the last hour (the kubelet repeats it as long as the pressure lasts), or from which a Rook pod was evicted;
    /// and those evictions.
    ///
    /// # Why it matters
    /// A node under pressure accepts no new pods and evicts those that it has, including Ceph's, in order of priority
    /// and usage. Under disk pressure it also deletes images, which must then be pulled again. Rook's own priority
    /// classes keep its daemons until last only if the CephCluster sets them.
    ///
    /// # Confirm by hand
    /// `kubectl describe node <node>`, its conditions and events; on the host `df -h /var /var/lib/kubelet
    /// /var/lib/containerd`, `df -i` and `free -m`.
    ///
    /// # Fix
    /// Free up what that node is short of: old logs, unused images, a pod without limits. A monitor's data under
    /// `dataDirHostPath` often shares the full disk; nothing in it may be deleted by hand.
    ///
    /// # References
    /// Kubernetes: Node-pressure Eviction. Rook: CRDs/Cluster, "Priority Class Names"; Prerequisites.
    "NODE002" "node-pressure" Node,
    needs: [PressureEvents, MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, Objects],
    breaks: NodeRoom,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (events, rook) = both(facts.pressure_events(), rook_pods(facts))?;
    let evicted: Vec<&PodRow> =
        rook.rows.iter().copied().filter(|row| row.status == "Evicted" && !row.node.is_empty()).collect();
    let told = events.iter().map(|event| event.involved_object.name.as_str());
    let suspects: BTreeSet<&str> = told.chain(evicted.iter().map(|row| row.node.as_str())).collect();
    // The top consumer is only context.
    let evictions: &[Event] = match suspects.is_empty() {
        true => &[],
        false => facts.list(None, Select::field("reason=Evicted")).settled()?.unwrap_or_default(),
    };
    let nodes = facts.each(suspects, |facts, name| facts.object::<Node>("", name))?;
    let findings = nodes.seen.iter().filter_map(|(name, node)| {
        let evicted: Vec<&PodRow> = evicted.iter().copied().filter(|row| row.node == *name).collect();
        let carries = rook.rows.iter().any(|row| row.node == *name && row.status == "Running");
        let finding = finding(name, (*node)?, &evicted, carries)?;
        let hungry = eaters(evictions, name)
            .max_by(|one, other| one.bytes.total_cmp(&other.bytes))
            .filter(|it| it.bytes >= MUCH);
        Some(match hungry {
            Some(eater) if finding.severity > Severity::Info => eater.blamed_by(finding),
            _ => finding,
        })
    });
    Ok(Answered::judged(findings.collect()).blind(nodes.blind).blind(rook.blind))
}

/// Minimum usage for a pod to count as the cause of a full node.
const MUCH: f64 = 10.0 * GIB;
const GIB: f64 = 1024.0 * MIB;

/// A container that had grown when its pod was evicted.
struct Eater<'e> {
    event: &'e Event,
    container: &'e str,
    bytes: f64,
}

/// Those of a node, by `Container x was using 209961144Ki`; only of disk, as memory is given back at once.
fn eaters<'e>(events: &'e [Event], node: &'e str) -> impl Iterator<Item = Eater<'e>> {
    let here = events.iter().filter(move |event| event.node() == node && event.message.contains("ephemeral-storage"));
    here.flat_map(|event| {
        event.message.split("Container ").skip(1).filter_map(move |part| {
            let (container, rest) = part.split_once(" was using ")?;
            let amount = rest.split([',', ' ']).next()?;
            Some(Eater { event, container, bytes: bytes(amount)? })
        })
    })
}

impl Eater<'_> {
    fn blamed_by(&self, finding: Finding) -> Finding {
        let (ns, pod) = (&self.event.involved_object.namespace, &self.event.involved_object.name);
        let workload = pod.rsplit_once('-').map_or(pod.as_str(), |(workload, _)| workload);
        let summary = say!(
            "{}: container {} of {} had written {} GiB to its own filesystem when it was evicted",
            finding.summary,
            self.container,
            pod,
            format!("{:.0}", self.bytes / GIB)
        );
        let remedy = Remedy::proved(say!(
            "delete the pods of {} on the nodes that are filling up: this deletes their files. Then stop the growth: disable the workload if it is not needed (rook-discover: ROOK_ENABLE_DISCOVERY_DAEMON=false), have it write to a volume, or give it an ephemeral-storage limit",
            workload
        ))
        .step(Mutation::Restart(Object::pod(ns, pod)).into());
        finding.explained(summary, remedy).evidence([Evidence::event(self.event)])
    }
}

fn finding(name: &str, node: &Node, evicted: &[&PodRow], carries: bool) -> Option<Finding> {
    let object = ObjectRef::node(name);
    let under = node.status.conditions.iter().filter(|condition| condition.status == "True");
    let (pressures, known): (Vec<_>, Vec<_>) =
        under.filter_map(|it| Some((it, Step::NodeRoom.failure(&it.kind)?))).unzip();
    let short = listed(known.iter().map(|pressure| pressure.why()));
    let (severity, summary) = match (pressures.is_empty(), evicted.len()) {
        (true, 0) => return None,
        (true, count) => (Severity::Info, say!("node {} evicted {} Rook pods, and is healthy again", name, count)),
        (false, 0) if carries => (Severity::Warning, say!("node {} is low on {} and accepts no new pods", name, short)),
        (false, 0) => (Severity::Info, say!("node {} is low on {}; no Rook pod runs there", name, short)),
        (false, count) => {
            (Severity::Critical, say!("node {} is low on {} and has evicted {} Rook pods", name, short, count))
        }
    };
    let fix = known.first().map_or_else(|| say!("delete the leftover evicted pods"), |pressure| pressure.cure());
    let words = [("node".to_owned(), name.to_owned())].into();
    let relief = known.iter().flat_map(|pressure| steps(&pressure.run, &words));
    let mut remedy = Remedy::proved(fix).steps(relief);
    let namespaces: BTreeSet<&str> = evicted.iter().map(|row| row.ns.as_str()).collect();
    for ns in namespaces {
        let delete = Command::changes(format!(
            "kubectl -n {ns} delete pods --field-selector status.phase=Failed,spec.nodeName={name}"
        ));
        remedy = remedy.step(if pressures.is_empty() { delete } else { delete.when("when the node has room again") });
    }
    let conditions = pressures.iter().map(|it| {
        let excerpt = format!("{}: {}", it.reason, it.message);
        Evidence::field(&object, format!("status.conditions[{}]", it.kind), excerpt).at(it.last_transition_time)
    });
    Some(
        Finding::new(severity, object.clone(), summary, remedy)
            .at([Place::node(name)])
            .since(pressures.iter().filter_map(|it| it.last_transition_time).min())
            .evidence(conditions)
            .evidence(evicted.iter().take(5).map(|row| Evidence::pod_row(row, &row.ns))),
    )
}
