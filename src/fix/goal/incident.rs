//! The part of a goal that some findings ask for.

use std::collections::BTreeSet;

use rookdoctor_engine::activity::goal::{Target, subjects};
use serde::{Deserialize, Serialize};

use super::baseline::Baseline;
use super::{cannot_look, code_of};
use crate::check::{Activity, Answered, Check, Finding, Severity};
use crate::diagnosis::{Diagnosis, Placed, id};
use crate::facts::{Facts, Gap, OPEN_AT_MOST, Unknown, Why, both};
use crate::fix::consumers::{self, Consumer};
use crate::subject::Subject;
use crate::watch::stage::all;
use crate::{activity, lookup};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Part {
    ids: Vec<String>,
    pub targets: Vec<Target>,
    consumers: Vec<Consumer>,
    /// The finding is the one to fix, so its check must still apply afterwards.
    is_fault: bool,
    /// The finding was only a note, such as an old crash report, so it must go although it does not count.
    pub is_note: bool,
}

impl Part {
    /// `incident` is the finding that is fixed, and then its consequences.
    pub fn read(
        facts: &Facts<'_>,
        diagnosis: &Diagnosis,
        findings: &[&Placed],
        incident: &[&Placed],
    ) -> Result<Self, Gap> {
        let (targets, consumers) = both(targets(facts, diagnosis, findings, incident), consumers::of(facts, findings))?;
        Ok(Self { ids: findings.iter().map(|it| it.id.clone()).collect(), targets, consumers, ..Self::default() })
    }

    pub fn of_fault(mut self, placed: &Placed) -> Self {
        let is_note = placed.finding.severity == Severity::Info;
        self.targets.extend(Target::of_errors(&placed.finding).into_iter().filter(|_| !is_note));
        Self { is_fault: true, is_note, ..self }
    }

    pub fn of_ids(ids: &[String]) -> Self {
        Self { ids: ids.to_vec(), ..Self::default() }
    }

    pub fn unmet(&self, facts: &Facts<'_>, before: &Baseline) -> Result<Vec<String>, Gap> {
        let codes = BTreeSet::from_iter(self.ids.iter().map(|id| code_of(id)));
        let found = codes.into_iter().map(|code| match lookup::check(code) {
            Ok(check) => self.still_found(facts, check, before),
            // The journal may be of another version.
            Err(_) => Ok(vec![format!("{code} (this version has no such check)")]),
        });
        joined(found.chain([self.unmet_of(facts, self.consumers.iter())]))
    }

    /// Whichever way the fault was fixed.
    pub fn unmet_states(&self, facts: &Facts<'_>) -> Result<Vec<String>, Gap> {
        self.unmet_of(facts, self.consumers.iter().filter(|it| !it.is_result_of_fix()))
    }

    fn unmet_of<'c>(
        &self,
        facts: &Facts<'_>,
        consumers: impl Iterator<Item = &'c Consumer>,
    ) -> Result<Vec<String>, Gap> {
        let targets = self.targets.iter().map(|it| it.unmet(facts));
        let mut left = joined(targets.chain(consumers::failures(facts, consumers)).map(|read| match read {
            Ok(state) => Ok(Vec::from_iter(state.map(|it| it.english()))),
            Err(Gap::Unknown(Unknown { fact, why })) => Ok(vec![cannot_look(fact, why)]),
            Err(Gap::NotOffered(_) | Gap::NotInstalled(_)) => Ok(Vec::new()),
            Err(wanted) => Err(wanted),
        }))?;
        let more = left.drain(left.len().min(OPEN_AT_MOST)..).count();
        left.extend((more > 0).then(|| format!("{more} more")));
        Ok(left)
    }

    /// A finding of the fault's check with an id that is new may be the same fault.
    fn still_found(&self, facts: &Facts<'_>, check: &'static Check, before: &Baseline) -> Result<Vec<String>, Gap> {
        let (findings, gaps) = match activity::run(check, facts) {
            Ok(Answered::Judged { findings, blind: gaps }) => (findings, gaps),
            Err(Gap::Unknown(unknown)) => (Vec::new(), vec![unknown]),
            Err(Gap::NotInstalled(_) | Gap::NotOffered(_)) | Ok(Answered::NotApplicable(_)) => {
                return Ok(Vec::from_iter(self.is_fault.then(|| format!("{} (cannot look any more)", check.code))));
            }
            Err(wanted) => return Err(wanted),
        };
        let is_left = |finding: &Finding, id: &String| match self.ids.contains(id) {
            true if self.is_fault => self.is_note || finding.activity == Activity::Current,
            // A note may have stood below the fault, and outlast it.
            true => finding.activity == Activity::Current && finding.severity > Severity::Info,
            false => self.is_fault && finding.severity > Severity::Info && !before.has_finding(id),
        };
        let mut left =
            Vec::from_iter(findings.iter().filter_map(|it| Some(id(check, it)).filter(|id| is_left(it, id))));
        left.extend(gaps.first().filter(|_| left.is_empty()).map(|it| cannot_look(check.code, &it.why)));
        Ok(left)
    }
}

/// The subjects of the findings, without those that another incident keeps from being current; a sample if there are many.
fn targets(
    facts: &Facts<'_>,
    diagnosis: &Diagnosis,
    findings: &[&Placed],
    incident: &[&Placed],
) -> Result<Vec<Target>, Gap> {
    let of = |it: &Placed| subjects(it.state(), &it.finding);
    let is_other = |it: &&Placed| it.finding.severity > Severity::Info && incident.iter().all(|own| own.id != it.id);
    let others = BTreeSet::from_iter(diagnosis.findings.iter().filter(is_other).flat_map(of));
    let main = incident.first().and_then(|it| of(it).into_iter().next());
    let is_shared = |subject: &Subject| match subject {
        Subject::Daemons(_) | Subject::Pgs => !others.is_empty(),
        subject => others.contains(subject) && Some(subject) != main.as_ref(),
    };
    let mut seen = BTreeSet::new();
    let own = findings.iter().filter(|it| it.finding.severity > Severity::Info).flat_map(|it| of(it));
    let read = facts.each(own.filter(|it| seen.insert(it.clone())).take(OPEN_AT_MOST), |facts, subject| {
        let target = match Target::of(facts, subject) {
            Err(Gap::NotInstalled(_)) => None,
            read => read?,
        };
        let Some(target) = target else { return Ok(None) };
        let is_required = match target.unmet(facts) {
            Ok(state) => state.is_none() || !is_shared(subject),
            // The finding cannot rest on it, and it will be no more readable afterwards.
            Err(Gap::Unknown(Unknown { why: Why::Forbidden(_) | Why::NotCaptured, .. })) => false,
            Err(Gap::NotOffered(_) | Gap::NotInstalled(_)) => false,
            Err(Gap::Unknown(_)) => !is_shared(subject),
            Err(wanted) => return Err(wanted),
        };
        Ok(is_required.then_some(target))
    })?;
    match read.blind.into_iter().find(|it| !matches!(it.why, Why::Forbidden(_) | Why::NotCaptured)) {
        Some(unknown) => Err(Gap::Unknown(unknown)),
        None => Ok(Vec::from_iter(BTreeSet::from_iter(read.seen.into_iter().filter_map(|(_, target)| target)))),
    }
}

fn joined(reads: impl Iterator<Item = Result<Vec<String>, Gap>>) -> Result<Vec<String>, Gap> {
    Ok(all(reads)?.concat())
}
