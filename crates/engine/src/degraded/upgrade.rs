//! Which daemons have yet to get the CephCluster's image of Ceph, or the operator's version of Rook.

use std::collections::BTreeSet;

use crate::checks::img::rook_versions_mixed::{LABEL, expected};
use crate::cluster::rook::images::{DAEMONS, tag};
use crate::facts::tables::DeploymentRow;
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::kube::Deployment;

pub struct Upgrade<'s> {
    /// The Deployment of each daemon with its type, and whether it is behind; in the order in which the operator takes them.
    pub daemons: Vec<(&'s DeploymentRow, &'static str, bool)>,
    /// `v20.2.4`, or `v20.2.4 and Rook v1.20.6`
    pub target: String,
}

impl<'s> Upgrade<'s> {
    pub fn read(facts: &Facts<'s>) -> Result<Self, Gap> {
        let cluster = facts.cluster()?;
        let ((object, rows), (operators, mons)) = both(
            both(facts.ceph_cluster(), facts.daemon_deployments()),
            both(facts.operators(), facts.mon_deployments()),
        )?;
        let running = operators.iter().find(|it| it.metadata.namespace == cluster.operator_ns);
        let version = expected(running.and_then(Deployment::image_tag), mons, object);
        let old = |version| {
            optional(facts.deployments_where(&format!("rook_cluster={},{LABEL},{LABEL}!={version}", cluster.ns)))
        };
        let old_rook = version.map(old).transpose()?.flatten().unwrap_or_default();
        let old_rook = BTreeSet::from_iter(old_rook.iter().map(|it| it.name.as_str()));
        let image = &object.spec.ceph_version.image;
        let of_type = |&(prefix, kind): &(&'static str, &'static str)| {
            let own = rows.iter().filter(|row| row.name.starts_with(prefix));
            Vec::from_iter(
                own.filter_map(|row| Some((row, kind, row.image_of(kind)? != image || old_rook.contains(&*row.name)))),
            )
        };
        let ceph = tag(image).unwrap_or(image);
        let target = version
            .filter(|_| !old_rook.is_empty())
            .map_or_else(|| ceph.to_owned(), |it| format!("{ceph} and Rook {it}"));
        Ok(Self { daemons: DAEMONS.iter().flat_map(of_type).collect(), target })
    }

    pub fn behind(&self) -> usize {
        self.daemons.iter().filter(|(.., is_behind)| *is_behind).count()
    }
}
