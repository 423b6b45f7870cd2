//! A mon that leaves the quorum again and again while its process keeps running.

use crate::check::{Finding, Remedy};
use crate::cluster::mon::{Mon, deployment, places};
use crate::facts::{Facts, Gap};
use crate::route::mon::flapping::{EXITS, exits};
use crate::say;

pub(crate) fn finding(facts: &Facts<'_>, mon: &Mon<'_>) -> Result<Option<Finding>, Gap> {
    let exits = exits(facts, mon)?;
    let Some(first) = exits.last() else { return Ok(None) };
    let summary =
        say!("mon.{} keeps leaving the quorum: {} times in half an hour, without a restart", mon.id, exits.len());
    let remedy =
        Remedy::open(say!("check the disk latency, the CPU and the network of its node; do not delete the monitor"));
    let finding = Finding::warning(deployment(&facts.cluster()?.ns, mon.id), summary, remedy).since(first.at);
    Ok(Some(finding.at(places(mon.id, mon.node)).evidence(exits.into_iter().take(EXITS))))
}
