//! A report from a diagnosis. Whatever came from the cluster is cleaned here and nowhere else.

use crate::operation::can_apply;
use std::collections::BTreeMap;
use std::time::Duration;

use jiff::Timestamp;

use super::ask::ask_for;
use super::concerns::Concerns;
use super::degraded::Degraded;
use super::explanation::{Alternative, Reason, RecentChange, RuledOut};
use super::maintenance::Health;
use super::need::need;
use super::seen::Seen;
use super::suppressed::Decided;
use super::title::Parts;
use super::{
    ApiVersion, Cause, Check, CheckStatus, Clue, Cluster, Evidence, FailOn, Finding, Kind, Object, Overview, Recording,
    Remedy, Report, SourceKind, Stats, Step, Tool, Unseen, timeline,
};
use crate::check;
use crate::clean::{self, clean, known, sentence};
use crate::diagnosis::{Diagnosis, Outcome, Placed, Status, places};
use crate::facts::layout::Format;
use crate::facts::pieces::Pieces;
use crate::facts::{Cost, Unknown};
use crate::lang::{Lang, Text, phrase};
use crate::overview;
use crate::pages;
use crate::reading::{self, pasted::clues};
use crate::say;
use crate::shell::{Aim, Command, as_pasted, lines_in};
use crate::suppress::Entry;
use crate::timeline::Story;
use crate::vitals::Vitals;

/// Details of a run other than its diagnosis.
#[derive(Clone, Debug)]
pub struct Run {
    pub generated_at: Timestamp,
    /// The clock of the source.
    pub observed_at: Timestamp,
    pub fail_on: FailOn,
    pub source: SourceKind,
    pub context: Option<String>,
    pub kubernetes_version: Option<String>,
    pub cost: Cost,
    pub duration: Duration,
}

impl Report {
    /// In English, as programs read it.
    pub fn new(diagnosis: &Diagnosis, run: &Run) -> Self {
        Self::told(diagnosis, run, &[], Lang::English)
    }

    /// For a command that needs the verdict, and prints no report.
    pub(crate) fn for_verdict(diagnosis: &Diagnosis, now: Timestamp, entries: &[Entry], lang: Lang) -> Self {
        let run = Run {
            generated_at: now,
            observed_at: now,
            fail_on: FailOn::Warning,
            source: SourceKind::Live,
            context: None,
            kubernetes_version: None,
            cost: Cost::default(),
            duration: Duration::ZERO,
        };
        Self::told(diagnosis, &run, entries, lang)
    }

    /// The same for a person who reads this language, with decisions beside those that the cluster holds itself.
    pub fn told(diagnosis: &Diagnosis, run: &Run, entries: &[Entry], lang: Lang) -> Self {
        let ids: Vec<String> = diagnosis.findings.iter().map(id).chain(Degraded::ids(diagnosis)).collect();
        let mut decided = Decided::of(diagnosis, &ids, entries, run.observed_at);
        let degraded = Degraded::of(diagnosis, &decided, lang);
        let seen = Seen::of(diagnosis, &decided, degraded.as_ref());
        let roots = diagnosis.roots.iter().filter(|at| !decided.suppressed.contains_key(at));
        Self {
            api_version: ApiVersion::V1,
            kind: Kind::Diagnosis,
            generated_at: run.generated_at,
            observed_at: run.observed_at,
            tool: Tool { version: env!("CARGO_PKG_VERSION").to_owned() },
            exit_code: seen.exit(run.fail_on).code(),
            fail_on: run.fail_on,
            context: run.context.as_deref().and_then(known),
            cluster: cluster(diagnosis, run),
            vitals: diagnosis.vitals.clone().map(vitals),
            impact: diagnosis.impact.as_ref().map(|it| super::impact::Impact::of(it, lang)),
            recording: None,
            notes: Vec::new(),
            verdict: seen.verdict(),
            degraded,
            in_progress: diagnosis.degraded().work.summary.as_ref().map(|it| sentence(it.told(lang))),
            waiting: seen.waiting.iter().map(|&at| ids[at].clone()).collect(),
            coverage: super::coverage::of(diagnosis),
            root_causes: roots.map(|&at| ids[at].clone()).collect(),
            findings: (0..diagnosis.findings.len()).map(|at| finding(diagnosis, at, &mut decided, lang)).collect(),
            checks: diagnosis.outcomes.iter().map(|outcome| check(outcome, lang)).collect(),
            unknowns: unknowns(&diagnosis.outcomes, lang),
            suppressions: decided.told,
            overviews: diagnosis.overviews.iter().map(|(overview, listing)| table(overview, listing, lang)).collect(),
            timeline: None,
            stats: stats(diagnosis, run),
            lang,
            again: String::new(),
            aim: Aim::NONE,
            without_kubernetes: diagnosis.is_without_kubernetes(),
            purposes: (0..diagnosis.findings.len())
                .map(|at| (ids[at].clone(), steps(diagnosis, at, lang).map(|(_, step)| step.purpose()).collect()))
                .collect(),
            summaries: ids
                .iter()
                .cloned()
                .zip(diagnosis.findings.iter().map(|it| Parts::new(&it.finding.summary, lang)))
                .collect(),
            health: ids
                .iter()
                .zip(&diagnosis.findings)
                .filter_map(|(id, it)| Some((id.clone(), Health::of(it)?)))
                .collect(),
            planned: None,
            diff: None,
            path: Vec::new(),
            route: None,
            lacks_data: seen.blind,
            concerns: Concerns::of(&diagnosis.findings),
        }
    }

    /// The same, with what happened, in order.
    pub fn with_story(self, story: &Story) -> Self {
        Self { timeline: Some(timeline::timeline(story, self.lang)), ..self }
    }

    /// The same, with the flags by which its reader named the cluster.
    pub fn named_by(self, flags: String) -> Self {
        Self { again: flags, ..self }
    }

    /// The same, with commands that reach its cluster wherever they are pasted.
    pub fn aimed(mut self, aim: &Aim) -> Self {
        for Finding { remedy, .. } in &mut self.findings {
            remedy.commands.iter_mut().chain([&mut remedy.summary]).for_each(|text| *text = aim.aimed(text));
            remedy.steps.iter_mut().for_each(|step| step.aim(aim));
        }
        let unknowns = self.unknowns.iter_mut().flat_map(|it| [&mut it.message, &mut it.need]);
        unknowns.chain(self.checks.iter_mut().flat_map(|it| &mut it.reason)).for_each(|text| *text = aim.aimed(text));
        Self { aim: aim.clone(), ..self }
    }

    /// The same for a bundle: the other tool that created it, and any notes on it.
    pub fn recorded_as(mut self, format: Option<Format>, notes: &[Text]) -> Self {
        self.notes = notes.iter().map(|note| sentence(note.told(self.lang))).collect();
        let recording = |format: Format| Recording {
            format: format.name().into(),
            lacks: phrase(format.lacks()).told(self.lang),
            ..Recording::default()
        };
        self.recording = format.map(recording);
        self
    }

    /// The same, of what someone pasted.
    pub fn pasted(mut self, pieces: Option<&Pieces>, diagnosis: &Diagnosis) -> Self {
        if let Some((recording, pieces)) = self.recording.as_mut().zip(pieces) {
            let cleaned = |texts: &[String]| texts.iter().map(sentence).collect();
            recording.pieces = cleaned(&pieces.read);
            recording.not_understood = cleaned(&pieces.left);
            recording.not_well = cleaned(&pieces.unwell);
            recording.ask_for = ask_for(diagnosis, pieces);
            let clues = clues(&pieces.said, diagnosis.cluster.as_ref());
            // A finding has the same cure, fitted to its program and platform.
            let fitted = |clue: &reading::pasted::Clue| {
                let mut findings = diagnosis.findings.iter().map(|it| &it.finding);
                findings
                    .find(|it| it.explanation.reason.as_ref().is_some_and(|it| it.id == clue.id))
                    .map(|it| &it.remedy.summary)
            };
            let clue = |clue: reading::pasted::Clue| Clue {
                from: sentence(&clue.from),
                words: clean::quote(&clue.words),
                means: clue.means.told(self.lang),
                cure: fitted(&clue).unwrap_or(&clue.cure).told(self.lang),
            };
            recording.clues = clues.into_iter().map(clue).collect();
        }
        self
    }
}

fn id(placed: &Placed) -> String {
    sentence(&placed.id)
}

fn cluster(diagnosis: &Diagnosis, run: &Run) -> Option<Cluster> {
    let cluster = diagnosis.cluster.as_ref()?;
    let status = diagnosis.object.as_ref().map(|object| &object.status);
    let ceph = status.map(|status| status.version.version.split('-').next().unwrap_or_default());
    Some(Cluster {
        context: run.context.as_deref().and_then(known),
        namespace: sentence(&cluster.ns),
        name: sentence(&cluster.name),
        operator_namespace: sentence(&cluster.operator_ns),
        fsid: status.and_then(|status| known(&status.ceph.fsid)),
        external: cluster.external,
        rook_version: diagnosis.operator_version.as_deref().and_then(known),
        ceph_version: ceph.and_then(known),
        kubernetes_version: run.kubernetes_version.as_deref().and_then(known),
        source: run.source,
    })
}

fn vitals(vitals: Vitals) -> Vitals {
    let health = vitals.health.as_deref().and_then(known);
    Vitals { health, ..vitals }
}

fn finding(diagnosis: &Diagnosis, at: usize, decided: &mut Decided, lang: Lang) -> Finding {
    let Placed { check, finding, causes, consequences, not_ruled_out, .. } = &diagnosis.findings[at];
    let explanation = &finding.explanation;
    let id_at = |at: usize| id(&diagnosis.findings[at]);
    Finding {
        id: id_at(at),
        code: check.code.to_owned(),
        name: check.name.to_owned(),
        area: check.area.prefix().to_owned(),
        page: pages::place(check.code),
        severity: finding.severity,
        activity: finding.activity,
        since: finding.since,
        since_is_lower_bound: explanation.is_since_lower_bound,
        confidence: explanation.confidence,
        reason: explanation.reason.as_ref().map(|reason| Reason::of(reason, check.code)),
        alternatives: explanation.alternatives.iter().map(|it| Alternative::of(it, check.code, lang)).collect(),
        ruled_out: explanation.ruled_out.iter().map(|it| RuledOut::of(it, lang)).collect(),
        recent_changes: explanation.recent_changes.iter().map(|it| RecentChange::of(it, lang)).collect(),
        summary: sentence(finding.summary.told(lang)),
        objects: finding.objects.iter().map(Object::of).collect(),
        at: places(finding).into_iter().map(sentence).collect(),
        evidence: finding.evidence.iter().map(evidence).collect(),
        causes: causes
            .iter()
            .map(|(at, because)| Cause { finding: id_at(*at), because: sentence(because.told(lang)) })
            .collect(),
        consequences: consequences.iter().map(|&at| id_at(at)).collect(),
        unexplained: check.is_symptom && diagnosis.is_root(at) && !finding.summary.cause.is_found(),
        not_ruled_out: not_ruled_out.iter().map(|code| (*code).to_owned()).collect(),
        culprit: finding
            .remedy
            .culprit
            .as_deref()
            .filter(|_| explanation.confidence > check::Confidence::Low)
            .map(Into::into),
        remedy: remedy(diagnosis, at, lang),
        suppressed: decided.suppressed.remove(&at),
        expired_suppression: decided.expired.remove(&at),
    }
}

pub(super) fn evidence(evidence: &check::Evidence) -> Evidence {
    Evidence {
        from: sentence(&evidence.from),
        field: known(&evidence.field),
        at: evidence.at,
        excerpt: clean::quote(&evidence.excerpt),
    }
}

/// The steps of a finding that are shown, each with its line.
fn steps(diagnosis: &Diagnosis, at: usize, lang: Lang) -> impl Iterator<Item = (String, Command)> {
    let mut steps = diagnosis.findings[at].finding.remedy.steps.clone();
    steps.retain(|it| !it.is_withdrawn());
    // Without a cause, a change is a guess. `fix` still has these steps, and asks first.
    if diagnosis.is_unexplained(at)
        && let Some(change) = steps.iter().position(|it| !it.only_reads())
    {
        let rest = steps.split_off(change);
        steps.extend(rest.into_iter().filter(|it| it.only_reads() && it.precondition.is_none()));
    }
    let lines = lines_in(&steps, lang);
    lines.into_iter().zip(as_pasted(&steps)).filter(|(line, _)| line.chars().count() <= clean::COMMAND)
}

fn remedy(diagnosis: &Diagnosis, at: usize, lang: Lang) -> Remedy {
    let placed = &diagnosis.findings[at];
    let remedy = &placed.finding.remedy;
    let shown = steps(diagnosis, at, lang);
    let (commands, steps) = shown.map(|(line, step)| (clean(&line, clean::COMMAND), Step::from(&step))).unzip();
    Remedy {
        summary: sentence(remedy.summary.told(lang)),
        commands,
        steps,
        fix: remedy.fix,
        can_apply: can_apply(placed),
        tested: super::tested::of(placed),
    }
}

fn check(outcome: &Outcome, lang: Lang) -> Check {
    Check {
        code: outcome.check.code.to_owned(),
        name: outcome.check.name.to_owned(),
        status: match outcome.status {
            Status::Found => CheckStatus::Found,
            Status::Passed => CheckStatus::Passed,
            Status::Unknown => CheckStatus::Unknown,
            Status::NotApplicable => CheckStatus::NotApplicable,
        },
        reason: outcome.reason.as_ref().and_then(|reason| known(&reason.told(lang))),
        blind: outcome.blind.iter().map(|unknown| sentence(unknown.fact.text().told(lang))).collect(),
    }
}

/// Each unseen fact once, with all the checks that lack it.
fn unknowns(outcomes: &[Outcome], lang: Lang) -> Vec<Unseen> {
    let mut blinds: BTreeMap<&Unknown, Vec<String>> = BTreeMap::new();
    for outcome in outcomes {
        for unknown in &outcome.blind {
            let codes = blinds.entry(unknown).or_default();
            if codes.last().is_none_or(|last| last != outcome.check.code) {
                codes.push(outcome.check.code.to_owned());
            }
        }
    }
    let unseen = |(unknown, blinds): (&Unknown, Vec<String>)| Unseen {
        fact: sentence(unknown.fact.text().told(lang)),
        why: unknown.why.word().to_owned(),
        message: clean(&unknown.why.text().told(lang), clean::EXCERPT),
        blinds,
        need: sentence(need(unknown).told(lang)),
    };
    blinds.into_iter().map(unseen).collect()
}

fn table(overview: &overview::Overview, listing: &overview::Listing, lang: Lang) -> Overview {
    let row = |row: &Vec<Text>| row.iter().map(|cell| sentence(cell.told(lang))).collect();
    Overview {
        name: overview.name.to_owned(),
        title: phrase(overview.title).told(lang),
        columns: overview.columns.iter().map(|column| phrase(column).told(lang)).collect(),
        rows: listing.rows.iter().map(row).collect(),
        blind: listing
            .blind
            .iter()
            .map(|unknown| sentence(say!("{}: {}", unknown.fact.text(), unknown.why.text()).told(lang)))
            .collect(),
    }
}

fn stats(diagnosis: &Diagnosis, run: &Run) -> Stats {
    Stats {
        duration_ms: u64::try_from(run.duration.as_millis()).unwrap_or(u64::MAX),
        requests: run.cost.requests,
        retries: run.cost.retries,
        bytes: run.cost.bytes,
        rounds: diagnosis.rounds,
        exec_rung: run.cost.exec_rung.clone(),
    }
}
