use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::checks::ceph::is_new;
use crate::checks::opr;
use crate::facts::{Cluster, Facts, Gap, both};
use crate::objects::kube::condition;
use crate::objects::rook::CephCluster;
use crate::say;

use super::osd_of_deployment;

check! {
    /// # What it looks at
    /// A CephCluster without any OSD pod or OSD Deployment, while no prepare job is at work. If no job was ever made, the
    /// message of its `Progressing` condition names the stage where the operator stands: "Detecting Ceph version", "Configuring Ceph
    /// Mons", "Configuring Ceph Mgr(s)", "Configuring Ceph OSDs".
    ///
    /// # Why it matters
    /// Without OSDs there is no storage. If there is no job, disks are not the question yet: the operator works in order
    /// and has not begun with OSDs, so what stopped it lies before them. In the first fifteen minutes of a cluster this
    /// is normal and only information.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephcluster -o jsonpath='{.items[*].status.message}'` and
    /// `kubectl -n <ns> get jobs -l app=rook-ceph-osd-prepare`.
    ///
    /// # Fix
    /// Repair the stage that it names; the operator then goes on by itself. If the cluster is Ready and still
    /// has no OSD, `spec.storage` selects no node and no device.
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
        return Ok(Answered::NotApplicable("the OSDs of an external cluster live elsewhere"));
    }
    let ((pods, jobs), deployments) = both(both(facts.osd_pods(), facts.prepare_jobs()), facts.daemon_deployments())?;
    let deployed = deployments.iter().any(|row| osd_of_deployment(&row.name).is_some());
    let is_at_work = jobs.iter().any(|job| job.completions.starts_with("0/"));
    if deployed || !pods.is_empty() || is_at_work {
        return Ok(Answered::passed());
    }
    let object = facts.ceph_cluster()?;
    let new = is_new(object, facts.now());
    let finding = match jobs.len() {
        0 => finding(object, ObjectRef::cluster(cluster), new),
        count => nothing_made(cluster, ObjectRef::cluster(cluster), new, count),
    };
    Ok(Answered::judged(vec![finding]))
}

/// Every node was searched for disks, and none became an OSD.
fn nothing_made(cluster: &Cluster, object: ObjectRef, new: bool, jobs: usize) -> Finding {
    let ns = &cluster.ns;
    let summary = say!("the cluster has no OSD: its nodes were searched for disks, and none was made into an OSD");
    let remedy = Remedy::guided(say!(
        "see what the jobs say of each disk; give them empty disks that spec.storage selects, then restart the operator"
    ))
    .command(format!("kubectl -n {ns} logs -l app=rook-ceph-osd-prepare -c provision --tail=-1"))
    .later("when the nodes have such disks", &opr::restart(&cluster.operator_ns));
    let severity = if new { Severity::Info } else { Severity::Critical };
    let ended = Evidence {
        from: "Jobs rook-ceph-osd-prepare".to_owned(),
        field: String::new(),
        at: None,
        excerpt: format!("{jobs} completed, no Deployment rook-ceph-osd"),
    };
    Finding::new(severity, object, summary, remedy).evidence([ended])
}

fn finding(cluster: &CephCluster, object: ObjectRef, new: bool) -> Finding {
    let status = &cluster.status;
    let ns = &cluster.metadata.namespace;
    let progressing = condition(&status.conditions, "Progressing");
    let stage = progressing.map_or(status.message.as_str(), |condition| condition.message.as_str());
    let ready = status.phase == "Ready";
    let summary = if ready {
        say!("the cluster is Ready and has no OSD: spec.storage selects no node or no device")
    } else {
        say!("no OSD was deployed: the operator stands at \"{}\"", stage)
    };
    let remedy = if ready {
        Remedy::advice(say!("name nodes and devices, or device sets, in spec.storage"))
            .command(format!("kubectl -n {ns} edit cephcluster {}", cluster.metadata.name))
    } else {
        Remedy::advice(say!("fix what blocks the operator at this stage; it then creates the OSDs"))
            .command(format!("kubectl -n {ns} get cephcluster {} -o yaml", cluster.metadata.name))
    };
    let severity = if new { Severity::Info } else { Severity::Critical };
    let since = progressing.and_then(|condition| condition.last_transition_time);
    let field = if progressing.is_some() { "status.conditions[Progressing]" } else { "status.message" };
    Finding::new(severity, object.clone(), summary, remedy)
        .since(since)
        .evidence([Evidence::field(&object, field, stage).at(since)])
}
