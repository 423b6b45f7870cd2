//! Finds the objects that the user has named.

use std::collections::BTreeSet;

use super::target::Target;
use super::{Wanted, daemon};
use crate::facts::{Facts, Gap, Kind, OPEN_AT_MOST, Select, both, kinds, optional};
use crate::objects::kube::{Claim, Meta, Pod};
use crate::objects::object_bucket::BucketClaim;
use crate::objects::snapshot::VolumeSnapshot;
use crate::status::{Phase, status};
use crate::subject::Subject;

/// Objects of one name in different namespaces.
const NAMESAKES: usize = 8;

#[derive(Default)]
pub(super) struct Found {
    pub label: String,
    /// `None` for a workload that is known only by its pods.
    pub subject: Option<Subject>,
    /// Its Events name this kind and this metadata.
    pub object: Option<(&'static str, Meta)>,
    /// The contents of a namespace, or the pods of a workload; those that look unhealthy come first.
    pub members: Vec<Subject>,
    /// Lists of members that could not be read.
    pub gaps: Vec<Gap>,
}

impl Found {
    pub fn of(subject: Subject) -> Self {
        Self { label: label(&subject), subject: Some(subject), ..Self::default() }
    }

    pub fn is_namespace(&self) -> bool {
        self.subject.as_ref().is_some_and(|it| it.is(kinds::NAMESPACE))
    }
}

pub(super) fn label(subject: &Subject) -> String {
    let (full, short) =
        (subject.to_string(), [(kinds::CLAIM, "PVC"), (kinds::PERSISTENT_VOLUME, "PV"), (kinds::BUCKET_CLAIM, "OBC")]);
    short
        .iter()
        .find(|(kind, _)| subject.is(*kind))
        .map(|(kind, short)| full.replacen(kind.kind, short, 1))
        .unwrap_or(full)
}

/// Empty if it is known not to exist.
pub(super) fn find(facts: &Facts<'_>, wanted: &Wanted) -> Result<Vec<Found>, Gap> {
    let untyped = || by_name(facts, wanted.ns.as_deref(), &wanted.name);
    let Some((target, ns, name)) = &wanted.target else { return untyped() };
    let typed = of_kind(facts, *target, ns.as_deref(), name);
    // `nfs/data` is first of all a pod or PVC in the namespace nfs.
    match wanted.kind.is_none().then(untyped) {
        Some(Ok(mut found)) => {
            found.retain(|it| it.object.as_ref().is_some_and(|(_, meta)| !meta.namespace.is_empty()));
            if found.is_empty() { typed } else { Ok(found) }
        }
        Some(wanted @ Err(Gap::Wanted(_))) => any([wanted, typed]),
        _ => typed,
    }
}

fn by_name(facts: &Facts<'_>, ns: Option<&str>, name: &str) -> Result<Vec<Found>, Gap> {
    if let Some((kind, id)) = name.split_once('.').filter(|_| daemon(name).is_some() && kinds::is_name(name)) {
        let found = existing(facts, Subject::daemon(kind, id))?;
        if !found.is_empty() {
            return Ok(found);
        }
    }
    let search = |kind| of_kind(facts, Target::Object(kind), ns, name);
    let found = any([kinds::POD, kinds::CLAIM, kinds::NODE].map(search));
    match found.as_ref().is_ok_and(|it| !it.is_empty()) {
        true => found,
        false => any([found, optional(search(kinds::BUCKET_CLAIM)).map(Option::unwrap_or_default)]),
    }
}

fn of_kind(facts: &Facts<'_>, target: Target, ns: Option<&str>, name: &str) -> Result<Vec<Found>, Gap> {
    if name.is_empty() || !kinds::is_name(name) || !ns.is_none_or(kinds::is_name) {
        return Ok(Vec::new());
    }
    match target {
        Target::Pool => existing(facts, Subject::Pool(name.to_owned())),
        Target::Object(kind) if kind == kinds::NAMESPACE => {
            objects(facts, kind, None, name)?.into_iter().map(|it| with_contents(facts, it, name)).collect()
        }
        Target::Object(kind) if !target.is_workload() => objects(facts, kind, ns, name),
        _ => workloads(facts, target, ns, name),
    }
}

/// A failed search counts only if no other has found anything.
fn any<T>(searches: impl IntoIterator<Item = Result<Vec<T>, Gap>>) -> Result<Vec<T>, Gap> {
    let (mut found, mut gap) = (Vec::new(), Ok(()));
    for search in searches.into_iter().filter(|it| !matches!(it, Err(Gap::NotInstalled(_)))) {
        gap = both(gap, search.map(|it| found.extend(it))).map(drop);
    }
    if found.is_empty() || matches!(gap, Err(Gap::Wanted(_))) { gap.map(|()| found) } else { Ok(found) }
}

fn existing(facts: &Facts<'_>, subject: Subject) -> Result<Vec<Found>, Gap> {
    Ok(Vec::from_iter((status(facts, &subject)?.phase != Phase::NotFound).then(|| Found::of(subject))))
}

fn objects(facts: &Facts<'_>, kind: Kind, ns: Option<&str>, name: &str) -> Result<Vec<Found>, Gap> {
    let (cluster, search) = (facts.cluster()?, |ns| Subject::search(facts, kind, ns, name));
    let mut searches = vec![search(ns)];
    if let (None, [Err(Gap::Unknown(_))]) = (ns, &searches[..]) {
        searches.extend(BTreeSet::from([&*cluster.ns, &*cluster.operator_ns]).into_iter().map(|it| search(Some(it))));
    }
    let found = |meta: &Meta| Found {
        object: Some((kind.kind, meta.clone())),
        ..Found::of(Subject::object(kind, &meta.namespace, name))
    };
    Ok(any(searches)?.into_iter().take(NAMESAKES).map(found).collect())
}

/// The read role may not get an application's workload, so its pods are found by their ownerReferences.
fn workloads(facts: &Facts<'_>, target: Target, ns: Option<&str>, name: &str) -> Result<Vec<Found>, Gap> {
    let listed = if let Target::Object(kind) = target { objects(facts, kind, ns, name) } else { Ok(Vec::new()) };
    let mut all = match listed {
        Ok(all) if !all.is_empty() => all,
        Err(wanted @ Gap::Wanted(_)) => return Err(wanted),
        listed => any([listed, owners(facts, target, ns, name)])?,
    };
    for found in &mut all {
        let ns = found.object.as_ref().map(|(_, it)| it.namespace.as_str());
        let pods = or_empty(facts.list::<Pod>(ns, Select::all()), &mut found.gaps)?.iter();
        let mut pods: Vec<&Pod> = pods.filter(|it| it.workload() == Some((target.kind(), name))).collect();
        // Evicted pods and failed attempts stay beside their successors.
        if pods.iter().any(|it| it.status.phase != "Failed") {
            pods.retain(|it| it.status.phase != "Failed");
        }
        pods.sort_by_key(|it| it.is_ready());
        found.members = pods.iter().map(|it| Subject::of::<Pod>(&it.metadata)).collect();
        if !pods.is_empty() && matches!(found.subject.as_ref().map(|it| status(facts, it)), Some(Err(Gap::Unknown(_))))
        {
            found.subject = None;
        }
    }
    Ok(all)
}

fn owners(facts: &Facts<'_>, target: Target, ns: Option<&str>, name: &str) -> Result<Vec<Found>, Gap> {
    let list = |select| facts.list::<Pod>(ns, select).map(Vec::from_iter);
    let pods = if ns.is_some() {
        list(Select::all())?
    } else {
        // The API server cuts a generated name to 58 characters and a suffix.
        let prefix = format!("{:.58}", format!("{name}-"));
        let mut rows: Vec<_> = facts.pods_where("", "")?.iter().filter(|it| it.name.starts_with(&prefix)).collect();
        rows.sort_by_key(|it| it.name.len());
        any(rows.iter().take(OPEN_AT_MOST).map(|it| list(Select::field(format!("metadata.name={}", it.name)))))?
    };
    let own = pods.iter().filter(|it| it.workload() == Some((target.kind(), name)));
    let found = own.map(|it| &it.metadata.namespace).collect::<BTreeSet<_>>().into_iter().map(|ns| Found {
        label: format!("{} {ns}/{name}", target.kind()),
        object: Some((target.kind(), Meta { namespace: ns.clone(), name: name.to_owned(), ..Meta::default() })),
        ..Found::default()
    });
    Ok(found.take(NAMESAKES).collect())
}

fn with_contents(facts: &Facts<'_>, mut found: Found, ns: &str) -> Result<Found, Gap> {
    let (ns, gaps) = (Some(ns), &mut found.gaps);
    let ((pvcs, obcs), (snapshots, pods)) = both(
        both(
            or_empty(facts.list::<Claim>(ns, Select::all()), gaps),
            or_empty(facts.list::<BucketClaim>(ns, Select::all()), gaps),
        ),
        both(
            or_empty(facts.list::<VolumeSnapshot>(ns, Select::all()), gaps),
            or_empty(facts.list::<Pod>(ns, Select::all()), gaps),
        ),
    )?;
    // This only decides whose status is read if there are too many.
    let mut all = Vec::from_iter(pvcs.iter().map(|it| (kinds::CLAIM, &it.metadata, it.status.phase == "Bound")));
    all.extend(obcs.iter().map(|it| (kinds::BUCKET_CLAIM, &it.metadata, it.status.phase == "Bound")));
    all.extend(snapshots.iter().map(|it| (kinds::VOLUME_SNAPSHOT, &it.metadata, it.is_ready())));
    let pods = pods
        .iter()
        .filter(|it| it.metadata.deletion_timestamp.is_some() || !["Succeeded", "Failed"].contains(&&*it.status.phase));
    all.extend(pods.map(|it| (kinds::POD, &it.metadata, it.is_ready())));
    all.sort_by_key(|(_, meta, is_ready)| *is_ready && meta.deletion_timestamp.is_none());
    found.members = all.into_iter().map(|(kind, meta, _)| Subject::object(kind, &meta.namespace, &meta.name)).collect();
    Ok(found)
}

fn or_empty<'s, T>(list: Result<&'s [T], Gap>, gaps: &mut Vec<Gap>) -> Result<&'s [T], Gap> {
    match list {
        Ok(_) | Err(Gap::Wanted(_)) => return list,
        Err(Gap::NotInstalled(_)) => {}
        Err(gap) => gaps.push(gap),
    }
    Ok(&[])
}
