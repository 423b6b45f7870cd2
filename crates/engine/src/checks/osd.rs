//! OSDs.

pub mod device_skipped;
pub mod encryption_key_unavailable;
pub mod osd_capacity;
pub mod osd_crashing;
pub mod osd_down;
pub mod osd_flags_left;
pub mod osd_missing;
pub mod osd_not_enlarged;
pub mod osd_phantom;
pub mod osd_prepare_failed;
pub mod osd_pvc_pending;
pub mod osd_restarted_needlessly;
pub mod osd_slow_heartbeat;
pub mod osd_slow_ops;
pub mod osd_unheard;
pub mod osd_without_data;
pub mod osds_not_deployed;
pub mod storage_selection_empty;

use crate::action::{Mutation, Object};
use crate::check::Summary;
use crate::check::{Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::limit_range::too_small;
use crate::cluster::osd::deployment;
use crate::cluster::rook::daemons::pods_of_daemon;
use crate::cure::ceph_commands::mark_out;
use crate::cure::commands::ceph;
use crate::facts::{Cluster, Facts, Gap, Settled};
use crate::objects::multus::selections;
use crate::operation::CephChange;
use crate::shell::Command;
use crate::status;
use crate::subject::Subject;

/// A finding about these OSDs and their Deployments; about the cluster where none is known.
fn of_osds(
    cluster: &Cluster,
    severity: Severity,
    osds: impl IntoIterator<Item = i64>,
    summary: impl Into<Summary>,
    remedy: Remedy,
) -> Finding {
    let osds: Vec<i64> = osds.into_iter().collect();
    let mut objects = osds.iter().map(|osd| deployment(&cluster.ns, *osd));
    let first = objects.next().unwrap_or_else(|| ObjectRef::cluster(cluster));
    Finding::new(severity, first, summary, remedy).also(objects).at(osds.iter().map(|osd| Place::daemon("osd", osd)))
}

/// The OSDs among the places of a finding.
fn osds_at(finding: &Finding) -> Vec<i64> {
    finding.at.iter().filter_map(|place| place.as_daemon("osd")?.parse().ok()).collect()
}

/// The command that restarts these OSDs at once.
fn restart_osds(cluster: &Cluster, osds: impl IntoIterator<Item = i64>) -> Command {
    let restart = |osd| Mutation::Restart(Object::deployment(&cluster.ns, &deployment(&cluster.ns, osd).name));
    Command::of(osds.into_iter().map(restart))
}

/// Unsets a flag of this OSD or CRUSH node, or of the cluster if none is named.
fn unset_flag(cluster: &Cluster, flag: &str, of: Option<&str>) -> Command {
    ceph(cluster, CephChange::Flag { set: false, flag: flag.into(), of: Vec::from_iter(of.map(str::to_owned)) })
}

/// Adds commands of which each takes an OSD away or moves data: only the first may run now.
fn one_by_one(remedy: Remedy, mut commands: impl Iterator<Item = Command>) -> Remedy {
    remedy.steps(commands.next()).steps(commands.map(|command| command.when("when all PGs are active+clean again")))
}

/// The storage networks of these roles (`public`, `cluster`), where the provider is Multus.
pub(crate) fn networks(facts: &Facts<'_>, roles: &[&str]) -> Result<Vec<Place>, Gap> {
    // They only show which other findings explain this one.
    let Ok(cluster) = facts.ceph_cluster().settled()? else { return Ok(Vec::new()) };
    let network = &cluster.spec.network;
    let selectors =
        roles.iter().filter_map(|role| network.selectors.get(*role)).filter(|_| network.provider == "multus");
    // A selector that cannot be read is NET005's to report.
    let names = selectors.flat_map(|text| selections(text, &cluster.metadata.namespace).unwrap_or_default());
    Ok(names.map(|selection| Place::Network(selection.full_name())).collect())
}

/// Adds what is done with an OSD that is down, whatever the reason: keep its data where it is, or have it copied.
fn meanwhile(remedy: Remedy, cluster: &Cluster, id: i64) -> Remedy {
    let osd = format!("osd.{id}");
    let noout = CephChange::Flag { set: true, flag: "noout".into(), of: vec![osd.clone()] };
    remedy
        .step(
            ceph(cluster, noout)
                .when("if it will be back within the hour, so that no data moves (unset-group undoes this)"),
        )
        .step(mark_out(cluster, &osd).when("if it takes longer, and the other OSDs have room for its data"))
}

/// Whether an OSD is in progress, in a pod that has the memory to start.
pub(crate) fn is_osd_starting(facts: &Facts<'_>, id: i64) -> Result<bool, Gap> {
    let facts = &facts.fresh();
    if !status::is_in_progress(facts, &Subject::daemon("osd", id))? {
        return Ok(false);
    }
    let pods =
        facts.each(pods_of_daemon(facts, "osd", &id.to_string())?, |facts, row| facts.pod(&row.ns, &row.name))?;
    Ok(pods.seen.iter().all(|(_, pod)| too_small(pod).is_none()))
}
