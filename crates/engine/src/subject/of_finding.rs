//! The subjects of a finding.

use super::Subject;
use crate::check::Finding;
use crate::cluster::rook::daemons::deployment_name;
use crate::facts::kinds;
use crate::state::State::{self, *};

/// Its objects and places; and if it names no daemon, those that its state is about. Nearly every finding about Ceph names the
/// CephCluster, which therefore counts only if there is nothing else.
pub(crate) fn subjects(state: State, finding: &Finding) -> Vec<Subject> {
    let objects = finding.objects.iter().filter_map(Subject::of_object);
    let (cluster, mut own): (Vec<_>, Vec<_>) =
        objects.chain(finding.at.iter().filter_map(Subject::of_place)).partition(|it| it.is(kinds::CEPH_CLUSTER));
    let has_daemon = own.iter().any(|it| matches!(it, Subject::Daemon { .. }));
    // Each daemon stands for its Deployment, which is one of its settings.
    let deployments: Vec<String> = own
        .iter()
        .filter_map(|it| if let Subject::Daemon { kind, id } = it { Some(deployment_name(kind, id)) } else { None })
        .collect();
    own.retain(|it| {
        !(it.is(kinds::DEPLOYMENT) && matches!(it, Subject::Object { name, .. } if deployments.contains(name)))
    });
    own.extend(of_state(state).filter(|it| !has_daemon || *it == Subject::Pgs));
    if own.is_empty() { cluster } else { own }
}

/// The part of Ceph that a state is about.
pub(crate) fn of_state(state: State) -> Option<Subject> {
    Some(match state {
        MonStore | MonRuns | MonHeard | InQuorum | Quorum | MonSpare | OperatorReachesMons | CephAnswers => {
            Subject::daemons("mon")
        }
        Mgr | Modules => Subject::daemons("mgr"),
        OsdRuns | OsdHeard | Heartbeats | Requests | Space => Subject::daemons("osd"),
        Mds | MdsKeepsUp => Subject::daemons("mds"),
        Placeable | Data | Replicas => Subject::Pgs,
        _ => return None,
    })
}
