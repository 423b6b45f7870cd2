use super::is_being_made;
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Settled, both, kinds, known, optional};
use crate::objects::ceph::Status;
use crate::objects::rook::CephCluster;
use crate::shell::Command;
use crate::state::State;
use crate::{plural, say};

check! {
    /// # What it finds
    /// Ceph has no active mgr, or no mgr pod is Ready.
    ///
    /// # What it looks at
    /// Whether Ceph has an active mgr (`mgrmap.available`, MGR_DOWN), and the mgr pods: none at all although the
    /// CephCluster specifies them, or none Ready.
    ///
    /// # Why it matters
    /// I/O continues without a mgr, but nothing is measured: placement group states are the last ones it sent, metrics
    /// stop, and every command that the mgr serves (`osd df`, `pg stat`, `crash ls`, `fs status`) hangs. Rook deploys
    /// the mgr after the monitors and the OSDs after the mgr, so on a new cluster nothing further is deployed. Ceph
    /// does not raise MGR_DOWN until a minute after the loss.
    ///
    /// # Confirm by hand
    /// `ceph mgr stat` and `kubectl -n <ns> get pods -l app=rook-ceph-mgr`.
    ///
    /// # Fix
    /// Bring a mgr pod up, based on the reason that the finding quotes from its events and log. If none was ever
    /// created, fix the stage at which the operator is stuck.
    ///
    /// # References
    /// Ceph: health code MGR_DOWN. Rook: `spec.mgr.count`.
    "CEPH009" "mgr-down" Ceph,
    needs: [Discovery, CephClusters, MgrPods, CephStatus, DaemonDeployments],
    breaks: Mgr,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let (status, pods) = both(facts.ceph_status().settled(), facts.mgr_pods().settled())?;
    let mut gaps = Vec::new();
    let status = known(status, &mut gaps);
    let rows = known(pods, &mut gaps);
    let inactive = status.is_some_and(|status| !status.mgrmap.available);
    let none_healthy = !cluster.external && rows.is_some_and(|rows| !rows.iter().any(PodRow::is_well));
    if !inactive && !none_healthy {
        return Ok(Answered::passed().blind(gaps));
    }
    if let Some(finding) = scaled_down(facts, rows)? {
        return Ok(Answered::judged(vec![finding]).blind(gaps));
    }
    let new = is_being_made(facts)?;
    // Ceph notices a loss only after half a minute; pods that are not Ready may still serve.
    let severity = match status {
        _ if new => Severity::Info,
        Some(status) if status.mgrmap.available => Severity::Warning,
        _ => Severity::Critical,
    };
    let rows = rows.unwrap_or_default();
    let lost: Vec<&PodRow> = rows.iter().filter(|row| !row.is_well()).collect();
    let map = status.map(|status| &status.mgrmap);
    let lines = map.map(|map| {
        Evidence::ceph("status", format!("mgrmap: available {}, {} standby", map.available, map.num_standbys))
    });
    let object = ObjectRef::cluster(cluster);
    let count = Evidence::field(&object, "pods app=rook-ceph-mgr", format!("{} pods", rows.len()));
    let is_withheld = rows.is_empty() && facts.ceph_cluster().is_ok_and(CephCluster::awaits_deletion);
    let finding = Finding::new(severity, object, summary(status, rows, none_healthy), remedy(cluster, rows))
        .lacks(is_withheld.then_some(&[State::OperatorMay]))
        .also(lost.iter().map(|row| ObjectRef::new(kinds::POD, &cluster.ns, &row.name)))
        .at(lost.iter().filter_map(|row| Some(Place::daemon("mgr", row.daemon_id("rook-ceph-mgr-")?))))
        .at(lost.iter().map(|row| Place::node(&row.node)))
        // Rook's first mgr is always `a`.
        .at((!cluster.external && rows.is_empty()).then(|| Place::daemon("mgr", "a")))
        .evidence(lines)
        .evidence((!cluster.external && rows.is_empty()).then_some(count))
        .evidence(lost.iter().map(|row| Evidence::pod_row(row, &cluster.ns)));
    Ok(Answered::judged(vec![finding]).blind(gaps))
}

/// No mgr pod exists, and the Deployment asks for none.
fn scaled_down(facts: &Facts<'_>, pods: Option<&[PodRow]>) -> Result<Option<Finding>, Gap> {
    if !pods.is_some_and(|pods| pods.iter().all(PodRow::is_replaced)) {
        return Ok(None);
    }
    let (ns, deployments) = (&facts.cluster()?.ns, optional(facts.daemon_deployments())?.unwrap_or_default());
    let mut mgrs = deployments.iter().filter_map(|row| Some((row, row.name.strip_prefix("rook-ceph-mgr-")?)));
    Ok(mgrs.find(|(row, _)| row.ready.1 == 0).map(|(row, id)| {
        let object = ObjectRef::new(kinds::DEPLOYMENT, ns, &row.name);
        let remedy = Remedy::proved(say!("scale it up, unless someone is working on it"))
            .step(Mutation::scale(ns, &row.name, 1).into());
        let evidence = Evidence::field(&object, "spec.replicas", 0);
        Finding::critical(object, say!("no mgr runs: mgr.{} is scaled to 0", id), remedy)
            .at([Place::daemon("mgr", id)])
            .evidence([evidence])
    }))
}

fn summary(status: Option<&Status>, rows: &[PodRow], none_healthy: bool) -> Text {
    match status {
        Some(status) if status.mgrmap.available => {
            say!("no mgr pod is Ready, though Ceph still reports an active mgr")
        }
        Some(_) if none_healthy && !rows.is_empty() => {
            plural!(
                rows.len(),
                "no mgr is active: its pod is not Ready",
                "no mgr is active: none of its {} pods is Ready"
            )
        }
        _ if none_healthy && rows.is_empty() => say!("there is no mgr pod"),
        Some(_) => say!("no mgr is active, though a mgr pod is Ready"),
        None => plural!(rows.len(), "the mgr pod is not Ready", "none of the {} mgr pods is Ready"),
    }
}

fn remedy(cluster: &Cluster, rows: &[PodRow]) -> Remedy {
    if cluster.external {
        return Remedy::advice(say!("start a mgr wherever this Ceph cluster is managed"));
    }
    let Some(row) = rows.iter().min_by_key(|row| row.is_well()) else {
        return Remedy::advice(say!(
            "fix what is blocking the operator; it deploys the mgr once the monitors have quorum"
        ));
    };
    let remedy = Remedy::guided(say!("bring up a mgr pod: Ceph then makes it active automatically"));
    let delete = Command::from(Mutation::Restart(Object::pod(&cluster.ns, &row.name)));
    if row.status == "Running" { remedy.step(delete.when("if it hangs")) } else { remedy }
}
