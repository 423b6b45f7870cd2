//! Findings that are only the trace of something in progress: a daemon that restarts, a node that boots, a reconcile.

use crate::check::Basis;
use crate::check::Finding;
use crate::facts::{Facts, Gap, kinds, optional};
use crate::reads::Reads;
use crate::state::State::{self, *};
use crate::status::{Phase, Status, only_fails_over, status};
use crate::subject::Subject;
use crate::subject::of_finding::subjects;
use crate::time;

/// Whether one of the subjects that this state depends on is starting, and none has failed.
pub(super) fn explains(facts: &Facts<'_>, state: State, finding: &Finding) -> Result<bool, Gap> {
    let own =
        |is_meant: fn(&Subject) -> bool| subjects(state, finding).into_iter().filter(is_meant).collect::<Vec<_>>();
    let all = |kinds: &[&str]| kinds.iter().copied().map(Subject::daemons).collect::<Vec<_>>();
    let in_progress = |_: &Subject, it: &Status| it.phase == Phase::InProgress;
    // Ceph's answers and the pods are read at different moments.
    let restarts = |_: &Subject, it: &Status| it.is_starting(facts, time::FIRST_RETRIES);
    let has_just_stopped =
        |_: &Subject, it: &Status| it.phase == Phase::InProgress && it.has_just_started(facts, time::POD_START);
    let is_election = || Ok(has_ready_majority(facts)? && any(facts, &all(&["mon"]), &has_just_stopped)?);
    match (state, finding.detail.as_deref()) {
        // Ceph counts "stuck peering" from a PG's last report, so a new OSD makes idle PGs look stuck.
        (Data, _) => any(facts, &[Subject::Pgs], &in_progress),
        // The operator ends an upgrade with this step.
        (_, Some("OSD_UPGRADE_FINISHED")) => any(facts, &own(|it| it.is(kinds::CEPH_CLUSTER)), &in_progress),
        // A Service or an ingress follows a new pod within seconds.
        (Service, _) => any(facts, &own(is_daemon), &|subject, it| {
            restarts(subject, it) && it.has_just_started(facts, time::POD_START)
        }),
        _ if finding.remedy.basis == Basis::Tested => Ok(false),
        (Replicas, _) => any(facts, &[Subject::Pgs], &in_progress),
        // An election, while the others are Ready.
        (Quorum | CephAnswers | MonHeard, _) if facts.ceph_status().is_err() => is_election(),
        (MonRuns, _) if !has_ready_majority(facts)? => Ok(false),
        (MonRuns | MonHeard | InQuorum | OsdRuns | Mgr, _) | (MonSpare, Some("missing")) => {
            any(facts, &own(is_daemon), &restarts)
        }
        (Mds, _) if optional(only_fails_over(facts))? == Some(true) => {
            any(facts, &own(|it| is_daemon(it) || it.is(kinds::FILESYSTEM)), &|_, it| {
                it.has_just_started(facts, time::POD_START)
            })
        }
        // The I/O of mounted volumes pauses while a daemon is replaced.
        (Mounted, _) if finding.objects.first().is_some_and(|it| it.kind == kinds::NODE.kind) => {
            if facts.ceph_status().is_err() {
                return is_election();
            }
            any(facts, &[all(&["mon", "osd"]), own(|it| it.is(kinds::FILESYSTEM))].concat(), &has_just_stopped)
        }
        // Requests wait while a mon or an OSD is replaced, and Ceph is degraded meanwhile.
        (Requests | MdsKeepsUp, _) | (MonStore, None)
            if finding.evidence.iter().all(|it| it.source().is_ceph() && it.excerpt.contains("slow")) =>
        {
            any(facts, &all(&["mon", "osd"]), &has_just_stopped)
        }
        (
            Ovs | KubeOvnCni | PodNetwork | NodeReady | MultusInstalled | Multus | Whereabouts | Sandbox | Paths
            | NodePlugin | Registered,
            _,
        ) => {
            let boots = |subject: &Subject, it: &Status| subject.is(kinds::NODE) && it.phase == Phase::InProgress;
            let nodes = own(|it| it.is(kinds::NODE));
            Ok(nodes.len() == 1
                && any(facts, &nodes, &boots)?
                && any(facts, &own(|it| it.is(kinds::NODE) || it.is(kinds::POD)), &boots)?)
        }
        _ => Ok(false),
    }
}

fn any(facts: &Facts<'_>, subjects: &[Subject], is_starting: &dyn Fn(&Subject, &Status) -> bool) -> Result<bool, Gap> {
    let (mut reads, mut has_one) = (Reads::default(), false);
    for subject in subjects {
        match reads.take(status(facts, subject)) {
            Some(it) if it.phase >= Phase::Failed => return Ok(false),
            Some(it) => has_one |= is_starting(subject, &it),
            None => {}
        }
    }
    let is_known = reads.failed.is_empty();
    reads.finish(has_one && is_known)
}

fn is_daemon(subject: &Subject) -> bool {
    matches!(subject, Subject::Daemon { .. } | Subject::Daemons(_))
}

fn has_ready_majority(facts: &Facts<'_>) -> Result<bool, Gap> {
    Ok(optional(facts.mon_pods())?.is_some_and(|all| all.iter().filter(|it| it.is_well()).count() * 2 > all.len()))
}
