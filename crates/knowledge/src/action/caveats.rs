//! The preconditions of a remedy's steps, for a reader who sees only its summary.

use super::Mutation;
use super::command::Command;
use super::{Precondition, Verdict};
use crate::lang::{Text, phrase};
use crate::operation::CephChange;
use crate::say;

/// One sentence for each step that is refused, or has an undecided precondition. No reason is given twice.
pub fn caveats(steps: &[Command]) -> Vec<Text> {
    let (mut caveats, mut stated) = (Vec::new(), Vec::new());
    let mut is_new = |reason: &Text| {
        let is_new = !stated.contains(reason);
        stated.push(reason.clone());
        is_new
    };
    let mut changes = with_choices(steps);
    // A condition of the whole remedy must not read as that of one option.
    changes.sort_by_key(|(_, choice)| choice.is_some());
    let is_of_mon = |it: &Precondition| matches!(it, Precondition::MonCanStop(_));
    let stops_mon = |step: &Command| matches!(step.verdict(), Verdict::Unknown(all) if all.iter().any(is_of_mon));
    let is_rolling = changes.iter().filter(|(step, _)| stops_mon(step)).count() > 1;
    for (step, choice) in changes {
        match step.verdict() {
            Verdict::False(precondition) if sets_ratio_back(step, steps) && is_new(&precondition.harm()) => {
                caveats.push(say!("It cannot be set back yet, as {}", precondition.harm()));
            }
            Verdict::False(precondition) if is_new(&precondition.harm()) => caveats.extend(step.refusal()),
            // Such advice is shown only with its own line, which has the condition.
            Verdict::Unknown(_) if choice.is_some() && super::preconditions(step).is_none() => {}
            Verdict::Unknown(all) if is_rolling && choice.is_none() && all.iter().all(is_of_mon) => {
                caveats.extend(Some(say!("Stop a mon only if the quorum survives")).filter(&mut is_new));
            }
            Verdict::Unknown(all) => {
                let conditions = all.iter().map(|it| it.condition()).filter(&mut is_new);
                let conditions = conditions.reduce(|one, next| say!("{}, and {}", one, next));
                caveats.extend(conditions.map(|conditions| match choice {
                    _ if matches!(step.writes(), [Mutation::Upgrade(_)]) => say!("Upgrade only {}", conditions),
                    Some(when) => say!("Take the step \"{}\" only {}", phrase(when), conditions),
                    None => say!("Do this only {}", conditions),
                }));
            }
            _ => {}
        }
    }
    caveats
}

fn sets_ratio_back(step: &Command, steps: &[Command]) -> bool {
    fn ratio(step: &Command) -> Option<&str> {
        let [Mutation::Ceph(CephChange::Ratio { name, .. })] = step.writes() else { return None };
        Some(name)
    }
    let mut earlier = steps.iter().take_while(|it| !std::ptr::eq(*it, step));
    ratio(step).is_some() && earlier.any(|it| ratio(it) == ratio(step))
}

/// The changes for this cluster, each with the clause that begins its branch if that is optional.
fn with_choices(steps: &[Command]) -> Vec<(&Command, Option<&str>)> {
    let (mut changes, mut choice) = (Vec::new(), None);
    for step in steps {
        if !step.follows() {
            choice = step.precondition.as_deref();
        }
        if !step.only_reads() && !step.is_withdrawn() {
            changes.push((step, choice));
        }
    }
    changes
}
