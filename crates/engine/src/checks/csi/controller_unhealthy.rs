use std::collections::BTreeSet;

use super::node_plugin_unhealthy::refused_pods;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::csi::{driver_object, is_auxiliary, not_ready, not_ready_since};
use crate::cluster::kube::pods::is_lost;
use crate::facts::tables::{NodeRow, PodRow};
use crate::facts::{Facts, Gap, Settled, both};
use crate::findings::scaled;
use crate::hop::leader::leases;
use crate::lang::listed;
use crate::objects::kube::{Lease, Pod};
use crate::say;
use crate::status::{self, Phase};
use crate::subject::Subject;

check! {
    /// # What it finds
    /// CSI controller pods, which create and attach volumes, are not Ready.
    ///
    /// # What it looks at
    /// The Deployments that create, delete, resize and attach volumes: `csi-*plugin-provisioner` in Rook's own layout,
    /// `<driver>-ctrlplugin` with the ceph-csi-operator; how many of their pods are ready, which nodes the others are
    /// on, and which of their containers are not ready; also the leader, according to the csi-provisioner Lease. A
    /// rollout is allowed two minutes. If a container exits, its log: whether the API server denies its service account
    /// something.
    ///
    /// # Why it matters
    /// With no controller, nothing is created, deleted, resized, attached or detached; existing mounts keep working.
    /// With one of two, the driver works without redundancy. CSI-Addons and metrics sidecars can fail without affecting
    /// volumes, but the pod is then not Ready.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator namespace> get deployments,pods -o wide | grep -e provisioner -e ctrlplugin`
    ///
    /// # Fix
    /// Investigate the container or the scheduling event that the evidence names; the driver resumes automatically.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-csi-common-issues; kubernetes-csi external-provisioner, leader election.
    "CSI002" "controller-unhealthy" Csi,
    needs: [CsiDeployments, DaemonSets, CsiPods, Nodes, Objects, Logs, Operators],
    shows: Controller,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ((plugins, rows), nodes) = both(both(plugins(facts), facts.csi_pods()), facts.nodes())?;
    let controllers: Vec<Plugin<'_>> = plugins.into_iter().filter(Plugin::is_controller).collect();
    if controllers.is_empty() {
        return Ok(Answered::NotApplicable("there is no Ceph CSI controller"));
    }
    let short = controllers.iter().filter(|controller| controller.ready < controller.wanted || controller.wanted == 0);
    let mut findings = Vec::new();
    let mut gaps = Vec::new();
    for controller in short {
        let of_it: Vec<&PodRow> = rows.iter().filter(|row| controller.owns(row)).collect();
        let bad: Vec<&PodRow> =
            of_it.iter().copied().filter(|row| !row.is_well() || is_lost(nodes, &row.node)).collect();
        let pods = facts.each(bad.clone(), |facts, row| facts.pod(&controller.metadata.namespace, &row.name))?;
        // The pods may be read just after the Deployment and be healthy by then.
        let lacks_pods = bad.is_empty() && (of_it.is_empty() || of_it.len() < controller.wanted.max(0) as usize);

        let crashing: Vec<(&PodRow, &Pod)> =
            status::select(facts, Phase::Failed, pods.seen.iter().copied(), |(row, _)| Subject::pod(row), &mut gaps)?;
        if let Some(refused) = refused_pods::finding(facts, controller, &crashing)? {
            findings.push(refused.also([driver_object(controller.driver())]));
        } else if lacks_pods || !crashing.is_empty() {
            let finding = finding(controller, of_it.len() - bad.len(), &bad, &pods.seen, nodes);
            let stopped = Vec::from_iter((controller.wanted == 0).then(|| controller.metadata.name.clone()));
            let finding = scaled::explain(facts, &controller.metadata.namespace, &stopped, finding)?;
            findings.push(finding.evidence(leader(facts, controller)?));
        }
        gaps.extend(pods.blind);
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// The current or last leader: external-provisioner names its Lease after the driver. The fault is known without it.
fn leader(facts: &Facts<'_>, controller: &Plugin<'_>) -> Result<Option<Evidence>, Gap> {
    let [name, _] = leases(controller.driver());
    let Ok(Some(lease)) = facts.object::<Lease>(&controller.metadata.namespace, &name).settled()? else {
        return Ok(None);
    };
    let excerpt = format!("leader of csi-provisioner: {}", lease.spec.holder_identity);
    let field = Evidence::field(&ObjectRef::of::<Lease>(&lease.metadata), "spec.holderIdentity", excerpt);
    Ok(Some(field.at(lease.spec.renew_time)))
}

/// Whether only such containers are not ready as volumes do not need.
fn works(row: &PodRow, pod: &Pod, nodes: &[NodeRow]) -> bool {
    let idle = not_ready(pod);
    let placed = row.placed && row.status != "Terminating" && !is_lost(nodes, &row.node);
    placed && idle.iter().all(|(container, _)| is_auxiliary(&container.name))
}

fn finding(
    controller: &Plugin<'_>,
    healthy: usize,
    bad: &[&PodRow],
    seen: &[(&PodRow, &Pod)],
    nodes: &[NodeRow],
) -> Finding {
    let ns = &controller.metadata.namespace;
    let limping: Vec<&Pod> = seen.iter().filter(|(row, pod)| works(row, pod, nodes)).map(|(_, pod)| *pod).collect();
    let (ready, wanted, driver) = (controller.ready, controller.wanted, controller.driver());
    let idle: BTreeSet<&str> = limping.iter().flat_map(|pod| not_ready(pod)).map(|(it, _)| it.name.as_str()).collect();
    let summary = match (healthy, limping.len()) {
        (0, 0) => say!(
            "no {} controller is serving ({} of {} pods ready): volumes cannot be created, deleted, resized or attached",
            driver,
            ready,
            wanted
        ),
        (_, 0) => say!("{} of {} controller pods of {} are ready: no standby is left", ready, wanted, driver),
        _ => say!(
            "{} of {} controller pods of {} are ready: container {} is not; volumes still work",
            ready,
            wanted,
            driver,
            listed(idle)
        ),
    };
    let severity = if healthy + limping.len() == 0 { Severity::Critical } else { Severity::Warning };
    let remedy =
        Remedy::open(say!("fix what keeps its pods from becoming ready; the driver works again once one of them is"));
    // The unserved driver links a pending PVC to this finding.
    let unserved = (severity == Severity::Critical).then(|| driver_object(driver));

    Finding::new(severity, controller.object(), summary, remedy)
        .also(unserved)
        .also(bad.iter().map(|row| controller.pod_object(row)))
        .at(bad.iter().map(|row| Place::node(&row.node)))
        .since(seen.iter().filter_map(|(_, pod)| not_ready_since(pod)).min())
        .evidence([Evidence::field(&controller.object(), "status", format!("{ready} of {wanted} ready"))])
        .evidence(bad.iter().take(4).map(|row| Evidence::pod_row(row, ns)))
}
