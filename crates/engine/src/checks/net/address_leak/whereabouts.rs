//! The storage networks whose addresses whereabouts gives, and its books of them.

use std::net::IpAddr;

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, ObjectRef};
use crate::cluster::net::networks::StorageNetwork;
use crate::facts::{Facts, Gap, Select, kinds};
use crate::objects::multus::{Ipam, Span};
use crate::objects::whereabouts::{Allocation, IpPool, Reservation};
use crate::operation::Edit;
use crate::shell::Command;

/// A range of a storage network, and the pool that holds what is given out of it.
pub struct Book<'n> {
    pub network: &'n StorageNetwork<'n>,
    pub pool: &'n IpPool,
    pub span: Span,
}

/// An address that is given out, and the pod that it was given to.
pub struct Given<'n> {
    pub address: IpAddr,
    pub key: &'n str,
    pub allocation: &'n Allocation,
    pub ns: &'n str,
    pub pod: &'n str,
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
    let pools = facts.ip_pools()?;
    let mut books = Vec::new();
    for (network, ipam) in ours {
        for span in ipam.spans() {
            let name = pool_name(&ipam, &span);
            let pool = pools.iter().find(|pool| pool.metadata.name == name);
            books.extend(pool.map(|pool| Book { network, pool, span }));
        }
    }
    Ok(books)
}

pub(crate) fn reservations<'s>(facts: &Facts<'s>) -> Result<&'s [Reservation], Gap> {
    if facts.installed(kinds::IP_RESERVATION)? { facts.list(None, Select::all()) } else { Ok(&[]) }
}

/// `192.168.140.0-24`, with the name of the network before it if the IPAM has one.
fn pool_name(ipam: &Ipam, span: &Span) -> String {
    let range = span.subnet.to_string().replace([':', '/'], "-");
    if ipam.network_name.is_empty() { range } else { format!("{}-{range}", ipam.network_name) }
}

impl<'n> Book<'n> {
    /// Allocations from the NAD's current range.
    pub fn given(&self) -> impl Iterator<Item = (IpAddr, &'n str, &'n Allocation)> {
        self.pool.allocated().filter(|(address, ..)| self.span.holds(*address))
    }

    /// The same with the pods. Their names end up in commands, and no pod has another one.
    pub fn named(&self) -> impl Iterator<Item = Given<'n>> {
        let is_name = |text: &str| {
            !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.".contains(&byte))
        };
        self.given().filter_map(move |(address, key, allocation)| {
            let (ns, pod) = allocation.podref.split_once('/')?;
            (is_name(ns) && is_name(pod)).then_some(Given { address, key, allocation, ns, pod })
        })
    }

    pub fn is_full(&self) -> bool {
        self.given().map(|_| 1).sum::<u128>() >= self.span.size()
    }

    pub fn object(&self) -> ObjectRef {
        ObjectRef::of::<IpPool>(&self.pool.metadata)
    }

    pub fn counted(&self) -> Evidence {
        let Span { first, last, .. } = &self.span;
        let (given, size) = (self.given().count(), self.span.size());
        let excerpt = format!("{given} of the {size} addresses from {first} to {last} are given out");
        Evidence::field(&self.object(), "spec.allocations", excerpt)
    }
}

/// The command to release an unused address manually, and evidence of its holder. The tests in the patch protect an
/// allocation that has changed, and its reservation then stays too.
pub(crate) fn release(book: &Book<'_>, given: &Given<'_>, reservations: &[Reservation]) -> (Command, Vec<Evidence>) {
    let (ns, pool) = (&book.pool.metadata.namespace, &book.pool.metadata.name);
    let Given { address, key, allocation, ns: of, pod } = given;
    let path = format!("/spec/allocations/{key}");
    let patch = json!([
        {"op": "test", "path": format!("{path}/id"), "value": allocation.id},
        {"op": "test", "path": format!("{path}/podref"), "value": allocation.podref},
        {"op": "remove", "path": path},
    ]);
    let mut writes =
        vec![Mutation::Edit(Object::new("ippools.whereabouts.cni.cncf.io", ns, pool), Edit::JsonPatch(patch))];
    let mut evidence =
        vec![Evidence::field(&book.object(), format!("spec.allocations[{key}]"), format!("{address} {of}/{pod}"))];
    if let Some(reservation) = reservation_of(*address, &allocation.podref, reservations) {
        let (ns, name) = (&reservation.metadata.namespace, &reservation.metadata.name);
        let kind = "overlappingrangeipreservations.whereabouts.cni.cncf.io";
        writes.push(Mutation::Delete(Object::new(kind, ns, name)));
        let object = ObjectRef::of::<Reservation>(&reservation.metadata);
        let made = reservation.metadata.creation_timestamp;
        evidence.push(Evidence::field(&object, "spec.podref", &reservation.spec.podref).at(made));
    }
    (Command::of(writes), evidence)
}

/// The reservation that stops another range from allocating this pod's address.
pub fn reservation_of<'r>(address: IpAddr, podref: &str, all: &'r [Reservation]) -> Option<&'r Reservation> {
    let name = address.to_string().replace(':', "-");
    all.iter().find(|it| it.metadata.name.ends_with(&name) && it.spec.podref == podref)
}
