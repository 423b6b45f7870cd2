//! Ceph holds so many CRUSH rules and no more. Its error is then a number alone.

use std::collections::BTreeSet;

use crate::check::{Evidence, Finding, Remedy};
use crate::cure::commands::ceph_call;
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::ceph::CrushRule;
use crate::say;
use crate::shell::{Effect, quoted};

/// `CRUSH_MAX_RULES`
const MOST: usize = 256;
/// Commands that are printed. Rook needs one rule for each pool.
const SHOWN: usize = 6;

/// The exit status is an errno, and 28 is ENOSPC.
fn is_refused(error: &str) -> bool {
    let is_full = error.contains("ENOSPC") || error.trim_end_matches(['.', ' ', '\n']).ends_with("exit status 28");
    is_full && error.contains("crush rule")
}

/// The same finding, if this is why the operator creates no pool.
pub(crate) fn explain(facts: &Facts<'_>, error: &str, finding: Finding) -> Result<Finding, Gap> {
    if !is_refused(error) {
        return Ok(finding);
    }
    let (Some(rules), Some(pools)) = both(optional(facts.crush_rules()), optional(facts.pools()))? else {
        return Ok(finding);
    };
    if rules.len() < MOST {
        return Ok(finding);
    }
    let used: BTreeSet<i64> = pools.iter().map(|pool| pool.crush_rule).collect();
    // New pools have the first rule by default.
    let first = rules.iter().map(|rule| rule.rule_id).min();
    let idle = |rule: &&CrushRule| !used.contains(&rule.rule_id) && Some(rule.rule_id) != first;
    let idle: Vec<&CrushRule> = rules.iter().filter(idle).collect();
    let cluster = facts.cluster()?;
    let summary = finding.summary.clone().because(say!(
        "Ceph allows at most {} CRUSH rules and has {} now, {} of them unused by any pool",
        MOST,
        rules.len(),
        idle.len()
    ));
    let remedy = Remedy::proved(say!(
        "delete CRUSH rules that no pool uses: Rook creates one per pool, and leaves it behind when the pool is deleted or switches rules. The operator then continues automatically"
    ));
    let remedy = idle.iter().take(SHOWN).fold(remedy, |remedy, rule| {
        remedy.step(ceph_call(Effect::Changes, cluster, &format!("osd crush rule rm {}", quoted(&rule.rule_name))))
    });
    let told = format!("{} rules; {} pools use {} of them", rules.len(), pools.len(), used.len());
    Ok(finding.explained(summary, remedy).evidence([Evidence::ceph("osd crush rule dump", told)]))
}
