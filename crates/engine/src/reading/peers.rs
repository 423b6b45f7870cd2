//! The deepest failed pod on a path, its healthy peers, and how that pod, or a volume, differs from them.

mod properties;
mod volumes;

use std::collections::BTreeSet;

use self::properties::{Properties, differences};
use super::names;
use super::observations::is_an_application;
use crate::check::{Evidence, Finding, ObjectRef, Place, Source};
use crate::cluster::rook::daemons::{daemon_of, daemon_of_pod, pods_of_daemon, pods_of_type};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Log, LogLine, both, kinds};
use crate::hop::{follow, next};
use crate::knowledge::Meaning;
use crate::log_lines::shape;
use crate::objects::kube::{Node, Pod};
use crate::reads::Reads;
use crate::state::State;
use crate::status::{Phase, status};
use crate::subject::Subject;
use crate::time;

/// Two tell a setting that daemons share from one that each has its own value of.
const PEERS: usize = 2;

/// The pod in which a fault most likely shows.
pub(super) struct Suspect<'s> {
    pub pod: &'s Pod,
    peers: Vec<&'s PodRow>,
    /// It is Ready, and only serves the subjects.
    is_bystander: bool,
}

impl<'s> Suspect<'s> {
    /// The daemons in `affected` are no healthy peers.
    pub fn find(
        facts: &Facts<'s>,
        subjects: &[Subject],
        affected: &BTreeSet<Place>,
        reads: &mut Reads,
    ) -> Option<Self> {
        let facts = &facts.fresh();
        let failed = failed_pod(facts, subjects, reads);
        let pod = failed.or_else(|| serving_pod(facts, subjects, reads))?;
        Some(Self { is_bystander: failed.is_none(), ..Self::of(facts, pod, affected, reads) })
    }

    pub fn of(facts: &Facts<'s>, pod: &'s Pod, affected: &BTreeSet<Place>, reads: &mut Reads) -> Self {
        Self { pod, peers: healthy_peers(facts, pod, affected, reads).unwrap_or_default(), is_bystander: false }
    }

    /// For a log of this pod, that of the same container of a peer.
    pub fn peer_log(&self, facts: &Facts<'s>, log: Source<'_>, reads: &mut Reads) -> Option<(&'s Pod, &'s Log)> {
        let Source::Log { ns, pod, container } = log else { return None };
        let peer = self.peers.first().filter(|_| pod == self.pod.metadata.name)?;
        reads.take(both(facts.pod(ns, &peer.name), facts.log(ns, &peer.name, container)))
    }

    /// The healthy peer that has logged this message, with the same values, at about the same time. Then it is not why this pod fails.
    pub fn peer_with(
        &self,
        facts: &Facts<'s>,
        line: &Evidence,
        meaning: &Meaning,
        reads: &mut Reads,
    ) -> Option<&'s Pod> {
        let (peer, log) = self.peer_log(facts, line.source(), reads).filter(|_| !self.pod.is_ready())?;
        let is_near =
            |it: &&LogLine| it.at.zip(line.at).is_some_and(|(at, own)| at.duration_since(own).abs() <= time::RECOVERY);
        let values = |text: &str| meaning.message.says.find(text).map(|(_, words)| words);
        let (own, own_shape) = (values(&line.excerpt)?, shape(&line.excerpt));
        let mut near = log.lines.iter().filter(is_near);
        near.any(|it| shape(&it.text) == own_shape && values(&it.text).as_ref() == Some(&own)).then_some(peer)
    }

    /// How its settings and its node differ from those of its peers.
    pub fn differences(&self, facts: &Facts<'_>, reads: &mut Reads) -> Option<Evidence> {
        let (facts, pod) = (&facts.fresh(), Some(self.pod).filter(|_| !self.is_bystander)?);
        // In the same round as the peers themselves.
        for node in self.peers.iter().flat_map(|it| [&it.node, &pod.spec.node_name]).filter(|it| !it.is_empty()) {
            reads.take(facts.object::<Node>("", node));
        }
        let peers: Vec<&Pod> = self.peers.iter().filter_map(|it| reads.take(facts.pod(&it.ns, &it.name))).collect();
        let field = format!("compared with {}", peers.first()?.stable_name());
        let mut of = |pod: &Pod| {
            let node = Some(&pod.spec.node_name).filter(|it| !it.is_empty());
            Properties::of(pod, node.and_then(|it| reads.take(facts.object::<Node>("", it))?))
        };
        let found = differences(&of(pod), &peers.iter().map(|it| of(it)).collect::<Vec<_>>());
        (!found.is_empty()).then(|| Evidence::field(&ObjectRef::pod(pod), field, found.join("; ")))
    }
}

/// How the volume or the StorageClass of a finding differs from one that works.
pub(super) fn of_volume(facts: &Facts<'_>, state: State, finding: &Finding, reads: &mut Reads) -> Option<Evidence> {
    let facts = &facts.fresh();
    let error = finding.evidence.first().filter(|_| [State::Bound, State::Mounted].contains(&state))?;
    reads.take(volumes::compare(facts, &names::meant(facts, finding, error)))?
}

/// The pod of the first gateway, MDS or mgr that the subjects need directly, or that serves their bucket.
fn serving_pod<'s>(facts: &Facts<'s>, subjects: &[Subject], reads: &mut Reads) -> Option<&'s Pod> {
    let needed = match subjects.iter().position(|it| it.is(kinds::BUCKET_CLAIM)) {
        Some(at) => follow(facts, &subjects[at..=at], next, reads),
        None => {
            subjects.iter().filter(|it| !it.is(kinds::CEPH_CLUSTER)).flat_map(|it| next(facts, it, reads)).collect()
        }
    };
    let (kind, id) = needed.into_iter().find_map(|it| match it {
        Subject::Daemon { kind, id } if !["mon", "osd"].contains(&kind.as_str()) => Some((kind, id)),
        _ => None,
    })?;
    let row = *reads.take(pods_of_daemon(facts, &kind, &id))?.first()?;
    reads.take(facts.pod(&row.ns, &row.name))
}

/// One of the subjects if it has failed, else the deepest on their path, else the Ready pod of the only daemon among them.
fn failed_pod<'s>(facts: &Facts<'s>, subjects: &[Subject], reads: &mut Reads) -> Option<&'s Pod> {
    const OPENED: usize = 3;
    // A pod needs its node's network and all mons, but has its own error even if one of these has failed too.
    let own: Vec<Subject> =
        subjects.iter().flat_map(|it| [vec![it.clone()], next(facts, it, reads)].concat()).take(64).collect();
    let path = follow(facts, subjects, next, reads);
    let unready: BTreeSet<Subject> =
        facts.pods_at_hand().into_iter().filter(|it| !it.is_well() && !it.is_replaced()).map(Subject::pod).collect();
    let pods = own
        .iter()
        .chain(path.iter().rev())
        .filter(|it| unready.contains(it) || (it.is(kinds::POD) && subjects.first() == Some(it)));
    let failed: Vec<&Pod> = pods
        .take(OPENED)
        .filter_map(|it| {
            let object = it.to_object()?;
            let pod =
                reads.take(facts.pod(&object.namespace, &object.name)).filter(|it| !is_an_application(facts, it))?;
            (reads.take(status(facts, it))?.phase == Phase::Failed).then_some(pod)
        })
        .collect();
    let daemons: Vec<&Subject> = subjects.iter().filter(|it| matches!(it, Subject::Daemon { .. })).collect();
    failed.first().copied().or_else(|| {
        let [Subject::Daemon { kind, id }] = daemons[..] else { return None };
        let row = *reads.take(pods_of_daemon(facts, kind, id))?.first()?;
        reads.take(facts.pod(&row.ns, &row.name))
    })
}

/// Ready pods of the same type of daemon or the same workload, each on another node.
fn healthy_peers<'s>(
    facts: &Facts<'s>,
    pod: &Pod,
    affected: &BTreeSet<Place>,
    reads: &mut Reads,
) -> Option<Vec<&'s PodRow>> {
    let rows: Vec<&PodRow> = match daemon_of_pod(&pod.metadata.name).as_ref().and_then(Subject::of_place) {
        Some(Subject::Daemon { kind, id }) => {
            // The ID of an MDS or a gateway begins with its filesystem or store.
            let service = |id: &str| id.rsplit_once('-').map(|(service, _)| service.to_owned());
            let all = reads.take(pods_of_type(facts, &kind))?.iter();
            let all =
                all.filter(|it| daemon_of(it).is_some_and(|it| it.as_daemon(&kind).map(service) == Some(service(&id))));
            all.filter(|it| daemon_of(it).is_some_and(|daemon| !affected.contains(&daemon))).collect()
        }
        _ => {
            let (key, value) =
                ["app", "k8s-app", "name"].iter().find_map(|it| pod.metadata.labels.get_key_value(*it))?;
            let all = reads.take(facts.pods_where(&pod.metadata.namespace, &format!("{key}={value}")))?;
            PodRow::named(all, pod.workload()?.1).iter().collect()
        }
    };
    let mut nodes = BTreeSet::new();
    let rows = rows.into_iter().filter(|it| {
        it.is_well() && !it.has_just_restarted() && it.name != pod.metadata.name && nodes.insert(&it.node)
    });
    Some(rows.take(PEERS).collect())
}
