//! Which OSDs are not healthy, as Ceph sees it and as their pods show it.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::osd::is_osd_starting;
use crate::cluster::node::hostnames::{bound_node, node_of};
use crate::cluster::osd::osds::is_crush_host;
use crate::cluster::osd::walk::{Osd, Stop, walk};
use crate::cluster::osd::{OsdPods, by_osd, deployed};
use crate::facts::{Facts, Gap, Settled, Unknown, both, known};
use crate::objects::ceph::{OsdTree, Status, TreeNode};

/// An OSD that is not healthy.
pub(crate) struct Lost<'s> {
    pub id: i64,
    /// As Ceph sees it, if Ceph counts it as down.
    pub ceph: Option<&'s TreeNode>,
    pub pods: Option<OsdPods<'s>>,
    /// Its node; the CRUSH host of an OSD that lives elsewhere; empty if unknown.
    pub host: String,
    pub is_starting: bool,
}

impl Lost<'_> {
    /// The process runs, and Ceph does not hear it.
    pub fn is_unheard(&self) -> bool {
        self.ceph.is_some() && !self.is_starting && self.pods.as_ref().is_some_and(OsdPods::is_well)
    }

    /// The states of its pods: `Pending, Terminating`.
    pub fn states(&self) -> BTreeSet<&str> {
        self.pods.iter().flat_map(|pods| pods.rows.iter()).map(|row| row.status.as_str()).collect()
    }
}

/// Everything that was seen of the OSDs.
pub(crate) struct Sight<'s> {
    pub lost: Vec<Lost<'s>>,
    pub pods: BTreeMap<i64, OsdPods<'s>>,
    /// `None` if Ceph could not be queried.
    pub status: Option<&'s Status>,
    pub tree: Option<&'s OsdTree>,
    pub blind: Vec<Unknown>,
}

/// Looks at the pods and, only where Ceph counts an OSD as down, at the tree.
pub(crate) fn look<'s>(facts: &Facts<'s>) -> Result<Sight<'s>, Gap> {
    let (status, rows) = both(facts.ceph_status().settled(), facts.osd_pods().settled())?;
    let mut gaps = Vec::new();
    let pods = known(rows, &mut gaps).map(by_osd).unwrap_or_default();
    let status = known(status, &mut gaps);
    let are_down = status.is_some_and(|status| status.osdmap.num_up_osds < status.osdmap.num_osds);
    let tree = if are_down { known(facts.osd_tree().settled()?, &mut gaps) } else { None };
    let mut sight = Sight { lost: Vec::new(), pods, status, tree, blind: gaps };
    sight.find(None);
    if !facts.cluster()?.external
        && sight.lost.iter().any(|osd| osd.pods.is_none())
        && let Some(deployed) = known(facts.daemon_deployments().settled()?, &mut sight.blind).map(deployed)
    {
        sight.find(Some(&deployed));
    }
    sight.find_hosts(facts)?;
    let starting = facts
        .each(&mut sight.lost, |facts, osd| Ok(is_osd_starting(facts, osd.id)? || has_become_ready(facts, osd)?))?;
    starting.seen.into_iter().for_each(|(osd, is_starting)| osd.is_starting = is_starting);
    Ok(sight)
}

/// Its pod is opened later than it was listed.
fn has_become_ready(facts: &Facts<'_>, osd: &Lost<'_>) -> Result<bool, Gap> {
    let Some(OsdPods { rows, .. }) = osd.pods.as_ref().filter(|_| osd.ceph.is_none()) else { return Ok(false) };
    let [row] = rows[..] else { return Ok(false) };
    Ok(row.status == "Running" && !row.is_well() && facts.fresh().pod(&row.ns, &row.name)?.is_ready())
}

impl<'s> Sight<'s> {
    fn find(&mut self, deployed: Option<&BTreeSet<i64>>) {
        let is_lost = |osd: &Osd<'_>| {
            matches!(osd.stop, Some(Stop::PodNotReady | Stop::Down))
                || osd.pods.as_ref().is_some_and(|it| !it.is_well())
        };
        let lost = walk(&self.pods, deployed, self.tree).into_iter().filter(is_lost).map(
            |Osd { id, in_map, pods, .. }| {
                let host = pods.as_ref().and_then(OsdPods::node).or_else(|| self.tree?.host_of(id)).unwrap_or_default();
                Lost { id, ceph: in_map.filter(|it| it.is_down()), pods, host: host.to_owned(), is_starting: false }
            },
        );
        self.lost = lost.collect();
    }

    /// A pod that is not placed names its node in its selector, and CRUSH by its hostname label.
    fn find_hosts(&mut self, facts: &Facts<'s>) -> Result<(), Gap> {
        let (ns, is_own) = (&facts.cluster()?.ns, !facts.cluster()?.external);
        let of_crush = self
            .lost
            .iter_mut()
            .filter(|osd| is_own && !osd.host.is_empty() && osd.pods.as_ref().and_then(OsdPods::node).is_none());
        for (osd, node) in facts.each(of_crush, |facts, osd| node_of(facts, &osd.host))?.seen {
            osd.host = node.name;
        }
        let unplaced = self.lost.iter_mut().filter(|osd| osd.host.is_empty());
        let unplaced: Vec<_> =
            unplaced.filter_map(|osd| Some((osd.pods.as_ref()?.rows.first()?.name.clone(), osd))).collect();
        let each = facts.each(unplaced, |facts, (pod, _)| bound_node(facts, facts.pod(ns, pod)?))?;
        for ((_, osd), bound) in each.seen {
            osd.host = bound.map(|it| it.name).unwrap_or_default();
        }
        self.blind.extend(each.blind);
        Ok(())
    }

    /// How many OSDs a host has.
    pub fn count_on(&self, host: &str) -> usize {
        let pods = self.pods.values().filter(|pods| pods.node() == Some(host)).count();
        let bucket =
            self.tree.and_then(|tree| tree.nodes.iter().find(|it| it.kind == "host" && is_crush_host(host, &it.name)));
        pods.max(bucket.map_or(0, |bucket| bucket.children.len()))
    }
}
