//! `why`: resolves the user's query to an existing object and follows it up to its root cause.

pub(crate) mod consumer;
pub mod human;

use std::collections::BTreeSet;

use self::consumer::{Conclusion, or_unchecked};
use crate::checks::common::namespaces::system_namespaces;
use crate::facts::{Facts, Gap, Select, Settled, both, kinds};
use crate::lookup;
use crate::objects::kube::{Claim, Pod};
use crate::objects::object_bucket::BucketClaim;
use crate::report::{Finding, Report};

/// Daemons of Ceph, as `osd.3` names them.
const DAEMONS: &[&str] = &["mon", "mgr", "osd", "mds", "rgw"];
/// Kinds that may prefix a name, as in kubectl.
pub(crate) const KINDS: &[(&str, Kind)] = &[
    ("po", Kind::Pod),
    ("pod", Kind::Pod),
    ("pods", Kind::Pod),
    ("pvc", Kind::Claim),
    ("persistentvolumeclaim", Kind::Claim),
    ("persistentvolumeclaims", Kind::Claim),
    ("obc", Kind::Bucket),
    ("objectbucketclaim", Kind::Bucket),
    ("objectbucketclaims", Kind::Bucket),
    ("no", Kind::Node),
    ("node", Kind::Node),
    ("nodes", Kind::Node),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Pod,
    Claim,
    Node,
    /// A PersistentVolume.
    Volume,
    Pool,
    /// An ObjectBucketClaim.
    Bucket,
}

/// User input: `osd.3`, `web-0`, `pod/web-0`, `shop/data`, `pvc/shop/data`.
#[derive(Clone, Debug)]
pub struct Wanted {
    pub(crate) typed: String,
    pub(crate) kind: Option<Kind>,
    /// Of the object; none for that of `-n`, or any.
    pub(crate) ns: Option<String>,
    pub(crate) name: String,
}

impl Wanted {
    pub fn new(typed: &str, ns: Option<&str>) -> Self {
        Self::among(KINDS, typed, ns)
    }

    /// The same, with other kinds allowed as the prefix.
    pub(crate) fn among(kinds: &[(&str, Kind)], typed: &str, ns: Option<&str>) -> Self {
        let known =
            |word: &str| kinds.iter().find(|(known, _)| known.eq_ignore_ascii_case(word)).map(|(_, kind)| *kind);
        let (before, name) = typed.split_once('/').map_or((None, typed), |(before, name)| (Some(before), name));
        let kind = before.and_then(known);
        let (named, name) = match (kind, name.split_once('/')) {
            (Some(_), Some((ns, name))) => (Some(ns), name),
            _ => (before.filter(|_| kind.is_none()), name),
        };
        Self { typed: typed.to_owned(), kind, ns: named.or(ns).map(str::to_owned), name: name.to_owned() }
    }

    pub(crate) fn may_be(&self, kind: Kind) -> bool {
        self.kind.is_none_or(|it| it == kind)
    }
}

/// The query target, as findings name it.
#[derive(Clone, Debug)]
pub struct Subject {
    /// As it was typed.
    pub title: String,
    /// None if that could not be seen.
    pub is_there: Option<bool>,
    /// Objects that are it, by name and, if that matters, namespace.
    names: Vec<(Option<String>, String)>,
    /// Where its own damage is: `daemon:osd.3`, `node:w1`, `volume:shop/data`.
    at: BTreeSet<String>,
    /// Dependencies: its node and volumes.
    needs: BTreeSet<String>,
    /// The result of following it, if it is a consumer of storage.
    pub(crate) conclusion: Option<Conclusion>,
}

impl Subject {
    /// The subject, based on its name alone.
    pub fn by_name(wanted: &Wanted) -> Self {
        let daemon = daemon(&wanted.name).map(|name| format!("daemon:{name}"));
        Self {
            title: wanted.typed.clone(),
            is_there: None,
            names: vec![(wanted.ns.clone(), wanted.name.clone())],
            at: daemon.into_iter().collect(),
            needs: BTreeSet::new(),
            conclusion: None,
        }
    }

    /// A subject known to exist: its objects and the locations of its damage.
    pub(crate) fn known(title: &str, names: Vec<(Option<String>, String)>, at: BTreeSet<String>) -> Self {
        Self { title: title.to_owned(), is_there: Some(true), names, at, needs: BTreeSet::new(), conclusion: None }
    }

    /// A finding about other volumes does not concern it, even on its node.
    fn depends_on(&self, finding: &Finding) -> bool {
        let is_volume = |place: &String| place.starts_with("volume:");
        let has_volumes = finding.at.iter().any(is_volume);
        finding.at.iter().any(|place| self.needs.contains(place) && is_volume(place) == has_volumes)
    }

    fn is_met_by(&self, finding: &Finding) -> bool {
        let is_it = |ns: &Option<String>, name: &str| {
            let same = |own: &Option<String>| ns.is_none() || own.is_none() || ns == own;
            self.names.iter().any(|(own, known)| name == known && same(own))
        };
        finding.objects.iter().any(|object| is_it(&object.namespace, &object.name))
            || finding.at.iter().any(|place| self.at.contains(place))
    }
}

/// Returns `osd.3` for that name, or for its Rook pod.
fn daemon(name: &str) -> Option<String> {
    let is_daemon = |kind: &str| DAEMONS.contains(&kind);
    if let Some((kind, _)) = name.split_once('.') {
        return is_daemon(kind).then(|| name.to_owned());
    }
    let (kind, rest) = name.strip_prefix("rook-ceph-")?.split_once('-')?;
    let (id, _) = rest.rsplit_once('-')?.0.rsplit_once('-')?;
    is_daemon(kind).then(|| format!("{kind}.{id}"))
}

/// Looks it up among pods, PVCs, nodes and OBCs.
pub fn subject(facts: &Facts<'_>, wanted: &Wanted) -> Result<Subject, Gap> {
    let mut subject = Subject::by_name(wanted);
    if wanted.name.contains('.') && !subject.at.is_empty() {
        return of_daemon(facts, subject, &wanted.name);
    }
    let named = || Select::field(format!("metadata.name={}", wanted.name));
    let ns = wanted.ns.as_deref();
    let pods = facts.list::<Pod>(ns, named()).settled();
    let (pods, (pvcs, nodes)) = both(pods, both(facts.list::<Claim>(ns, named()).settled(), facts.nodes().settled()))?;
    let mut gaps = pods.is_err() || pvcs.is_err() || nodes.is_err();
    let (mut found, mut conclusions) = (false, Vec::new());
    for pod in pods.unwrap_or_default().iter().filter(|_| wanted.may_be(Kind::Pod)) {
        found = true;
        let ns = &pod.metadata.namespace;
        if pod.claims().next().is_some() || !system_namespaces(facts)?.contains(ns.as_str()) {
            conclusions.push(consumer::of_pod(facts, pod)?);
        }
        subject.needs.extend(pod.claims().map(|name| format!("volume:{ns}/{name}")));
        subject
            .names
            .extend(consumer::obcs_of(facts, pod)?.iter().map(|it| (Some(ns.clone()), it.metadata.name.clone())));
        subject.needs.insert(format!("node:{}", pod.spec.node_name));
    }
    for pvc in pvcs.unwrap_or_default().iter().filter(|_| wanted.may_be(Kind::Claim)) {
        found = true;
        conclusions.push(or_unchecked(consumer::of_pvc(facts, pvc), pvc.status.phase == "Bound")?);
        subject.at.insert(format!("volume:{}/{}", pvc.metadata.namespace, pvc.metadata.name));
    }
    if wanted.may_be(Kind::Node) && nodes.unwrap_or_default().iter().any(|node| node.name == wanted.name) {
        found = true;
        subject.at.insert(format!("node:{}", wanted.name));
    }
    if !found && wanted.may_be(Kind::Bucket) && facts.installed(kinds::BUCKET_CLAIM).settled()?.unwrap_or(false) {
        let obcs = facts.list::<BucketClaim>(ns, named()).settled()?;
        gaps |= obcs.is_err() && wanted.kind.is_some();
        for obc in obcs.unwrap_or_default() {
            found = true;
            conclusions.push(or_unchecked(consumer::of_obc(facts, obc), obc.status.phase == "Bound")?);
        }
    }
    subject.conclusion = conclusions.into_iter().max_by_key(|it| it.outcome);
    subject.is_there = (found || !gaps).then_some(found);
    Ok(subject)
}

/// Pod, PVC and node names similar to one that was not found.
pub fn near(facts: &Facts<'_>, wanted: &Wanted) -> Result<Vec<String>, Gap> {
    let (pods, (pvcs, nodes)) =
        both(facts.pods_where("", "").settled(), both(facts.claims().settled(), facts.nodes().settled()))?;
    let pods = pods.unwrap_or_default().iter().map(|row| row.name.as_str());
    let pvcs = pvcs.unwrap_or_default().iter().map(|row| row.name.as_str());
    let names: BTreeSet<&str> =
        pods.chain(pvcs).chain(nodes.unwrap_or_default().iter().map(|row| row.name.as_str())).collect();
    Ok(lookup::near(&wanted.name, names))
}

/// A daemon is there if it has a pod; its node is what it needs.
fn of_daemon(facts: &Facts<'_>, mut subject: Subject, name: &str) -> Result<Subject, Gap> {
    let Some((kind, id)) = name.split_once('.') else { return Ok(subject) };
    let pods = match kind {
        "mon" => facts.mon_pods(),
        "mgr" => facts.mgr_pods(),
        "mds" => facts.mds_pods(),
        "rgw" => facts.rgw_pods(),
        _ => facts.osd_pods(),
    };
    if let Ok(pods) = pods.settled()? {
        let pod = pods.iter().find(|pod| pod.daemon_id(&format!("rook-ceph-{kind}-")) == Some(id));
        subject.is_there = Some(pod.is_some());
        subject.needs.extend(pod.map(|pod| format!("node:{}", pod.node)));
    }
    Ok(subject)
}

/// The same diagnosis, focused on one object.
#[derive(Debug)]
pub struct Answer<'r> {
    /// Findings about it, the worst first.
    pub about: Vec<&'r Finding>,
    /// From a root cause down to the first of them.
    pub way: Vec<&'r Finding>,
}

impl<'r> Answer<'r> {
    pub fn new(report: &'r Report, subject: &Subject) -> Self {
        let all = || report.findings.iter().filter(|finding| finding.counts());
        let mut about: Vec<&Finding> = all().filter(|finding| subject.is_met_by(finding)).collect();
        if about.is_empty() {
            about = all().filter(|finding| subject.depends_on(finding)).collect();
        }
        about.sort_by_key(|finding| {
            (std::cmp::Reverse(finding.severity), std::cmp::Reverse(above(report, finding).len()))
        });
        let way = about.first().map(|first| way(report, first)).unwrap_or_default();
        Self { about, way }
    }
}

/// From the root cause to the finding by the longest way: at each step to the cause with the most causes of its own.
pub(crate) fn way<'r>(report: &'r Report, finding: &'r Finding) -> Vec<&'r Finding> {
    let mut way = vec![finding];
    let mut at = finding;
    loop {
        let causes = at.causes.iter().filter_map(|cause| report.finding(&cause.finding));
        let fresh = causes.filter(|cause| way.iter().all(|known| known.id != cause.id));
        match fresh.max_by_key(|cause| above(report, cause).len()) {
            Some(cause) => at = cause,
            None => break,
        }
        way.push(at);
    }
    way.reverse();
    way
}

/// Ids of all that leads to a finding.
fn above<'r>(report: &'r Report, finding: &'r Finding) -> BTreeSet<&'r str> {
    let mut seen = BTreeSet::new();
    let mut open = vec![finding];
    while let Some(effect) = open.pop() {
        let causes = effect.causes.iter().filter(|cause| seen.insert(cause.finding.as_str()));
        open.extend(causes.filter_map(|cause| report.finding(&cause.finding)));
    }
    seen
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_read_as_people_type_them() {
        for (typed, kind, ns, name) in [
            ("web-0", None, None, "web-0"),
            ("pod/web-0", Some(Kind::Pod), None, "web-0"),
            ("PVC/data", Some(Kind::Claim), None, "data"),
            ("shop/data", None, Some("shop"), "data"),
            ("pvc/shop/data", Some(Kind::Claim), Some("shop"), "data"),
        ] {
            let wanted = Wanted::new(typed, None);
            assert_eq!((wanted.kind, wanted.ns.as_deref(), wanted.name.as_str()), (kind, ns, name));
        }
        assert_eq!(Wanted::new("web-0", Some("shop")).ns.as_deref(), Some("shop"));
    }

    #[test]
    fn a_daemon_is_known_by_its_pod() {
        assert_eq!(daemon("osd.3").as_deref(), Some("osd.3"));
        assert_eq!(daemon("rook-ceph-osd-3-5f7c9-x2k4p").as_deref(), Some("osd.3"));
        assert_eq!(daemon("rook-ceph-mds-home-a-5f7c9-x2k4p").as_deref(), Some("mds.home-a"));
        assert_eq!(daemon("rook-ceph-operator-5f7c9-x2k4p"), None);
        assert_eq!(daemon("node.example.org"), None);
    }
}
