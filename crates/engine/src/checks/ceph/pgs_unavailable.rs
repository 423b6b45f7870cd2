mod mgr_unreachable;
mod one_host;
mod peering_hangs;
mod unreported;

use super::{old_pg_states, pg_states, places, pool_names, pools_of};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::ceph::health::{acting, unless_muted};
use crate::cure::ceph_commands::min_size_advice;
use crate::cure::commands::ceph_call;
use crate::facts::{Cluster, Facts, Gap, Settled, both, known};
use crate::findings::rules;
use crate::objects::ceph::{HealthCheck, Pool};
use crate::say;
use crate::shell::{Effect, quoted};

check! {
    /// # What it finds
    /// PGs are inactive, down, stale or incomplete, so their I/O hangs.
    ///
    /// # What it looks at
    /// The health code PG_AVAILABILITY: placement groups that are inactive, down, stale, unknown or incomplete, by
    /// pool. PGs that are only peering, as they do for seconds after every change, are a warning.
    ///
    /// If PGs are stuck peering although all OSDs are up, it looks for one OSD that is the primary of all of them, and
    /// for a kernel that is known to cause this.
    ///
    /// # Why it matters
    /// Reads and writes to these placement groups hang, and with them every volume and file on the pool, until enough
    /// OSDs of each PG are up. Without an active mgr the states that Ceph shows are stale, and the result is unknown.
    ///
    /// # Confirm by hand
    /// `ceph health detail`, `ceph pg dump_stuck inactive`, `ceph pg <id> query`.
    ///
    /// # Fix
    /// Bring back the OSDs that hold the data. Never mark an OSD lost, and never lower `min_size` to 1, to get PGs
    /// active: that trades the outage for lost writes.
    ///
    /// # References
    /// Ceph: health code PG_AVAILABILITY, "Troubleshooting PGs".
    "CEPH003" "pgs-unavailable" Ceph,
    needs: [CephHealth, CephStatus, Pools, OsdDump, OsdTree, CrushRules, Nodes, OsdPods],
    breaks: Data,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (health, status) = both(facts.ceph_health(), facts.ceph_status())?;
    let Some(code) = health.checks.get("PG_AVAILABILITY") else {
        return Ok(Answered::passed().blind(old_pg_states(facts, status)?));
    };
    let cluster = facts.cluster()?;
    let mut gaps = Vec::new();
    let all = known(facts.pools().settled()?, &mut gaps).map(Vec::as_slice).unwrap_or_default();
    let pools = pools_of(code.details(), all);
    let severity = if only_peering(code) { Severity::Warning } else { Severity::Critical };
    let which = pool_names(&pools);
    let remedy = match short_of_shards(code, all) {
        Some(pool) => restore_shards(cluster, pool),
        None => Remedy::advice(say!(
            "bring back the OSDs that hold the data; never mark an OSD lost or set min_size 1 instead"
        )),
    };
    let summary = say!("data is unavailable in {}: {}", which, code.summary.message)
        .with_headline(say!("data is unavailable in {}", which));
    let finding = Finding::new(unless_muted(code, severity), ObjectRef::cluster(cluster), summary, remedy)
        .at(places(&pools))
        .evidence(code.details().take(4).map(|detail| Evidence::ceph("health detail", detail)))
        .evidence([pg_states(status)]);
    let finding = rules::best(
        &CHECK,
        finding,
        &mut gaps,
        &[
            ("mgr-lacks-ip-family", &|it| mgr_unreachable::explain(facts, status, it)),
            ("peering-hangs", &|it| peering_hangs::explain(facts, code, status, it)),
            ("too-few-hosts", &|it| one_host::explain(facts, &pools, all, it)),
            ("pgs-unreported", &|it| unreported::explain(facts, code, status, it)),
        ],
    )?;
    Ok(Answered::judged(vec![finding]).blind(gaps))
}

/// An erasure-coded pool with an incomplete PG that has fewer shards than `min_size`. Ceph suggests a lower `min_size`
/// for every incomplete PG, but it can help only here.
fn short_of_shards<'p>(code: &HealthCheck, pools: &'p [Pool]) -> Option<&'p Pool> {
    /// In an acting set, a shard without an OSD.
    const NO_OSD: i64 = 0x7fff_ffff;
    pools.iter().filter(|pool| !pool.erasure_code_profile.is_empty()).find(|pool| {
        let prefix = format!("pg {}.", pool.pool);
        let mut incomplete = code.details().filter(|it| it.starts_with(&prefix) && it.contains("incomplete, "));
        incomplete.any(|detail| acting(detail).filter(|osd| *osd != NO_OSD).count() < pool.min_size)
    })
}

fn restore_shards(cluster: &Cluster, pool: &Pool) -> Remedy {
    Remedy::proved(say!("Start the down OSDs first. With fewer than k shards left, only the missing OSDs can bring the data back").then_losing(say!("one more failure before the pool has recovered loses data"),say!("Only if they are lost for good, lower min_size on erasure-coded pool {} until it has recovered, and never below its profile's k", &pool.pool_name)))
    .step(ceph_call(Effect::Reads, cluster, &format!("osd erasure-code-profile get {}", quoted(&pool.erasure_code_profile))))
    .step(min_size_advice(Effect::Destroys, cluster, &pool.pool_name, "<k>").when("only if the missing OSDs are lost for good, and k shards are left"))
    .step(min_size_advice(Effect::Changes, cluster, &pool.pool_name, pool.min_size).when("when the PGs have recovered"))
}

/// Peering finishes within seconds, unless the message shows something else.
fn only_peering(code: &HealthCheck) -> bool {
    let message = &code.summary.message;
    let worse = ["inactive", "down", "stale", "unknown", "incomplete"];
    message.contains("peering") && !worse.iter().any(|state| message.contains(state))
}
