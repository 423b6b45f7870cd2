//! The files of a bundle, by their path, wherever they lie.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io;
use std::ops::Bound;
use std::sync::{Arc, OnceLock};

use serde_json::Value;

use super::body::{Body, Packer};
use super::items::{Items, Reader};
use super::notes::Notes;
use crate::decode::plain;

/// The pods of 20,000 OSDs are 450 MB.
pub(super) const FILE_BYTES: u64 = 1 << 30;
/// Size of the log tail kept: what a diagnosis reads, plus one byte to detect truncation.
pub(super) const LOG_KEPT: usize = LOG_BYTES + 1;
/// Number of log bytes a diagnosis reads.
pub const LOG_BYTES: usize = 512 << 10;
/// Of a bundle, in memory, where what is large is compressed.
pub(super) const KEPT_BYTES: usize = 1 << 30;
/// How the names of files end that hold objects.
pub(super) const EXTENSIONS: [&str; 3] = [".yaml", ".yml", ".json"];
/// At most this many rejections with no path in the tree are reported individually.
const DAMAGES: usize = 100;

/// The files of a bundle, by their path below its root. Cheap to clone and to lay over another:
/// files are shared, and each is parsed at most once.
#[derive(Clone, Debug, Default)]
pub struct Tree {
    files: BTreeMap<String, Arc<File>>,
    cut: Option<String>,
    damage: Vec<String>,
    notes: Option<Arc<Notes>>,
    pub(super) hosts: Arc<super::hosts::Hosts>,
}

/// One file, read on first access.
#[derive(Debug)]
pub struct File {
    body: Body,
    items: OnceLock<Result<Items, String>>,
}

impl File {
    fn new(body: Body) -> Arc<Self> {
        Arc::new(Self { body, items: OnceLock::new() })
    }

    /// The content, text in UTF-8 whatever it was saved as; of a large log its end.
    pub fn bytes(&self) -> Result<Cow<'_, [u8]>, String> {
        self.body.bytes().map(plain)
    }

    /// The content as it is stored, [`size`](Self::size) bytes, without holding it whole.
    pub fn stored(&self) -> io::Result<impl io::Read> {
        self.body.stream().map_err(io::Error::other)
    }

    /// The Kubernetes objects in it, parsed at each call.
    pub fn objects(&self) -> Result<Vec<Value>, String> {
        let mut reader = self.reader()?;
        (0..self.items()?.entries.len()).map(|at| reader.read(at)).collect()
    }

    /// The same one at a time, without those that cannot be read: parsed, a list is many times its size.
    pub fn each_object(&self) -> impl Iterator<Item = Value> {
        let (count, mut reader) = (self.items().map_or(0, |items| items.entries.len()), self.reader().ok());
        (0..count).filter_map(move |at| reader.as_mut()?.read(at).ok())
    }

    /// The first of them.
    pub fn first(&self) -> Option<Value> {
        self.reader().and_then(|mut reader| reader.read(0)).ok()
    }

    /// The objects in it, not parsed.
    pub(super) fn items(&self) -> Result<&Items, &str> {
        let found = self.items.get_or_init(|| Items::find(&self.body));
        found.as_ref().map_err(String::as_str)
    }

    /// Parses the objects in it one by one.
    pub(super) fn reader(&self) -> Result<Reader<'_>, String> {
        self.items()?.reader(&self.body)
    }

    /// The size in bytes, as far as it is read.
    pub fn size(&self) -> u64 {
        self.body.size() as u64
    }
}

impl Tree {
    /// This tree without paths matching `removed`, overlaid with the files of `over`. A pattern is a path or a path prefix
    /// of whole components; `*` matches any part of a component.
    pub fn overlay(&self, over: &Tree, removed: &[String]) -> Result<Self, String> {
        let mut files = self.files.clone();
        for pattern in removed {
            let before = files.len();
            files.retain(|path, _| !is_below(pattern, path));
            if files.len() == before {
                return Err(format!(
                    "nothing in the base matches {pattern:?}, so it cannot be removed. Correct the path"
                ));
            }
        }
        files.extend(over.files.iter().map(|(path, file)| (path.clone(), Arc::clone(file))));
        let cut = self.cut.clone().or_else(|| over.cut.clone());
        let notes = self.notes.clone().or_else(|| over.notes.clone());
        Ok(Self {
            files,
            cut,
            damage: [self.damage.as_slice(), &over.damage].concat(),
            notes,
            hosts: self.hosts.clone(),
        })
    }

    /// Puts a file in, in place of any at this path.
    pub fn write(&mut self, path: &str, content: Vec<u8>) {
        self.put(path.to_owned(), Body::hold(content));
    }

    /// The same for a content that was compressed as it came.
    pub fn write_packed(&mut self, path: &str, content: Packer) {
        self.put(path.to_owned(), content.into_body());
    }

    /// The file at this path.
    pub fn file(&self, path: &str) -> Option<&File> {
        self.files.get(path).map(Arc::as_ref)
    }

    /// The file at this path, with the path.
    pub fn entry(&self, path: &str) -> Option<(&str, &File)> {
        self.files.get_key_value(path).map(|(path, file)| (path.as_str(), file.as_ref()))
    }

    /// The same, for who keeps it longer than the tree.
    pub fn shared(&self, path: &str) -> Option<Arc<File>> {
        self.files.get(path).map(Arc::clone)
    }

    /// The files whose path begins so, in order.
    pub fn below<'t>(&'t self, prefix: &str) -> impl Iterator<Item = (&'t str, &'t File)> {
        let from = self.files.range::<str, _>((Bound::Included(prefix), Bound::Unbounded));
        from.take_while(move |(path, _)| path.starts_with(prefix)).map(|(path, file)| (path.as_str(), file.as_ref()))
    }

    /// An empty tree, as damaged as this one, for its files in another layout.
    pub(super) fn emptied(&self) -> Self {
        Self { cut: self.cut.clone(), damage: self.damage.clone(), ..Self::default() }
    }

    /// Puts a file of another tree in at this path, unless one is there.
    pub(super) fn share(&mut self, from: &Self, path: &str, to: String) {
        if let Some(file) = from.files.get(path) {
            self.files.entry(to).or_insert_with(|| Arc::clone(file));
        }
    }

    /// Says why the file at this path cannot be read, unless one is there.
    pub(super) fn refuse(&mut self, path: String, why: &'static str) {
        self.files.entry(path).or_insert_with(|| File::new(Body::Refused(why)));
    }

    /// Says why the end is missing.
    pub(super) fn cut_off(&mut self, why: String) {
        self.cut.get_or_insert(why);
    }

    /// Bundle metadata from this tree's original layout; `None` for our own layout.
    pub fn notes(&self) -> Option<&Notes> {
        self.notes.as_deref()
    }

    pub(super) fn set_notes(&mut self, notes: Notes) {
        self.notes = Some(Arc::new(notes));
    }

    /// Why the end of this tree is missing, if it is: then no absent file means anything.
    pub fn cut(&self) -> Option<&str> {
        self.cut.as_deref()
    }

    /// Rejected input with no path in the tree.
    pub fn damage(&self) -> &[String] {
        &self.damage
    }

    pub(super) fn put(&mut self, path: String, body: Body) {
        self.files.insert(path, File::new(body));
    }

    /// How many files there are.
    pub(super) fn count(&self) -> usize {
        self.files.len()
    }

    /// Notes what is wrong with a file that has no place of its own in the tree.
    pub(super) fn damaged(&mut self, what: String) {
        match self.damage.len() {
            ..DAMAGES => self.damage.push(what),
            DAMAGES => self.damage.push("and more that was refused".into()),
            _ => {}
        }
    }
}

/// Whether a name is that of a file of objects.
pub(super) fn is_object_file(name: &str) -> bool {
    EXTENSIONS.iter().any(|extension| name.ends_with(extension))
}

/// Whether a pattern names this path or a directory above it.
fn is_below(pattern: &str, path: &str) -> bool {
    let mut names = path.split('/');
    let wanted = pattern.split('/').filter(|name| !name.is_empty());
    wanted.into_iter().all(|wanted| names.next().is_some_and(|name| is_like(wanted, name)))
}

/// Whether a name matches a pattern in which `*` is a wildcard.
fn is_like(pattern: &str, name: &str) -> bool {
    match pattern.split_once('*') {
        None => pattern == name,
        Some((start, rest)) => name.strip_prefix(start).is_some_and(|name| {
            name.char_indices().map(|(at, _)| at).chain([name.len()]).any(|at| is_like(rest, &name[at..]))
        }),
    }
}
