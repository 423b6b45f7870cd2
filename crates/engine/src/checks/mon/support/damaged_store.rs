//! The remedy for a monitor whose store is damaged, which depends on what the other monitors can do.

use crate::check::Remedy;
use crate::checks::common::recovery::{restore_quorum, resynchronize_mon};
use crate::checks::mon::support::exits::Failed;
use crate::checks::mon::{Quorum, majority, mons, quorum};
use crate::facts::{Cluster, Facts, Gap, Why};
use crate::say;
use crate::shell::Command;

/// `None` if it is not known whether the others have a quorum, or none of them runs.
pub(crate) fn remedy(facts: &Facts<'_>, Failed { mon, pod }: &Failed<'_>) -> Result<Option<Remedy>, Gap> {
    let cluster = facts.cluster()?;
    Ok(match quorum(facts)? {
        Quorum::Holds { .. } => {
            let volume = pod.spec.volumes.iter().find(|volume| volume.name == "ceph-daemon-data");
            let store = volume.and_then(|volume| volume.host_path.as_ref());
            let copy = store.map(|store| resynchronize_mon(&cluster.ns, &mon.pod.name, &mon.pod.node, &store.path));
            let summary = say!(
                "the other monitors have the quorum, so nothing is lost: check the disk of {}, and give mon.{} a new store or let Rook fail it over",
                mon.pod.node,
                mon.id
            );
            Some(Remedy::proved(summary).steps(copy.into_iter().flatten()).step(fail_over(&cluster.ns, mon.id)))
        }
        Quorum::Lost(lost) => lost.answered.first().map(|survivor| from_survivor(cluster, &survivor.name)),
        // Ceph was never asked.
        Quorum::Open(gaps)
            if gaps.iter().all(|gap| matches!(gap.why, Why::Forbidden(_) | Why::NotCaptured | Why::NotOffered(_))) =>
        {
            None
        }
        // The pods show it too, if a busy survivor does not respond in time.
        Quorum::Open(_) => {
            let all = mons(facts)?;
            let running: Vec<&str> = all.iter().filter(|mon| mon.pod.is_well()).map(|mon| mon.id).collect();
            running.first().filter(|_| running.len() < majority(all.len())).map(|id| from_survivor(cluster, id))
        }
    })
}

fn from_survivor(cluster: &Cluster, survivor: &str) -> Remedy {
    let summary = say!(
        "first bring back any monitor whose store is intact. Only if that gives no quorum, back up mon.{} and restore the quorum from it, which discards the other monitors",
        survivor
    );
    Remedy::proved(summary).steps(restore_quorum(cluster, survivor, "if no other monitor can be brought back"))
}

/// Not by shortening `healthCheck.daemonHealth.mon.timeout`: that starts a reconcile, which waits for the dead monitor and
/// blocks the failover.
pub(crate) fn fail_over(ns: &str, id: &str) -> Command {
    Command::disrupts(format!("kubectl -n {ns} scale deployment rook-ceph-mon-{id} --replicas=0"))
        .when("if it cannot be repaired and the others hold the quorum, so that Rook replaces it in ten minutes")
}
