//! The fields in which two versions of an object differ.

use std::collections::BTreeSet;

use rookdoctor_knowledge::operation::allowlist::is_listed_option;
use serde_json::Value;

use crate::products::ceph_options::{self, Unlisted};

/// A field that differs. Null stands for a field that is not set.
pub(crate) struct Changed<'v> {
    pub path: Vec<String>,
    pub before: &'v Value,
    pub after: &'v Value,
}

/// The fields in which two values differ. A list whose length changes is one field.
pub(crate) fn changes<'v>(path: &[String], before: &'v Value, after: &'v Value) -> Vec<Changed<'v>> {
    let below = |key: String, before, after| changes(&[path, &[key]].concat(), before, after);
    match (before, after) {
        _ if before == after => Vec::new(),
        (Value::Object(_) | Value::Null, Value::Object(_) | Value::Null) => {
            let keys: BTreeSet<&String> =
                [before, after].into_iter().filter_map(Value::as_object).flat_map(|it| it.keys()).collect();
            keys.into_iter().flat_map(|key| below(key.clone(), &before[key], &after[key])).collect()
        }
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            old.iter().zip(new).enumerate().flat_map(|(at, (old, new))| below(at.to_string(), old, new)).collect()
        }
        _ => vec![Changed { path: path.to_vec(), before, after }],
    }
}

/// Whether moving a field of a CephCluster only corrects the spelling of a Ceph option. Its value then takes effect, so the
/// allowlist applies.
pub(crate) fn corrects_option(from: &[String], to: &[String]) -> bool {
    let ([spec, config, _, old], [.., new]) = (from, to) else { return false };
    (spec == "spec" && config == "cephConfig" && from[..3] == to[..to.len() - 1])
        && matches!(ceph_options::unlisted(old, None), Some(Unlisted::TypoOf(meant)) if meant == new)
        && is_listed_option(new)
}

/// The old and the new field, if the only change is that a value has another key.
pub(crate) fn renamed<'c, 'v>(changes: &'c [Changed<'v>]) -> Option<[&'c Changed<'v>; 2]> {
    let [one, other] = changes else { return None };
    let [old, new] = if one.after.is_null() { [one, other] } else { [other, one] };
    let are_siblings = old.path.split_last()?.1 == new.path.split_last()?.1;
    (are_siblings && old.after.is_null() && new.before.is_null() && old.before == new.after).then_some([old, new])
}
