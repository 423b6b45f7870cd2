//! The one decision whether the hazards of a plan stop it: for `fix`, `--repo`, `--script`, `guard` and MCP's `check_patch`.

use std::collections::BTreeSet;

use super::Plan;
use super::hazard::{Accept, Hazard};

/// The hazards that someone has accepted. The default is none, as for `guard` or an agent.
#[derive(Debug, Default)]
pub(crate) struct Consent {
    /// By `--set accept=`, or by choosing a step.
    pub named: BTreeSet<Accept>,
    /// A person reads the plan in a terminal, and one confirmation covers the hazards whose names need no typing.
    pub is_interactive: bool,
}

/// The plan may be applied, written to a checkout or printed as a script only if this is empty.
pub(crate) fn unaccepted(plan: &Plan, consent: &Consent) -> BTreeSet<Accept> {
    let is_accepted = |it: &&Hazard| consent.named.contains(&it.accept) || (consent.is_interactive && !it.is_typed);
    plan.hazards.iter().filter(|it| !is_accepted(it)).map(|it| it.accept).collect()
}

/// As `--set accept=` takes them.
pub(crate) fn names(hazards: &BTreeSet<Accept>) -> String {
    Vec::from_iter(hazards.iter().map(|it| it.name())).join(",")
}

#[cfg(test)]
mod tests {
    use clap::ValueEnum;

    use super::*;
    use crate::fix::Risk;
    use crate::fix::reach::needs_a_person;
    use crate::say;

    #[test]
    fn each_hazard_is_accepted_only_by_its_own_name() {
        let all = BTreeSet::from_iter(Accept::value_variants().iter().copied());
        for &hazard in &all {
            let mut plan = Plan::new(say!("x"), Risk::Safe);
            plan.add_hazard(hazard, say!("x"));
            let own = BTreeSet::from([hazard]);
            let left = |named, is_interactive| unaccepted(&plan, &Consent { named, is_interactive });
            assert_eq!(left(&all - &own, false), own);
            assert!(left(own.clone(), false).is_empty());
            assert_eq!(left(BTreeSet::new(), true).is_empty(), !hazard.is_harm());
            assert!(needs_a_person(&plan).is_some());
        }
    }
}
