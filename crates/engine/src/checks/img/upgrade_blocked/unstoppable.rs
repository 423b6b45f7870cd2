//! Pools without a replica to spare, which never let one of their OSDs stop.

use crate::check::{Cause, Joint};
use crate::check::{Evidence, Finding, Remedy, Text};
use crate::cure::ceph_commands::set_pool;
use crate::facts::{Facts, Gap, optional};
use crate::lang::{clauses, listed};
use crate::objects::ceph::Pool;
use crate::route::osd::update::is_tight;
use crate::say;

/// Names those pools. Without any, it quotes the pools that have no replica to spare.
pub(crate) fn explain(facts: &Facts<'_>, blocking: &[&Pool], mut finding: Finding) -> Result<Finding, Gap> {
    let quote = |pool: &Pool| {
        Evidence::ceph(
            "osd pool ls detail",
            format!("{}: size {}, min_size {}", pool.pool_name, pool.size, pool.min_size),
        )
    };
    if blocking.is_empty() {
        let pools = optional(facts.pools())?.into_iter().flatten();
        return Ok(finding.evidence(pools.filter(is_tight).take(3).map(quote)));
    }
    finding.evidence.splice(..0, blocking.iter().take(3).map(|it| quote(it)));
    let cluster = facts.cluster()?;
    let names = |pools: &[&Pool]| listed(pools.iter().take(4).map(|pool| pool.pool_name.as_str()));
    let (single, tight): (Vec<&Pool>, Vec<&Pool>) = blocking.iter().partition(|it| it.size == 1);
    // With one replica, or only the data chunks, a second failure loses data.
    let (lowered, enlarged): (Vec<&Pool>, Vec<&Pool>) =
        tight.iter().partition(|it| it.size >= 3 && it.erasure_code_profile.is_empty());
    let about = |pools: &[&Pool], text: Text| (!pools.is_empty()).then_some(text);
    let causes = [
        about(&single, say!("there is only one replica of the data in {}", names(&single))),
        about(&tight, say!("min_size equals size in pool {}", names(&tight))),
    ];
    let fixes = [
        about(
            &single,
            say!(
                "give {} three replicas: replicated.size in the resource that owns it, or by command if none does, as for .mgr",
                names(&single)
            ),
        ),
        about(&lowered, say!("set min_size of {} to one less than its size", names(&lowered))),
        about(
            &enlarged,
            say!(
                "give {} a replica to spare: size 3 with min_size 2, or with erasure coding two coding chunks and min_size at dataChunks plus 1",
                names(&enlarged)
            ),
        ),
    ];
    let summary =
        finding.summary.clone().with(Cause::Own(Joint::Because, say!("{}", clauses(causes.into_iter().flatten()))));
    let remedy =
        Remedy::proved(say!("{}; the update then continues automatically", clauses(fixes.into_iter().flatten())))
            .steps(single.iter().map(|it| set_pool(cluster, &it.pool_name, "size", 3)))
            .steps(lowered.iter().map(|it| set_pool(cluster, &it.pool_name, "min_size", it.size - 1)));
    Ok(finding.explained(summary, remedy).lacks(single.is_empty().then_some(&[])))
}
