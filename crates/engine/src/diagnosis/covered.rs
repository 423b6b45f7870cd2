//! A finding that only repeats a status is needed only if no other finding is about its objects, and no check that
//! could have had one was left out by `--only` or `--skip`.

use crate::check::{Activity, Check, Finding, ObjectRef, Place, Severity};
use crate::checks::csi::operation_pending::OVERDUE;
use crate::findings::failed;
use crate::state::{Reach, State};

type Found = (&'static Check, Finding);

/// Those that are not needed, in order.
pub(super) fn indices(findings: &[Found], checks: &[&Check]) -> Vec<usize> {
    // A denied read of a pod's log names the pod, but says nothing of its state.
    let others: Vec<&Finding> = findings
        .iter()
        .filter(|it| !is_status(it) && !it.0.about_sight && it.1.severity > Severity::Info)
        .map(|(_, it)| it)
        .collect();
    // A fault of a node or of its network accounts for the pods there.
    let of_nodes = findings.iter().filter(|(check, it)| {
        it.severity == Severity::Critical
            && it.denies.unwrap_or(check.state) <= State::Sandbox
            && it.denies.unwrap_or(check.state).reach() != Reach::Thing
    });
    let nodes: Vec<&str> = of_nodes.flat_map(|(_, it)| &it.at).filter_map(Place::as_node).collect();
    let is_covered = |own: &Finding| {
        let mut objects = own.objects.iter().take(if own.severity == Severity::Info { usize::MAX } else { 1 });
        let mut daemons = own.at.iter().filter(|it| matches!(it, Place::Daemon(_)));
        daemons.any(|daemon| others.iter().any(|it| it.at.contains(daemon)))
            || own.at.iter().filter_map(Place::as_node).any(|it| nodes.contains(&it))
            || objects.all(|object| others.iter().any(|it| is_about(it, object)))
    };
    // A fault is reported for a group of objects, and may name only some of them.
    let is_reported = |own: &Finding| {
        let mut faults = findings.iter().filter(|(check, it)| !check.about_sight && it.severity > Severity::Info);
        own.detail.as_deref() == Some(OVERDUE)
            && faults.any(|(_, it)| own.objects.iter().any(|object| is_about(it, object)))
    };
    let is_needless =
        |it: &Found| is_status(it) && (is_covered(&it.1) || is_reported(&it.1) || is_skipped(&it.1, checks));
    (0..findings.len()).filter(|&at| is_needless(&findings[at])).collect()
}

/// Whether it stands in for a state, as one about a pod does, and a check of that state or of the next one does not run.
fn is_skipped(finding: &Finding, checks: &[&Check]) -> bool {
    let rests_on = |upper: State, lower: State| upper.rests_on().iter().any(|(it, _)| *it == lower);
    let mut skipped = crate::checks::ALL.iter().filter(|it| !checks.contains(it)).map(|it| it.state);
    finding.denies.is_some_and(|own| skipped.any(|it| it == own || rests_on(it, own) || rests_on(own, it)))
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
