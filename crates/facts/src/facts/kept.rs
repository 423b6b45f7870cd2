//! Objects that stay where they lie in a bundle until someone reads them: as values they take ten times as much.

use std::sync::Arc;

use serde_json::Value;

use super::Kind;
use super::items::Entry;
use super::select::Selector;
use super::tree::File;

/// An object of a bundle, not parsed.
#[derive(Clone, Debug)]
pub struct Kept {
    file: Arc<File>,
    /// Its place in the file.
    at: usize,
    /// Derived from its path in the bundle: its namespace (empty if it has none) and its kind.
    ns: Box<str>,
    kind: Option<Kind>,
}

impl Kept {
    pub(super) fn new(file: Arc<File>, at: usize, ns: &str, kind: Option<Kind>) -> Self {
        Self { file, at, ns: ns.into(), kind }
    }

    /// Every object in a file, of any kind. The file is in this namespace's directory, if it is namespaced.
    pub fn of_file(file: &Arc<File>, ns: Option<&str>) -> Result<Vec<Self>, String> {
        let entries = &file.items()?.entries;
        let ns = |entry: &Entry| entry.ns.as_deref().or(ns).unwrap_or_default().to_owned();
        Ok(entries.iter().enumerate().map(|(at, entry)| Self::new(Arc::clone(file), at, &ns(entry), None)).collect())
    }

    pub fn ns(&self) -> &str {
        &self.ns
    }

    pub fn name(&self) -> &str {
        self.entry().map_or("", |entry| &entry.name)
    }

    fn entry(&self) -> Option<&Entry> {
        self.file.items().ok()?.entries.get(self.at)
    }

    /// Whether this object would be in the server's answer. Only one whose fields decide is parsed for it.
    pub fn matches(&self, select: &Selector<'_>) -> bool {
        self.entry().is_some_and(|entry| select.labels_match(|key| entry.label(key)))
            && (!select.has_fields() || select.matches(&self.object()))
    }

    /// The object, with what its place says of it. That it can be parsed was seen when it was found.
    pub fn object(&self) -> Value {
        let object = self.file.reader().and_then(|mut reader| reader.read(self.at)).unwrap_or_default();
        placed(object, self.kind, Some(self.ns()).filter(|ns| !ns.is_empty()))
    }

    /// Whether both are the same object of the same file.
    pub fn is(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.file, &other.file) && self.at == other.at
    }
}

/// An object with what its place in the bundle says of it.
pub(super) fn placed(mut object: Value, kind: Option<Kind>, ns: Option<&str>) -> Value {
    if let Value::Object(fields) = &mut object {
        if let Some(kind) = kind {
            fields.entry("kind").or_insert_with(|| kind.kind.into());
            fields.entry("apiVersion").or_insert_with(|| kind.api_version().into());
        }
        if let (Some(Value::Object(metadata)), Some(ns)) = (fields.get_mut("metadata"), ns) {
            metadata.entry("namespace").or_insert_with(|| ns.into());
        }
    }
    object
}
