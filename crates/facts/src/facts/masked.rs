//! Data that a support tool masked in a bundle.

use super::{Answer, Fact, Kind, Unknown, Why, kinds, printed};
use crate::objects::address::is_masked_name;

/// Placeholder for an object whose addresses cannot be compared.
pub fn masked(kind: Kind, ns: &str, name: &str) -> Unknown {
    let fact = Fact::Object { kind, ns: ns.to_owned(), name: name.to_owned() };
    Unknown { fact, why: Why::Malformed("its addresses were redacted from the bundle".to_owned()) }
}

/// The flaw of an answer in which the StorageClass of a PVC, PV or OBC is masked: that one may or may not be Ceph's.
pub(super) fn class_flaw(fact: &Fact, answer: &Answer) -> Option<Why> {
    let (Fact::Rows { kind, .. } | Fact::List { kind, .. } | Fact::Object { kind, .. }) = fact else { return None };
    if ![kinds::CLAIM, kinds::PERSISTENT_VOLUME, kinds::BUCKET_CLAIM].contains(kind) {
        return None;
    }
    let is_masked = match answer {
        Answer::Objects(objects) => objects.iter().map(printed::storage_class).any(is_masked_name),
        Answer::Rows(table) => {
            let column = table.columns.iter().position(|it| it == "StorageClass")?;
            table.cells.iter().filter_map(|row| row.get(column)?.as_str()).any(is_masked_name)
        }
        Answer::Kinds(_) | Answer::Text(_) => false,
    };
    is_masked.then(|| Why::Malformed("the name of a StorageClass was redacted from the bundle".to_owned()))
}
