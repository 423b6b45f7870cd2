//! The remedy for a monitor whose store is damaged, which depends on what the other monitors can do.

use crate::action::Mutation;
use crate::check::Remedy;
use crate::cluster::mon::{Lost, Quorum, majority, mons, quorum};
use crate::cure::recovery::resynchronize_mon;
use crate::cure::restore;
use crate::facts::{Facts, Gap, Why};
use crate::route::mon::exits::Failed;
use crate::say;
use crate::shell::Command;

/// `None` if it is not known whether the others have a quorum.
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
        Quorum::Lost(lost) => from_survivor(facts, &lost)?,
        // Ceph was never asked.
        Quorum::Open(gaps)
            if gaps.iter().all(|gap| matches!(gap.why, Why::Forbidden(_) | Why::NotCaptured | Why::NotOffered(_))) =>
        {
            None
        }
        // The pods show it too, but not what the store of one that runs holds.
        Quorum::Open(_) => {
            let all = mons(facts)?;
            (all.iter().filter(|mon| mon.pod.is_well()).count() < majority(all.len())).then(without_survivor)
        }
    })
}

fn without_survivor() -> Remedy {
    Remedy::proved(say!(
        "copy the store of every monitor, delete none, and bring back any monitor whose store is intact. Do not restore the quorum: no monitor that runs is known to have a current store. If all are damaged, follow \"Recovery using OSDs\" in Ceph's documentation"
    ))
}

fn from_survivor<'s>(facts: &Facts<'s>, lost: &Lost<'s>) -> Result<Option<Remedy>, Gap> {
    let Some(survivor) = restore::survivor(facts, lost)? else { return Ok(Some(without_survivor())) };
    let steps = restore::steps(facts, lost, survivor, "if no other monitor can be brought back")?;
    if steps.is_empty() {
        return Ok(None);
    }
    let summary = say!("first bring back any monitor whose store is intact").then_losing(
        say!("restoring the quorum discards the other monitors, so back up mon.{} first", survivor),
        say!("Only if that gives no quorum, restore the quorum from mon.{}", survivor),
    );
    Ok(Some(Remedy::proved(summary).steps(steps)))
}

/// Not by shortening `healthCheck.daemonHealth.mon.timeout`: that starts a reconcile, which waits for the dead monitor and
/// blocks the failover.
pub(crate) fn fail_over(ns: &str, id: &str) -> Command {
    Command::from(Mutation::scale(ns, &format!("rook-ceph-mon-{id}"), 0))
        .when("if it cannot be repaired and the others hold the quorum, so that Rook replaces it in ten minutes")
}
