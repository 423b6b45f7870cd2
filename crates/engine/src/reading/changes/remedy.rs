//! The remedy of a fault that a change has triggered.

use crate::changes::{Change, Rollback, Subject};
use crate::check::{Confidence, Finding, FixKind, Remedy};
use crate::facts::kinds;
use crate::operation::{Operation, opened_in_editor};
use crate::say;
use crate::shell::Command;

/// For a fault whose cause is known. A confirmed cause keeps its own fix, and the rollback is another way.
pub(super) fn beside_cause(change: &Change, rollback: &Rollback, finding: &Finding) -> Remedy {
    let mut own = finding.remedy.clone();
    let Rollback::Steps(steps) = rollback else { return own };
    let Some((first, rest)) = steps.split_first() else { return own };
    let is_its_own =
        |it: &Command| it.text == first.text || (!it.operations().is_empty() && it.operations() == first.operations());
    if own.steps.iter().any(|it| it.acts_now() && is_its_own(it)) {
        return own;
    }
    let is_editor = |it: &Command| opened_in_editor(&it.text).is_some();
    let has_fix = own.steps.iter().any(|it| it.acts_now() && !is_editor(it) && it.placeholders().is_empty());
    if own.fix != FixKind::Auto && finding.explanation.confidence < Confidence::High {
        return instead_of_cause(change, rollback, &own);
    }
    let first = first.clone().or_when("to roll back the change");
    let rollback = [first].into_iter().chain(rest.iter().cloned().map(Command::after_that));
    own.edit_steps(|steps| {
        let mut is_dropped = false;
        steps.retain(|it| {
            is_dropped = (is_editor(it) && !has_fix) || is_its_own(it) || (is_dropped && it.follows());
            !is_dropped
        });
        steps.splice(..0, rollback);
    });
    let fix = if own.fix == FixKind::Advice { FixKind::Guided } else { own.fix };
    Remedy {
        summary: say!("roll back that change. Or, if it is intended: {}", own.summary),
        fix,
        is_open: false,
        ..own
    }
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
            let edits_database = steps.iter().skip(1).any(|it| matches!(it.operations(), [Operation::Ceph(_)]));
            let restarts =
                own.steps.iter().filter(|it| edits_database && matches!(it.operations(), [Operation::Restart(_)]));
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
        Rollback::Unsafe(hazard) if own.steps.is_empty() && !own.is_open => {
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
