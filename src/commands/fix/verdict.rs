//! What remains when `fix` has nothing more to do, by the verdict of a diagnosis.

use super::Session;
use crate::check::Severity;
use crate::commands::question::suppressions;
use crate::exit::{Exit, Failed};
use crate::lang::Text;
use crate::report::{Report, headline, words};
use crate::say;

/// One for each cluster.
pub(super) fn reports(session: &Session<'_>) -> Result<Vec<Report>, Failed> {
    let entries = session.cli.choice.suppressions.as_deref().map_or_else(|| Ok(Vec::new()), suppressions)?;
    let now = session.opened.source().now();
    Ok(session.diagnoses.iter().map(|it| Report::for_verdict(it, now, &entries, session.lang)).collect())
}

/// That of a diagnosis, except that a fault with a root cause is a fix that was not applied.
pub(super) fn exit(reports: &[Report]) -> Exit {
    let has_fault = |report: &Report| {
        let mut roots = report.root_causes.iter().filter_map(|id| report.finding(id));
        roots.any(|it| it.severity > Severity::Info && !it.is_about_missing_data())
    };
    match reports.iter().any(has_fault) {
        true => Exit::FixNotApplied,
        false => reports.iter().fold(Exit::Healthy, |worst, it| worst.worse(it.exit())),
    }
}

/// Why there is no all-clear, for a cluster without a root cause to fix.
pub(super) fn remains(reports: &[Report]) -> Option<Text> {
    let report = reports.iter().find(|it| it.exit() != Exit::Healthy)?;
    Some(match (report.only_degraded(), words::waiting(report)) {
        (Some(degraded), _) => say!("there is no root cause to fix, but {}", degraded.summary()),
        (None, Some(waiting)) => say!("there is no root cause to fix, but the cluster is {}", waiting),
        (None, None) if report.exit() == Exit::Unknown => say!("no fault was found, but some checks lacked data"),
        (None, None) => say!("there is no root cause to fix, but {}", headline::headline(report)),
    })
}
