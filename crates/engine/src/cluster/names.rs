//! Grouping and naming objects.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{ObjectRef, Text};
use crate::facts::kinds;
use crate::lang::{Listed, listed};
use crate::objects::kube::StorageClass;
use crate::say;

/// Whether this word is a usable object name. Words from a message are untrusted, and some are never filled in.
pub(crate) fn is_name(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_alphanumeric()) && kinds::is_name(word)
}

pub fn grouped<K: Ord, T>(items: impl IntoIterator<Item = (K, T)>) -> BTreeMap<K, Vec<T>> {
    let mut groups: BTreeMap<K, Vec<T>> = BTreeMap::new();
    for (key, item) in items {
        groups.entry(key).or_default().push(item);
    }
    groups
}

/// `a, b, c`
pub(crate) fn list<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}

/// `a, b and 3 more`
pub fn some_of<T: ToString>(items: impl IntoIterator<Item = T>, shown: usize) -> Text {
    let mut items = items.into_iter();
    let first = list(items.by_ref().take(shown));
    match items.count() {
        0 => say!("{}", first),
        more => say!("{} and {} more", first, more),
    }
}

/// `Pod apps/a and 3 more`: some of these objects, and how many more there are.
pub(crate) fn name_some(objects: &[ObjectRef], unopened: usize) -> Listed {
    const SHOWN: usize = 4;
    let names = objects.iter().take(SHOWN).map(|object| say!("{}", object));
    let more = objects.len().saturating_sub(SHOWN) + unopened;
    listed(names.chain((more > 0).then(|| say!("{} more", more))))
}

/// StorageClasses as objects: what a PVC that fails shares with the reason why it does.
pub(crate) fn class_objects<'c>(classes: impl IntoIterator<Item = &'c StorageClass>) -> Vec<ObjectRef> {
    let names: BTreeSet<&str> = classes.into_iter().map(|class| class.metadata.name.as_str()).collect();
    names.into_iter().map(|name| ObjectRef::new(kinds::STORAGE_CLASS, "", name)).collect()
}

/// Whether a text has this name as a word of its own. Words consist of ASCII letters, digits and these `signs`.
pub(crate) fn has_name(text: &str, name: &str, signs: &str) -> bool {
    let is_part = |c: char| c.is_ascii_alphanumeric() || signs.contains(c);
    text.match_indices(name)
        .any(|(at, _)| !text[..at].ends_with(is_part) && !text[at + name.len()..].starts_with(is_part))
}
