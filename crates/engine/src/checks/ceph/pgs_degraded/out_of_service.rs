//! Replicas that have no other place while an OSD is out of service. Waiting restores nothing, and `safe-to-destroy` never passes.

use crate::action::Mutation;
use crate::check::{Remedy, Text};
use crate::cluster::ceph::crush::{room_on, rule_of};
use crate::cluster::osd::osds::{id_of, names};
use crate::cluster::rook::operator::restart;
use crate::cure::commands::ceph;
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::ceph::Pool;
use crate::operation::CephChange;
use crate::say;
use crate::shell::Command;

/// The cause and the remedy, if every OSD that is down is out and has no pod, and one of these pools does not fit without them.
pub(crate) fn cause(facts: &Facts<'_>, pools: &[&Pool]) -> Result<Option<(Text, Remedy)>, Gap> {
    let cluster = facts.cluster()?;
    let read = both(both(facts.osd_tree(), facts.crush_rules()), both(facts.osd_pods(), facts.daemon_deployments()));
    // An incomplete list does not show that an OSD has no pod.
    let read = optional(read)?.filter(|_| facts.flaws().is_empty());
    let Some(((tree, rules), (pods, deployments))) = read else { return Ok(None) };
    let down: Vec<_> = tree.osds().filter(|osd| osd.is_down()).collect();
    let deployment = |id: i64| format!("rook-ceph-osd-{id}");
    let is_stopped = |id: i64| {
        pods.iter().all(|pod| id_of(pod) != Some(id)) && deployments.iter().any(|it| it.name == deployment(id))
    };
    let (Some(first), true) = (down.first(), down.iter().all(|osd| osd.reweight == 0.0 && is_stopped(osd.id))) else {
        return Ok(None);
    };
    let short = pools.iter().find_map(|pool| {
        let room = room_on(rule_of(pool, rules)?, tree, pool.size, |osd| osd.reweight > 0.0)?;
        (room.copies < pool.size).then_some((pool, room.copies))
    });
    let Some((pool, replicas)) = short else { return Ok(None) };
    let who = names(down.iter().map(|osd| osd.id));
    let cause = say!(
        "{} is out of service, and the other OSDs can hold only {} of the {} replicas of pool {}",
        who,
        replicas,
        pool.size,
        pool.pool_name
    )
    .with_headline(say!(
        "{} is down and out, and the other OSDs can hold only {} of the {} replicas of pool {}",
        who,
        replicas,
        pool.size,
        pool.pool_name
    ));
    let (ns, id) = (&cluster.ns, first.id);
    let name = deployment(id);
    let remedy = Remedy::proved(say!("if the disk of osd.{} works, start the OSD and mark it in. If it is dead, put in an empty disk", id).then_losing(say!("a purged OSD cannot come back with its data, so keep its disk until all PGs are clean"),say!("Then, only if all PGs are active, purge the OSD (osd purge), delete Deployment {} and restart the operator, which creates a new OSD", name)))
    .step(Command::from(Mutation::scale(ns, &name, 1)).when("if its disk works"))
    .step(ceph(cluster, CephChange::MarkIn(id.to_string())).after_that())
    .step(Command::disrupts(format!("kubectl -n {ns} delete deployment {name}")).when("if it was purged"))
    .step(restart(&cluster.operator_ns).after_that());
    Ok(Some((cause, remedy)))
}
