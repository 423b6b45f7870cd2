//! A site's own facts, loaded at run time by `--knowledge DIR`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::OnceLock;

use serde_json::Value;

use super::files::{self, Entry, FileError, Location};
use super::index::{self, Record};
use super::validate::validate;

static SITE: OnceLock<Vec<Record>> = OnceLock::new();

/// Adds the facts in a directory to the built-in ones. Call it once, before anything calls [`super::all`].
/// A condition may only name one of `kinds`.
pub fn load_directory(directory: &Path, kinds: &[&str]) -> Result<(), FileError> {
    let entries = files::read(directory)?;
    if entries.is_empty() {
        return Err(Location::of_file(directory).error("no .yaml file in this directory has a fact"));
    }
    let mut ids: BTreeSet<&str> = entries.iter().map(|entry| entry.id.as_str()).collect();
    for record in index::built_in() {
        ids.insert(record.id);
    }
    for entry in &entries {
        let name = if entry.id.is_empty() { entry.list } else { &entry.id };
        validate(entry, &ids, kinds).map_err(|reason| entry.location.error(format!("{name}: {reason}")))?;
    }
    let is_first = SITE.set(entries.iter().map(record).collect()).is_ok();
    is_first.then_some(()).ok_or_else(|| Location::of_file(directory).error("the facts are already in use"))
}

/// Facts live as long as the process. Their commands are trusted.
fn record(entry: &Entry) -> Record {
    let (id, anchor) = (entry.id.clone().leak(), entry.anchor().to_owned().leak());
    let mut value = entry.value.clone();
    let commands = value.get_mut("run").and_then(Value::as_array_mut).into_iter().flatten();
    commands.filter_map(Value::as_object_mut).for_each(|command| drop(command.insert("is_own".into(), true.into())));
    Record { list: entry.list, id, anchor, json: value.to_string().leak() }
}

/// All facts. Order matters in some lists: a replacement takes the place of the built-in fact, and new facts come first.
pub(super) fn with_built_in() -> Vec<Record> {
    let site = SITE.get_or_init(Vec::new);
    if site.is_empty() {
        return index::built_in().collect();
    }
    let built_in_ids: BTreeSet<&str> = index::built_in().map(|record| record.id).filter(|id| !id.is_empty()).collect();
    let mut records = Vec::new();
    let mut replacements: BTreeMap<&str, Vec<Record>> = BTreeMap::new();
    for record in site {
        if built_in_ids.contains(record.id) {
            replacements.entry(record.id).or_default().push(*record);
        } else {
            records.push(*record);
        }
    }
    for record in index::built_in() {
        match replacements.get_mut(record.id) {
            Some(replacement) => records.append(replacement),
            None => records.push(record),
        }
    }
    records
}
