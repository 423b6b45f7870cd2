//! The OSDs, their pods and their prepare jobs.

pub(crate) mod crash_reasons;
pub(crate) mod heartbeats;
pub(crate) mod osd_ids;
pub mod osds;
pub(crate) mod prepare_error;
pub mod prepare_log;
pub(crate) mod walk;

use std::collections::{BTreeMap, BTreeSet};

use self::osds::id_of;
use crate::check::ObjectRef;
use crate::cluster::names::grouped;
use crate::facts::kinds;
use crate::facts::tables::{DeploymentRow, PodRow};
use crate::objects::kube::Pod;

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
    let osds = grouped(rows.iter().filter_map(|row| Some((id_of(row)?, row))));
    osds.into_iter().map(|(id, rows)| (id, OsdPods { id, rows })).collect()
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
pub(crate) fn deployed(rows: &[DeploymentRow]) -> BTreeSet<i64> {
    rows.iter().filter_map(|row| osd_of_deployment(&row.name)).collect()
}

/// A variable that Rook gives the pod of an OSD.
pub(crate) fn env_of<'p>(pod: &'p Pod, name: &str) -> Option<&'p str> {
    let mut all = pod.spec.containers.iter().flat_map(|container| &container.env);
    all.find(|env| env.name == name).map(|env| env.value.as_str())
}
