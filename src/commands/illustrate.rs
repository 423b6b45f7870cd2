//! Reads what a person is shown of the first root cause beside its finding: the diff of its fix, or the path of its object.

use std::time::Duration;

use crate::check::Confidence;
use crate::diagnosis::{Diagnosis, ask};
use crate::facts::Source;
use crate::report::diff::Diff;
use crate::report::{Report, headline};
use crate::subject::Subject;
use crate::why::branch::failing_branch;

/// The report is complete without them.
const TIMEOUT: Duration = Duration::from_secs(3);

pub(super) async fn illustrate(source: &dyn Source, diagnosis: &Diagnosis, report: &mut Report, time_left: Duration) {
    let at = report.findings.iter().position(|it| report.root_causes.first() == Some(&it.id));
    let (Some(placed), Some(cluster)) = (at.map(|at| &diagnosis.findings[at]), &diagnosis.cluster) else { return };
    let (timeout, lang) = (time_left.min(TIMEOUT), report.lang);
    if placed.finding.explanation.confidence > Confidence::Low {
        if headline::first_root(report).is_some_and(|it| it.remedy.can_apply) {
            report.diff = ask(source, cluster, timeout, |facts| Diff::read(facts, placed)).await.unwrap_or_default();
        }
    } else if let Some(subject) = placed.finding.objects.first().and_then(Subject::of_object) {
        report.path = ask(source, cluster, timeout, |facts| failing_branch(facts, &subject, &report.concerns, lang))
            .await
            .unwrap_or_default();
    }
}
