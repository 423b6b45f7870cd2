//! Another image of Ceph, or another version of Rook, daemon by daemon.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::deployment::{operator, status};
use super::stage::{DAEMONS_OF, OPERATOR, Stage, State, told};
use super::{Journey, Trip};
use crate::cluster::rook::images::DAEMONS;
use crate::facts::tables::DeploymentRow;
use crate::facts::{Facts, Gap, both};
use crate::objects::rook::CephCluster;
use crate::say;
use rookdoctor_engine::degraded::upgrade::Upgrade;

pub fn trip(facts: &Facts<'_>) -> Result<Trip, Gap> {
    let (object, upgrade) = match both(facts.ceph_cluster(), Upgrade::read(facts)) {
        Ok(read) if !facts.cluster()?.external => read,
        Err(gap @ Gap::Wanted(_)) => return Err(gap),
        _ => return Ok(Trip::new(Journey::Upgrade, Vec::new())),
    };
    let (stages, is_on) = (all_types(facts, &upgrade)?, upgrade.behind() > 0);
    let operator = told(&OPERATOR, operator(facts, Some(object)))?;
    let since = chosen(object).filter(|_| is_on);
    let trip = Trip::new(Journey::Upgrade, operator.into_iter().chain(stages).collect());
    Ok(Trip { is_on, since, ..trip })
}

/// When someone chose the image that the operator has not rolled out everywhere.
fn chosen(object: &CephCluster) -> Option<Timestamp> {
    let is_news = object.status.observed_generation.is_some_and(|seen| seen < object.metadata.generation);
    object.metadata.written_by(&["f:spec", "f:cephVersion", "f:image"]).filter(|_| is_news)?.time
}

/// A stage for each type of daemon that there is, in the order in which the operator takes them.
fn all_types(facts: &Facts<'_>, Upgrade { daemons, target }: &Upgrade<'_>) -> Result<Vec<Stage>, Gap> {
    let mut stages = Vec::new();
    let mut is_next = true;
    for (prefix, kind) in DAEMONS {
        let all =
            Vec::from_iter(daemons.iter().filter(|(_, it, _)| it == kind).map(|&(row, _, is_behind)| (row, is_behind)));
        if all.is_empty() {
            continue;
        }
        let id = |row: &DeploymentRow| format!("{kind}.{}", row.name.strip_prefix(prefix).unwrap_or(&row.name));
        let restarts: Vec<String> =
            all.iter().filter(|(row, _)| row.ready.0 < row.ready.1).map(|(row, _)| id(row)).collect();
        let behind: Vec<String> = all.iter().filter(|(_, behind)| *behind).map(|(row, _)| id(row)).collect();
        let open = behind.iter().chain(&restarts).collect::<BTreeSet<_>>().len();
        let done = all.len() - open;
        let unclean = if *kind == "osd" && is_next && restarts.is_empty() && !behind.is_empty() {
            status(facts)?.map(|status| super::data::unclean(&status.pgmap)).filter(|unclean| *unclean > 0)
        } else {
            None
        };
        let said = match unclean {
            Some(unclean) => say!(
                "{} of {} on {}; the next is waiting for {} placement groups to be clean",
                done,
                all.len(),
                target,
                unclean
            ),
            None => say!("{} of {} on {}", done, all.len(), target),
        };
        let stage = Stage::counted(&DAEMONS_OF, (done, all.len()), said);
        // The operator begins with the monitors. Some types are in other hands, and do not wait for their turn.
        if !is_next && done == 0 && restarts.is_empty() {
            stages.push(Stage { object: Some((*kind).to_owned()), state: State::Waiting, ..stage });
            continue;
        }
        // Wait for the pods that are restarting; the others wait on them.
        let waits_for = if restarts.is_empty() { behind } else { restarts };
        stages.push(Stage { object: Some((*kind).to_owned()), waits_for, ..stage });
        is_next &= open == 0;
    }
    Ok(stages)
}
