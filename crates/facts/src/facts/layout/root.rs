//! Where in a directory or an archive a bundle begins, and who wrote it.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use super::identity::clusters;
use super::{BESIDE, Format, Place, ROOT_DEPTH, Tree, insights};
use crate::facts::archive::joined;

/// A bundle within a tree.
pub(super) struct Recording {
    /// None for our own layout.
    pub format: Option<Format>,
    /// The paths of the roots, empty or with a final slash; several where digests lie side by side.
    pub roots: Vec<String>,
}

/// The path cut at each directory that may be a root: `("", whole)`, `("a/", rest)`, ...
pub(super) fn starts(path: &str) -> impl Iterator<Item = (&str, &str)> {
    let cuts = path.match_indices('/').map(|(at, _)| at + 1);
    std::iter::once(0).chain(cuts).take(ROOT_DEPTH + 1).map(|at| path.split_at(at))
}

/// A directory and those above it, as paths with a final slash; the outermost is empty.
pub(super) fn ancestors(root: &str) -> impl Iterator<Item = &str> {
    let ends = root.match_indices('/').map(|(at, _)| &root[..=at]);
    std::iter::once("").chain(ends)
}

/// A support bundle may have directories of any name; kubectl-gather is distinguished from must-gather later.
const ORDER: [Format; 5] = [Format::SupportBundle, Format::Dump, Format::Insights, Format::Sos, Format::MustGather];

/// Finds the outermost roots: everything below a root is part of it.
pub(super) fn recognise(tree: &Tree) -> Vec<Recording> {
    // By root, the first of ORDER that has a mark there.
    let mut marked: BTreeMap<&str, usize> = BTreeMap::new();
    for (path, _) in tree.below("") {
        let path = path.strip_suffix(".gz").unwrap_or(path);
        let mut found = starts(path).filter_map(|(root, below)| {
            let order = ORDER.iter().position(|format| marks(*format, tree, root, below))?;
            Some((root, order))
        });
        if let Some((root, order)) = found.next() {
            let first = marked.entry(root).or_insert(order);
            *first = order.min(*first);
        }
    }
    let mut recordings = Vec::new();
    // The digests of a must-gather, by the directory that they lie in.
    let mut digests: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    let mut outer = None;
    for (root, order) in marked {
        if outer.is_some_and(|outer| root.starts_with(outer)) {
            continue;
        }
        outer = Some(root);
        if tree.file(&format!("{root}rookdoctor/manifest.yaml")).is_some() {
            recordings.push(Recording { format: None, roots: vec![root.to_owned()] });
        } else if ORDER[order] == Format::MustGather && !is_gather(tree, root) {
            digests.entry(parent(root)).or_default().push(root.to_owned());
        } else {
            let format = if ORDER[order] == Format::MustGather { Format::Gather } else { ORDER[order] };
            recordings.push(Recording { format: Some(format), roots: vec![root.to_owned()] });
        }
    }
    let parts = digests.into_values().flat_map(|roots| clusters(tree, roots));
    recordings.extend(parts.map(|roots| Recording { format: Some(Format::MustGather), roots }));
    recordings
}

/// Whether a file marks the root of a bundle in this format. Markers shared by must-gather and kubectl-gather are resolved
/// later.
fn marks(format: Format, tree: &Tree, root: &str, below: &str) -> bool {
    match format {
        Format::SupportBundle => below.starts_with("cluster-resources/") && is_placed(format, below),
        Format::Dump => {
            let has = |extension| tree.file(&format!("{root}nodes.{extension}")).is_some();
            let is_list = below.split_once('/').is_some_and(|(_, file)| matches!(file, "pods.json" | "pods.yaml"));
            // A dump that was cut short has no nodes.
            let is_only_lists = || tree.below(root).all(|(path, _)| format.place()(&path[root.len()..]).is_some());
            match has("json") || has("yaml") {
                true => is_list,
                false => below.starts_with("default/deployments.") && is_only_lists(),
            }
        }
        // Below `ceph/` and `namespaces/all/` there is another `namespaces`, which is none.
        Format::MustGather => {
            let is_inner = root.ends_with("ceph/") || root.ends_with("namespaces/all/");
            let is_marked = below.starts_with("namespaces/") || below.starts_with("cluster-scoped-resources/");
            let is_within = || below.bytes().filter(|byte| *byte == b'/').count() > 1;
            !is_inner && is_marked && is_within() && (is_placed(format, below) || is_placed(Format::Gather, below))
        }
        Format::Insights => insights::is_mark(below),
        Format::Sos => is_placed(format, below),
        Format::Gather | Format::Pieces => false,
    }
}

fn is_placed(format: Format, below: &str) -> bool {
    match (format.place())(below) {
        Some(Place::At(_)) => true,
        Some(Place::Inside) => format == Format::Sos,
        None => false,
    }
}

/// kubectl-gather has no directory for the core group, and `cluster` where others have `cluster-scoped-resources`.
fn is_gather(tree: &Tree, root: &str) -> bool {
    let mut is_gather = false;
    for (path, _) in tree.below(root) {
        let names: Vec<&str> = path[root.len()..].split('/').collect();
        match names[..] {
            ["cluster-scoped-resources", ..] | ["namespaces", _, "core", ..] => return false,
            ["cluster" | "addons", _, _, ..] | ["namespaces", _, "pods", _] => is_gather = true,
            _ => {}
        }
    }
    is_gather
}

fn parent(root: &str) -> &str {
    let inner = root.trim_end_matches('/');
    inner.rfind('/').map_or("", |at| &inner[..at])
}

/// Paths to read in a directory: its roots, the files next to them, and possible archives.
#[derive(Default)]
pub(in super::super) struct Places {
    /// Each with its path in the tree.
    pub folders: Vec<(PathBuf, String)>,
    pub beside: Vec<(PathBuf, String)>,
    pub files: Vec<(PathBuf, String)>,
}

/// Entries of one level of directories that are looked at.
const ENTRIES: usize = 200_000;
/// Files that are looked at because they may be archives.
const FILES: usize = 2_000;

/// Finds the outermost directories that look like roots, without reading any file. Links are not followed.
pub(in super::super) fn places(path: &Path) -> Places {
    let mut places = Places::default();
    let mut level = vec![(path.to_owned(), String::new())];
    for _ in 0..=ROOT_DEPTH {
        let mut next = Vec::new();
        for (directory, below) in level {
            if looks_like_a_root(&directory) {
                places.folders.push((directory, below));
                continue;
            }
            let join = |name: &str| joined(&below, name);
            let room = ENTRIES.saturating_sub(next.len());
            next.extend(entries(&directory, fs::FileType::is_dir).map(|(path, name)| (path, join(&name))).take(room));
            let room = FILES.saturating_sub(places.files.len());
            let files = entries(&directory, fs::FileType::is_file).filter(|(_, name)| !BESIDE.contains(&name.as_str()));
            places.files.extend(files.map(|(path, name)| (path, join(&name))).take(room));
        }
        next.sort();
        level = next;
    }
    places.beside = beside(&places.folders);
    places
}

fn entries(path: &Path, is_it: fn(&fs::FileType) -> bool) -> impl Iterator<Item = (PathBuf, String)> {
    let entries = fs::read_dir(path).into_iter().flatten().flatten();
    let chosen = entries.filter(move |entry| entry.file_type().is_ok_and(|kind| is_it(&kind)));
    chosen.map(|entry| (entry.path(), entry.file_name().to_string_lossy().into_owned()))
}

/// Folders that only a root has.
const ROOTS: [&str; 5] =
    ["namespaces", "cluster-scoped-resources", "cluster-resources", "insights-operator", "sos_commands"];

fn looks_like_a_root(path: &Path) -> bool {
    let is_directory = |name: &str| fs::symlink_metadata(path.join(name)).is_ok_and(|metadata| metadata.is_dir());
    let is_file = |path: PathBuf| fs::symlink_metadata(path).is_ok_and(|metadata| metadata.is_file());
    let has = |directory: &Path, name: &str| {
        ["json", "yaml"].iter().any(|end| is_file(directory.join(format!("{name}.{end}"))))
    };
    let any_has = |name| entries(path, fs::FileType::is_dir).any(|(directory, _)| has(&directory, name));
    // A dump that was cut short has only the directories of its namespaces.
    let is_cut = || entries(path, fs::FileType::is_file).next().is_none() && has(&path.join("default"), "deployments");
    let is_dump = || (has(path, "nodes") && any_has("pods")) || is_cut();
    let is_marked = ROOTS.iter().any(|name| is_directory(name));
    !path.ends_with("ceph") && (is_marked || is_dump())
}

/// Notes of the whole, in the directory that the roots lie in.
fn beside(roots: &[(PathBuf, String)]) -> Vec<(PathBuf, String)> {
    let above: BTreeSet<(&Path, &str)> = roots
        .iter()
        .filter(|(_, below)| !below.is_empty())
        .filter_map(|(path, below)| Some((path.parent()?, below.rsplit_once('/').map_or("", |(above, _)| above))))
        .collect();
    let files = above
        .into_iter()
        .flat_map(|(directory, below)| BESIDE.iter().map(move |name| (directory.join(name), joined(below, name))));
    files.filter(|(path, _)| fs::symlink_metadata(path).is_ok_and(|metadata| metadata.is_file())).collect()
}
