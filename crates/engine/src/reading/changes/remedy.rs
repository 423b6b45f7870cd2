//! The remedy of a fault that a change has triggered.

use crate::action::{self, Mutation};
use crate::changes::{Change, Rollback, Subject};
use crate::check::Basis;
use crate::check::{Confidence, Finding, FixKind, Remedy, ValueSource};
use crate::facts::kinds;
use crate::hazard::destructive::Destructive;
use crate::say;
use crate::shell::{Command, Recorded};

/// For a fault whose cause is known. The rollback replaces only the guesses for a probable cause that quotes the change. Otherwise
/// it comes last, so that the other steps keep the numbers by which scripts choose them.
pub(super) fn beside_cause(change: &Change, rollback: &Rollback, finding: &Finding, is_quoted: bool) -> Remedy {
    let mut own = finding.remedy.clone();
    let Some((first, rest)) = rollback.steps().split_first() else { return own };
    // The check's own fix removes such a value, without the guards that the value itself makes fail.
    if own.fix == FixKind::Auto && change.fields.iter().any(|it| Destructive::at(&it.values.path.keys).is_some()) {
        return own;
    }
    // The previous value of the field at fault is a rollback too, without whatever else the revision has changed. A controller
    // would write its revision again.
    let right = own.culprit.as_ref().and_then(|it| it.right());
    let right = right.filter(|it| it.source == ValueSource::Previous || change.is_by_controller());
    let corrects_field = right.and_then(|it| action::preconditions(it.step.as_ref()?)).is_some();
    if corrects_field && matches!(first.writes(), [Mutation::RollBack(_, Some(_))]) {
        return own;
    }
    let is_same = |it: &Command| match (it.writes(), first.writes()) {
        // The check has seen that the new image never ran, and no variable has changed with it.
        ([Mutation::RollBack(own, None)], [Mutation::RollBack(changed, _)]) => {
            own == changed && change.fields.iter().all(|it| it.values.path.keys.ends_with(&["image".into()]))
        }
        (own, other) => it.text == first.text || (!own.is_empty() && own == other),
    };
    // The rollback has the recorded value, and takes the place of a step that would correct the setting.
    let is_editor = |it: &Command| it.edited().is_some() || it.corrects_setting();
    if let Some(at) =
        own.steps.iter().position(|it| is_same(it) && !is_editor(it) && !(it.acts_now() && sets_memory_limit(it)))
    {
        let is_rollback = first.restores().is_some() || matches!(first.writes(), [Mutation::RollBack(..)]);
        if is_rollback && !own.steps[at].acts_now() {
            let rest = own.steps[at + 1..].iter().take_while(|it| it.is_continuation()).count();
            own.steps[at..=at + rest].iter_mut().for_each(|it| *it = it.clone().restoring(Recorded::InObject));
            own.summary = say!("roll back that change. Or, if it is intended: {}", own.summary);
        }
        return own;
    }
    let only_edits = own.steps.iter().all(|it| it.only_reads() || it.follows() || is_editor(it));
    let is_guess = own.fix != FixKind::Auto && finding.explanation.confidence < Confidence::High;
    if is_guess && is_quoted {
        return instead_of_cause(change, rollback, &own);
    }
    let summary = match own.fix == FixKind::Auto || (!only_edits && own.steps.iter().any(Command::acts_now)) {
        _ if own.steps.iter().any(|it| it.corrects_setting() && sets_same_field(it, first)) => own.summary.clone(),
        true => say!("{}. Or roll back that change", own.summary),
        false => say!("roll back that change. Or, if it is intended: {}", own.summary),
    };
    if only_edits && own.fix != FixKind::Auto {
        return Remedy { summary, ..instead_of_cause(change, rollback, &own) };
    }
    // The rollback names the one place that these guess at.
    own.steps.truncate(own.steps.iter().rposition(|it| !is_editor(it)).map_or(0, |at| at + 1));
    let rest = rest.iter().cloned().map(Command::after_that);
    let steps = [first.clone().or_when("to roll back the change")].into_iter().chain(rest);
    Remedy { summary, ..own }.steps(steps.map(Command::of_history))
}

fn sets_same_field(one: &Command, other: &Command) -> bool {
    let ([Mutation::Edit(object, edit), ..], [Mutation::Edit(same, other), ..]) = (one.writes(), other.writes()) else {
        return false;
    };
    let overlaps =
        |path: &Vec<String>| other.fields().iter().any(|(it, _)| it.starts_with(path) || path.starts_with(it));
    object == same && edit.fields().iter().any(|(path, _)| overlaps(path))
}

/// Such a step comes to the same value without the record of the change. The rollback keeps its own number beside it.
fn sets_memory_limit(step: &Command) -> bool {
    let [Mutation::Edit(_, edit), ..] = step.writes() else { return false };
    edit.fields().iter().any(|(path, _)| path.ends_with(&["limits".into(), "memory".into()]))
}

/// Without a rollback, the finding keeps the reading steps of its own remedy.
pub(super) fn instead_of_cause(change: &Change, rollback: &Rollback, own: &Remedy) -> Remedy {
    // Its changes were not written for this cause.
    let reads = own.steps.iter().filter(|it| it.only_reads() && !it.follows()).cloned();
    let without_rollback = |summary| Remedy::guided(summary).steps(reads);
    match rollback {
        Rollback::Steps(steps) if change.object().is_some_and(|it| it.kind == kinds::STORAGE_CLASS.kind) => {
            Remedy::guided(say!("roll back that change. A volume that was provisioned since keeps the new value"))
                .steps(steps.clone())
        }
        Rollback::Steps(steps) => {
            // A daemon reads Ceph's database when it starts, and nothing restarts it for a change there.
            let edits_database = steps.iter().skip(1).any(|it| matches!(it.writes(), [Mutation::Ceph(_)]));
            let restarts =
                own.steps.iter().filter(|it| edits_database && matches!(it.writes(), [Mutation::Restart(_)]));
            Remedy::guided(say!("roll back that change"))
                .steps(steps.clone())
                .steps(restarts.cloned().map(Command::after_that))
        }
        _ if change.fields.is_empty() => {
            without_rollback(say!("check whether the deletion was intended: the baseline has what was deleted"))
        }
        Rollback::Manual if matches!(change.subject, Subject::Template(_)) => Remedy::advice(say!(
            "roll back that change in the resource or the values from which {} writes the Deployment",
            change.by.as_deref().unwrap_or("?")
        )),
        Rollback::Manual => Remedy::advice(say!("roll back that change")),
        Rollback::Unsafe(hazard) if own.steps.is_empty() && own.basis != Basis::Unknown => {
            without_rollback(say!("{}. Do not simply restore the old value: {}", own.summary, hazard.text()))
        }
        Rollback::Unsafe(hazard) => without_rollback(say!(
            "do not simply restore the old value: {}. Find out what the new one needs",
            hazard.text()
        )),
        Rollback::Unknown => {
            without_rollback(say!("check whether the new value is intended: the old one is not recorded"))
        }
    }
}
