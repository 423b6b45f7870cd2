//! The objects of one kind, wherever they lie in a bundle, and what had to be skipped to find them.

use std::cmp::Reverse;
use std::collections::HashMap;

use serde_json::Value;

use super::Bundle;
use crate::facts::items::{Entry, Reader};
use crate::facts::kinds;
use crate::facts::layout::{NO_SPEC, directory_of};
use crate::facts::manifest::scoped;
use crate::facts::notes::PARTIAL;
use crate::facts::parallel;
use crate::facts::tree::{EXTENSIONS, File};
use crate::facts::{Kind, Why};
use crate::objects::address::{NAMELESS, is_masked_name};

/// Objects of one kind and what had to be skipped to find them.
#[derive(Default)]
pub(super) struct Objects<'b> {
    /// By namespace and name. The same object from two files counts once.
    pub found: HashMap<(&'b str, &'b str), StoredObject<'b>>,
    pub flaws: Vec<Why>,
    /// Whether there is any, of whatever name.
    pub is_any: bool,
}

/// An object that is not parsed yet.
#[derive(Clone, Copy)]
pub(super) struct StoredObject<'b> {
    pub path: &'b str,
    file: &'b File,
    /// Its place in the file.
    pub at: usize,
    pub entry: &'b Entry,
}

/// Finding the objects of a file of this size takes a while.
const LARGE: u64 = 1 << 20;

impl Bundle {
    /// Finds the objects of the large files that every diagnosis reads, side by side. Asked for one after the other, each
    /// would keep all processors but one waiting.
    pub fn prepare(&self) {
        let kinds = [kinds::POD, kinds::DEPLOYMENT, kinds::PERSISTENT_VOLUME, kinds::CLAIM];
        let files = kinds.into_iter().flat_map(|kind| self.files_of(kind, None));
        let mut large: Vec<&File> = files.map(|(.., file)| file).filter(|file| file.size() > LARGE).collect();
        large.sort_by_key(|file| Reverse(file.size()));
        parallel::each(&large, |file| file.items().is_ok());
    }

    /// Every object of a kind, in one namespace or in all; or those of one name.
    pub(super) fn objects(&self, kind: Kind, ns: Option<&str>, name: Option<&str>) -> Result<Objects<'_>, Why> {
        let resource = kind.resource();
        if let Some(said) = self.manifest.said(&scoped(&resource, ns)).filter(|_| kind.namespaced) {
            return said.and_then(|()| self.found(kind, ns, name)).and_then(|(objects, _)| objects.or_flaw());
        }
        let (mut objects, is_captured) = self.found(kind, ns, name)?;
        let is_everywhere = ns.is_none() && kind.namespaced;
        match self.absent(&resource) {
            Err(why) if !is_captured && !objects.is_any => return Err(why),
            Err(why) if !is_captured || why == Why::Part || self.coverage(&resource) == Some(PARTIAL) => {
                objects.flaws.push(why);
            }
            // Some namespaces were read, and others not.
            Err(why) if is_everywhere => objects.flaws.push(why),
            Ok(()) if is_everywhere => objects.flaws.extend(self.manifest.failed_within(&resource)),
            _ => {}
        }
        objects.or_flaw()
    }

    /// Objects of a kind in the files, and whether the kind has a file.
    pub(super) fn found(&self, kind: Kind, ns: Option<&str>, name: Option<&str>) -> Result<(Objects<'_>, bool), Why> {
        let files = self.files_of(kind, ns);
        let mut objects = Objects::default();
        if self.tree.cut().is_some() {
            // The lost part may hold other namespaces, and more objects where each has its own file.
            let depth = if kind.namespaced { 4 } else { 3 };
            let is_listed = files.iter().any(|(_, path, _)| path.split('/').count() == depth);
            if files.is_empty() {
                return Err(Why::NotCaptured);
            } else if !is_listed || (ns.is_none() && kind.namespaced) {
                objects.flaws.push(Why::NotCaptured);
            }
        }
        let mut is_captured = false;
        for (ns, path, file) in files {
            // A namespace's own object is stored with its contents; that says nothing about other namespaces.
            is_captured |= kind != kinds::NAMESPACE || !path.starts_with("namespaces/");
            match self.entries_of(path, file) {
                Ok(entries) => {
                    let found = entries.iter().enumerate().map(|(at, entry)| StoredObject { path, file, at, entry });
                    found.for_each(|found| objects.add(kind, ns, name, found));
                }
                Err(_) if path.ends_with(NO_SPEC) => objects.flaws.push(Why::NotCaptured),
                Err(why) => objects.flaws.push(why),
            }
        }
        Ok((objects, is_captured))
    }

    /// The files that hold objects of a kind, each with its namespace.
    pub(super) fn files_of(&self, kind: Kind, ns: Option<&str>) -> Vec<(&str, &str, &File)> {
        let mut files = Vec::new();
        let mut within = |ns| {
            let base = directory_of(kind, ns);
            let directory = format!("{base}/");
            let single = self.tree.below(&directory).filter(|(path, _)| stem(&path[directory.len()..]).is_some());
            files.extend(self.spelled(&base).chain(single).map(|(path, file)| (ns, path, file)));
            if kind == kinds::POD {
                let directory = format!("namespaces/{ns}/pods/");
                let older = self.tree.below(&directory).filter(|(path, _)| is_pod(&path[directory.len()..]));
                files.extend(older.map(|(path, file)| (ns, path, file)));
            }
        };
        if kind.namespaced {
            let asked = self.namespaces.iter().filter(|name| ns.is_none_or(|ns| ns == **name));
            asked.for_each(|ns| within(ns.as_str()));
        } else {
            within("");
        }
        if kind == kinds::NAMESPACE {
            for ns in &self.namespaces {
                files.extend(self.spelled(&format!("namespaces/{ns}/{ns}")).map(|(path, file)| ("", path, file)));
            }
        }
        files
    }

    /// The file of this path in each way that its name may end.
    pub(super) fn spelled(&self, base: &str) -> impl Iterator<Item = (&str, &File)> {
        EXTENSIONS.iter().filter_map(move |extension| self.tree.entry(&format!("{base}{extension}")))
    }
}

impl<'b> Objects<'b> {
    /// Adds an object, unless it is misplaced or its name differs from the requested one.
    fn add(&mut self, kind: Kind, ns: &'b str, asked: Option<&str>, found: StoredObject<'b>) {
        let StoredObject { entry, path, .. } = found;
        let name = entry.name.as_ref();
        let flaw = if name.is_empty() {
            "an object without a name".to_owned()
        } else if is_masked_name(name) {
            NAMELESS.to_owned()
        } else if entry.kind.as_deref().is_some_and(|there| there != kind.kind) {
            format!("{name} is not a {}", kind.kind)
        } else if kind.namespaced && entry.ns.as_deref().is_some_and(|there| there != ns) {
            format!("{name} is of another namespace")
        } else {
            self.is_any = true;
            if asked.is_none_or(|asked| asked == name) {
                self.found.entry((ns, name)).or_insert(found);
            }
            return;
        };
        self.flaws.push(Why::Malformed(format!("{path}: {flaw}")));
    }

    /// Nothing found where something was skipped is not to know.
    pub fn or_flaw(self) -> Result<Self, Why> {
        match self.flaws.first() {
            Some(why) if !self.is_any => Err(why.clone()),
            _ => Ok(self),
        }
    }

    /// The objects found, in the order a server lists them.
    pub fn in_order(&self) -> Vec<(&'b str, StoredObject<'b>)> {
        let mut found: Vec<_> = self.found.iter().collect();
        found.sort_unstable_by_key(|(key, _)| **key);
        found.into_iter().map(|((ns, _), found)| (*ns, *found)).collect()
    }

    /// Reads the objects found and keeps the result for each, in the order a server lists them. Each file is read in its
    /// own order.
    pub fn read<T: Send>(
        &mut self,
        read: fn(&mut Reader<'b>, usize) -> Result<Value, String>,
        make: impl Fn(&'b str, Value) -> Option<T> + Sync,
    ) -> Vec<T> {
        let mut found: Vec<_> = self.found.iter().map(|(key, found)| (*key, *found)).collect();
        found.sort_unstable_by_key(|(_, found)| (found.path, found.at));
        let made = parallel::map(&found, |found| {
            let of_files = found.chunk_by(|(_, one), (_, next)| one.path == next.path);
            of_files.flat_map(|of_file| of_one_file(of_file, read, &make)).collect()
        });
        let mut kept = Vec::new();
        for made in made {
            match made {
                Ok(one) => kept.push(one),
                Err(why) => self.flaws.push(why),
            }
        }
        kept.sort_by_key(|(key, _)| *key);
        kept.into_iter().map(|(_, one)| one).collect()
    }
}

/// Namespace and name.
type Key<'b> = (&'b str, &'b str);

/// Results for one file's objects, up to the first unreadable one.
fn of_one_file<'b, T>(
    found: &[(Key<'b>, StoredObject<'b>)],
    read: fn(&mut Reader<'b>, usize) -> Result<Value, String>,
    make: impl Fn(&'b str, Value) -> Option<T>,
) -> Vec<Result<(Key<'b>, T), Why>> {
    let Some((_, StoredObject { path, file, .. })) = found.first() else { return Vec::new() };
    let broken = |why: String| Err(Why::Malformed(format!("{path}: {why}")));
    let mut reader = match file.reader() {
        Ok(reader) => reader,
        Err(why) => return vec![broken(why)],
    };
    let mut made = Vec::new();
    for (key, found) in found {
        match read(&mut reader, found.at) {
            Ok(object) => made.extend(make(key.0, object).map(|one| Ok((*key, one)))),
            Err(why) => {
                made.push(broken(why));
                break;
            }
        }
    }
    made
}

/// The name of an object's file in a directory, without its extension.
pub(super) fn stem(name: &str) -> Option<&str> {
    let stem = EXTENSIONS.iter().find_map(|extension| name.strip_suffix(extension))?;
    (!stem.contains('/')).then_some(stem)
}

/// Whether a path below `pods/` is `<pod>/<pod>.yaml`.
fn is_pod(path: &str) -> bool {
    path.split_once('/').is_some_and(|(pod, file)| stem(file) == Some(pod))
}
