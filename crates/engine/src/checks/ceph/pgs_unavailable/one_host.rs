//! Data unavailable for lack of hosts: either the pool's failure domain is the OSD, so one node took down several replicas,
//! or it is the host and there are fewer hosts than required replicas.

use std::collections::{BTreeMap, BTreeSet};

use crate::action::Mutation;
use crate::check::{Evidence, Finding, Remedy};
use crate::cluster::osd::osds::is_crush_host;
use crate::facts::{Facts, Gap, Settled, both};
use crate::lang::listed;
use crate::objects::ceph::{CrushRule, Pool};
use crate::say;

/// Whether a rule takes OSDs without looking at their hosts.
fn is_by_osd(rule: &CrushRule) -> bool {
    let mut chosen = rule.steps.iter().filter(|step| step.op.starts_with("choose")).peekable();
    chosen.peek().is_some() && chosen.all(|step| step.kind == "osd")
}

/// Explains data that cannot be reached though only one host is away.
pub(crate) fn explain(
    facts: &Facts<'_>,
    affected: &BTreeMap<&str, u32>,
    pools: &[Pool],
    finding: Finding,
) -> Result<Finding, Gap> {
    let (dump, tree) = both(facts.osd_dump().settled(), facts.osd_tree().settled())?;
    let (Ok(dump), Ok(tree)) = (dump, tree) else { return Ok(finding) };
    let hosts = |up: i64| -> BTreeSet<Option<&str>> {
        dump.osds.iter().filter(|osd| osd.up == up).map(|osd| tree.host_of(osd.osd)).collect()
    };
    let Ok(rules) = facts.crush_rules().settled()? else { return Ok(finding) };
    let is_careless = |pool: &&Pool| rules.iter().any(|rule| rule.rule_id == pool.crush_rule && is_by_osd(rule));
    let affected = pools.iter().filter(|pool| affected.contains_key(pool.pool_name.as_str()));
    let away = hosts(0);
    if away.is_empty() {
        let count = hosts(1).len();
        let homeless = affected.filter(|pool| !is_careless(pool)).find(|pool| count > 0 && count < pool.min_size);
        return Ok(homeless.into_iter().fold(finding, |finding, pool| too_few(pool, count, finding)));
    }
    let [Some(host)] = Vec::from_iter(&away)[..] else { return Ok(finding) };
    let careless: Vec<&str> = affected.filter(is_careless).map(|pool| pool.pool_name.as_str()).collect();
    let Some(first) = careless.first() else { return Ok(finding) };
    let summary = say!(
        "{}. Only {} is down, but the failure domain of {} is osd, not host, so several replicas of the same data are on that host",
        finding.summary,
        *host,
        listed(careless.iter().take(3).copied())
    );
    let remedy = Remedy::proved(say!(
        "Bring {} back first: uncordon it if drained, and check that its OSDs start; the data is then available. When all PGs are clean, set failureDomain: host and enableCrushUpdates: true for these pools (without it Rook does not change an existing pool's rule), and let Ceph move the replicas before the next node goes down. Leave min_size as it is, and do not give up on any OSD",
        *host
    ));
    let nodes = facts.nodes().settled()?.unwrap_or_default();
    let cordoned = nodes.iter().find(|node| is_crush_host(&node.name, host) && node.is_cordoned());
    let remedy = remedy.steps(cordoned.map(|node| Mutation::uncordon(&node.name).into()));
    let proof = Evidence::ceph("osd crush rule dump", format!("{first}: its rule chooses by osd"));
    let finding = finding.explained(summary, remedy).evidence([proof]);
    // That a node is drained is no fault, and may stop nothing.
    let is_drained = cordoned.is_some_and(|node| node.is_ready());
    Ok(if is_drained { finding.lacks(Some(&[])) } else { finding })
}

/// All OSDs are up, but on fewer hosts than the pool needs replicas.
fn too_few(pool: &Pool, hosts: usize, finding: Finding) -> Finding {
    let summary = say!(
        "{}. All OSDs are up, but on {} host(s), and {} keeps each replica on a different host and needs {} of them",
        finding.summary,
        hosts,
        &pool.pool_name,
        pool.min_size
    );
    let remedy = Remedy::proved(say!(
        "Add OSDs on more hosts: the pool then becomes active automatically. If there will only ever be one host, set failureDomain: osd in the resource that owns the pool; losing that host then loses its data"
    ));
    finding.explained(summary, remedy)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_looks_at_hosts_or_not() {
        let rule = |kind: &str| {
            let steps = serde_json::json!([{"op": "take"}, {"op": "chooseleaf_firstn", "type": kind}, {"op": "emit"}]);
            serde_json::from_value::<CrushRule>(serde_json::json!({"steps": steps})).unwrap()
        };
        assert!(is_by_osd(&rule("osd")) && !is_by_osd(&rule("host")) && !is_by_osd(&CrushRule::default()));
    }
}
