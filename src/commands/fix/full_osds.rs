//! Leads a person through freeing full OSDs: raises the full ratio, waits while they make room, and sets it back.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use rookdoctor_engine::actions::holds;
use rookdoctor_knowledge::action::{Mutation, Precondition};

use super::offer::{Extent, offer};
use super::past::take_back;
use super::walk::{show, tell};
use super::{Session, Went};
use crate::cli::Fix;
use crate::commands::opening::{or_interrupt, or_terminate};
use crate::diagnosis::{Diagnosis, Placed, ask};
use crate::exit::{Exit, Failed};
use crate::facts::{Cluster, Gap};
use crate::fix::apply::unseen;
use crate::fix::goal::Goal;
use crate::fix::hazard::Accept;
use crate::fix::journal::{ClusterId, Run};
use crate::fix::{Act, Condition, Proposal, undo};
use crate::operation::{Answers, CephChange, Choice, RemedyStep, procedure};
use crate::say;

/// So far below the ratio the OSDs must be, or the next writes would fill them again.
const MARGIN: f64 = 0.01;
const POLL: Duration = Duration::from_secs(5);

fn full_ratio(step: &RemedyStep) -> Option<f64> {
    match step.command.writes() {
        [Mutation::Ceph(CephChange::Ratio { name, value })] if name == "full" => value.parse().ok(),
        _ => None,
    }
}

/// `None` if the remedy has no such steps, or the first cannot be planned.
pub(super) async fn lead(
    session: &Session<'_>,
    flags: &Fix,
    fault @ (diagnosis, placed, _): (&Diagnosis, &Placed, Option<&Goal>),
    consent: (&Answers, &BTreeSet<Accept>),
) -> Result<Option<Went>, Failed> {
    let earlier = session.journal.history()?.runs.len();
    let went = raise_and_restore(session, flags, fault, consent).await;
    if matches!(went, Err(Failed { exit: Exit::Interrupted, .. }) | Ok(Some(Went::Stopped(Exit::Interrupted)))) {
        let history = session.journal.history()?;
        let is_own = |run: &&Run| run.begun.finding == placed.id && run.begun.cluster == ClusterId::of(diagnosis);
        // A second run is the one that sets the ratio back.
        if let [raise] = Vec::from_iter(history.runs.iter().skip(earlier).filter(is_own))[..] {
            undo_if_there_is_room(session, diagnosis, raise).await?;
        }
    }
    went
}

/// With the old ratio, OSDs that are still above it would block the deletions that are under way.
async fn undo_if_there_is_room(session: &Session<'_>, diagnosis: &Diagnosis, raise: &Run) -> Result<(), Failed> {
    const PATIENCE: Duration = Duration::from_secs(15);
    let before = undo::plan(raise).steps.into_iter().find_map(|it| match it.act {
        Act::Ceph { mut words, .. } => words.pop(),
        _ => None,
    });
    let (Some(before), Some(cluster)) = (before, &diagnosis.cluster) else { return Ok(()) };
    let (source, has_room) = (session.fresh(), Precondition::IsAboveOsdUse(before.clone()));
    let room = or_interrupt(async { Ok(ask(source.as_ref(), cluster, PATIENCE, |it| holds(it, &has_room)).await) });
    if room.await? == Ok(Some(true)) {
        take_back(session, diagnosis, raise).await?;
    } else {
        let text = say!(
            "the full ratio stays raised, as an OSD may still be fuller than {}. It is reported until it is set back",
            before.trim_end_matches('0')
        );
        tell(session, &text);
    }
    Ok(())
}

async fn raise_and_restore(
    session: &Session<'_>,
    flags: &Fix,
    (diagnosis, placed, goal): (&Diagnosis, &Placed, Option<&Goal>),
    (answers, accepted): (&Answers, &BTreeSet<Accept>),
) -> Result<Option<Went>, Failed> {
    let procedure = procedure(placed.check, &placed.finding);
    let steps = Vec::from_iter(procedure.steps().filter_map(|it| Some((it, full_ratio(it)?))));
    let (&[(raise, raised), (restore, ratio)], Some(cluster)) = (&steps[..], &diagnosis.cluster) else {
        return Ok(None);
    };
    if raise.is_manual || raised <= ratio {
        return Ok(None);
    }
    let plan = async |step: &RemedyStep, follows_person| {
        let mut choice = Choice::of(placed, std::slice::from_ref(step));
        choice.follows_person = follows_person;
        session.propose(diagnosis, placed, &[choice]).await
    };
    let Proposal::Plan(mut first) = plan(raise, false).await? else { return Ok(None) };
    first.steps.retain(|it| !matches!(it.act, Act::Wait { until: Condition::ConsumersWork { .. }, .. }));
    let before = first.steps.iter().find_map(|it| match &it.act {
        Act::Ceph { inverse, .. } => inverse.as_ref()?.last()?.parse::<f64>().ok(),
        _ => None,
    });
    first.does = say!("raise the full ratio to {}, so that data can be deleted", raised);
    first.warnings.insert(
        0,
        say!("stop the applications that fill the OSDs first: at 97 % nothing can be deleted either").into(),
    );
    match offer(session, flags, (diagnosis, placed), (first, Extent::Part), (answers, accepted.clone())).await? {
        Went::Fixed => {}
        stopped => return Ok(Some(stopped)),
    }
    let below = format!("{:.3}", ratio - MARGIN);
    // It is announced only once Ctrl-C is caught.
    let waiting = async {
        tell(session, &say!("Now delete data. Waiting until every OSD is less full than {}.", below));
        tell(
            session,
            &say!(
                "Ctrl-C stops waiting, and sets the ratio back if there is room. If it stays at {}, this step does:",
                raised
            ),
        );
        show(session, &session.context(diagnosis, placed), restore.number, &restore.command);
        Ok(wait_for_room(session, cluster, below).await)
    };
    if let Err(gap) = or_terminate(waiting).await? {
        tell(session, &say!("the use of the OSDs cannot be read, so the ratio stays at {}: {}", raised, unseen(&gap)));
        return Ok(Some(Went::Stopped(Exit::FixFailed)));
    }
    // The finding has changed meanwhile, as it does after any step of a person.
    match plan(restore, true).await? {
        Proposal::Plan(mut last) => {
            if before == Some(ratio) {
                last.does = say!("set the full ratio back to {}", ratio);
                // It stops no writes, as every OSD has just been seen below it.
                last.hazards.retain(|it| it.accept != Accept::OverrideSetting);
            } else {
                last.does = say!("set the full ratio to Ceph's default, {}", ratio);
            }
            let rest = (answers, accepted.clone());
            offer(session, flags, (diagnosis, placed), (last, Extent::Whole(goal)), rest).await.map(Some)
        }
        other => {
            other.why().iter().for_each(|why| tell(session, why));
            show(session, &session.context(diagnosis, placed), restore.number, &restore.command);
            Ok(Some(Went::ByHand))
        }
    }
}

/// An error if Ceph has not answered for a minute.
async fn wait_for_room(session: &Session<'_>, cluster: &Cluster, ratio: String) -> Result<(), Gap> {
    const PATIENCE: Duration = Duration::from_secs(60);
    let (has_room, mut answered) = (Precondition::IsAboveOsdUse(ratio), Instant::now());
    loop {
        match ask(session.fresh().as_ref(), cluster, PATIENCE, |facts| holds(facts, &has_room)).await {
            Ok(Some(true)) => return Ok(()),
            Ok(_) => answered = Instant::now(),
            Err(gap) if answered.elapsed() >= PATIENCE => return Err(gap),
            Err(_) => {}
        }
        tokio::time::sleep(POLL).await;
    }
}
