//! Changes of the records of whereabouts.

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, ObjectRef};
use crate::hop::records::{Book, Record};
use crate::objects::whereabouts::Reservation;
use crate::operation::Edit;
use crate::shell::Command;

/// Each record that is named gets a command.
pub(crate) const SHOWN: usize = 10;

/// A patch of an allocation, with the tests that protect one which has changed.
fn of_allocation(
    book: &Book<'_>,
    record: &Record<'_>,
    changes: impl Fn(&str) -> Vec<serde_json::Value>,
) -> Option<Mutation> {
    let (key, allocation) = record.allocation?;
    let path = format!("/spec/allocations/{key}");
    let tests = [("id", &allocation.id), ("podref", &allocation.podref)];
    let tests = tests.map(|(key, value)| json!({"op": "test", "path": format!("{path}/{key}"), "value": value}));
    let pool = Object::new("ippools.whereabouts.cni.cncf.io", &book.pool.metadata.namespace, &book.pool.metadata.name);
    Some(Mutation::Edit(pool, Edit::JsonPatch(tests.into_iter().chain(changes(&path)).collect())))
}

fn unreserve(record: &Record<'_>) -> Option<Mutation> {
    let kind = "overlappingrangeipreservations.whereabouts.cni.cncf.io";
    record.reservation.map(|it| Mutation::Delete(Object::new(kind, &it.metadata.namespace, &it.metadata.name)))
}

/// If the patch fails, the reservation stays too.
pub(crate) fn release(book: &Book<'_>, record: &Record<'_>) -> Command {
    let removal = of_allocation(book, record, |path| vec![json!({"op": "remove", "path": path})]);
    Command::of(removal.into_iter().chain(unreserve(record)))
}

/// Gives the record to another pod. Without the ID of a container, the end of the former holder does not release it.
pub(crate) fn reassign(book: &Book<'_>, record: &Record<'_>, podref: &str) -> Option<Command> {
    let changes = |path: &str| {
        let set = |(key, value)| json!({"op": "replace", "path": format!("{path}/{key}"), "value": value});
        [("id", ""), ("podref", podref)].map(set).into()
    };
    Some(Command::of([of_allocation(book, record, changes)?].into_iter().chain(unreserve(record))))
}

pub(crate) fn evidence(book: &Book<'_>, record: &Record<'_>) -> impl Iterator<Item = Evidence> + use<> {
    let Record { address, podref, allocation, reservation } = record;
    let allocated = allocation.map(|(key, _)| {
        Evidence::field(&book.object(), format!("spec.allocations[{key}]"), format!("{address} {podref}"))
    });
    let reserved = reservation.map(|it| {
        Evidence::field(&ObjectRef::of::<Reservation>(&it.metadata), "spec.podref", podref)
            .at(it.metadata.creation_timestamp)
    });
    allocated.into_iter().chain(reserved)
}
