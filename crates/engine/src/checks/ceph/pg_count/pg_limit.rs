//! Ceph refuses to create a pool with too many placement groups for its OSDs.

use serde_json::Value;

use crate::check::{Evidence, Finding, Remedy};
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::cure::ceph_commands::set_option;
use crate::cure::commands::ceph_call;
use crate::facts::{Cluster, Facts, Gap, Settled, both, optional};
use crate::say;
use crate::shell::Effect;

/// Whether a command ended because of that. Its exit status is an errno, and 34 is ERANGE. Ceph also returns that for an
/// invalid `pg_num` or `pgp_num`, so where its message is quoted, it must name the limit.
pub(crate) fn is_refused(words: &str) -> bool {
    if words.contains("ERANGE") {
        return words.contains("mon_max_pg_per_osd");
    }
    words.contains("pool") && words.trim_end().ends_with("exit status 34")
}

/// Adds the placement groups per OSD, counting all replicas, and the limit.
pub(crate) fn with_load(facts: &Facts<'_>, finding: Finding) -> Result<Finding, Gap> {
    const DEFAULT: u64 = 250;
    let known = both(optional(facts.pools()), optional(facts.osd_tree()));
    let ((Some(pools), Some(tree)), settings) = both(known, optional(facts.ceph_settings()))? else {
        return Ok(finding);
    };
    let osds = tree.osds().filter(|osd| osd.reweight > 0.0).count() as u64;
    let replicas = pools.iter().map(|pool| u64::from(pool.pg_num).saturating_mul(pool.size as u64));
    let replicas = replicas.fold(0, u64::saturating_add);
    let Some(each) = replicas.checked_div(osds) else { return Ok(finding) };
    let set = |all: &Value| all.get("mon_max_pg_per_osd")?.as_array()?.last().and_then(number);
    let load = match settings.map(|all| set(all).unwrap_or(DEFAULT)) {
        Some(limit) => say!("each OSD has {} placement groups now, and mon_max_pg_per_osd allows {}", each, limit),
        None => say!("each OSD has {} placement groups now", each),
    };
    let told = format!("pg_num x size of all pools: {replicas}, on {osds} OSDs that are in");
    let summary = say!("{}; {}", finding.summary, load);
    Ok(Finding { summary: summary.into(), ..finding }.evidence([Evidence::ceph("osd pool ls detail", told)]))
}

fn number(value: &Value) -> Option<u64> {
    value.as_u64().or_else(|| value.as_str()?.parse().ok())
}

/// The operator's error, if this is why it cannot create a pool for this object store.
pub(crate) fn of_store(facts: &Facts<'_>, store: &str) -> Result<Option<Evidence>, Gap> {
    let Ok(Some((pod, log))) = operator_log(facts).settled()? else { return Ok(None) };
    let is_of_it = |text: &str| text.contains(&format!("pool {store}.")) || text.contains(&format!("pool \"{store}."));
    let refused = |text: &str| is_refused(text) && text.contains("failed to create") && is_of_it(text);
    let line = log.lines.iter().rev().find(|line| refused(&line.text));
    Ok(line.map(|line| Evidence::log(&pod.ns, &pod.name, OPERATOR, line)))
}

/// The operator retries automatically.
pub(crate) fn remedy(cluster: &Cluster) -> Remedy {
    let raise = set_option(cluster, "global", "mon_max_pg_per_osd", 400);
    Remedy::proved(say!("let the autoscaler lower pg_num, or add OSDs; if the OSDs have enough memory, raise mon_max_pg_per_osd. The operator retries automatically").then_losing(say!("removing a pool deletes its data, so check in `ceph df` that it is empty"),say!("Or remove unused pools")))
    .step(ceph_call(Effect::Reads, cluster, "osd pool autoscale-status"))
    .step(raise.when("only where the OSDs have the memory, and the limit is below 400"))
}
