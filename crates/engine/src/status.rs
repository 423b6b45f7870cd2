//! Whether a subject is current, in progress or failed.
//!
//! One function per kind judges the subject's own state. What is unfinished is in progress until its deadline, or until an error has
//! lasted 15 seconds. [`status`] then asks who works on it: an obstacle counts as such an error. Last it looks at what the subject
//! needs: an error means nothing while that is still in progress.

mod buckets;
mod ceph;
mod error;
pub(crate) mod message;
mod pods;
mod resources;
mod volumes;
mod waits;
mod workloads;

pub(crate) use buckets::refused_clients;
pub(crate) use ceph::repeated_starts;
pub(crate) use error::is_driver_error;
use jiff::{SignedDuration, Timestamp};
pub(crate) use pods::started_at;
pub use resources::reconcile;
pub(crate) use resources::{READY, only_fails_over};
pub(crate) use volumes::{is_expanding, pvc_events};
pub(crate) use waits::{Obstacle, PVC_PROTECTION};

use self::error::Error;
use self::waits::Wait;
use crate::check::{Evidence, Text};
use crate::cluster::kube::leases;
use crate::facts::{Facts, Gap, Unknown, Why, kinds, optional};
use crate::hop::leader;
use crate::hop::{follow, next, path};
use crate::reads::{Reads, is_unrecorded};
use crate::subject::{Subject, metadata};
use crate::{say, time};

/// From the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    Current,
    InProgress,
    Failed,
    NotFound,
}

#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Status {
    pub phase: Phase,
    /// In the words of Kubernetes, Rook or Ceph: `Pending`, `CrashLoopBackOff`, `down`.
    pub state: Text,
    /// When it became current, or stopped being so.
    pub since: Option<Timestamp>,
    pub error: Option<Evidence>,
    /// Rook itself has given the resource a phase of failure.
    pub has_failure_phase: bool,
    /// Who works on it, or what it needs, if that keeps it in progress.
    pub waits_for: Option<Subject>,
    /// Why it can never finish, or the read that would show it.
    pub(crate) obstacle: Result<Option<Obstacle>, Unknown>,
    /// The failed read of one of Rook's resources, for which it might only be waiting.
    pub(crate) unread_need: Option<Unknown>,
    /// Nothing that it needs accounts for its failure: it crashes, say.
    is_own_fault: bool,
}

impl Status {
    fn new(phase: Phase, state: Text, since: Option<Timestamp>) -> Self {
        Self {
            phase,
            state,
            since,
            error: None,
            has_failure_phase: false,
            waits_for: None,
            obstacle: Ok(None),
            unread_need: None,
            is_own_fault: false,
        }
    }

    fn current(state: &str, since: Option<Timestamp>) -> Self {
        Self::new(Phase::Current, say!("{}", state), since)
    }

    fn failed(state: Text, error: Option<Evidence>) -> Self {
        Self { error, is_own_fault: true, ..Self::new(Phase::Failed, state, None) }
    }

    fn not_found() -> Self {
        Self::new(Phase::NotFound, say!("does not exist"), None)
    }

    /// Something that has been unfinished since then, and may take this long.
    fn unfinished(
        facts: &Facts<'_>,
        state: &str,
        since: Option<Timestamp>,
        takes: SignedDuration,
        error: Option<Error>,
    ) -> Self {
        let has_failed = !time::is_within(facts, since, takes) || error.as_ref().is_some_and(|it| it.lasts);
        let phase = if has_failed { Phase::Failed } else { Phase::InProgress };
        let is_own_fault = error.as_ref().is_some_and(Error::is_refusal);
        Self { error: error.map(|it| it.evidence), is_own_fault, ..Self::new(phase, say!("{}", state), since) }
    }

    /// The failed read that may hide an obstacle.
    pub(crate) fn gap(&self) -> Option<Unknown> {
        self.obstacle.clone().err()
    }

    /// Whether it has begun to start, or become current, within this time. One that waits for a drained node has not.
    pub(crate) fn has_just_started(&self, facts: &Facts<'_>, within: SignedDuration) -> bool {
        self.is_starting(facts, within) && !time::older(facts, self.since, within)
    }

    /// Whether it is in progress, or has become current within this time.
    pub(crate) fn is_starting(&self, facts: &Facts<'_>, within: SignedDuration) -> bool {
        self.phase == Phase::InProgress || (self.phase == Phase::Current && time::is_within(facts, self.since, within))
    }
}

/// A setting has no state, so its status is [`Gap::NotOffered`].
pub fn status(facts: &Facts<'_>, subject: &Subject) -> Result<Status, Gap> {
    let facts = &facts.fresh();
    let own = own(facts, subject, status)?;
    let is_unfinished = [Phase::InProgress, Phase::Failed].contains(&own.phase);
    let wait = match if is_unfinished { waits::of(facts, subject) } else { Ok(None) } {
        Err(Gap::Unknown(unknown)) => Err(unknown),
        read => Ok(optional(read)?.flatten()),
    };
    let is_overdue = !time::is_within(facts, own.since, time::FIRST_RETRIES);
    let own = match wait {
        Ok(Some(Wait::Blocked(obstacle, evidence))) if is_overdue => Status {
            since: own.since,
            obstacle: Ok(Some(obstacle)),
            ..Status::failed(own.state, own.error.or(Some(evidence)))
        },
        Ok(Some(Wait::For(worker))) if own.phase == Phase::InProgress => Status { waits_for: Some(worker), ..own },
        Err(unknown) if is_overdue => Status { obstacle: Err(unknown), ..own },
        _ => own,
    };
    Ok(match own.phase {
        Phase::Failed if !own.is_own_fault => match awaited(facts, subject, &own)? {
            (None, unread_need) => Status { unread_need, ..own },
            (waits_for, _) => Status { phase: Phase::InProgress, waits_for, ..own },
        },
        Phase::InProgress if is_unanswered(facts, subject, &own)? => {
            Status { phase: Phase::Failed, waits_for: None, ..own }
        }
        _ => own,
    })
}

/// The nodes that Kubernetes still calls Ready, although their kubelet has missed the renewal of its Lease.
pub fn late_nodes<'s>(facts: &Facts<'s>) -> Result<Vec<&'s str>, Gap> {
    Ok(leases::late(&facts.fresh())?.into_iter().map(|it| it.metadata.name.as_str()).collect())
}

/// The items whose subject is in this phase. A status that is unknown is added to the gaps.
pub(crate) fn select<T>(
    facts: &Facts<'_>,
    phase: Phase,
    items: impl IntoIterator<Item = T>,
    subject: impl Fn(&T) -> Subject,
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<T>, Gap> {
    let read = facts.each(items, |facts, item| status(facts, &subject(item)))?;
    gaps.extend(read.blind.into_iter().chain(read.seen.iter().filter_map(|(_, it)| it.gap())));
    Ok(read.seen.into_iter().filter(|(_, it)| it.phase == phase).map(|(item, _)| item).collect())
}

/// Whether it is known to be in progress.
pub(crate) fn is_in_progress(facts: &Facts<'_>, subject: &Subject) -> Result<bool, Gap> {
    let mut reads = Reads::default();
    let status = reads.take(status(facts, subject));
    reads.finish(status.is_some_and(|it| it.phase == Phase::InProgress))
}

/// The status of the pods and daemons that a subject consists of.
type OfPart = fn(&Facts<'_>, &Subject) -> Result<Status, Gap>;

/// By its own state and that of its parts. It never follows a path, so a cycle of needs cannot recurse.
fn alone(facts: &Facts<'_>, subject: &Subject) -> Result<Status, Gap> {
    own(&facts.fresh(), subject, alone)
}

fn own(facts: &Facts<'_>, subject: &Subject, of_part: OfPart) -> Result<Status, Gap> {
    let found = match subject {
        Subject::Object { kind, ns, name } => match kind.kind {
            "Pod" => facts.object(ns, name)?.map(|it| pods::pod(facts, it)),
            "Node" => facts.nodes()?.iter().find(|it| it.name == *name).map(|it| workloads::node(facts, it)),
            "Deployment" => facts.object(ns, name)?.map(|it| workloads::deployment(facts, it, of_part)),
            "DaemonSet" => {
                let mut all = facts.daemon_sets()?.iter();
                all.find(|it| (&it.metadata.namespace, &it.metadata.name) == (ns, name))
                    .map(|it| workloads::daemon_set(facts, it, of_part))
            }
            "Job" => facts.object(ns, name)?.map(|it| workloads::job(facts, it, of_part)),
            "PersistentVolumeClaim" => facts.object(ns, name)?.map(|it| volumes::pvc(facts, it)),
            "PersistentVolume" => facts.volumes()?.iter().find(|it| it.name == *name).map(|it| volumes::pv(facts, it)),
            "VolumeAttachment" => {
                facts.attachments()?.iter().find(|it| it.name == *name).map(|it| volumes::attachment(facts, it))
            }
            "VolumeSnapshot" => facts.object(ns, name)?.map(|it| Ok(volumes::snapshot(facts, it))),
            "CSIDriver" => {
                metadata::find(facts, subject)?.map(|it| match leader::election(facts, name, &leader::leases(name))? {
                    Some(election) => Ok(Status::new(
                        Phase::InProgress,
                        say!("its new pod waits for the Lease"),
                        Some(election.since),
                    )),
                    None => resources::plain(facts, subject, it.meta),
                })
            }
            "ObjectBucketClaim" => metadata::find(facts, subject)?.map(|it| buckets::obc(facts, it)),
            _ if subject.is_resource() => {
                metadata::find(facts, subject)?.map(|it| resources::resource(facts, *kind, it, of_part))
            }
            _ => metadata::find(facts, subject)?.map(|it| resources::plain(facts, subject, it.meta)),
        },
        Subject::Daemon { kind, id } => Some(ceph::daemon(facts, kind, id, of_part)),
        Subject::Daemons(kind) => Some(ceph::daemons(facts, kind, of_part)),
        Subject::Pool(name) => facts
            .ceph_status()
            .and_then(|_| facts.pools())?
            .iter()
            .find(|it| it.pool_name == *name)
            .map(|it| ceph::pool(facts, it, of_part)),
        Subject::Pgs => Some(ceph::pgs(facts, of_part)),
        Subject::Secret { .. } | Subject::User(_) | Subject::Config(_) => return Err(metadata::not_read()),
    };
    metadata::unless_incomplete(facts, found)?.unwrap_or_else(|| Ok(Status::not_found()))
}

/// The worst of the parts of a subject; of equals, the one that changed last. The parts that are not Ready come first.
fn worst_part(facts: &Facts<'_>, subject: &Subject, of_part: OfPart) -> Result<Option<Status>, Gap> {
    const PARTS: usize = 24;
    let mut reads = Reads::default();
    let parts = next(facts, subject, &mut reads)
        .into_iter()
        .filter(|it| it.is(kinds::POD) || matches!(it, Subject::Daemon { .. }));
    let parts =
        parts.take(PARTS).filter_map(|it| reads.take(of_part(facts, &it))).filter(|it| it.phase != Phase::NotFound);
    let worst = parts.max_by_key(|it| (it.phase, it.since)).map(|it| Status { is_own_fault: true, ..it });
    let unknown = reads.failed.pop().filter(|_| worst.as_ref().is_none_or(|it| it.phase == Phase::Current));
    reads.finish(unknown.map_or(Ok(worst), |it| Err(Gap::Unknown(it))))?
}

/// What a subject needs that is in progress, or that has become current since the subject's last try. Only the boot of its node
/// accounts for a failure that is older than a recovery takes, so that a long rollout hides nothing.
fn awaited(facts: &Facts<'_>, subject: &Subject, own: &Status) -> Result<(Option<Subject>, Option<Unknown>), Gap> {
    let mut reads = Reads::default();
    let needs = match time::older(facts, own.since, time::RECOVERY) {
        true => next(facts, subject, &mut Reads::default()).into_iter().filter(|it| it.is(kinds::NODE)).collect(),
        false => follow(facts, std::slice::from_ref(subject), next, &mut reads).split_off(1),
    };
    let tried = own.error.as_ref().and_then(|it| it.at).or(own.since);
    let is_answer_of = |need: &Subject| {
        let at = own.error.as_ref().and_then(|it| it.at);
        matches!(need, Subject::Object { name, .. } if need.is(kinds::CSI_DRIVER) && leader::had_won(facts, name, at))
    };
    let is_awaited = |need: &Subject, it: &Status| match it.phase {
        // The subject failed before this can have stopped.
        _ if !need.is(kinds::NODE)
            && own
                .since
                .is_some_and(|since| it.since.unwrap_or(facts.now()).duration_since(since) > time::POD_START) =>
        {
            false
        }
        Phase::InProgress if is_answer_of(need) => false,
        Phase::InProgress => it.has_just_started(facts, time::RECOVERY),
        // The connections to a node that has lost power take minutes to time out.
        _ => {
            it.has_just_started(facts, if need.is(kinds::NODE) { time::RECOVERY } else { time::POD_START })
                && it.since > tried
        }
    };
    // An attachment is a step of the pod's own start, and the members of a group are on the path themselves.
    let needs = needs.into_iter().filter(|it| !it.is(kinds::VOLUME_ATTACHMENT) && !matches!(it, Subject::Daemons(_)));
    let (mut awaited, mut unread) = (None, None);
    for need in needs {
        match alone(facts, &need) {
            Err(Gap::Unknown(unknown)) if need.is_resource() => unread = unread.or(Some(unknown)),
            read => awaited = awaited.or(reads.take(read).filter(|it| is_awaited(&need, it)).map(|_| need)),
        }
    }
    reads.finish((awaited, unread))
}

/// Whether a request for storage has had no answer for 15 seconds, while something that it needs does not exist or has just been
/// edited. A driver that cannot reach Ceph reports nothing before its timeout.
fn is_unanswered(facts: &Facts<'_>, subject: &Subject, own: &Status) -> Result<bool, Gap> {
    if !time::older(facts, own.since, time::FIRST_RETRIES) || !volumes::is_request(facts, subject)? {
        return Ok(false);
    }
    let mut reads = Reads::default();
    let is_just_before = |at: Timestamp| own.since.is_some_and(|since| since.duration_since(at) < time::RECOVERY);
    let ns = &facts.cluster()?.operator_ns;
    let path = path(facts, std::slice::from_ref(subject), &mut reads);
    // Options are tuned, and applications and daemons are rolled out, on a healthy cluster too.
    let settings = path.iter().skip(1).filter(|it| match it {
        Subject::Object { kind, ns: of, name } if [kinds::DEPLOYMENT, kinds::DAEMON_SET, kinds::JOB].contains(kind) => {
            of == ns && name.contains("csi")
        }
        Subject::Config(_) => false,
        other => !other.is(kinds::CEPH_CLUSTER),
    });
    let edited = settings.filter_map(|it| reads.take(metadata::edited_at(facts, it))?).max();
    let named = path.iter().filter(|it| match it {
        // A class that has no volumes yet may be about to be installed.
        Subject::Object { name, .. } if it.is(kinds::STORAGE_CLASS) => {
            subject.is(kinds::CLAIM) && facts.volumes().is_ok_and(|all| all.iter().any(|it| it.storage_class == *name))
        }
        _ => it.is(kinds::OBJECT_STORE) && subject.is(kinds::BUCKET_CLAIM),
    });
    let lacks_one = named.filter_map(|it| reads.take(metadata::find(facts, it))).any(|it| it.is_none());
    let unknown = std::mem::take(&mut reads.failed)
        .into_iter()
        .find(|it| !is_unrecorded(it) && !matches!(it.why, Why::Failed { .. }));
    match (reads.finish(lacks_one || edited.is_some_and(is_just_before))?, unknown) {
        (true, _) => Ok(awaited(facts, subject, own)?.0.is_none()),
        (false, Some(unknown)) => Err(Gap::Unknown(unknown)),
        (false, None) => Ok(false),
    }
}
