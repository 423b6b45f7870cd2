//! Holders of the addresses in a full whereabouts range: those no longer in use.

use std::collections::BTreeSet;

use crate::check::{Evidence, Text};
use crate::checks::net::address_leak::whereabouts::{Given, books, release, reservations};
use crate::cluster::net::networks::StorageNetwork;
use crate::facts::{Facts, Gap};
use crate::lang::listed;
use crate::objects::kube::Pod;
use crate::objects::multus::{NetworkAttachment, Selection};
use crate::shell::Command;
use crate::{plural, say};

/// Addresses reserved but unused.
pub(crate) struct Idle {
    /// How many the range has.
    pub size: u128,
    /// `4 for earlier sandboxes of the very pods that wait`
    pub holders: Text,
    pub commands: Vec<Command>,
    pub evidence: Vec<Evidence>,
}

/// So many are named with their commands.
const SHOWN: usize = 10;

/// Addresses a network holds for deleted pods, and for earlier sandboxes of pods waiting for an address from it: a pod
/// without a sandbox needs none. `None` if a node is lost, since it may still run such a sandbox. For storage networks,
/// NET015 reports the addresses of deleted pods and also checks whether Ceph knows them.
pub(crate) fn idle(
    facts: &Facts<'_>,
    network: &NetworkAttachment,
    waiting: &BTreeSet<(&str, &str)>,
    with_gone: bool,
) -> Result<Option<Idle>, Gap> {
    let selection = Selection { ns: network.metadata.namespace.clone(), name: network.metadata.name.clone() };
    let networks = [StorageNetwork { role: "", selection, attachment: Some(network) }];
    let books = books(facts, &networks)?;
    if books.is_empty() || !facts.nodes()?.iter().all(|node| node.is_ready()) {
        return Ok(None);
    }
    let reservations = reservations(facts)?;
    let (mut own, mut gone, mut first) = (0, 0, "");
    let (mut commands, mut evidence) = (Vec::new(), Vec::new());
    for book in &books {
        let (waits, others): (Vec<Given<'_>>, Vec<Given<'_>>) =
            book.named().partition(|given| waiting.contains(&(given.ns, given.pod)));
        let absent = if with_gone { absent(facts, others)? } else { Vec::new() };
        own += waits.len();
        gone += absent.len();
        first = absent.first().map_or(first, |given| given.pod);
        for given in waits.iter().chain(&absent).take(SHOWN) {
            let (how, seen) = release(book, given, reservations);
            commands.push(how);
            evidence.extend(seen);
        }
    }
    let own = (own > 0).then(|| {
        plural!(own, "1 for an earlier sandbox of the waiting pod", "{} for earlier sandboxes of the waiting pods")
    });
    let gone = (gone > 0).then(|| say!("{} for pods that no longer exist, such as {}", gone, first));
    let holders: Vec<Text> = own.into_iter().chain(gone).collect();
    let size = books.iter().map(|book| book.span.size()).fold(0, u128::saturating_add);
    Ok((!holders.is_empty()).then(|| Idle { size, holders: say!("{}", listed(holders)), commands, evidence }))
}

/// Those whose pod does not exist: first by the table of its namespace, then by its name, as it may be younger.
fn absent<'n>(facts: &Facts<'n>, all: Vec<Given<'n>>) -> Result<Vec<Given<'n>>, Gap> {
    let namespaces: BTreeSet<&str> = all.iter().map(|given| given.ns).collect();
    let tables = facts.each(namespaces, |facts, ns| facts.pods_where(ns, ""))?;
    let missing = all.into_iter().filter(|given| {
        let table = tables.seen.iter().find(|(ns, _)| *ns == given.ns);
        table.is_some_and(|(_, rows)| rows.iter().all(|row| row.name != given.pod))
    });
    let looked = facts.each(missing, |facts, given| facts.object::<Pod>(given.ns, given.pod))?;
    Ok(looked.seen.into_iter().filter(|(_, pod)| pod.is_none()).map(|(given, _)| given).collect())
}
