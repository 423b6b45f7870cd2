//! The verdict and the exit status. Every command that judges a cluster takes them from a [`super::Report`].

use super::degraded::Degraded;
use super::suppressed::Decided;
use super::{FailOn, Verdict};
use crate::check::Severity;
use crate::checks::csi::operation_pending::is_of_requests;
use crate::diagnosis::{Diagnosis, Outcome, Placed};
use crate::exit::Exit;

/// The inputs to the verdict and the exit status.
pub(super) struct Seen {
    critical: bool,
    warning: bool,
    /// Something could not be looked at.
    pub blind: bool,
    /// The findings about requests that still wait, by index.
    pub waiting: Vec<usize>,
}

impl Seen {
    pub(super) fn of(diagnosis: &Diagnosis, decided: &Decided, degraded: Option<&Degraded>) -> Self {
        // Suppressed findings do not count. But missing data is still missing, even if someone knows about it.
        let counted = diagnosis.findings.iter().enumerate().filter(|(at, _)| !decided.suppressed.contains_key(at));
        let waiting = counted.clone().filter(|(_, it)| is_of_requests(it.check, &it.finding));
        let waiting: Vec<usize> = waiting.map(|(at, _)| at).collect();
        let counted: Vec<&Placed> = counted.map(|(_, placed)| placed).collect();
        // A finding about visibility reports missing data: it makes the result unknown, not bad.
        let any = |severity| {
            let mut findings = counted.iter().filter(|placed| !placed.check.about_sight);
            findings.any(|placed| placed.finding.severity == severity)
        };
        let blinded = diagnosis.outcomes.iter().any(Outcome::lacks_data);
        let sight = |placed: &Placed| placed.check.about_sight && placed.finding.severity > Severity::Info;
        Self {
            critical: any(Severity::Critical),
            warning: any(Severity::Warning) || degraded.is_some() || !waiting.is_empty(),
            blind: blinded || diagnosis.cluster.is_none() || diagnosis.findings.iter().any(sight),
            waiting,
        }
    }

    pub(super) fn verdict(&self) -> Verdict {
        match self {
            Self { critical: true, .. } => Verdict::Critical,
            Self { warning: true, .. } => Verdict::Warning,
            Self { blind: true, .. } => Verdict::Unknown,
            _ => Verdict::Healthy,
        }
    }

    pub(super) fn exit(&self, fail_on: FailOn) -> Exit {
        match self {
            _ if fail_on == FailOn::Never => Exit::Healthy,
            Self { critical: true, .. } => Exit::Critical,
            Self { warning: true, .. } if fail_on == FailOn::Warning => Exit::Warning,
            Self { blind: true, .. } => Exit::Unknown,
            _ => Exit::Healthy,
        }
    }
}
