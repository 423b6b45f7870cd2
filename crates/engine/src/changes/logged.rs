//! The edits of Rook's resources, from the operator's log. It has a diff of each edit of a spec, whoever made it, except while
//! the operator restarts its controllers.

use jiff::{SignedDuration, Timestamp};
use serde_json::Value;

use super::go_cmp::{self, Go};
use super::objects::{OLDEST, content};
use super::rewind::rewind;
use super::{Change, Field, Reads, Record, Subject};
use crate::check::ObjectRef;
use crate::components::operator::operator_log;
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
pub(super) const DELAY: SignedDuration = SignedDuration::from_secs(5);

pub(super) fn is_logged(kind: Kind) -> bool {
    SPECS.iter().any(|(it, _)| *it == kind)
}

struct Entry<'l> {
    at: Timestamp,
    kind: Kind,
    /// Only newer versions name it.
    ns: Option<&'l str>,
    name: &'l str,
    diff: [Go; 2],
}

/// A change has no fields if later ones have replaced them all.
pub(crate) fn changes(facts: &Facts<'_>, objects: &[(Kind, &Meta)], reads: &mut Reads) -> Vec<Change> {
    let Some((pod, log)) = reads.take(operator_log(facts)).flatten() else { return Vec::new() };
    let mut entries: Vec<Entry<'_>> = (0..log.lines.len()).rev().filter_map(|at| entry(&log.lines[at..])).collect();
    entries.retain(|it| !time::older(facts, Some(it.at), OLDEST));
    let is_only_cluster = facts.ceph_clusters().is_ok_and(|all| all.len() == 1);
    let mut changes = Vec::new();
    for &(kind, meta) in objects {
        let is_its = |it: &&Entry<'_>| {
            (it.kind, it.name) == (kind, &meta.name)
                && Some(it.at) > meta.creation_timestamp
                && it.ns.map_or(is_only_cluster || author(meta, it.at).is_some(), |ns| ns == meta.namespace)
        };
        let mut own: Vec<&Entry<'_>> = entries.iter().filter(is_its).collect();
        own.dedup_by(|older, newer| older.diff == newer.diff && newer.at.duration_since(older.at) < DELAY);
        let Some(object) = own.first().and_then(|_| reads.take(content(facts, kind, meta))) else { continue };
        changes.extend(last_edits(object["spec"].clone(), &own).into_iter().map(|(at, fields)| {
            let subject = Subject::Object(ObjectRef::new(kind, &meta.namespace, &meta.name));
            let record = Record::Log { ns: pod.ns.clone(), pod: pod.name.clone() };
            Change::new(at, author(meta, at), subject, record, fields)
        }));
    }
    changes
}

/// The last edit of each field.
fn last_edits(mut spec: Value, newest_first: &[&Entry<'_>]) -> Vec<(Timestamp, Vec<Field>)> {
    let all: Vec<_> = newest_first.iter().map(|it| (it.at, rewind(&mut spec, &it.diff))).collect();
    let mut edits: Vec<(Timestamp, Vec<Field>)> = Vec::new();
    for (at, mut fields) in all.into_iter().rev() {
        for field in &mut fields {
            let earlier = edits.iter_mut().find_map(|(then, fields)| {
                Some((*then, fields.remove(fields.iter().position(|it| it.path == field.path)?)))
            });
            let Some((then, earlier)) = earlier else { continue };
            match field.after(&earlier) {
                None => field.is_correction = !earlier.is_correction,
                // The value in between was probably wrong too, unless it had been restored.
                Some(net) if at.duration_since(then) < time::MAINTENANCE && !earlier.is_correction => {
                    *field = Field { is_correction: true, ..net }
                }
                Some(_) => {}
            }
        }
        edits.push((at, fields));
    }
    edits
}

/// `managedFields` keeps only the last write of each manager.
fn author(meta: &Meta, at: Timestamp) -> Option<&str> {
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
