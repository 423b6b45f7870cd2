//! Nodes, their boots and their maintenance.

pub mod boots;
pub mod budgets;
pub(crate) mod hostnames;
pub(crate) mod maintenance;
pub(crate) mod node_access;
pub mod placement;

use std::collections::BTreeSet;

use super::rook::daemons::all_pods;
use crate::facts::tables::{NodeRow, PodRow};
use crate::facts::{Each, Facts, Gap, OPEN_AT_MOST, Select, optional};
use crate::objects::kube::{Node, Pod};

/// Rook's pods that no node was found for, in full.
pub(crate) fn unplaced<'s>(facts: &Facts<'s>) -> Result<Each<&'s PodRow, &'s Pod>, Gap> {
    let pods = all_pods(facts)?;
    let pending = pods.rows.into_iter().filter(|row| row.is_pending() && row.node.is_empty());
    let mut opened = facts.each(pending, |facts, row| facts.pod(&row.ns, &row.name))?;
    opened.blind.extend(pods.blind);
    Ok(opened)
}

/// These nodes in full; `None` if one cannot be read. Many are listed at once.
pub(crate) fn whole_nodes<'s>(facts: &Facts<'s>, rows: Vec<&NodeRow>) -> Result<Option<Vec<&'s Node>>, Gap> {
    let count = rows.len();
    let nodes: Vec<&Node> = if count > OPEN_AT_MOST {
        let names = BTreeSet::from_iter(rows.iter().map(|it| &it.name));
        let all = optional(facts.list::<Node>(None, Select::all()))?.unwrap_or_default();
        all.iter().filter(|it| names.contains(&it.metadata.name)).collect()
    } else {
        let opened = facts.each(rows, |facts, row| facts.object::<Node>("", &row.name))?;
        opened.seen.into_iter().filter_map(|(_, it)| it).collect()
    };
    Ok((nodes.len() == count).then_some(nodes))
}
