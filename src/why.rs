//! `why`: resolves the user's query to an existing object and follows it up to its root cause.

pub(crate) mod branch;
pub(crate) mod consumer;
pub(crate) mod details;
mod drain;
pub(crate) mod events;
mod find;
pub mod human;
mod path;
pub(crate) mod target;

use std::collections::BTreeSet;

use rookdoctor_engine::reading::{CurrentError, current_errors};
use rookdoctor_engine::route::{self, Connections, Route};

use self::consumer::{Conclusion, Outcome};
use self::path::Path;
use self::target::Target;
use crate::check::Place;
use crate::check::Severity;
use crate::facts::{Facts, Gap, Settled, both, kinds, optional};
use crate::lang::Text;
use crate::lookup;
use crate::objects::kube::Event;
use crate::report::{Finding, Report};
use crate::subject::Subject as Part;

/// Daemons of Ceph, as `osd.3` names them.
pub(crate) const DAEMONS: &[&str] = &["mon", "mgr", "osd", "mds", "rgw", "nfs", "nvmeof", "rbd-mirror"];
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
    /// The kind, namespace and name, if the first word is a kind that `why` takes.
    pub(crate) target: Option<(Target, Option<String>, String)>,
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
        let target = before.and_then(Target::parse).map(|target| {
            let (ns, name) = name.split_once('/').map_or((ns, name), |(ns, name)| (Some(ns), name));
            (target, ns.map(str::to_owned), name.to_owned())
        });
        let (named, name) = match (kind, name.split_once('/')) {
            (Some(_), Some((ns, name))) => (Some(ns), name),
            _ => (before.filter(|_| kind.is_none()), name),
        };
        Self { typed: typed.to_owned(), kind, ns: named.or(ns).map(str::to_owned), name: name.to_owned(), target }
    }

    pub(crate) fn may_be(&self, kind: Kind) -> bool {
        self.kind.is_none_or(|it| it == kind)
    }
}

/// The query target, as findings name it.
#[derive(Clone, Debug, Default)]
pub struct Subject {
    /// As it was typed.
    pub title: String,
    /// None if that could not be seen.
    pub is_there: Option<bool>,
    /// Objects that are it, by name and, if that matters, namespace.
    names: Vec<(Option<String>, String)>,
    /// Where its own damage is: `daemon:osd.3`, `node:w1`, `volume:shop/data`.
    at: BTreeSet<String>,
    /// The object and its members, where their kinds are known.
    own: BTreeSet<Part>,
    path: Path,
    warning: Option<Event>,
    errors: Vec<CurrentError>,
    /// How far it has got, if it is a request that waits, a mon, an OSD, or a node's disk that has not become an OSD.
    route: Option<Route>,
    /// For a PVC: the latency of its OSDs, and who loads them.
    pub(crate) load: Vec<Text>,
    /// The result of following it, if it is a consumer of storage.
    pub(crate) conclusion: Option<Conclusion>,
}

impl Subject {
    /// The subject, based on its name alone.
    pub fn by_name(wanted: &Wanted) -> Self {
        let daemon = daemon(&wanted.name).map(|name| format!("daemon:{name}"));
        let (names, own) = match &wanted.target {
            Some((Target::Pool, _, name)) => (Vec::new(), Some(Part::Pool(name.clone()))),
            Some((Target::Object(kind), Some(ns), name)) if wanted.kind.is_none() => {
                (Vec::new(), Some(Part::object(*kind, ns, name)))
            }
            _ => (vec![(wanted.ns.clone(), wanted.name.clone())], None),
        };
        Self {
            is_there: None,
            own: own.into_iter().collect(),
            ..Self::known(&wanted.typed, names, daemon.into_iter().collect())
        }
    }

    /// A subject known to exist: its objects and the locations of its damage.
    pub(crate) fn known(title: &str, names: Vec<(Option<String>, String)>, at: BTreeSet<String>) -> Self {
        Self { title: title.to_owned(), is_there: Some(true), names, at, ..Self::default() }
    }

    /// Its namespace and name, if it is a PVC.
    pub(crate) fn pvc(&self) -> Option<(&str, &str)> {
        match self.path.roots.first()?.subject.as_ref()? {
            Part::Object { kind, ns, name } if *kind == kinds::CLAIM => Some((ns, name)),
            _ => None,
        }
    }

    fn outcome(&self) -> Option<Outcome> {
        self.conclusion.as_ref().map(|it| it.outcome)
    }

    /// Whether it or something that it needs has failed, with or without a finding.
    pub(crate) fn has_fault(&self) -> bool {
        self.outcome() == Some(Outcome::Storage) || self.path.fault().is_some()
    }

    /// Whether it, or a part of it, is a request that still waits.
    pub(crate) fn waits(&self, report: &Report) -> bool {
        let mut requests = report.requests().flat_map(parts_of);
        requests.any(|request| {
            self.own.contains(&request) || self.path.parts().any(|it| it.subject.as_ref() == Some(&request))
        })
    }

    pub(crate) fn is_unknown(&self) -> bool {
        self.outcome() == Some(Outcome::Unknown) || self.path.is_unknown()
    }

    /// A finding about other volumes or buckets does not concern it, even on its node, unless it is also about its pool.
    fn depends_on(&self, finding: &Finding) -> bool {
        let is_volume =
            |it: &Part| [kinds::CLAIM, kinds::PERSISTENT_VOLUME, kinds::BUCKET_CLAIM].iter().any(|kind| it.is(*kind));
        let mut named = parts_of(finding);
        if named.iter().any(is_volume) {
            named.retain(|it| is_volume(it) || matches!(it, Part::Pool(_)));
        }
        // The path lists only some of the OSDs.
        if finding.area == "OSD"
            && (finding.severity == Severity::Critical || named.iter().any(|it| matches!(it, Part::Daemon { .. })))
        {
            named.push(Part::daemons("osd"));
        }
        self.path.parts().filter_map(|it| it.subject.as_ref()).any(|it| named.contains(it))
    }

    fn is_met_by(&self, finding: &Finding) -> bool {
        let is_it = |ns: &Option<String>, name: &str| {
            let same = |own: &Option<String>| ns.is_none() || own.is_none() || ns == own;
            self.names.iter().any(|(own, known)| name == known && same(own))
        };
        finding.objects.iter().any(|object| is_it(&object.namespace, &object.name))
            || finding.at.iter().any(|place| self.at.contains(place))
            || parts_of(finding).iter().any(|it| self.own.contains(it))
    }
}

/// The objects and places that a finding names.
fn parts_of(finding: &Finding) -> Vec<Part> {
    let objects = finding
        .objects
        .iter()
        .filter_map(|it| Part::named(&it.kind, it.namespace.as_deref().unwrap_or_default(), &it.name));
    let places = finding.at.iter().filter_map(|text| {
        let (_, name) = text.split_once(':')?;
        let places = [Place::Node, Place::Daemon, Place::Pool, Place::Volume].map(|place| place(name.to_owned()));
        Part::of_place(places.iter().find(|it| it.to_string() == *text)?)
    });
    objects.chain(places).collect()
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

/// Finds it, and reads its status and its path.
pub fn subject(facts: &Facts<'_>, wanted: &Wanted) -> Result<Subject, Gap> {
    let mut subject = Subject::by_name(wanted);
    let Some(mut found) = optional(find::find(facts, wanted))? else { return Ok(subject) };
    let events = facts.each(0..found.len(), |facts, at| events::newest(facts, &found[*at]));
    if let (Some(first), Ok(events)) = (found.first_mut(), &events) {
        first.gaps.extend(events.blind.iter().cloned().map(Gap::Unknown));
    }
    let conclusions = facts.each(&found, |facts, it| consumer::of_found(facts, it));
    let walked = match found.first() {
        Some(first) => first.subject.clone(),
        // An OSD that has never been up is not in the CRUSH tree.
        None => daemon(&wanted.name).and_then(|it| Part::of_place(&Place::Daemon(it))),
    };
    let route = walked.map_or(Ok(None), |it| route::of(facts, &it, Connections::Tested));
    let own = Vec::from_iter(found.iter().flat_map(|it| it.subject.iter().chain(&it.members)).cloned());
    let state = both(both(Path::read(facts, &found), route), current_errors(facts, &own));
    let (((path, route), errors), (events, conclusions)) = both(state, both(events, conclusions))?;
    subject.own.extend(own);
    Ok(Subject {
        is_there: Some(!found.is_empty()),
        path,
        errors,
        route,
        warning: events.seen.into_iter().filter_map(|(_, it)| it).max_by_key(|it| it.last_seen()).cloned(),
        conclusion: conclusions.seen.into_iter().filter_map(|(_, it)| it).max_by_key(|it| it.outcome),
        ..subject
    })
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
