//! Holders of the addresses in a full whereabouts range: those no longer in use.

use std::collections::BTreeSet;

use crate::check::{Evidence, Text};
use crate::cluster::net::networks::StorageNetwork;
use crate::cure::records::{self, SHOWN, release};
use crate::facts::{Facts, Gap};
use crate::hop::records::{Record, books, without_pod};
use crate::lang::listed;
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
    let absent = if with_gone { without_pod(facts, &books)? } else { vec![Vec::new(); books.len()] };
    let (mut own, mut gone, mut first) = (0, 0, "");
    let (mut commands, mut evidence) = (Vec::new(), Vec::new());
    for (book, absent) in books.iter().zip(&absent) {
        let waits = Vec::from_iter(book.records.iter().filter(|it| it.pod().is_some_and(|it| waiting.contains(&it))));
        own += waits.len();
        gone += absent.len();
        first = absent.iter().find_map(Record::pod).map_or(first, |(_, name)| name);
        for record in waits.into_iter().chain(absent).take(SHOWN) {
            commands.push(release(book, record));
            evidence.extend(records::evidence(book, record));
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
