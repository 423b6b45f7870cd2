//! Findings that only repeat the status of a failed object. They are dropped where another finding says more.

use crate::check::Summary;
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::rook::failures::innermost;
use crate::facts::{Facts, Gap, Unknown};
use crate::say;
use crate::status::{Phase, Status, status};
use crate::subject::Subject;

/// The `detail` of such a finding.
pub(crate) const DETAIL: &str = "status";

/// One for each of these objects that has failed.
pub(crate) fn findings(
    facts: &Facts<'_>,
    subjects: impl IntoIterator<Item = Subject>,
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<Finding>, Gap> {
    let read = facts.each(subjects, status)?;
    gaps.extend(read.blind);
    let failed = read.seen.into_iter().filter(|(_, it)| it.phase == Phase::Failed);
    Ok(failed.filter_map(|(subject, it)| Some(finding(subject.to_object()?, it))).collect())
}

pub(crate) fn finding(object: ObjectRef, Status { state, since, error, .. }: Status) -> Finding {
    let (summary, remedy) = match &error {
        Some(error) => {
            let words = error.excerpt.split(", requeuing").next().unwrap_or_default().replace('\\', "");
            let words = words.trim_start_matches(&state.english()).trim_start_matches([',', ' ']);
            let words = say!("{}", if error.source().is_message() { innermost(words) } else { words });
            (
                Summary::quoting(say!("{} stays {}", object, state), &words),
                say!("fix the quoted error; Kubernetes and Rook retry automatically"),
            )
        }
        None => {
            (say!("{} stays {}, and reports no error", object, state).into(), say!("find out what it is waiting for"))
        }
    };
    let evidence = error.into_iter().chain([Evidence::field(&object, "status", state.english())]);
    Finding::warning(object, summary, Remedy::open(remedy)).detail(DETAIL).since(since).evidence(evidence).symptom()
}
