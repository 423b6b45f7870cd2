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
pub mod support;

use crate::action::{Mutation, Object};
use crate::checks::common::ceph_commands::mark_out;
use crate::checks::common::commands::ceph;
use crate::checks::common::osds::id_of;
#[doc(hidden)]
pub use crate::checks::common::osds::{crush_name, is_crush_host};
use crate::operation::CephChange;
use std::collections::{BTreeMap, BTreeSet};

use crate::check::{Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::facts::tables::{DeploymentRow, PodRow};
use crate::facts::{Cluster, Facts, Gap, Settled, kinds};
use crate::objects::kube::Pod;
use crate::objects::multus::selections;
use crate::shell::Command;

/// The pods of one OSD: usually one; while a node is lost, the old one and its replacement.
#[derive(Clone)]
pub struct OsdPods<'r> {
    pub id: i64,
    pub rows: Vec<&'r PodRow>,
}

impl<'r> OsdPods<'r> {
    /// Whether one of them runs with every container ready.
    pub fn is_well(&self) -> bool {
        self.rows.iter().any(|row| row.status == "Running" && row.is_well())
    }

    /// Where the OSD runs, or ran: the old pod of a lost node still says so.
    pub fn node(&self) -> Option<&'r str> {
        self.rows.iter().map(|row| row.node.as_str()).find(|node| !node.is_empty())
    }
}

/// OSD pods by OSD.
pub fn by_osd(rows: &[PodRow]) -> BTreeMap<i64, OsdPods<'_>> {
    let mut osds: BTreeMap<i64, OsdPods<'_>> = BTreeMap::new();
    for row in rows {
        let Some(id) = id_of(row) else { continue };
        osds.entry(id).or_insert_with(|| OsdPods { id, rows: Vec::new() }).rows.push(row);
    }
    osds
}

/// Where each OSD runs, or ran.
pub fn nodes_by_osd(rows: &[PodRow]) -> BTreeMap<i64, &str> {
    by_osd(rows).into_iter().filter_map(|(id, osd)| Some((id, osd.node()?))).collect()
}

/// The Deployment that Rook creates for an OSD.
pub(crate) fn deployment(ns: &str, osd: i64) -> ObjectRef {
    ObjectRef::new(kinds::DEPLOYMENT, ns, &format!("rook-ceph-osd-{osd}"))
}

/// The OSD that a Deployment of this name runs.
pub(crate) fn osd_of_deployment(name: &str) -> Option<i64> {
    name.strip_prefix("rook-ceph-osd-")?.parse().ok()
}

/// The OSDs that have a Deployment.
fn deployed(rows: &[DeploymentRow]) -> BTreeSet<i64> {
    rows.iter().filter_map(|row| osd_of_deployment(&row.name)).collect()
}

/// A variable that Rook gives the pod of an OSD.
pub(crate) fn env_of<'p>(pod: &'p Pod, name: &str) -> Option<&'p str> {
    let mut all = pod.spec.containers.iter().flat_map(|container| &container.env);
    all.find(|env| env.name == name).map(|env| env.value.as_str())
}

/// A finding about these OSDs and their Deployments; about the cluster where none is known.
fn of_osds(
    cluster: &Cluster,
    severity: Severity,
    osds: impl IntoIterator<Item = i64>,
    summary: Text,
    remedy: Remedy,
) -> Finding {
    let osds: Vec<i64> = osds.into_iter().collect();
    let mut objects = osds.iter().map(|osd| deployment(&cluster.ns, *osd));
    let first = objects.next().unwrap_or_else(|| ObjectRef::cluster(cluster));
    Finding::new(severity, first, summary, remedy).also(objects).at(osds.iter().map(|osd| Place::daemon("osd", osd)))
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
