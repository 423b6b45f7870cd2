//! The bundles at a path: the most informative one per cluster, regardless of what else is there.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Instant;

use super::Source;
use super::archive::{self, BundleError, Contents, Located, joined, title};
use super::bundle::Bundle;
use super::layout::{self, Identity};
use super::notes::Format;
use super::pieces;
use super::tree::Tree;
use crate::lang::Text;
use crate::say;

/// One bundle of a cluster, chosen from all those found.
pub struct Recorded {
    pub bundle: Bundle,
    /// Its path in what was opened; empty if that is the bundle.
    pub name: String,
    /// Others of the same cluster, which were not read.
    pub others: Vec<String>,
}

/// Opens a path: a directory or an archive, with one or more clusters.
pub fn open(path: &Path) -> Result<Vec<Recorded>, BundleError> {
    open_until(path, None)
}

/// The same. Of loose texts it has what was read by the deadline, and says what was not.
pub fn open_until(path: &Path, deadline: Option<Instant>) -> Result<Vec<Recorded>, BundleError> {
    chosen(arranged(&title(path), archive::read(path)?, deadline)?)
}

/// Opens an archive in memory; `name` is for messages.
pub fn of_archive(name: &str, bytes: &[u8]) -> Result<Vec<Recorded>, BundleError> {
    chosen(arranged(name, archive::read_bytes(name, bytes)?, None)?)
}

impl Recorded {
    /// Caveats for the reader, beyond the bundle's contents.
    pub fn notes(&self) -> Vec<Text> {
        let cut = self.bundle.tree().cut().map(|why| say!("Part of the bundle was not read: {}", why));
        let others = (!self.others.is_empty()).then(|| {
            say!("Other bundles from this cluster, older or less complete, were not read: {}", self.others.join(", "))
        });
        let elsewhere = (self.bundle.format() == Some(Format::Dump) && !has_rook(self.bundle.tree())).then(|| {
            say!("This dump contains no Rook namespace: capture it again with `kubectl cluster-info dump -A`")
        });
        cut.into_iter().chain(others).chain(elsewhere).chain(self.without_cluster()).collect()
    }

    /// What a must-gather holds in place of a CephCluster.
    fn without_cluster(&self) -> Option<Text> {
        let tree = self.bundle.tree();
        (self.bundle.format() == Some(Format::MustGather) && !has_ceph_cluster(tree)).then_some(())?;
        let namespaces = BTreeSet::from_iter(tree.below("namespaces/").filter_map(|(path, _)| path.split('/').nth(1)));
        let holds = say!(
            "It has no CephCluster; its namespaces are: {}",
            Vec::from_iter(namespaces.into_iter().take(8)).join(", ")
        );
        Some(match tree.file(layout::NO_STORAGE_CLUSTER) {
            Some(_) => say!("{}. Its log says that ODF has no StorageCluster: create one", holds),
            None => holds,
        })
    }
}

impl Bundle {
    /// Opens the one bundle at a path.
    pub fn open(path: &Path) -> Result<Self, BundleError> {
        one(&title(path), open(path)?).map(|recorded| recorded.bundle)
    }

    /// Opens an archive in memory; `name` is for messages.
    pub fn from_archive(name: &str, bytes: &[u8]) -> Result<Self, BundleError> {
        one(name, of_archive(name, bytes)?).map(|recorded| recorded.bundle)
    }
}

impl Tree {
    /// The files of the one bundle at a path.
    pub fn open(path: &Path) -> Result<Self, BundleError> {
        only(&title(path), archive::read(path)?)
    }

    /// The same of an archive that is already in memory; `name` is for messages.
    pub fn from_archive(name: &str, bytes: &[u8]) -> Result<Self, BundleError> {
        only(name, archive::read_bytes(name, bytes)?)
    }
}

fn only(name: &str, contents: Contents) -> Result<Tree, BundleError> {
    let mut trees = arranged(name, contents, None)?;
    match trees.pop() {
        Some((_, tree)) if trees.is_empty() => Ok(tree),
        last => {
            one(name, chosen(trees.into_iter().chain(last).collect())?).map(|recorded| recorded.bundle.tree().clone())
        }
    }
}

/// The one cluster that there is.
pub fn one(path: &str, mut recorded: Vec<Recorded>) -> Result<Recorded, BundleError> {
    match recorded.pop() {
        Some(last) if recorded.is_empty() => Ok(last),
        last => {
            let names: Vec<String> = recorded.into_iter().chain(last).take(8).map(|one| one.name).collect();
            Err(BundleError::SeveralClusters { path: path.to_owned(), names: names.join(", ") })
        }
    }
}

/// Every bundle, in our layout. Nested content, such as archives in a must-gather, is part of its bundle. If there is none,
/// all texts are treated as pieces of one.
fn arranged(path: &str, contents: Contents, deadline: Option<Instant>) -> Result<Vec<(String, Tree)>, BundleError> {
    let Contents { found, texts, refused } = contents;
    let mut all: Vec<(String, Tree)> = Vec::new();
    for found in &found {
        let recordings = match found.tree.notes() {
            // It was arranged while it was read.
            Some(_) => vec![(String::new(), found.tree.clone())],
            None => layout::arrange(&found.tree),
        };
        all.extend(recordings.into_iter().map(|(root, tree)| (joined(&found.name, &root), tree)));
    }
    all.sort_by(|(one, _), (other, _)| one.cmp(other));
    let names: Vec<String> = all.iter().map(|(name, _)| name.clone()).collect();
    let is_within = |name: &str, outer: &String| {
        name.strip_prefix(outer.as_str())
            .is_some_and(|rest| !rest.is_empty() && (outer.is_empty() || rest.starts_with('/')))
    };
    all.retain(|(name, _)| !names.iter().any(|outer| is_within(name, outer)));
    if all.is_empty() {
        pasted(path, &found, texts, refused, deadline).map(|tree| vec![(String::new(), tree)])
    } else {
        Ok(all)
    }
}

/// The cluster described by loose text files. Some may be named like bundle files.
fn pasted(
    path: &str,
    found: &[Located],
    mut texts: Vec<(String, Vec<u8>)>,
    mut refused: Vec<String>,
    deadline: Option<Instant>,
) -> Result<Tree, BundleError> {
    for Located { name, tree } in found {
        for (path, file) in tree.below("") {
            let path = joined(name, path);
            match file.bytes() {
                Ok(text) if pieces::is_text(&text) => texts.push((path, text.into_owned())),
                Ok(_) => {}
                Err(why) => refused.push(format!("{path}: {why}")),
            }
        }
        refused.extend_from_slice(tree.damage());
    }
    texts.sort();
    let cut = found.iter().find_map(|found| found.tree.cut());
    let texts = match pieces::arrange(texts, &refused, deadline) {
        Ok(mut tree) => {
            if let Some(cut) = cut {
                tree.cut_off(cut.to_owned());
            }
            return Ok(tree);
        }
        Err(texts) => texts,
    };
    let path = path.to_owned();
    if let Some(reason) = cut {
        return Err(BundleError::CutOff { path, reason: reason.to_owned() });
    }
    if let [(name, text)] = &texts[..]
        && path.ends_with(name)
        && let Some(reason) = pieces::json_refusal(text)
    {
        return Err(BundleError::NotAnArchive { path, reason });
    }
    let begins = texts.first().map(|(name, text)| {
        let it = if name.is_empty() { "it" } else { name };
        format!(", and no output that is known: {it} begins with \"{}\"", pieces::first_line(text))
    });
    let refused = (!refused.is_empty()).then(|| format!(" ({})", refused.join("; ")));
    Err(BundleError::NoCluster { path, within: [begins, refused].into_iter().flatten().collect() })
}

/// A bundle with its name.
type Opened = (String, Bundle);

/// The most informative bundle per cluster. If some have a CephCluster, the others are not storage clusters.
fn chosen(all: Vec<(String, Tree)>) -> Result<Vec<Recorded>, BundleError> {
    let is_one = all.len() == 1;
    let mut clusters: Vec<(Vec<Identity>, Vec<Opened>)> = Vec::new();
    for (name, tree) in all {
        let identity = if is_one { Identity::default() } else { Identity::of(&tree, "") };
        let bundle = Bundle::from_tree(tree)?;
        match clusters.iter_mut().find(|(others, _)| others.iter().any(|other| identity.is_that_of(other))) {
            Some((others, recorded)) => {
                others.push(identity);
                recorded.push((name, bundle));
            }
            None => clusters.push((vec![identity], vec![(name, bundle)])),
        }
    }
    let mut chosen: Vec<Recorded> = clusters.into_iter().filter_map(|(_, recorded)| best(recorded)).collect();
    if chosen.iter().any(|one| has_ceph_cluster(one.bundle.tree())) {
        chosen.retain(|one| has_ceph_cluster(one.bundle.tree()));
    }
    chosen.sort_by(|one, other| one.name.cmp(&other.name));
    Ok(chosen)
}

/// The newest of those that hold most kinds of answers.
fn best(mut recorded: Vec<Opened>) -> Option<Recorded> {
    recorded.sort_by_cached_key(|(_, bundle)| {
        let tree = bundle.tree();
        let has_answers = tree.below("ceph/").next().is_some();
        (has_ceph_cluster(tree), has_answers, tree.cut().is_none(), bundle.now(), tree.count())
    });
    let (name, bundle) = recorded.pop()?;
    Some(Recorded { bundle, name, others: recorded.into_iter().rev().map(|(name, _)| name).collect() })
}

/// Whether there is any pod of Rook. Without `-A` a dump has only two namespaces.
fn has_rook(tree: &Tree) -> bool {
    let pods = tree.below("namespaces/").filter(|(path, _)| path.contains("/core/pods"));
    let mut entries = pods.filter_map(|(_, file)| file.items().ok()).flat_map(|items| &items.entries);
    entries.any(|pod| pod.name.starts_with("rook-"))
}

fn has_ceph_cluster(tree: &Tree) -> bool {
    tree.below("namespaces/").any(|(path, _)| path.contains("/ceph.rook.io/cephclusters"))
}
