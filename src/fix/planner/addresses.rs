//! Addresses that whereabouts keeps for pods that are gone are released.
//!
//! A terminating pod releases its own address, so an allocation counts only if seen twice, ten minutes apart: the first run
//! records it, and the second produces a plan. A full range cannot wait for that. Each allocation is removed only if its id and podref are unchanged and the
//! check still proves that the address is unused; its reservation is removed with it. Undoing the fix restores both.

use std::collections::{BTreeMap, BTreeSet};

use jiff::SignedDuration;
use rookdoctor_knowledge::action;
use serde_json::{Value, json};

use super::object::deletion;
use super::{Draft, Drafted, Stop, refuse};
use crate::checks::net::address_leak::{leaks, sight, waiting};
use crate::cluster::names::some_of;
use crate::cluster::net::networks::storage_networks;
use crate::facts::{both, kinds};
use crate::fix::{Condition, Proposal, Step};
use crate::hop::records::Record;
use crate::operation::Edit;
use crate::say;

/// Longer than a pod takes to go, and its address after it.
const APART: SignedDuration = SignedDuration::from_mins(10);

impl Draft<'_> {
    /// Releases those of the finding's pool that were seen twice, or all if their range is full and a pod waits.
    pub(super) fn release_addresses(&mut self) -> Drafted {
        let (facts, sighted, networks) = (self.facts, self.case.sighted, storage_networks(self.facts)?);
        let (books, pool) = (leaks(facts, &networks)?.unwrap_or_default(), &self.case.placed.finding.objects[0]);
        let here = books.iter().filter(|(it, _)| it.object() == *pool);

        let mut leaked = BTreeMap::new();
        for (book, all) in here {
            let is_awaited = waiting(facts, book)?.at_least > 0;
            leaked.extend(all.iter().map(|it| (sight(book, it), (it, is_awaited))));
        }
        refuse(leaked.is_empty().then(|| say!("nothing is leaked anymore: diagnose again")))?;
        let age = |sight: &String| sighted.get(sight).map(|at| facts.now().duration_since(*at));
        let (sights, sure): (Vec<String>, Vec<&Record<'_>>) = leaked
            .iter()
            .filter(|(sight, (_, is_awaited))| *is_awaited || age(sight) >= Some(APART))
            .map(|(sight, (it, _))| (sight.clone(), *it))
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
        let keys = Value::from_iter(sure.iter().filter_map(|it| Some((it.allocation?.0, Value::Null))));
        let addresses = some_of(BTreeSet::from_iter(sure.iter().map(|it| it.address)), 5);
        let target = action::Object::new(&kinds::IP_POOL.resource(), &pool.namespace, &pool.name);
        let patch = self.patch_step(&target, &Edit::Merge(json!({"spec": {"allocations": keys}})))?;
        let does = say!("remove {} from the allocations of {}", addresses, pool);
        let mut reads = Ok(Vec::new());
        for it in sure.iter().filter_map(|it| it.reservation) {
            let whole = facts.whole(kinds::IP_RESERVATION, &it.metadata.namespace, &it.metadata.name);
            reads = both(reads, whole).map(|(mut all, whole)| {
                all.extend(whole.map(|it| deletion(kinds::IP_RESERVATION, it)));
                all
            });
        }
        let mut steps = patch.map(|it| Step { does, ..it }).into_iter().chain(reads?);
        self.add(steps.next().map(|it| it.guard(Condition::Leaked { sights })).into_iter().chain(steps));
        self.describe(
            say!("release {}, which no pod is using", addresses),
            [say!("users of this range that bypass whereabouts are not visible: another cluster, a host, a virtual machine")],
            [say!("if addresses keep leaking, have whereabouts check more often (cron-expression in its ConfigMap whereabouts-config): nodes are going down without a clean shutdown")],
        );
        Ok(())
    }
}
