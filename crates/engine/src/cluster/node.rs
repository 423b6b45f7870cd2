//! Nodes, their boots and their maintenance.

pub mod boots;
pub mod budgets;
pub(crate) mod hostnames;
pub(crate) mod maintenance;
pub(crate) mod node_access;
pub mod placement;

use super::rook::daemons::all_pods;
use crate::facts::tables::PodRow;
use crate::facts::{Each, Facts, Gap};
use crate::objects::kube::Pod;

/// Rook's pods that no node was found for, in full.
pub(crate) fn unplaced<'s>(facts: &Facts<'s>) -> Result<Each<&'s PodRow, &'s Pod>, Gap> {
    let pods = all_pods(facts)?;
    let pending = pods.rows.into_iter().filter(|row| row.is_pending() && row.node.is_empty());
    let mut opened = facts.each(pending, |facts, row| facts.pod(&row.ns, &row.name))?;
    opened.blind.extend(pods.blind);
    Ok(opened)
}
