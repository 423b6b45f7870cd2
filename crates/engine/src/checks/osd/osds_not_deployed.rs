use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::ceph::is_new;
use crate::cluster::osd::deployed;
use crate::cluster::rook::operator;
use crate::cure::commands::edit_cluster;
use crate::facts::{Cluster, Facts, Gap, both};
use crate::objects::kube::condition;
use crate::objects::rook::CephCluster;
use crate::say;

check! {
    /// # What it finds
    /// The cluster has no OSDs, and no prepare job is running.
    ///
    /// # What it looks at
    /// A CephCluster without any OSD pod or OSD Deployment, while no prepare job is running. If no job was ever
    /// created, the message of its `Progressing` condition names the stage that the operator is at: "Detecting Ceph
    /// version", "Configuring Ceph Mons", "Configuring Ceph Mgr(s)", "Configuring Ceph OSDs".
    ///
    /// # Why it matters
    /// Without OSDs there is no storage. If there is no job, the disks are not the issue yet: the operator works in
    /// order and has not started on OSDs, so whatever stopped it comes before them. In a cluster's first fifteen
    /// minutes this is normal and informational only.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephcluster -o jsonpath='{.items[*].status.message}'` and
    /// `kubectl -n <ns> get jobs -l app=rook-ceph-osd-prepare`.
    ///
    /// # Fix
    /// Fix the stage that it names; the operator then continues automatically. If the cluster is Ready and still has no
    /// OSD, `spec.storage` selects no node and no device.
    ///
    /// # References
    /// Rook: "Common Issues", "OSD pods are not created on my devices"; conditions in `status.conditions`.
    "OSD001" "osds-not-deployed" Osd,
    needs: [Discovery, CephClusters, OsdPods, PrepareJobs, DaemonDeployments],
    breaks: OsdsMade,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(Answered::NotApplicable("an external cluster's OSDs run elsewhere"));
    }
    let ((pods, jobs), deployments) = both(both(facts.osd_pods(), facts.prepare_jobs()), facts.daemon_deployments())?;
    let is_at_work = jobs.iter().any(|job| job.completions.starts_with("0/"));
    if !deployed(deployments).is_empty() || !pods.is_empty() || is_at_work {
        return Ok(Answered::passed());
    }
    let object = facts.ceph_cluster()?;
    let finding = if jobs.is_empty() { not_begun(cluster, object) } else { nothing_made(cluster, jobs.len()) };
    let severity = if is_new(object, facts.now()) { Severity::Info } else { Severity::Critical };
    Ok(Answered::judged(vec![Finding { severity, ..finding }]))
}

/// Every node was searched for disks, and none became an OSD.
fn nothing_made(cluster: &Cluster, jobs: usize) -> Finding {
    let summary = say!("the cluster has no OSDs: its nodes were scanned for disks, and none became an OSD");
    let remedy =
        Remedy::guided(say!("add empty disks that match spec.storage to the nodes, then restart the operator"))
            .step(operator::restart(&cluster.operator_ns).when("when the nodes have such disks"));
    let excerpt = format!("{jobs} completed, no Deployment rook-ceph-osd");
    let ended = Evidence { from: "Jobs rook-ceph-osd-prepare".to_owned(), field: String::new(), at: None, excerpt };
    Finding::critical(ObjectRef::cluster(cluster), summary, remedy).evidence([ended])
}

fn not_begun(cluster: &Cluster, CephCluster { status, .. }: &CephCluster) -> Finding {
    let (field, stage, since) = match condition(&status.conditions, "Progressing") {
        Some(it) => ("status.conditions[Progressing]", &it.message, it.last_transition_time),
        None => ("status.message", &status.message, None),
    };
    let (summary, remedy) = if status.phase == "Ready" {
        (
            say!("the cluster is Ready but has no OSDs: spec.storage selects no nodes or no devices"),
            Remedy::advice(say!("list nodes and devices, or device sets, in spec.storage")).step(edit_cluster(cluster)),
        )
    } else {
        (
            say!("no OSD was deployed: the operator is stuck at \"{}\"", stage),
            Remedy::advice(say!("fix what blocks the operator at this stage; it then creates the OSDs")),
        )
    };
    let object = ObjectRef::cluster(cluster);
    let evidence = Evidence::field(&object, field, stage).at(since);
    Finding::critical(object, summary, remedy).since(since).evidence([evidence])
}
