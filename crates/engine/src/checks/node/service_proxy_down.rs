use crate::action::{Mutation, Object, Pods};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::node::boots::SERVICE_PROXIES;
use crate::cluster::rook::daemons::rook_pods;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
use crate::objects::kube::Pod;
use crate::say;
use crate::shell::Command;
use crate::status::{self, Phase};
use crate::subject::Subject;

check! {
    /// # What it finds
    /// A node's kube-proxy is not Ready, so Services may be unreachable from it.
    ///
    /// # What it looks at
    /// The kube-proxy pods on Ready nodes: one that has not been Ready for more than two minutes, on a node that runs
    /// Rook pods. If Cilium replaces it, NODE007 checks Cilium; Kube-OVN has its own checks.
    ///
    /// # Why it matters
    /// kube-proxy makes Service addresses reachable from its node. Its rules outlive it, but after a reboot there are
    /// none, and a Service that is new or whose pod moved is not picked up: the operator, CSI and clients on that node
    /// then cannot reach any monitor at its Service address, while pods and nodes look healthy and pod addresses
    /// respond.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system logs <kube-proxy pod>`, and from a pod on that node
    /// `curl -s --max-time 5 <mon service address>:3300`, which must print `ceph v2`.
    ///
    /// # Fix
    /// Fix what its log names (kernel modules, its ConfigMap, conntrack limits) and let it restart.
    ///
    /// # References
    /// Kubernetes: Virtual IPs and Service Proxies; Debug Services, "Is kube-proxy working?".
    "NODE014" "service-proxy-down" Node,
    needs: [Nodes, MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, PodTables, Objects],
    breaks: ServiceAddresses,
}

/// The command that makes a node's kube-proxy rewrite its rules.
pub(crate) fn restart_proxy(node: &str) -> Command {
    Mutation::RestartPods(Pods::new("kube-system", "k8s-app", &["kube-proxy"], Some(node))).into()
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (nodes, proxies) = both(facts.nodes(), facts.pods_where("kube-system", SERVICE_PROXIES))?;
    let is_ready = |name: &str| nodes.iter().any(|node| node.name == name && node.is_ready());
    let down =
        proxies.iter().filter(|row| row.name.starts_with("kube-proxy-") && !row.is_well() && is_ready(&row.node));
    let down: Vec<&PodRow> = down.filter(|row| row.status != "Terminating").collect();
    if down.is_empty() {
        return Ok(Answered::passed());
    }
    let (mut opened, rook) = both(facts.each(down, |facts, row| facts.pod(&row.ns, &row.name)), rook_pods(facts))?;
    let failed = status::select(facts, Phase::Failed, &opened.seen, |(row, _)| Subject::pod(row), &mut opened.blind)?;
    let findings = failed.into_iter().filter_map(|(row, pod)| {
        let served = rook.rows.iter().filter(|it| it.node == row.node && !it.is_done()).count();
        (served > 0).then(|| finding(row, pod, served))
    });
    Ok(Answered::judged(findings.collect()).blind(opened.blind).blind(rook.blind))
}

fn finding(row: &PodRow, pod: &Pod, served: usize) -> Finding {
    let object = ObjectRef::pod(pod);
    let summary = say!(
        "kube-proxy is not Ready on {}: it is not updating Service addresses, such as the monitors', for {} Rook pods there",
        row.node,
        served
    );
    let remedy = Remedy::open(say!("fix what keeps it from becoming Ready, then delete the pod so that it restarts"))
        .step(Mutation::Restart(Object::pod(&row.ns, &row.name)).into());
    Finding::warning(object, summary, remedy)
        .at([Place::node(&row.node)])
        .since(pod.unready_since())
        .evidence([Evidence::pod_row(row, &row.ns)])
}
