//! The diffs in the operator's log. It has one for each edit of a spec, whoever made it, except while the operator restarts its
//! controllers.

pub(crate) mod go_cmp;

use jiff::{SignedDuration, Timestamp};

use self::go_cmp::Go;
use crate::facts::{Facts, Kind, LogLine, kinds};
use crate::objects::kube::Meta;
use crate::time;

/// The Go type of each spec. Before Rook 1.17 nothing else in the log shows the kind.
const SPECS: [(Kind, &str); 4] = [
    (kinds::CEPH_CLUSTER, "v1.ClusterSpec{"),
    (kinds::BLOCK_POOL, "v1.NamedBlockPoolSpec{"),
    (kinds::FILESYSTEM, "v1.FilesystemSpec{"),
    (kinds::OBJECT_STORE, "v1.ObjectStoreSpec{"),
];
/// The operator logs an edit within this time, once for each controller that watches the resource.
pub(crate) const DELAY: SignedDuration = SignedDuration::from_secs(5);

pub(crate) fn is_logged(kind: Kind) -> bool {
    SPECS.iter().any(|(it, _)| *it == kind)
}

pub(crate) struct Entry<'l> {
    pub at: Timestamp,
    kind: Kind,
    /// Only newer versions name it.
    ns: Option<&'l str>,
    name: &'l str,
    /// The old and the new spec.
    pub diff: [Go; 2],
}

/// The newest first.
pub(crate) fn entries(lines: &[LogLine]) -> Vec<Entry<'_>> {
    (0..lines.len()).rev().filter_map(|at| entry(&lines[at..])).collect()
}

/// The recent entries about one object, each edit once.
pub(crate) fn of_object<'e>(
    facts: &Facts<'_>,
    entries: &'e [Entry<'e>],
    kind: Kind,
    meta: &Meta,
) -> Vec<&'e Entry<'e>> {
    let is_only_cluster = facts.ceph_clusters().is_ok_and(|all| all.len() == 1);
    let is_its = |it: &&Entry<'_>| {
        (it.kind, it.name) == (kind, &meta.name)
            && Some(it.at) > meta.creation_timestamp
            && !time::older(facts, Some(it.at), time::OLDEST_CHANGE)
            && it.ns.map_or(is_only_cluster || author(meta, it.at).is_some(), |ns| ns == meta.namespace)
    };
    let mut own: Vec<&Entry<'_>> = entries.iter().filter(is_its).collect();
    own.dedup_by(|older, newer| older.diff == newer.diff && newer.at.duration_since(older.at) < DELAY);
    own
}

/// `managedFields` keeps only the last write of each manager.
pub(crate) fn author(meta: &Meta, at: Timestamp) -> Option<&str> {
    let writes = meta.managed_fields.iter().filter(|it| it.fields_v1.get("f:spec").is_some());
    let near = writes.filter_map(|it| Some((at.duration_since(it.time?).abs(), it.manager.as_str())));
    near.filter(|(distance, _)| *distance < DELAY).min().map(|(_, manager)| manager)
}

/// The entry that begins in the first of these lines:
///
/// - `… I | cluster-controller: [ns] CR has changed for "name". diff=  v1.ClusterSpec{`
/// - `… I | ceph-spec: resource "CephBlockPool": "ns/name" spec has changed. diff=  v1.NamedBlockPoolSpec{`
fn entry(lines: &[LogLine]) -> Option<Entry<'_>> {
    let (first, rest) = lines.split_first()?;
    let (kind, spec) = SPECS.into_iter().find(|(_, it)| first.text.ends_with(it))?;
    let message = first.text.split_once(" I | ")?.1.split_once(": ")?.1.split_once(". diff=")?.0;
    let (ns, name) = match message.split('"').collect::<Vec<_>>()[..] {
        ["resource ", _, ": ", name, " spec has changed"] => name.split_once('/').map(|(ns, name)| (Some(ns), name))?,
        ["CR has changed for ", name, ""] => (None, name),
        [start, name, ""] => (Some(start.strip_prefix('[')?.strip_suffix("] CR has changed for ")?), name),
        _ => return None,
    };
    let body = rest.iter().map(|it| it.text.as_str());
    let body = body.take_while(|it| it.starts_with(|c: char| c.is_whitespace() || c == '+' || c == '-'));
    Some(Entry {
        at: first.at?,
        kind,
        ns,
        name,
        diff: go_cmp::parse(&[spec].into_iter().chain(body).collect::<Vec<_>>())?,
    })
}
