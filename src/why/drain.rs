//! The PodDisruptionBudgets that block the drain of a cordoned node.

use crate::check::Text;
use crate::cluster::node::budgets::{covers, pods_on, tight};
use crate::facts::{Facts, Gap, both, kinds};
use crate::objects::kube::DisruptionBudget;
use crate::say;
use crate::subject::Subject;

pub(super) fn blockers(facts: &Facts<'_>, subject: &Subject) -> Result<Vec<(Subject, Text)>, Gap> {
    let Subject::Object { name, .. } = subject else { return Ok(Vec::new()) };
    if !subject.is(kinds::NODE) || !facts.nodes()?.iter().any(|it| it.name == *name && it.is_cordoned()) {
        return Ok(Vec::new());
    }
    let ((budgets, mut gaps), pods) = both(tight(facts), pods_on(facts, name))?;
    let blockers = budgets.into_iter().filter_map(|budget| {
        let mut running =
            pods.iter().filter(|it| it.status.phase == "Running" && it.metadata.deletion_timestamp.is_none());
        let pod = running.find(|it| covers(budget, it))?;
        Some((
            Subject::of::<DisruptionBudget>(&budget.metadata),
            say!("blocks the drain: pod {} cannot be evicted", pod.metadata.name),
        ))
    });
    gaps.pop().map_or_else(|| Ok(blockers.collect()), |it| Err(Gap::Unknown(it)))
}
