//! Findings that are only the trace of something in progress: a daemon that restarts, a node that boots, a reconcile.

use crate::check::Finding;
use crate::facts::{Facts, Gap, kinds};
use crate::reads::Reads;
use crate::state::State::{self, *};
use crate::status::{Phase, status};
use crate::subject::Subject;
use crate::subject::of_finding::subjects;
use crate::time;

/// Whether one of the subjects that this state is about is starting, and none has failed.
pub(super) fn explains(facts: &Facts<'_>, state: State, finding: &Finding) -> Result<bool, Gap> {
    let is_deciding: fn(&Subject) -> bool = match (state, finding.detail.as_deref()) {
        // Ceph counts "stuck peering" from a PG's last report, so a new OSD makes idle PGs look stuck.
        (Data, _) => |it| *it == Subject::Pgs,
        // The operator ends an upgrade with this step.
        (_, Some("OSD_UPGRADE_FINISHED")) => |it| it.is(kinds::CEPH_CLUSTER),
        _ if finding.remedy.is_proved => return Ok(false),
        (Replicas, _) => |it| *it == Subject::Pgs,
        (MonRuns | MonHeard | InQuorum | OsdRuns | OsdHeard | Mgr, _) | (MonSpare, Some("missing")) => is_daemon,
        (Mds | Service, _) => |it| is_daemon(it) || it.is(kinds::FILESYSTEM),
        (
            Ovs | KubeOvnCni | PodNetwork | NodeReady | MultusInstalled | Multus | Sandbox | Paths | NodePlugin
            | Registered,
            _,
        ) => |it| it.is(kinds::NODE) || it.is(kinds::POD),
        _ => return Ok(false),
    };
    let (mut reads, mut is_starting) = (Reads::default(), false);
    for subject in subjects(state, finding).into_iter().filter(is_deciding) {
        match reads.take(status(facts, &subject)) {
            Some(it) if it.phase >= Phase::Failed => return Ok(false),
            // Ceph's answers and the pods are read at different moments.
            Some(it) => is_starting |= it.is_starting(facts, time::FIRST_RETRIES),
            None => {}
        }
    }
    let is_known = reads.failed.is_empty();
    reads.finish(is_starting && is_known)
}

fn is_daemon(subject: &Subject) -> bool {
    matches!(subject, Subject::Daemon { .. } | Subject::Daemons(_))
}
