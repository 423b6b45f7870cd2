//! Reads what a person is shown of the first root cause beside its finding: how far its mon, OSD or disk has got, and the plan and diff of its fix or
//! the path of its object.

use std::time::Duration;

use rookdoctor_engine::route::{self, Connections, Route};

use crate::check::{Area, Confidence};
use crate::diagnosis::{Diagnosis, Placed, ask};
use crate::facts::{Facts, Gap, Source};
use crate::fix::outlook::outlook;
use crate::operation::Choice;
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
    report.route = ask(source, cluster, timeout, |facts| first_to_stop(facts, placed)).await.unwrap_or_default();
    if placed.finding.explanation.confidence > Confidence::Low {
        if headline::first_root(report).is_some_and(|it| it.remedy.can_apply) {
            report.diff = ask(source, cluster, timeout, |facts| Diff::read(facts, placed)).await.unwrap_or_default();
            let planned = outlook(source, diagnosis, placed, report.diff.is_some(), timeout);
            report.planned = tokio::time::timeout(timeout, planned).await.unwrap_or_default();
            // The diff must be of the plan that the screen describes, which may restore another value than the check would set.
            if let Some(Choice { steps, .. }) =
                Choice::rollback(&placed.finding).filter(|_| report.planned.as_ref().is_some_and(|it| it.is_rollback))
            {
                let read =
                    |facts: &Facts<'_>| Diff::of_step(facts, &placed.finding, steps.first().map(|it| &it.command));
                let rollback = ask(source, cluster, timeout, read).await.unwrap_or_default();
                let values = |diff: &Diff| Vec::from_iter(diff.lines.iter().map(|it| it.value.clone()));
                if rollback.is_some() && rollback.as_ref().map(values) != report.diff.as_ref().map(values) {
                    report.diff = rollback;
                }
            }
        }
    } else if let Some(subject) = placed.finding.objects.first().and_then(Subject::of_object) {
        report.path = ask(source, cluster, timeout, |facts| failing_branch(facts, &subject, &report.concerns, lang))
            .await
            .unwrap_or_default();
    }
}

/// Of its first daemons, the one that has stopped earliest; without any, the disk of its node.
fn first_to_stop(facts: &Facts<'_>, placed: &Placed) -> Result<Option<Route>, Gap> {
    const PLACES: usize = 5;
    let at = &placed.finding.at;
    let of_kind = |kind| Vec::from_iter(at.iter().filter(|it| it.as_daemon(kind).is_some()));
    let places = match placed.check.area {
        Area::Mon => of_kind("mon"),
        Area::Osd if of_kind("osd").is_empty() => at.iter().filter(|it| it.as_node().is_some()).collect(),
        Area::Osd => of_kind("osd"),
        _ => Vec::new(),
    };
    let subjects = places.into_iter().filter_map(Subject::of_place).take(PLACES);
    // The diagnosis has tested them.
    let read = facts.each(subjects, |facts, it| route::of(facts, it, Connections::Skipped))?;
    Ok(read.seen.into_iter().filter_map(|(_, it)| it).filter(Route::has_stopped).min_by_key(|it| it.hops.len()))
}
