//! The test "is it already so?": a step that would change nothing is not advised.

use serde_json::json;

use crate::action::Mutation;
use crate::check::Remedy;
use crate::facts::Facts;
use crate::knowledge::{Message, Words, steps};
use crate::operation::{CephChange, Edit, Resource};
use crate::shell::Command;

/// Whether the effect of a write is in place. `None` if that has not been read.
fn holds(facts: &Facts<'_>, write: &Mutation) -> Option<bool> {
    Some(match write {
        Mutation::Ceph(CephChange::Pool { pool, field, value }) => {
            let pool = facts.pools().ok()?.iter().find(|it| it.pool_name == *pool)?;
            match field.as_str() {
                "pg_autoscale_mode" => pool.pg_autoscale_mode == *value,
                "size" => pool.size.to_string() == *value,
                "min_size" => pool.min_size.to_string() == *value,
                _ => return None,
            }
        }
        Mutation::Ceph(CephChange::Config { section, name, value: Some(value) }) => {
            let mut all = facts.ceph_options().ok()?.iter().filter(|it| it.mask.is_empty());
            all.any(|it| it.section == *section && it.name == *name && it.value == *value)
        }
        Mutation::Ceph(CephChange::Flag { set, flag, of }) if of.is_empty() && flag != "pause" => {
            let raised = facts.ceph_health().ok()?.checks.get("OSDMAP_FLAGS");
            raised.is_some_and(|it| it.summary.message.split([',', ' ']).any(|word| word == flag)) == *set
        }
        Mutation::Edit(node, Edit::Cordon(false)) => {
            !facts.nodes().ok()?.iter().find(|row| row.name == node.name)?.is_cordoned()
        }
        Mutation::Edit(target, Edit::Merge(patch)) if target.is(Resource::CephCluster) => {
            let before = json!({"spec": facts.ceph_cluster().ok()?.spec.all});
            let mut after = before.clone();
            json_patch::merge(&mut after, patch);
            patch.get("spec").is_some() && after == before
        }
        _ => return None,
    })
}

/// For each step, whether it would change nothing. After a step that does change something, the others may undo that.
fn redundant(facts: &Facts<'_>, steps: &[Command]) -> Vec<bool> {
    let facts = facts.fresh();
    let mut is_untouched = true;
    let test = |step: &Command| {
        let holds = is_untouched
            && step.placeholders().is_empty()
            && matches!(step.writes(), [only] if holds(&facts, only) == Some(true));
        is_untouched &= holds || step.only_reads();
        holds
    };
    steps.iter().map(test).collect()
}

pub(crate) fn drop_redundant_steps(facts: &Facts<'_>, remedy: &mut Remedy) {
    let redundant = redundant(facts, &remedy.steps);
    if redundant.contains(&true) {
        let mut redundant = redundant.into_iter();
        remedy.steps.retain(|_| redundant.next() != Some(true));
    }
}

/// Whether the whole fix of a fact is in place, so that the fact cannot be the cause.
pub(super) fn is_applied(facts: &Facts<'_>, message: &Message, words: &Words) -> bool {
    let mut steps = steps(&message.run, words);
    steps.retain(|step| !step.only_reads());
    steps.iter().any(Command::acts_now) && !redundant(facts, &steps).contains(&false)
}
