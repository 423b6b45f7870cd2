//! A finding that only repeats a status is needed only if no other finding is about its objects.

use crate::check::{Activity, Check, Finding, ObjectRef, Place, Severity};
use crate::checks::common::failed;
use crate::state::State;

type Found = (&'static Check, Finding);

/// Those that are not needed, in order.
pub(super) fn indices(findings: &[Found]) -> Vec<usize> {
    let others: Vec<&Finding> =
        findings.iter().filter(|it| !is_status(it) && it.1.severity > Severity::Info).map(|(_, it)| it).collect();
    let is_covered = |own: &Finding| {
        let objects = own.objects.iter().take(if own.severity == Severity::Info { usize::MAX } else { 1 });
        let mut daemons = own.at.iter().filter(|it| matches!(it, Place::Daemon(_)));
        daemons.any(|daemon| others.iter().any(|it| it.at.contains(daemon)))
            || objects.into_iter().all(|object| others.iter().any(|it| is_about(it, object)))
    };
    (0..findings.len()).filter(|&at| is_status(&findings[at]) && is_covered(&findings[at].1)).collect()
}

/// Whether it reports a failed object, or lists those in progress.
fn is_status((check, finding): &Found) -> bool {
    finding.detail.as_deref() == Some(failed::DETAIL)
        || (check.state == State::Advised && finding.activity == Activity::Recovering)
}

fn is_about(finding: &Finding, object: &ObjectRef) -> bool {
    let workload = object.stable.as_deref().and_then(|it| it.split('@').next());
    finding
        .objects
        .iter()
        .any(|it| it == object || (Some(it.name.as_str()) == workload && it.namespace == object.namespace))
        || finding.evidence.iter().any(|it| it.source().pod() == Some(&object.name))
}
