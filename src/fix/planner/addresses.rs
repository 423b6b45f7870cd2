//! Addresses that whereabouts keeps for pods that are gone are released.
//!
//! A terminating pod releases its own address, so an allocation counts only if seen twice, ten minutes apart: the first run
//! records it, and the second produces a plan. Each allocation is removed only if its id and podref are unchanged and the
//! check still proves that the address is unused; its reservation is removed with it. Undoing the fix restores both.

use std::collections::BTreeMap;

use jiff::SignedDuration;
use rookdoctor_knowledge::action;
use serde_json::{Value, json};

use super::object::deletion;
use super::{Draft, Drafted, Stop};
use crate::check::ObjectRef;
use crate::checks::net::address_leak::whereabouts::{Given, reservation_of};
use crate::checks::net::address_leak::{Leaks, leaks, sight};
use crate::cluster::net::networks::storage_networks;
use crate::facts::kinds;
use crate::fix::{Condition, Proposal, Step};
use crate::operation::Edit;
use crate::say;

/// Longer than a pod takes to go, and its address after it.
const APART: SignedDuration = SignedDuration::from_mins(10);

impl Draft<'_> {
    /// Releases all of the pool that were seen twice.
    pub(super) fn release_addresses(&mut self, target: &action::Object) -> Drafted {
        let (facts, sighted, networks) = (self.facts, self.case.sighted, storage_networks(self.facts)?);
        let Leaks { books, reservations } =
            leaks(facts, &networks)?.ok_or_else(|| say!("nothing is leaked anymore: diagnose again"))?;
        let here = books
            .iter()
            .filter(|(it, _)| it.pool.metadata.namespace == target.ns && it.pool.metadata.name == target.name);
        let leaked = BTreeMap::from_iter(here.flat_map(|(book, all)| all.iter().map(move |it| (sight(book, it), it))));
        let age = |sight: &String| sighted.get(sight).map(|at| facts.now().duration_since(*at));
        let (sights, sure): (Vec<String>, Vec<&Given<'_>>) = leaked
            .iter()
            .filter(|(sight, _)| age(sight) >= Some(APART))
            .map(|(sight, it)| (sight.clone(), *it))
            .unzip();
        if sure.is_empty() {
            let why = match leaked.keys().filter_map(age).max() {
                Some(age) => {
                    say!("this leak was first seen {} min ago: try again ten minutes after that", age.as_mins())
                }
                None => say!("try again in ten minutes: addresses that are still leaked then are released"),
            };
            return Err(Stop::Instead(Box::new(Proposal::Later { seen: leaked.into_keys().collect(), why })));
        }
        let removal = json!({"spec": {"allocations": Value::from_iter(sure.iter().map(|it| (it.key, Value::Null)))}});
        let addresses = Vec::from_iter(sure.iter().map(|it| it.address.to_string())).join(", ");
        let does = say!(
            "remove {} from the allocations of {}",
            addresses,
            ObjectRef::new(kinds::IP_POOL, &target.ns, &target.name)
        );
        self.add(
            self.patch_step(target, &Edit::Merge(removal))?
                .map(|it| Step { does, ..it }.guard(Condition::Leaked { sights })),
        );
        let kept = sure.iter().filter_map(|it| reservation_of(it.address, &it.allocation.podref, reservations));
        let kept = facts
            .each(kept, |facts, it| facts.whole(kinds::IP_RESERVATION, &it.metadata.namespace, &it.metadata.name))?;
        self.add(kept.all()?.into_iter().filter_map(|(_, whole)| Some(deletion(kinds::IP_RESERVATION, whole?))));
        self.describe(
            say!("release {}, which no pod is using", addresses),
            [say!("users of this range that bypass whereabouts are not visible: another cluster, a host, a virtual machine")],
            [say!("if addresses keep leaking, have whereabouts check more often (cron-expression in its ConfigMap whereabouts-config): nodes are going down without a clean shutdown")],
        );
        Ok(())
    }
}
