//! Why mons form no quorum, from their pasted `mon_status`.

use std::collections::{BTreeMap, BTreeSet};

use super::Found;
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Source};
use crate::checks::mon::quorum_lost;
use crate::facts::Facts;
use crate::facts::hosts::MonStatus;
use crate::lang::listed;
use crate::say;
use crate::state::State;

pub(super) fn find(facts: &Facts<'_>) -> Option<Found> {
    // The last status of each counts.
    let mons = Vec::from_iter(BTreeMap::from_iter(facts.pasted_mons().iter().map(|it| (&it.name, it))).into_values());
    let (members, stalled): (Vec<&MonStatus>, Vec<_>) =
        mons.iter().partition(|it| ["leader", "peon"].contains(&it.state.as_str()));
    let outside = members.iter().flat_map(|it| &it.outside).chain(stalled.iter().map(|it| &it.name));
    let outside = Some(BTreeSet::from_iter(outside)).filter(|it| !it.is_empty())?;
    let (names, state) =
        (listed(outside.iter().map(|it| format!("mon.{it}"))), stalled.first().map(|it| it.state.as_str()));
    let removed = stalled.iter().find(|it| members.iter().any(|member| !member.peers.contains_key(&it.name)));
    let own = facts.ceph_status().ok().map(|it| &it.fsid).filter(|it| !it.is_empty());
    let fsids = BTreeSet::from_iter(mons.iter().map(|it| &it.fsid).chain(own));
    let is_moved = |one: &MonStatus, other: &MonStatus| {
        one.peers.get(&other.name).zip(other.peers.get(&other.name)).is_some_and(|(known, own)| known != own)
    };
    let moved = stalled.iter().find_map(|one| Some((one, mons.iter().find(|other| is_moved(one, other))?)));
    let (summary, fix, is_sure) = if fsids.len() > 1 {
        (
            say!("{} cannot join a quorum: the mons have different fsids, so a store is of another cluster", names),
            say!(
                "find out which fsid the OSDs have, and keep the mons with that one. Delete no mon's data directory before that: it may be the only store of the cluster"
            ),
            true,
        )
    } else if let Some(removed) = removed {
        (
            say!("mon.{} is not in the monmap of the quorum: it was removed, or has not joined yet", removed.name),
            say!("if another mon has replaced it, it is a leftover: do not add it again with its old store"),
            true,
        )
    } else if let Some((one, other)) = moved {
        (
            say!(
                "{} cannot join a quorum: the monmap of mon.{} lacks the present address of mon.{}",
                names,
                one.name,
                other.name
            ),
            say!(
                "compare the monmaps with the addresses that the mons listen on. Back up each mon's store before you change its monmap"
            ),
            true,
        )
    } else if state == Some("synchronizing") {
        (
            say!("{} is out of quorum while it copies the store of another mon", names),
            say!("wait. If it starts over again and again, check the MTU and the packet loss between the mons"),
            true,
        )
    } else if state.is_none() {
        (say!("{} is out of quorum", names), say!("check that it runs, and read its own mon_status and its log"), true)
    } else if state == Some("probing") {
        (
            say!("{} is probing, probably because it reaches too few other mons", names),
            say!("check that the other mons run, and that their addresses in its monmap answer on ports 3300 and 6789"),
            false,
        )
    } else {
        (
            say!("{} is electing, probably because of clock skew or packet loss between the mons", names),
            say!("compare the clocks of their hosts, then the MTU and the packet loss between them"),
            false,
        )
    };
    let evidence = mons.iter().take(5).map(|it| {
        let daemon = format!("mon.{}", it.name);
        Evidence::new(Source::AdminSocket { daemon: &daemon }, "mon_status", format!("{}, fsid {}", it.state, it.fsid))
    });
    let (cluster, remedy) = (ObjectRef::cluster(facts.cluster().ok()?), Remedy::proved(fix));
    let finding = match !members.is_empty() || own.is_some() {
        true => Finding::warning(cluster, summary, remedy).denies(State::InQuorum),
        false => Finding::critical(cluster, summary, remedy).denies(State::Quorum),
    };
    let finding = finding.detail("mon-status").at(outside.iter().map(|it| Place::daemon("mon", it))).evidence(evidence);
    Some((&quorum_lost::CHECK, if is_sure { finding } else { finding.inferred() }))
}
