//! Recordings that other tools write, arranged into our own layout.
//!
//! Each format is recognised by its marks and has one pure function that says which place in our layout a file has.
//! Files are shared, not copied; only where one holds several things is it cut up. What a format cannot hold stays
//! absent, and absent is unknown: [`Notes`] say of which kinds a format holds everything, and why something is not
//! there where the bundle says so.

mod clock;
mod dump;
mod frames;
mod gather;
mod identity;
mod insights;
mod inspect;
mod root;
mod sos;
mod stream;
mod support_bundle;

use serde_json::Value;

use super::body::tail;
use super::newest::newest;
pub use super::notes::{Format, Notes};
use super::notes::{PARTIAL, WHOLE};
use super::tree::{FILE_BYTES, File, KEPT_BYTES, LOG_KEPT, Tree, is_object_file};
use super::{Kind, kinds};
use crate::decode::decoded;
pub(super) use identity::Identity;
pub(super) use root::places;
use root::{Recording, ancestors, recognise, starts};
pub(super) use stream::{is_stream, stream};

/// The directories of our own layout.
pub(super) const DIRECTORIES: [&str; 4] = ["namespaces", "cluster-scoped-resources", "ceph", "rookdoctor"];
/// A must-gather has its root one directory down; copies of copies nest a few deeper.
const ROOT_DEPTH: usize = 4;

/// Supported formats, for messages.
pub const KNOWN: &str = "`kubectl rookdoctor capture`, `oc adm inspect`, must-gather (of OpenShift or ODF), \
    `kubectl cluster-info dump`, a troubleshoot.sh support bundle, `kubectl gather`, the Insights Operator, \
    `sos report` on a host of Ceph";

impl Format {
    fn place(self) -> fn(&str) -> Option<Place> {
        match self {
            Self::MustGather => inspect::place,
            Self::Dump => dump::place,
            Self::SupportBundle => support_bundle::place,
            Self::Gather => gather::place,
            Self::Insights => insights::place,
            Self::Sos => sos::place,
            Self::Pieces => |_| None,
        }
    }
}

/// Most common first, since every file's path is looked up.
const ALL: [Format; 6] =
    [Format::MustGather, Format::SupportBundle, Format::Dump, Format::Gather, Format::Insights, Format::Sos];

const CRDS: &str = "customresourcedefinitions.apiextensions.k8s.io";

/// A file's path in our layout.
#[derive(Debug, PartialEq, Eq)]
enum Place {
    /// Here. The namespace `*` is that of the CephCluster.
    At(String),
    /// It holds several things, or is looked into by its format.
    Inside,
}

/// Files beside the bundle that say something of it.
const BESIDE: [&str; 4] = ["timestamp", "gather.log", "gather-debug.log", "aggregated-discovery-apis.yaml"];
/// An empty file, if the log of a must-gather says that ODF has no StorageCluster.
pub(super) const NO_STORAGE_CLUSTER: &str = "rookdoctor/no-storage-cluster";
const DAMAGED: &str = "damaged or cut off gzip, not read";
const TOO_LARGE: &str = "unpacks to more than 1 GiB, not read";
const NO_ROOM: &str = "the bundle contains more than 1 GiB, not read";

/// Whether any format maps this path, regardless of its parent directories.
pub(super) fn is_wanted(path: &str) -> bool {
    let path = path.strip_suffix(".gz").unwrap_or(path);
    let name = path.rsplit('/').next().unwrap_or(path);
    BESIDE.contains(&name) || starts(path).any(|(_, rest)| ALL.iter().any(|format| (format.place())(rest).is_some()))
}

/// Whether this directory is of some format, so that not being able to read it is a loss.
pub(super) fn is_folder_of_one(path: &str) -> bool {
    let more = ["cluster-resources", "cluster", "addons", "sos_commands"];
    path.split('/').any(|name| DIRECTORIES.contains(&name) || more.contains(&name))
}

/// The bundles that this tree holds, each in our layout and with its place in the tree.
pub(super) fn arrange(source: &Tree) -> Vec<(String, Tree)> {
    let title = |recording: &Recording| {
        let names: Vec<&str> = recording.roots.iter().map(|root| root.trim_end_matches('/')).collect();
        names.join(" and ")
    };
    recognise(source).into_iter().map(|found| (title(&found), arrange_one(source, found))).collect()
}

fn arrange_one(source: &Tree, found: Recording) -> Tree {
    let mut tree = source.emptied();
    let Some(format) = found.format else {
        for root in &found.roots {
            for (path, _) in source.below(root) {
                let below = &path[root.len()..];
                if below.split('/').next().is_some_and(|first| DIRECTORIES.contains(&first)) {
                    tree.share(source, path, below.to_owned());
                }
            }
        }
        return tree;
    };
    let mut notes = Notes::new(format);
    let roots = by_wealth(source, format, found.roots);
    let mut room = KEPT_BYTES;
    for (nth, root) in roots.iter().enumerate() {
        place_all(source, format, root, &mut |path, to| {
            let is_nothing = format == Format::SupportBundle && support_bundle::is_nothing(source, path);
            if !to.contains('*') && !is_nothing {
                put(source, path, beside(to, nth), &mut tree, &mut room);
            }
        });
    }
    let ceph = ceph_namespace(&tree);
    for root in &roots {
        place_all(source, format, root, &mut |path, to| {
            if let Some(ns) = ceph.as_ref().filter(|_| to.contains('*')) {
                put(source, path, to.replacen('*', ns, 1), &mut tree, &mut room);
            }
        });
        let found = BundleRoot { source, root, ceph: ceph.as_deref() };
        match format {
            Format::MustGather => inspect::look_inside(&found, &mut tree, &mut notes),
            Format::Dump => dump::look_inside(&found, &mut tree, &mut notes),
            Format::SupportBundle => support_bundle::look_inside(&found, &mut tree, &mut notes),
            Format::Gather => gather::look_inside(&found, &mut tree, &mut notes),
            Format::Insights => insights::look_inside(&found, &mut tree, &mut notes),
            Format::Sos => sos::look_inside(&found, &mut tree),
            Format::Pieces => {}
        }
    }
    notes.taken = Some(clock::taken(source, &roots, newest(&tree)));
    tree.set_notes(notes);
    tree
}

/// One root of a bundle.
struct BundleRoot<'t> {
    source: &'t Tree,
    /// The path of the root, empty or with its final slash.
    root: &'t str,
    /// The namespace of the CephCluster, if it can be determined.
    ceph: Option<&'t str>,
}

impl<'t> BundleRoot<'t> {
    /// The files below the root, by their path there.
    fn below(&self, prefix: &str) -> impl Iterator<Item = (&'t str, &'t File)> {
        let of_root = self.source.below(self.root).map(|(path, file)| (&path[self.root.len()..], file));
        of_root.filter(move |(path, _)| path.starts_with(prefix))
    }

    /// The text of a file below the root.
    fn json(&self, path: &str) -> Option<Value> {
        let bytes = self.source.file(&format!("{}{path}", self.root))?.bytes().ok()?;
        serde_json::from_str(&decoded(&bytes)).ok()
    }

    /// Puts a file below the root into the tree.
    fn share(&self, path: &str, tree: &mut Tree, to: String) {
        tree.share(self.source, &format!("{}{path}", self.root), to);
    }
}

fn place_all(source: &Tree, format: Format, root: &str, put: &mut dyn FnMut(&str, String)) {
    for (path, _) in source.below(root) {
        let below = &path[root.len()..];
        if let Some(Place::At(to)) = (format.place())(below.strip_suffix(".gz").unwrap_or(below)) {
            put(path, to);
        }
    }
}

/// The roots, the one with the most files first: where they contradict each other, it is believed.
fn by_wealth(source: &Tree, format: Format, mut roots: Vec<String>) -> Vec<String> {
    roots.sort_by_cached_key(|root| {
        let mut files = 0usize;
        place_all(source, format, root, &mut |_, _| files += 1);
        (std::cmp::Reverse(files), root.clone())
    });
    roots
}

/// Where a further root puts a list: beside the one that is there, and read after it, so that an object of both
/// is the one of the first.
fn beside(to: String, nth: usize) -> String {
    let names: Vec<&str> = to.split('/').collect();
    let is_list = matches!(names[..], ["namespaces", _, _, _] | ["cluster-scoped-resources", _, _]);
    match to.rsplit_once('.').filter(|_| nth > 0 && is_list) {
        Some((stem, extension)) => format!("{stem}/~{nth}.{extension}"),
        None => to,
    }
}

/// Shares a file, or unpacks it.
fn put(source: &Tree, path: &str, to: String, tree: &mut Tree, room: &mut usize) {
    if !path.ends_with(".gz") {
        return tree.share(source, path, to);
    }
    let Some(bytes) = source.file(path).and_then(|file| file.bytes().ok()) else {
        return tree.share(source, path, to);
    };
    let kept = if to.ends_with(".log") { LOG_KEPT } else { FILE_BYTES as usize };
    let mut unpacked = std::io::Read::take(flate2::read::MultiGzDecoder::new(&bytes[..]), FILE_BYTES + 1);
    match tail(&mut unpacked, kept) {
        Err(_) => tree.refuse(to, DAMAGED),
        Ok((_, all)) if all > FILE_BYTES => tree.refuse(to, TOO_LARGE),
        Ok((content, _)) if content.len() > *room => tree.refuse(to, NO_ROOM),
        Ok((content, _)) if tree.file(&to).is_none() => {
            *room -= content.len();
            tree.write(&to, content);
        }
        Ok(_) => {}
    }
}

/// The namespace of the one CephCluster that runs here; of an external one only if there is no other.
fn ceph_namespace(tree: &Tree) -> Option<String> {
    let (mut own, mut external) = (Vec::new(), Vec::new());
    for (path, file) in tree.below("namespaces/") {
        let names: Vec<&str> = path.split('/').collect();
        let ["namespaces", ns, "ceph.rook.io", clusters, ..] = names[..] else { continue };
        if clusters.split('.').next() != Some("cephclusters") {
            continue;
        }
        for cluster in file.objects().unwrap_or_default() {
            let is_external = cluster.pointer("/spec/external/enable") == Some(&true.into());
            let namespaces = if is_external { &mut external } else { &mut own };
            if namespaces.last().is_none_or(|last| last != ns) {
                namespaces.push(ns.to_owned());
            }
        }
    }
    let mut namespaces = if own.is_empty() { external } else { own };
    namespaces.pop().filter(|_| namespaces.is_empty())
}

/// The file that stands for the spec of a CephCluster of which only the status was recorded.
pub(super) const NO_SPEC: &str = "~spec.json";

/// Adds a CephCluster that has only a status. Anything that depends on its other fields is unknown.
fn put_cluster(tree: &mut Tree, ns: &str, name: &str, is_external: bool, status: Value) {
    let directory = directory_of(kinds::CEPH_CLUSTER, ns);
    let cluster = serde_json::json!({
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephCluster",
        "metadata": {"name": name, "namespace": ns},
        "spec": {"external": {"enable": is_external}},
        "status": status,
    });
    tree.write(&format!("{directory}/{name}.json"), cluster.to_string().into_bytes());
    tree.refuse(format!("{directory}/{NO_SPEC}"), "only the status was recorded");
}

/// `namespaces/<ns>/<group>/<plural>` or `cluster-scoped-resources/<group>/<plural>`.
pub(super) fn directory_of(kind: Kind, ns: &str) -> String {
    let group = if kind.group.is_empty() { "core" } else { kind.group };
    if kind.namespaced {
        format!("namespaces/{ns}/{group}/{}", kind.plural)
    } else {
        format!("cluster-scoped-resources/{group}/{}", kind.plural)
    }
}

/// A list of objects as a file. Serialising what was parsed cannot fail.
pub(super) fn list_of(items: &[serde_json::Value]) -> Vec<u8> {
    serde_json::json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string().into_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// A place as the tests of the formats write it.
    pub(super) fn shown(place: Option<Place>) -> String {
        match place {
            Some(Place::At(to)) => to,
            Some(Place::Inside) => "inside".to_owned(),
            None => String::new(),
        }
    }

    #[test]
    fn what_no_format_wants_is_not_held() {
        for (path, expected) in [
            ("mg/image/namespaces/a/core/pods.yaml", true),
            ("mg/image/namespaces/a/core/pods.yaml.gz", true),
            ("mg/timestamp", true),
            ("mg/image/ceph_logs/journal_w1/journal_w1.gz", false),
            ("mg/image/ceph_logs/ceph_daemon_log_w1/ceph-osd.1.log", false),
            ("mg/image/namespaces/a/pods/p/c/c/logs/rotated/1.log", false),
            ("mg/image/ceph/must_gather_commands/ceph_auth_list", false),
            ("mg/image/namespaces/a/oc_output/secrets", false),
            ("gather/c1/addons/rook/logs/w1/ceph-mon.a.log", false),
            ("sb/host-collectors/system/memory.json", false),
            ("sb/ceph/auth.json", false),
            ("a/b/c/d/e/namespaces/a/core/pods.yaml", false),
        ] {
            assert_eq!(is_wanted(path), expected, "{path}");
        }
    }

    proptest! {
        #[test]
        fn no_names_make_it_panic(
            paths in prop::collection::vec(prop::collection::vec("[a-z*~]{0,3}|namespaces|ceph|cluster|cluster-resources\
                |cluster-scoped-resources|core|pods|logs|oc_output|all|pods.json|nodes.json|x.yaml|logs.txt|current.log\
                |gather.log|events.k8s.io|events|custom-resources|a.b.yaml|status.json|x.log.gz", 1..9), 1..12),
            body in "[\\[\\]{}a-z:, \"\n]{0,40}",
        ) {
            let mut source = Tree::default();
            paths.iter().for_each(|path| source.write(&path.join("/"), body.clone().into_bytes()));
            for (_, tree) in arrange(&source) {
                let first = |path: &str| path.split('/').next().map(str::to_owned);
                prop_assert!(tree.below("").all(|(path, _)| DIRECTORIES.contains(&first(path).unwrap().as_str())));
            }
        }
    }
}
