//! CEPH002: the application that its use proves is enabled on a pool that has none.
//!
//! Nothing but the name is added. The wrong one is not repaired by adding the right one, so one is enabled only where
//! everything that might use the pool could be read and agrees, and never beside another.

use crate::cure::pool_users::users;
use crate::facts::Gap;
use crate::fix::reach::Reach;
use crate::fix::{Case, Condition, Plan, Proposal, Risk, Step};
use crate::say;

pub const REACH: Reach = Reach::Reversible { changes: &[], asks_ceph: true };

pub fn plan(case: &Case<'_>) -> Result<Proposal, Gap> {
    let cluster = case.facts.cluster()?;
    if cluster.external {
        return Ok(Proposal::Guided(say!(
            "this Ceph cluster is managed externally, and the user here is not allowed to change its pools"
        )));
    }
    let Some(pool) = case.finding.detail.as_deref() else {
        return Ok(Proposal::Guided(say!("Ceph does not identify the pool")));
    };
    let mut gaps = Vec::new();
    let proofs = users(case.facts, &mut gaps)?.of(pool, &cluster.ns);
    if let Some(unknown) = gaps.first() {
        return Ok(Proposal::Guided(say!(
            "could not read what might be using the pool: {}: {}",
            unknown.fact.text(),
            unknown.why.text()
        )));
    }
    let mut proofs = proofs.into_iter();
    let (Some((application, by)), None) = (proofs.next(), proofs.next()) else {
        return Ok(Proposal::Guided(say!("it is unclear which application uses the pool")));
    };
    let enable = ["osd", "pool", "application", "enable", pool, application.as_str()];
    let disable = ["osd", "pool", "application", "disable", pool, application.as_str(), "--yes-i-really-mean-it"];
    let plan = Plan::new(say!("enable the application {} on pool {}", application, pool), Risk::Safe)
        .warning(say!(
            "the pool's purpose is known only from Kubernetes ({}); clients outside it are not visible",
            by.join(", ")
        ))
        .guard(Condition::PoolApplication { pool: pool.to_owned(), only: application.clone() })
        .step(Step::ceph(say!("enable {} on {}", application, pool), &enable, Some(&disable)))
        .next(say!("an rbd pool that was never initialized also needs: rbd pool init {}", pool));
    Ok(Proposal::Plan(plan))
}
