//! The records of whereabouts, its pools and its reservations, against the pods. One pass reads any number of them.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use crate::check::{Evidence, ObjectRef};
use crate::cluster::names::is_name;
use crate::cluster::net::networks::StorageNetwork;
use crate::facts::{Fact, Facts, Gap, Select, Unknown, Why, both, kinds};
use crate::objects::kube::Pod;
use crate::objects::multus::{Ipam, Span, interfaces};
use crate::objects::whereabouts::{Allocation, IpPool, Reservation};
use crate::reads::Reads;

/// A range of a network, and its addresses that are given out.
pub struct Book<'n> {
    pub network: &'n StorageNetwork<'n>,
    pub pool: &'n IpPool,
    pub span: Span,
    pub records: Vec<Record<'n>>,
}

/// An address that whereabouts keeps for a pod. Either of its two objects keeps it from others.
#[derive(Clone, Copy)]
pub struct Record<'n> {
    pub address: IpAddr,
    /// `namespace/pod`
    pub podref: &'n str,
    /// With its key in the pool.
    pub allocation: Option<(&'n str, &'n Allocation)>,
    pub reservation: Option<&'n Reservation>,
}

impl<'n> Record<'n> {
    /// `None` unless both are names, as they end up in commands.
    pub fn pod(&self) -> Option<(&'n str, &'n str)> {
        self.podref.split_once('/').filter(|(ns, name)| is_name(ns) && is_name(name))
    }

    pub fn is_of(&self, pod: &Pod) -> bool {
        self.pod() == Some((&pod.metadata.namespace, &pod.metadata.name))
    }
}

/// None for a network whose addresses come from elsewhere, that has given none so far, or that keeps a pool for
/// each node.
pub(crate) fn books<'n>(facts: &Facts<'n>, networks: &'n [StorageNetwork<'n>]) -> Result<Vec<Book<'n>>, Gap> {
    let ipam = |network: &'n StorageNetwork<'n>| Some((network, network.attachment?.ipam()));
    let is_shared = |ipam: &Ipam| ipam.kind == "whereabouts" && ipam.node_slice_size.is_empty();
    let ours: Vec<_> = networks.iter().filter_map(ipam).filter(|(_, ipam)| is_shared(ipam)).collect();
    if ours.is_empty() || !facts.installed(kinds::IP_POOL)? {
        return Ok(Vec::new());
    }
    let reservations = if facts.installed(kinds::IP_RESERVATION)? {
        facts.list::<Reservation>(None, Select::all())
    } else {
        Ok(&[][..])
    };
    let (pools, reservations) = both(facts.ip_pools(), reservations)?;
    let mut books = Vec::new();
    for (network, ipam) in ours {
        let prefix = if ipam.network_name.is_empty() { String::new() } else { format!("{}-", ipam.network_name) };
        for span in ipam.spans() {
            let name = format!("{prefix}{}", span.subnet.to_string().replace([':', '/'], "-"));
            let Some(pool) = pools.iter().find(|pool| pool.metadata.name == name) else { continue };
            let reserved = reservations.iter().filter(|_| ipam.enable_overlapping_ranges != Some(false));
            let reserved =
                reserved.filter_map(|it| Some((reserved_address(it.metadata.name.strip_prefix(&prefix)?)?, it)));
            books.push(Book { network, pool, records: records(pool, reserved, &span), span });
        }
    }
    Ok(books)
}

fn reserved_address(name: &str) -> Option<IpAddr> {
    name.replace('-', ":").parse().ok()
}

fn records<'n>(
    pool: &'n IpPool,
    reserved: impl Iterator<Item = (IpAddr, &'n Reservation)>,
    span: &Span,
) -> Vec<Record<'n>> {
    let mut all = BTreeMap::new();
    let new = |address, podref| Record { address, podref, allocation: None, reservation: None };
    for (address, key, it) in pool.allocated() {
        all.insert((address, it.podref.as_str()), Record { allocation: Some((key, it)), ..new(address, &it.podref) });
    }
    for (address, it) in reserved {
        all.entry((address, &it.spec.podref)).or_insert(new(address, &it.spec.podref)).reservation = Some(it);
    }
    all.into_values().filter(|it| span.holds(it.address)).collect()
}

impl Book<'_> {
    fn used(&self) -> usize {
        self.records.chunk_by(|one, other| one.address == other.address).count()
    }

    pub fn is_full(&self) -> bool {
        self.used() as u128 >= self.span.size()
    }

    pub fn object(&self) -> ObjectRef {
        ObjectRef::of::<IpPool>(&self.pool.metadata)
    }

    pub fn counted(&self) -> Evidence {
        let Span { first, last, .. } = &self.span;
        let excerpt =
            format!("{} of the {} addresses from {first} to {last} are given out", self.used(), self.span.size());
        Evidence::field(&self.object(), "spec.allocations", excerpt)
    }
}

/// The records of each book whose pod does not exist, and whose address no pod has in its network-status.
///
/// A table of pods may be older than the pool, so what it lacks is looked for again in a list that is read after both.
pub(crate) fn without_pod<'n>(facts: &Facts<'_>, books: &[Book<'n>]) -> Result<Vec<Vec<Record<'n>>>, Gap> {
    let named = || books.iter().flat_map(|it| &it.records).filter_map(Record::pod);
    let namespaces = BTreeSet::from_iter(named().map(|(ns, _)| ns));
    let rows = everywhere(&namespaces, |ns| facts.pods_where(ns, ""))?;
    let listed = BTreeSet::from_iter(rows.into_iter().map(|(ns, it)| (ns, it.name.as_str())));
    let (mut exist, mut in_use) = (listed, BTreeSet::new());
    if named().any(|it| !exist.contains(&it)) {
        for (ns, pod) in everywhere(&namespaces, |ns| facts.list::<Pod>(Some(ns), Select::all()))? {
            exist.insert((ns, &pod.metadata.name));
            let all = interfaces(pod).map_err(|error| {
                let fact = Fact::Object { kind: kinds::POD, ns: ns.to_owned(), name: pod.metadata.name.clone() };
                Gap::Unknown(Unknown { fact, why: Why::Malformed(format!("network-status: {error}")) })
            })?;
            let has_ended = ["Succeeded", "Failed"].contains(&pod.status.phase.as_str());
            in_use.extend(all.iter().flatten().filter(|_| !has_ended).flat_map(|it| it.addresses()));
        }
    }
    let is_gone = |it: &Record<'_>| it.pod().is_some_and(|it| !exist.contains(&it)) && !in_use.contains(&it.address);
    Ok(books.iter().map(|it| it.records.iter().copied().filter(is_gone).collect()).collect())
}

fn everywhere<'n, 's, T>(
    namespaces: &BTreeSet<&'n str>,
    read: impl Fn(&str) -> Result<&'s [T], Gap>,
) -> Result<Vec<(&'n str, &'s T)>, Gap> {
    let mut reads = Reads::default();
    let all =
        namespaces.iter().flat_map(|ns| reads.take(read(ns)).into_iter().flatten().map(move |it| (*ns, it))).collect();
    match reads.failed.pop() {
        Some(unknown) => Err(Gap::Unknown(unknown)),
        None => reads.finish(all),
    }
}
