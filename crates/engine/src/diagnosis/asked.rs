//! Check results from earlier rounds. A fact never changes once read, so a result that needed nothing more stays valid and
//! its check need not run again.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{Answered, Check, Finding, Severity};
use crate::facts::{Fact, Facts, Gap};
use crate::{activity, degraded, impact};

use crate::reading::{self, Depth};

#[derive(Default)]
pub(super) struct Answers {
    /// The findings of each check, with how far each was read on from.
    answers: BTreeMap<usize, Vec<(Finding, Option<Depth>)>>,
}

/// Checks of manifests share their codes with those of what runs.
fn id(check: &'static Check) -> usize {
    std::ptr::from_ref(check).addr()
}

impl Answers {
    /// The checks that have not answered yet, each with what stops it.
    pub fn ask(&mut self, checks: &[&'static Check], facts: &Facts<'_>) -> Vec<(&'static Check, BTreeSet<Fact>)> {
        let open: Vec<&'static Check> =
            checks.iter().copied().filter(|check| !self.answers.contains_key(&id(check))).collect();
        let answers = facts.in_parallel(&open, |facts, check| match activity::run(check, facts) {
            Err(Gap::Wanted(wanted)) => Err(wanted),
            Ok(Answered::Judged { findings, .. }) => Ok(findings),
            _ => Ok(Vec::new()),
        });
        let mut stopped = Vec::new();
        for (check, answer) in open.into_iter().zip(answers) {
            match answer {
                Err(wanted) => stopped.push((check, wanted)),
                Ok(findings) => {
                    self.answers.insert(id(check), findings.into_iter().map(|finding| (finding, None)).collect());
                }
            }
        }
        stopped
    }

    /// Facts needed to follow up on the findings. A follow-up that already finished is not restarted.
    pub fn read_on(&mut self, checks: &[&'static Check], facts: &Facts<'_>) -> BTreeSet<Fact> {
        let (mut findings, mut ends) = (Vec::new(), Vec::new());
        for check in checks {
            for (finding, end) in self.answers.get(&id(check)).into_iter().flatten() {
                findings.push((*check, finding.clone()));
                ends.push(*end);
            }
        }
        // What is dropped later must not use up the search.
        for at in super::covered::indices(&findings, checks) {
            findings[at].1.severity = Severity::Info;
        }
        let mut wanted = reading::wants(facts, &findings, &mut ends);
        wanted.extend(degraded::wants(facts, checks));
        wanted.extend(impact::wants(facts, checks));
        wanted.extend(super::hosts::wants(facts, findings.iter().map(|(_, it)| it)));
        let mut ends = ends.into_iter();
        for check in checks {
            let answers = self.answers.get_mut(&id(check)).into_iter().flatten();
            answers.zip(&mut ends).for_each(|((_, known), end)| *known = end);
        }
        wanted
    }

    /// Reading also looks at whatever is at hand, which is more in the end than it was before. Whether there is anything to
    /// begin again.
    pub fn begin_again(&mut self) -> bool {
        let ends = self.answers.values_mut().flatten().map(|(_, end)| end);
        ends.filter_map(Option::take).count() > 0
    }
}
