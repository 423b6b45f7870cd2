use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, quote};
use crate::cluster::kube::pods::is_lost;
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, Settled};
use crate::findings::about;
use crate::objects::kube::Deployment;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// Some or all cluster DNS pods are not Ready, or there are none.
    ///
    /// # What it looks at
    /// The cluster DNS pods: CoreDNS or kube-dns in kube-system (`k8s-app=kube-dns` or `coredns`), or OpenShift's
    /// `dns-default`. None Ready on a Ready node is critical, and so is a Deployment without any pod; some not Ready is
    /// informational. If DNS is down, the operator's log is searched for `no such host`.
    ///
    /// # Why it matters
    /// The Rook operator and the CSI drivers find the API server, the object store and webhooks by name. The daemons
    /// themselves reach the monitors by address and keep working. As long as one DNS pod is serving, names resolve, so
    /// a dead replica is a victim that helps explain other faults, not a fault to fix first.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide`, and in any pod
    /// `getent hosts kubernetes.default.svc`.
    ///
    /// # Fix
    /// Fix what keeps the DNS pods from running: most often their nodes' network.
    ///
    /// # References
    /// Kubernetes: Administer a cluster, "Debugging DNS Resolution".
    "NODE006" "cluster-dns-failing" Node,
    needs: [PodTables, Nodes, OperatorPods, Logs, Objects],
    breaks: Dns,
}

const OPENSHIFT: &str = "dns.operator.openshift.io/daemonset-dns=default";
/// CoreDNS is called kube-dns almost everywhere (kubeadm, k3s, RKE2, clouds), and coredns by its own chart.
const KUBE_DNS: &str = "k8s-app in (kube-dns,coredns)";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (pods, label) = dns_pods(facts)?;
    if pods.is_empty() {
        return nobody(facts);
    }
    if pods.iter().all(|row| row.is_replaced()) && deployment(facts)?.is_some_and(|it| it.spec.replicas == Some(0)) {
        return nobody(facts);
    }
    let nodes = if pods.iter().any(|row| row.is_well()) { facts.nodes()? } else { &[] };
    let down: Vec<&PodRow> = pods.iter().copied().filter(|row| !row.is_well() || is_lost(nodes, &row.node)).collect();
    if down.len() == pods.len() {
        return Ok(Answered::judged(Vec::from_iter(all_down(&down, label, unresolved(facts)?))));
    }
    Ok(Answered::judged(down.iter().map(|row| one_down(row, pods.len() - down.len())).collect()))
}

/// The pods that count, and the label that finds them.
fn dns_pods<'s>(facts: &Facts<'s>) -> Result<(Vec<&'s PodRow>, &'static str), Gap> {
    let (mut pods, mut label) = (facts.pods_where("kube-system", KUBE_DNS)?, KUBE_DNS);
    if pods.is_empty() {
        (pods, label) = (facts.pods_where("openshift-dns", OPENSHIFT)?, OPENSHIFT);
    }
    let replaced = pods.iter().all(PodRow::is_replaced);
    Ok((pods.iter().filter(|row| replaced || !row.is_replaced()).collect(), label))
}

/// No pods at all: DNS is something else here (as in some clouds), or its Deployment was scaled to 0.
fn nobody(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let Some(idle) = deployment(facts)? else {
        return Ok(Answered::NotApplicable("no DNS pods are known here"));
    };
    let (meta, object) = (&idle.metadata, ObjectRef::of::<Deployment>(&idle.metadata));
    let replicas = idle.spec.replicas.unwrap_or(1);
    let summary =
        say!("DNS has no pods (Deployment {} requests {}): names do not resolve in the cluster", meta.name, replicas)
            .with_headline(say!(
                "DNS has no pods (Deployment {} is scaled to {}): names do not resolve in the cluster",
                meta.name,
                replicas
            ));
    let fix = Remedy::proved(say!("find out who scaled it down, and scale it back up"))
        .step(Mutation::scale(&meta.namespace, &meta.name, 2).into());
    let evidence = Evidence::field(&object, "spec.replicas", replicas);
    Ok(Answered::judged(vec![Finding::critical(object, summary, fix).evidence([evidence])]))
}

fn deployment<'s>(facts: &Facts<'s>) -> Result<Option<&'s Deployment>, Gap> {
    let deployments: &[Deployment] = facts.list(Some("kube-system"), Select::all())?;
    Ok(deployments.iter().find(|it| {
        it.spec.selector.match_labels.get("k8s-app").is_some_and(|app| app == "kube-dns" || app == "coredns")
    }))
}

/// Operator errors about names it cannot resolve. Supporting evidence only: the finding holds without it.
fn unresolved(facts: &Facts<'_>) -> Result<Option<Evidence>, Gap> {
    let Ok(Some((pod, log))) = operator_log(facts).settled()? else { return Ok(None) };
    Ok(quote(&pod.ns, &pod.name, OPERATOR, log, &["no such host", "server misbehaving"]))
}

fn one_down(row: &PodRow, serving: usize) -> Finding {
    let summary = say!("DNS pod {} on {} is not Ready; {} others are serving", row.name, row.node, serving);
    let remedy = Remedy::advice(say!("fix what keeps pods on {} from running; names still resolve", row.node));
    Finding::info(object(row), summary, remedy).at([Place::node(&row.node)]).evidence([Evidence::pod_row(row, &row.ns)])
}

fn all_down(down: &[&PodRow], label: &str, unresolved: Option<Evidence>) -> Option<Finding> {
    let (ns, objects) = (&down.first()?.ns, Vec::from_iter(down.iter().map(|row| object(row))));
    let summary = say!("no DNS pod is Ready: names do not resolve in the cluster");
    let remedy = Remedy::open(say!("fix what keeps the DNS pods from running; most often it is their nodes' network"))
        .step(
            Command::disrupts(format!("kubectl -n {ns} delete pods -l '{label}'"))
                .when("when the network of their nodes is repaired, or these are cordoned"),
        );
    let crashes = down.iter().any(|row| row.name.starts_with("coredns-") && row.status == "CrashLoopBackOff");
    let edit = Command::from(Mutation::OpenEditor(Object::new("configmap", ns, "coredns")));
    let remedy = remedy.steps(crashes.then(|| edit.when("if it began with a change of the Corefile")));
    let finding =
        about(Severity::Critical, &objects, summary, remedy)?.at(down.iter().map(|row| Place::node(&row.node)));
    Some(finding.evidence(down.iter().map(|row| Evidence::pod_row(row, &row.ns))).evidence(unresolved))
}

fn object(row: &PodRow) -> ObjectRef {
    let app = row.name.split('-').next().unwrap_or_default();
    ObjectRef::pod_row(row, &row.ns, format!("{app}@{}", row.node))
}
