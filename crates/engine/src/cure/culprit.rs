//! From a culprit to its remedy, whichever check or message has found it.

use serde_json::Value;

use crate::action::Mutation;
use crate::check::{Basis, Culprit, Finding, Fit, FixKind, Flaw, Remedy, ValueSource};
use crate::hazard::Hazard;
use crate::lang::listed;
use crate::say;
use crate::shell::{Command, quoted};

/// The first so many candidates get a step, and the one with the most similar name.
const OFFERED: usize = 3;

impl Fit {
    fn name(&self) -> &str {
        self.value.as_str().unwrap_or_default()
    }
}

impl Culprit {
    pub(crate) fn names(&self) -> Vec<&str> {
        self.fits.iter().map(Fit::name).collect()
    }

    pub(crate) fn nearest(&self) -> Option<&str> {
        let name = self.name();
        self.names().into_iter().min_by_key(|it| strsim::levenshtein(it, &name))
    }

    /// The value that follows from the cluster.
    pub(crate) fn right(&self) -> Option<&Fit> {
        self.fits.first().filter(|it| it.source != ValueSource::User)
    }

    /// The change to the right value, or else a choice for each candidate.
    pub(crate) fn steps(&self) -> Vec<Command> {
        if let Some(right) = self.right() {
            return Vec::from_iter(right.step.clone());
        }
        let is_offered = |(at, it): &(usize, &Fit)| *at < OFFERED || self.nearest() == Some(it.name());
        let step = |(_, it): (usize, &Fit)| {
            let (step, name) = (it.step.clone()?, it.name());
            Some(match step.writes() {
                [Mutation::Create(..)] => step
                    .when(format!("to serve the existing PVCs, with a copy of {}", quoted(name)))
                    .named(format!("copy-{name}")),
                _ => step.when(format!("to use {}", quoted(name))).named(format!("use-{name}")),
            })
        };
        self.fits.iter().enumerate().filter(is_offered).filter_map(step).collect()
    }

    pub(crate) fn remedy(&self) -> Remedy {
        let (key, noun, name) = (self.field.rsplit('.').next().unwrap_or_default(), self.noun(), self.name());
        let names = listed(self.names().into_iter().take(2 * OFFERED));
        let summary = match (&self.flaw, self.right()) {
            (_, Some(right)) => right.does.clone(),
            (Flaw::NotApplied, None) => {
                say!("{} is {} already: the pod gets that limit when its update reaches it", self.field, name)
            }
            (Flaw::Missing | Flaw::Overrides(_), None) if self.fits.is_empty() => say!("create {} {}", noun, name),
            (Flaw::Missing | Flaw::Overrides(_), None) => {
                say!("create {} {}, or set {} to one that exists: {}", noun, name, key, names)
            }
            (Flaw::WrongKind(_), None) if self.fits.is_empty() => {
                say!("recreate {} with a {} that fits", self.object, noun)
            }
            (Flaw::WrongKind(_), None) => say!("set {} to a {} that fits: {}", key, noun, names),
            (Flaw::TooLow, None) => say!("raise {} in the resource that {} is created from", self.field, self.object),
            (
                Flaw::TooHigh | Flaw::MatchesNothing(_) | Flaw::Untolerated(_) | Flaw::Unpullable | Flaw::Differs,
                None,
            ) => {
                say!("correct {} in {}", self.field, self.object)
            }
        };
        Remedy::proved(summary).steps(self.steps()).blaming(self)
    }

    /// The same, with more writes after that of its right value.
    pub(crate) fn followed_by(self, writes: impl IntoIterator<Item = Mutation>) -> Self {
        self.with_step(|step| {
            let longer = Command::of(step.writes().iter().cloned().chain(writes));
            step.hazard().filter(|it| *it == Hazard::NewOsds).into_iter().fold(longer, Command::with_hazard)
        })
    }

    pub(crate) fn with_step(mut self, change: impl FnOnce(Command) -> Command) -> Self {
        if let Some(right) = self.fits.first_mut() {
            right.step = right.step.take().map(change);
        }
        self
    }

    /// One change that corrects both.
    pub(crate) fn and(mut self, other: Self) -> Self {
        let (Some(own), Some(next)) = (self.fits.first_mut(), other.right()) else { return self };
        (own.does, own.source) = (say!("{}; {}", own.does, next.does), own.source.max(next.source));
        self.followed_by(next.step.iter().flat_map(Command::writes).cloned())
    }

    /// The finding with this change as its last choice, for a setting that may be right.
    pub(crate) fn offer_in(self, mut finding: Finding, condition: &str) -> Finding {
        if let Some(Fit { does, step: Some(step), .. }) = self.right().cloned() {
            let summary = say!("{}. Or {}", finding.remedy.summary, does);
            finding.remedy = Remedy { summary, ..finding.remedy }.step(step.correcting_setting().when(condition));
        }
        finding
    }

    /// The finding with this change in place of its editor. It stays a choice unless it restores a known value and the remedy has no other change.
    pub(crate) fn add_to(self, mut finding: Finding, condition: &str) -> Finding {
        let Some(Fit { does, step: Some(step), source, .. }) = self.right().cloned() else { return finding };
        let remedy = &mut finding.remedy;
        let has_other = remedy.steps.iter().any(|it| !it.only_reads() && it.edited().is_none());
        let is_only = source != ValueSource::Computed && !has_other;
        let step = if is_only { step.correcting_setting() } else { step.correcting_setting().when(condition) };
        match remedy.steps.iter_mut().find(|it| it.edited().is_some()) {
            Some(editor) => *editor = step,
            None => remedy.steps.push(step),
        }
        remedy.summary = match source {
            _ if is_only => does,
            ValueSource::Previous | ValueSource::Peer => say!("{}. Or, if it is intended: {}", does, remedy.summary),
            _ => say!("{}. Or {}", remedy.summary, does),
        };
        // No known message says more than the setting.
        (remedy.fix, remedy.basis, remedy.culprit) = (FixKind::Guided, Basis::Tested, Some(Box::new(self.clone())));
        let value = match &self.flaw {
            Flaw::Untolerated(taints) => taints[0].split(['=', ':']).next().unwrap_or_default().to_owned(),
            _ => self.name(),
        };
        if !finding.summary.sentence().quotes(&value) {
            // The message has said that it is missing.
            let setting = if self.flaw == Flaw::Missing { say!("{} is {}", self.field, value) } else { self.cause() };
            finding.summary = finding.summary.extended(|it| say!("{}; {}", it, setting));
        }
        finding.evidence([self.evidence()])
    }

    /// The same, with its right value.
    pub(crate) fn fitting(
        mut self,
        (value, source): (Value, ValueSource),
        does: crate::check::Text,
        step: Command,
    ) -> Self {
        let does = match source {
            ValueSource::Previous => say!("{}, as before the last update", does),
            ValueSource::Peer => say!("{}, as in the pods that work", does),
            ValueSource::Computed | ValueSource::User => does,
        };
        self.fits = vec![Fit { value, source, does, step: Some(step) }];
        self
    }
}

impl Remedy {
    pub(crate) fn blaming(self, culprit: &Culprit) -> Self {
        Self { culprit: Some(Box::new(culprit.clone())), ..self }
    }
}
