mod controller_missed;
mod miscounted;

use jiff::SignedDuration;

use self::controller_missed::unserved;
use super::{LOG_ERRORS, pods, scale_up};
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::Culprit;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::kube::pods::delete;
use crate::cluster::ovn::namespace;
use crate::cure::workloads;
use crate::cure::workloads::memory;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, kinds};
use crate::findings::agent;
use crate::findings::agent::{by_its_owner, each_down, fails_again, how, killed};
use crate::findings::sandbox::failures;
use crate::objects::kube::{Deployment, Lease, Pod, condition};
use crate::say;
use crate::shell::Command;
use crate::state::State;

check! {
    /// # What it finds
    /// The Kube-OVN controller is not Ready, has no leader or assigns no address.
    ///
    /// # What it looks at
    /// The pods of the Deployment `kube-ovn-controller`: none Ready, some not Ready or crashing, or none of them
    /// renewing the leader Lease while the nodes renew theirs. Pods stuck without an address since then are listed with
    /// it. If pods are stuck and all of this is healthy, the leader's log: whether the database rejects its changes,
    /// and whether these pods were created before it became leader.
    ///
    /// # Why it matters
    /// It assigns every new pod its address and port. Running pods keep theirs; new ones stay in ContainerCreating with
    /// `no address allocated to pod`. Losing one of several replicas costs only redundancy.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get pods -l app=kube-ovn-controller -o wide` and
    /// `kubectl -n kube-system get lease kube-ovn-controller -o yaml`.
    ///
    /// # Fix
    /// If ovn-central has its leaders, delete the pod. If all are Ready and none is acting as leader, the one that
    /// holds the Lease is hung: delete that one. `kubectl rookdoctor fix OVN004` does either, one pod at a time. If the
    /// memory limit or the image is at fault, change the Deployment.
    ///
    /// # References
    /// Kube-OVN: reference, "Components"; cmd/controller (leader election by the Lease kube-ovn-controller).
    "OVN004" "kube-ovn-controller-unhealthy" Ovn,
    needs: [Discovery, DaemonSets, PodTables, Objects, Logs, NodeLeases, SandboxEvents, Subnets],
    breaks: KubeOvnController,
    cures: RestartNetworkPod,
}

/// The name of the Deployment and of its Lease.
pub const CONTROLLER: &str = "kube-ovn-controller";

/// Ten times as long as the Lease lasts.
pub const LEADERLESS: SignedDuration = SignedDuration::from_mins(5);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let rows = pods(facts, ns, "kube-ovn-controller-")?;
    if rows.is_empty() {
        return absent(facts, ns);
    }
    let served = rows.iter().any(|row| row.is_well());
    let (findings, gaps) = each_down(facts, rows, (CONTROLLER, LOG_ERRORS), |pod| finding(pod, served))?;
    let mut findings = workloads::explain(facts, findings)?;
    if findings.is_empty() && served {
        findings.extend(leaderless(facts, ns, rows)?);
    }
    if findings.is_empty() && served {
        return Ok(unserved(facts, ns)?.blind(gaps));
    }
    Ok(Answered::judged(with_victims(facts, findings)?).blind(gaps))
}

/// Pods that have received no address since; if they cannot be read, the controller finding holds without them.
fn with_victims(facts: &Facts<'_>, findings: Vec<Finding>) -> Result<Vec<Finding>, Gap> {
    if findings.is_empty() {
        return Ok(findings);
    }
    let Ok(failures) = failures(facts).settled()? else { return Ok(findings) };
    let shown = || failures.unaddressed().into_iter().flat_map(|failure| failure.quoted(3)).take(3);
    Ok(findings.into_iter().map(|finding| finding.evidence(shown())).collect())
}

fn absent(facts: &Facts<'_>, ns: &str) -> Result<Answered, Gap> {
    let Some(deployment) = facts.object::<Deployment>(ns, CONTROLLER)? else {
        return Ok(Answered::NotApplicable("kube-ovn-controller is not running in this cluster"));
    };
    let object = ObjectRef::new(kinds::DEPLOYMENT, ns, CONTROLLER);
    let replicas = deployment.spec.replicas.unwrap_or(1);
    let remedy = match replicas {
        0 => Remedy::proved(say!("find out who scaled it down, and scale it back up"))
            .step(scale_up(ns, CONTROLLER).when("unless someone is working on the OVN databases")),
        _ => Remedy::advice(say!("fix what prevents its Deployment from creating pods: it is not scaled down")),
    };
    let evidence = Evidence::field(&object, "spec.replicas", format!("{replicas}, and no pod with app={CONTROLLER}"));
    let summary = say!("kube-ovn-controller has no pod: new pods get no address");
    let finding = Finding::critical(object.clone(), summary, remedy).evidence([evidence]);
    let is_refused = condition(&deployment.status.conditions, "ReplicaFailure").is_some_and(|it| it.status == "True");
    let finding = if is_refused { finding.denies(State::PodStarts).waits_for([object]) } else { finding };
    Ok(Answered::judged(with_victims(facts, vec![finding])?))
}

fn finding(pod: &Pod, served: bool) -> Finding {
    let (ns, name, how) = (&pod.metadata.namespace, &pod.metadata.name, how(pod));
    let (severity, summary) = if served {
        (Severity::Warning, say!("a replica of kube-ovn-controller ({}) {}; another is serving", name, how))
    } else {
        (Severity::Critical, say!("kube-ovn-controller ({}) {}: new pods get no address", name, how))
    };
    let remedy = if killed(pod).is_some() {
        Remedy::proved(say!(
            "give kube-ovn-controller more memory; its pods are then replaced, which does not disrupt running pods"
        ))
        .steps(memory::culprit_in_workload(pod, CONTROLLER).iter().flat_map(Culprit::steps))
        .step(Command::reads(format!("kubectl -n {ns} rollout status deployment {CONTROLLER} --timeout=10m")))
    } else if fails_again(pod) {
        by_its_owner(pod)
    } else {
        Remedy::open(say!("delete the pod, if ovn-central has its leaders (OVN001)")).step(delete(pod)).auto()
    };
    agent::finding(severity, pod, summary, remedy)
}

/// All replicas are Ready and none leads. The Lease is compared with the nodes', which are renewed all the
/// time, and not against the clock: a bundle is not written in one moment.
fn leaderless(facts: &Facts<'_>, ns: &str, rows: &[PodRow]) -> Result<Option<Finding>, Gap> {
    let Some(lease) = facts.object::<Lease>(ns, CONTROLLER)? else { return Ok(None) };
    let Some(renewed) = lease.spec.renew_time else { return Ok(None) };
    if facts.now().duration_since(renewed) < LEADERLESS {
        return Ok(None);
    }
    let nodes = facts.node_leases()?.iter().filter_map(|lease| lease.spec.renew_time).max();
    if nodes.is_none_or(|nodes| nodes.duration_since(renewed) < LEADERLESS) {
        return Ok(None);
    }
    let object = ObjectRef::of::<Lease>(&lease.metadata);
    let holder = rows.iter().find(|row| row.name == lease.spec.holder_identity);
    let remedy = Remedy::proved(say!(
        "delete the pod that holds the Lease but is not renewing it; if there is still no leader, restart kube-ovn-controller. Running pods keep their addresses"
    ));
    let restart = Command::from(Mutation::Restart(Object::deployment(ns, CONTROLLER)));
    let remedy = match holder {
        Some(row) => remedy
            .step(Mutation::Restart(Object::pod(ns, &row.name)).into())
            .step(restart.when("if there is still no leader"))
            .auto(),
        None => remedy.step(restart),
    };
    let summary = say!("kube-ovn-controller is Ready but has no leader: new pods get no address");
    let held = Evidence::field(&object, "spec.renewTime", format!("{renewed}, held by {}", lease.spec.holder_identity));
    Ok(Some(Finding::critical(object, summary, remedy).since(Some(renewed)).evidence([held])))
}
