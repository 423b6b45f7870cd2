//! Which holder of an address has to take another.

use std::net::IpAddr;

use serde_json::json;

use super::Doubles;
use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::pods::{daemon_place, delete};
use crate::cluster::names::some_of;
use crate::cluster::net::networks::StorageNetwork;
use crate::cure::records::{self, reassign};
use crate::hop::records::{Book, Record};
use crate::lang::clauses;
use crate::objects::ceph::Osd;
use crate::objects::kube::Pod;
use crate::objects::multus::NETWORK_STATUS;
use crate::say;
use crate::shell::Command;
use crate::state::State;

pub(super) fn duplicate(
    network: &StorageNetwork<'_>,
    books: &[&Book<'_>],
    address: IpAddr,
    pods: &[&Pod],
    osds: &[Osd],
) -> Finding {
    let who = |pod: &&Pod| say!("{} on {}", pod.metadata.name, pod.spec.node_name);
    let summary = say!(
        "two pods have the same address {} in the {} network {}: {}",
        address,
        network.role,
        network.name(),
        clauses(pods.iter().map(who))
    );
    let mut records = books.iter().flat_map(|book| book.records.iter().map(move |it| (*book, it)));
    let recorded = records.find_map(|(book, it)| {
        let holder = pods.iter().find(|pod| it.address == address && it.allocation.is_some() && it.is_of(pod))?;
        Some((book, it, *holder))
    });
    let is_down =
        |pod: &Pod| osds.iter().any(|it| it.up == 0 && daemon_place(pod) == Some(Place::daemon("osd", it.osd)));
    let remedy = match recorded {
        Some((book, record, holder)) => {
            let others = Vec::from_iter(pods.iter().filter(|it| !record.is_of(it)));
            let (name, other) = (&holder.metadata.name, &others[0].metadata);
            let restarts = others.iter().map(|it| delete(it));
            match reassign(book, record, &format!("{}/{}", other.namespace, other.name)) {
                Some(step) if is_down(holder) && others.len() == 1 && !is_down(others[0]) => Remedy::proved(say!(
                    "the IPPool records the address for {}, whose OSD is down: record it for {}, and delete the first, which then gets another",
                    name,
                    other.name
                ))
                .steps([step, delete(holder)])
                .steps(restarts.map(|it| it.when("instead of both steps, if that OSD is up again"))),
                _ => Remedy::proved(say!("the IPPool records the address for {}: delete {}, which then gets another", name, other.name))
                    .steps(restarts),
            }
        }
        None => unread(pods),
    };
    let finding = network.finding(Severity::Critical, summary, remedy).detail(address.to_string());
    let finding = placed(finding, network, pods.iter().map(|it| (*it, address)));
    finding.evidence(recorded.into_iter().flat_map(|(book, record, _)| records::evidence(book, record).take(1)))
}

fn unread(pods: &[&Pod]) -> Remedy {
    let is_osd = |pod: &&&Pod| pod.metadata.name.starts_with("rook-ceph-osd-");
    let suspend =
        Mutation::patch(Object::new("cronjob", "kube-system", "ip-reconciler"), json!({"spec": {"suspend": true}}));
    Remedy::proved(say!(
        "delete one of the pods so that it gets a new address (an OSD only if none of the others can be deleted). Then upgrade whereabouts: before 0.6, its ip-reconciler frees the addresses of pods that are still starting. Until then, suspend the ip-reconciler CronJob"
    ))
    .steps(pods.iter().find(|pod| !is_osd(pod)).or(pods.last()).map(|pod| delete(pod)))
    .step(Command::from(suspend).when("with whereabouts before 0.6, until it is upgraded"))
}

/// The pods whose addresses whereabouts takes for free, or has recorded for another pod.
pub(super) fn without_record<'p>(
    network: &StorageNetwork<'_>,
    books: &[&Book<'_>],
    pods: impl Iterator<Item = &'p Pod>,
    doubles: &Doubles<'_>,
) -> Option<Finding> {
    let is_unrecorded = |pod: &Pod, address: &IpAddr| {
        let is_own = |it: &Record<'_>| it.address == *address && (it.is_of(pod) || it.pod().is_none());
        let lacks = |book: &&Book<'_>| book.span.holds(*address) && !book.records.iter().any(is_own);
        books.iter().any(lacks) && !doubles.contains_key(address)
    };
    let pods = pods.filter(|it| it.metadata.deletion_timestamp.is_none());
    let held = Vec::from_iter(
        pods.filter_map(|pod| Some((pod, network.interface_of(pod)?.addresses().find(|it| is_unrecorded(pod, it))?))),
    );
    let names = some_of(held.iter().map(|(pod, address)| format!("{} ({address})", pod.metadata.name)), 3);
    let pool = books.first().filter(|_| !held.is_empty())?.object();
    let summary = say!("{} has no record of the address of {}, so whereabouts may give it to another pod", pool, names);
    let remedy = Remedy::proved(say!("delete these pods one at a time: each new one gets an address with a record"));
    let finding = network.finding(Severity::Warning, summary, remedy.steps(held.iter().map(|(pod, _)| delete(pod))));
    let status = held.iter().take(3).map(|(pod, address)| status(network, pod, *address));
    let records = books.iter().flat_map(|book| book.records.iter().map(move |it| (book, it)));
    let of_others = records.filter(|(_, it)| held.iter().take(3).any(|(_, address)| it.address == *address));
    let of_others = of_others.flat_map(|(book, it)| records::evidence(book, it).take(1));
    Some(
        finding
            .detail("unrecorded")
            .denies(State::Advised)
            .evidence([books[0].counted()])
            .evidence(status)
            .evidence(of_others),
    )
}

fn status(network: &StorageNetwork<'_>, pod: &Pod, address: IpAddr) -> Evidence {
    Evidence::field(&ObjectRef::pod(pod), NETWORK_STATUS, format!("{} {address}", network.name()))
}

fn placed<'p>(
    finding: Finding,
    network: &StorageNetwork<'_>,
    held: impl Iterator<Item = (&'p Pod, IpAddr)>,
) -> Finding {
    held.fold(finding, |finding, (pod, address)| {
        finding.at(daemon_place(pod)).at([Place::node(&pod.spec.node_name)]).evidence([status(network, pod, address)])
    })
}
