//! The mons in quorum, and what the loss of some leaves of it.

use std::collections::BTreeMap;

use crate::facts::{Facts, Gap, both};
use crate::objects::ceph::QuorumStatus;

pub struct Quorum<'s> {
    pub members: Vec<&'s str>,
    /// All mons of the map.
    pub mons: usize,
    /// Empty for an external cluster.
    pub(super) nodes: BTreeMap<&'s str, &'s str>,
}

impl<'s> Quorum<'s> {
    pub fn read(facts: &Facts<'s>) -> Result<Self, Gap> {
        let pods = if facts.cluster()?.external { Ok(&[][..]) } else { facts.mon_pods() };
        let (status, pods) = both(facts.ceph_status(), pods)?;
        let mut pods = Vec::from_iter(pods.iter().filter(|it| !it.node.is_empty()));
        pods.sort_by_key(|it| it.is_well());
        let nodes = pods.into_iter().filter_map(|it| Some((it.daemon_id("rook-ceph-mon-")?, it.node.as_str())));
        Ok(Self { nodes: nodes.collect(), ..Self::new(&status.quorum_names, status.monmap.num_mons) })
    }

    pub fn of(status: &'s QuorumStatus) -> Self {
        Self::new(&status.quorum_names, status.monmap.mons.len())
    }

    /// A map that names fewer mons than are in quorum is not whole.
    pub(super) fn new(members: &'s [String], mons: usize) -> Self {
        Self {
            members: members.iter().map(String::as_str).collect(),
            mons: mons.max(members.len()),
            nodes: BTreeMap::new(),
        }
    }

    pub fn majority(&self) -> usize {
        self.mons / 2 + 1
    }

    pub fn can_lose(&self) -> usize {
        self.members.len().saturating_sub(self.majority())
    }

    /// A mon that is out already takes nothing away.
    pub fn ends_without(&self, is_gone: impl Fn(&str) -> bool) -> bool {
        self.members.iter().filter(|it| is_gone(it)).count() > self.can_lose()
    }

    pub fn ends_without_nodes(&self, nodes: &[String]) -> bool {
        self.ends_without(|mon| self.nodes.get(mon).is_some_and(|node| nodes.iter().any(|it| it == node)))
    }
}
