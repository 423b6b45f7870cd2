//! A change shortly before a fault, on its dependency path, as a candidate for its cause. The remedy is its rollback, if that is safe.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use jiff::SignedDuration;

use super::candidate::{Candidate, Cause, Proximity};
use super::{Analysis, date, only_looks};
use crate::changes::{Change, Field, Rollback, Subject};
use crate::check::{Confidence, Finding, ObjectRef, Place, RecentChange, Remedy};
use crate::facts::query::SettingKind;
use crate::facts::{Facts, kinds};
use crate::products::ceph_csi::family;
use crate::products::rook_users;
use crate::state::State;
use crate::{say, time};

const SHOWN: usize = 3;
pub(super) const TEMPLATE_CHANGED: &str = "template-changed";

/// How a change is connected to a finding, from loose to close.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Link {
    /// On the dependency path, but long before the fault; or an option of Ceph that was only tuned.
    Remote,
    /// The finding depends on what was changed, as on much else.
    Upstream,
    /// The finding is about the component of what was changed.
    Component,
    /// The finding is about the object, daemon or pool that was changed.
    Subject,
    /// The finding quotes the changed option, or its new value.
    Value,
}

/// The changes that may have caused a finding, the closest first.
pub(crate) struct Related<'c>(Vec<(Link, &'c Change)>);

impl<'c> Related<'c> {
    pub fn new(facts: &Facts<'_>, all: &'c [Change], state: State, finding: &Finding, analysis: &Analysis) -> Self {
        if all.is_empty() {
            return Self(Vec::new());
        }
        let mut finding = finding.clone();
        finding.evidence.extend(analysis.best().evidence.iter().cloned());
        date(facts, &mut finding);
        // It may be only the last line of a log, which dates nothing.
        finding.evidence.extend(analysis.error.clone());
        let quoted = finding.evidence.iter().flat_map(|it| [it.from.as_str(), &it.excerpt]);
        let text = format!("{} {}", finding.summary.english(), quoted.collect::<Vec<_>>().join(" "));
        let upstream = upstream(state);
        let linked = all.iter().filter_map(|change| {
            // The clocks of the API server and of a node may differ a little.
            let delay = finding.since.unwrap_or(facts.now()).duration_since(change.at);
            let is_before = (-time::FIRST_RETRIES..=time::MAINTENANCE).contains(&delay);
            let is_on_path = states(change).iter().any(|it| upstream.contains(it));
            let is_tuning = matches!(change.subject, Subject::Setting(SettingKind::Config, _)) && !change.is_drastic;
            let is_quoted = change.fields.iter().any(|it| is_quoted(it, &text));
            let link = match (subject(change, state, &finding, &text), is_on_path) {
                (None, false) if !is_quoted || change.object().is_some() => return None,
                _ if is_quoted => Link::Value,
                _ if is_of_other_storage(change, &finding) => return None,
                // What has worked for a while after a change has probably failed for another reason.
                _ if is_tuning || delay > time::RECOVERY => Link::Remote,
                (link, _) => link.unwrap_or(Link::Upstream),
            };
            is_before.then_some((link, change))
        });
        let mut linked: Vec<_> = linked.collect();
        follow_owners(&mut linked);
        linked.sort_by_key(|(link, change)| (Reverse(*link), change.is_by_controller, Reverse(change.at)));
        Self(linked)
    }

    /// The change that is closer than any other.
    fn closest(&self) -> Option<(Link, &'c Change)> {
        let mut all = self.0.iter().copied();
        let (link, change) = all.next().filter(|(link, _)| *link > Link::Remote)?;
        let is_rival = |(other, it): (Link, &Change)| other == link && it.is_by_controller == change.is_by_controller;
        (!all.any(is_rival)).then_some((link, change))
    }

    /// Whether a person has made one change that can stop the operation of the finding for good. Replacing pods counts only
    /// if they are those that serve it.
    pub fn has_suspect(&self) -> bool {
        self.closest().is_some_and(|(link, it)| {
            let is_of_its_pods = link >= Link::Component && matches!(it.subject, Subject::Template(_));
            !it.is_by_controller && (!it.rolls_out() || is_of_its_pods)
        })
    }

    /// Whether a person has changed the very object or daemon of the finding.
    pub fn has_changed_subject(&self) -> bool {
        self.closest().is_some_and(|(link, it)| link >= Link::Subject && !it.is_by_controller)
    }

    /// A coincidence in time is no proof: it never replaces a cause that the cluster has confirmed, and a change that is only
    /// upstream explains what nothing else does.
    pub fn add_candidate(&self, finding: &Finding, analysis: &mut Analysis) {
        let Some((link, change)) = self.closest() else { return };
        let outranks = if link == Link::Upstream { Confidence::Low } else { Confidence::Medium };
        if analysis.best().rank.confidence > outranks || (link == Link::Upstream && change.is_by_controller) {
            return;
        }
        // A cause that has a fix is of more use than a change that has to stay.
        if matches!(change.rollback, Rollback::Unsafe(_)) && analysis.best().is_specific() {
            return;
        }
        let id = if matches!(change.subject, Subject::Template(_)) { TEMPLATE_CHANGED } else { "field-changed" };
        let remedy = remedy(change, &finding.remedy);
        // A known message says how an object fails, and a person's change of that object says why.
        let proximity = match link {
            Link::Value => Proximity::Backend,
            Link::Subject if !change.is_by_controller => Proximity::Referenced,
            _ => Proximity::Health,
        };
        let cause = Cause::Rule { id, cause: change.text(), remedy: Box::new(remedy) };
        analysis.others.push(Candidate::specific(cause, change.evidence(), Confidence::Medium, proximity));
    }

    /// Adds the changes to a finding that has been explained. The better that is, the closer they have to be.
    pub fn annotate(&self, finding: &mut Finding) {
        let least = match finding.explanation.confidence {
            Confidence::Low => Link::Remote,
            Confidence::Medium | Confidence::High => Link::Component,
        };
        let shown = self.0.iter().filter(|(link, _)| *link >= least).take(SHOWN);
        finding.explanation.recent_changes = shown.map(|(_, it)| RecentChange { at: it.at, what: it.text() }).collect();
        let is_new =
            |(link, it): &(Link, &Change)| *link > Link::Upstream && !finding.evidence.contains(&it.evidence());
        let Some((link, change)) = self.closest().filter(is_new) else { return };
        finding.evidence.insert(finding.evidence.len().min(1), change.evidence());
        if let ([undo], true) = (change.rollback.steps(), link >= Link::Subject && only_looks(&finding.remedy))
            && finding.remedy.steps.iter().all(|it| it.text != undo.text)
        {
            let undo = if undo.acts_now() { undo.clone().when("to roll back the change") } else { undo.clone() };
            finding.remedy = finding.remedy.clone().step(undo);
        }
    }
}

/// Without a rollback, the finding keeps the reading steps of its own remedy.
fn remedy(change: &Change, own: &Remedy) -> Remedy {
    // Its changes were not written for this cause.
    let reads = own.steps.iter().filter(|it| it.only_reads() && !it.follows()).cloned();
    let without_rollback = |summary| Remedy::guided(summary).steps(reads);
    match &change.rollback {
        Rollback::Steps(steps) if change.object().is_some_and(|it| it.kind == kinds::STORAGE_CLASS.kind) => {
            Remedy::guided(say!("roll back that change. A volume that was provisioned since keeps the new value"))
                .steps(steps.clone())
        }
        Rollback::Steps(steps) => Remedy::guided(say!("roll back that change")).steps(steps.clone()),
        Rollback::Manual if matches!(change.subject, Subject::Template(_)) => Remedy::advice(say!(
            "roll back that change in the resource or the values from which {} writes the Deployment",
            change.by
        )),
        Rollback::Manual => Remedy::advice(say!("roll back that change")),
        Rollback::Unsafe(hazard) if own.steps.is_empty() && !own.is_open => {
            without_rollback(say!("{}. Do not simply restore the old value: {}", own.summary, hazard.text()))
        }
        Rollback::Unsafe(hazard) => without_rollback(say!(
            "do not simply restore the old value: {}. Find out what the new one needs",
            hazard.text()
        )),
        Rollback::Unknown => {
            without_rollback(say!("check whether the new value is intended: the old one is not recorded"))
        }
    }
}

/// A controller's change of a pod template passes on a person's change of its resource, which is then as close to the finding.
fn follow_owners(linked: &mut [(Link, &Change)]) {
    let passed_on = linked.iter().filter(|(_, it)| it.is_by_controller).max_by_key(|(link, _)| *link);
    let Some(&(closest, template)) = passed_on else { return };
    for (link, change) in
        linked.iter_mut().filter(|(_, it)| it.object().is_some_and(|it| it.api_version.contains("ceph")))
    {
        let is_owner = component(change).is_none_or(|states| Some(states) == component(template));
        if is_owner && (SignedDuration::ZERO..=time::RECOVERY).contains(&template.at.duration_since(change.at)) {
            *link = closest.max(*link);
        }
    }
}

/// Whether the change concerns only other kinds of storage than the finding: RBD, CephFS or buckets.
fn is_of_other_storage(change: &Change, finding: &Finding) -> bool {
    let name = component_name(change).unwrap_or_default();
    let has = |words: &[&str]| name.split(|c: char| !c.is_ascii_alphanumeric()).any(|it| words.contains(&it));
    let changed: &[&str] = match &change.subject {
        Subject::Object(object) if object.kind == kinds::STORAGE_CLASS.kind => {
            return !finding.objects.contains(object);
        }
        _ if has(&["csi"]) && has(&["rbd"]) => &["rbd"],
        _ if (has(&["csi"]) && has(&["cephfs"])) || has(&["mds", "filesystem", "cephfilesystem"]) => &["cephfs"],
        _ if has(&["csi", "cephconnection", "clientprofile"]) => &["rbd", "cephfs", "nfs"],
        _ if has(&["rgw", "cephobjectstore"]) => &["rgw"],
        _ => return false,
    };
    let used = finding.objects.iter().filter_map(|it| match it.kind.as_str() {
        "CSIDriver" => family(&it.name),
        "ObjectBucketClaim" => Some("rgw"),
        _ => None,
    });
    let used: Vec<&str> = used.collect();
    !used.is_empty() && !used.iter().any(|it| changed.contains(it))
}

/// A state and all that it depends on.
fn upstream(state: State) -> BTreeSet<State> {
    let (mut all, mut open) = (BTreeSet::from([state]), vec![state]);
    while let Some(next) = open.pop() {
        open.extend(next.rests_on().iter().map(|(lower, _)| *lower).filter(|it| all.insert(*it)));
    }
    all
}

/// The states of each component, by a word in the names of its objects, options and users.
const COMPONENTS: &[(&[&str], &[State])] = &[
    (&["mon"], &[State::MonRuns, State::MonHeard, State::InQuorum, State::Quorum, State::MonStore]),
    (&["mgr"], &[State::Mgr, State::Modules]),
    (&["osd", "bluestore"], &[State::OsdRuns, State::OsdHeard, State::Heartbeats, State::Requests, State::Space]),
    (&["mds", "cephfilesystem", "filesystem"], &[State::Mds, State::MdsKeepsUp]),
    (&["rgw", "cephobjectstore"], &[State::Service, State::Bucket, State::Bound]),
    (
        &["csi", "driver", "cephconnection", "clientprofile"],
        &[State::CsiConfig, State::Controller, State::NodePlugin, State::Keys, State::Bound, State::Mounted],
    ),
    (&["operator"], &[State::OperatorLives, State::OperatorRuns]),
    (&["pool", "cephblockpool"], &[State::Placeable, State::PoolSpace, State::Data, State::Replicas]),
    (&["multus", "whereabouts"], &[State::MultusInstalled, State::Multus, State::CniPlugins]),
    (&["ovs", "ovn"], &[State::Ovs, State::KubeOvnCni]),
    (&["networkattachmentdefinition"], &[State::Attachment, State::StorageNetwork]),
];

/// The states that a change can break. One that belongs to no component, such as the CephCluster's, can break any daemon.
fn states(change: &Change) -> &'static [State] {
    let is_daemon_set = change.object().is_some_and(|it| it.kind == kinds::DAEMON_SET.kind);
    component(change).unwrap_or(if is_daemon_set { &[] } else { &[State::MonRuns, State::OsdRuns, State::Space] })
}

fn component(change: &Change) -> Option<&'static [State]> {
    let name = component_name(change)?;
    let mut words = name.split(|c: char| !c.is_ascii_alphanumeric());
    words.find_map(|word| COMPONENTS.iter().find(|(names, _)| names.contains(&word))).map(|(_, states)| *states)
}

/// The words that show the component of a change.
fn component_name(change: &Change) -> Option<String> {
    Some(match &change.subject {
        Subject::Object(object) if object.kind == "StorageClass" => "csi".to_owned(),
        Subject::Object(object) | Subject::Template(object) => {
            format!("{} {}", object.kind.to_lowercase(), object.name)
        }
        Subject::Setting(SettingKind::Config, section) => format!("{section} {}", change.fields.first()?.path),
        Subject::Setting(SettingKind::Pool | SettingKind::Osd, _) => "pool".to_owned(),
        Subject::Setting(SettingKind::Filesystem, _) => "filesystem".to_owned(),
        Subject::Setting(SettingKind::Map | SettingKind::User, name) => name.clone(),
    })
}

/// Whether the finding is about what was changed, or about its component.
fn subject(change: &Change, state: State, finding: &Finding, text: &str) -> Option<Link> {
    let is_of_component = component(change).is_some_and(|states| states.contains(&state));
    let (is_subject, is_of_component) = match &change.subject {
        // Nearly every finding mentions the CephCluster.
        Subject::Object(object) if object.kind == "CephCluster" => return None,
        // A denial quotes the ServiceAccount that the binding had.
        Subject::Object(object) if object.kind.ends_with("RoleBinding") => {
            let mut names =
                change.fields.iter().filter(|it| it.path.ends_with(".name")).filter_map(|it| it.old.as_ref());
            (names.any(|it| has_word(text, it)), is_of_component)
        }
        Subject::Object(object) | Subject::Template(object) => {
            let is_its_pod = |name: &str| name.strip_prefix(&object.name).is_some_and(|rest| rest.starts_with('-'));
            let is_its = |it: &ObjectRef| it == object || (it.kind == "Pod" && is_its_pod(&it.name));
            let is_its_daemon = |it: &Place| matches!(it, Place::Daemon(name) if object.name == format!("rook-ceph-{}", name.replace('.', "-")));
            let is_of_one_daemon = ["Deployment", "Service"].contains(&object.kind.as_str())
                && finding.at.iter().any(|it| matches!(it, Place::Daemon(_)));
            let is_subject = finding.objects.iter().any(is_its) || finding.at.iter().any(is_its_daemon);
            (is_subject, is_of_component && !is_of_one_daemon && object.kind != "StorageClass")
        }
        Subject::Setting(SettingKind::Config, _) if !change.is_drastic => return None,
        // Ceph's health warnings compare with options: with those of their daemon, if it is known.
        Subject::Setting(SettingKind::Config, _) => {
            let is_health_warning = finding.evidence.iter().all(|it| it.source().is_ceph());
            (is_of_component && is_health_warning, is_of_component || state == State::Clean)
        }
        Subject::Setting(SettingKind::Map, _) => return None,
        Subject::Setting(SettingKind::Pool, name) if finding.at.iter().any(|it| matches!(it, Place::Pool(_))) => {
            (finding.at.contains(&Place::Pool(name.clone())), false)
        }
        Subject::Setting(_, name) => {
            let daemon = rook_users::daemon(name).map(|(kind, id)| Place::daemon(kind, id));
            let is_named =
                daemon.is_some_and(|it| finding.at.contains(&it)) || (name.contains('.') && has_word(text, name));
            (is_named, is_of_component)
        }
    };
    is_subject.then_some(Link::Subject).or(is_of_component.then_some(Link::Component))
}

/// Short words and small numbers occur in any message.
fn is_quoted(field: &Field, text: &str) -> bool {
    const DISTINCT: usize = 6;
    let is_option = !field.path.contains('.') && field.path.len() >= DISTINCT;
    (is_option && has_word(text, &field.path))
        || (field.new.len() >= DISTINCT && !field.new.starts_with(['<', '(']) && has_word(text, &field.new))
}

pub(super) fn has_word(text: &str, word: &str) -> bool {
    let is_end = |c: Option<char>| c.is_none_or(|c| !c.is_ascii_alphanumeric() && c != '-' && c != '_');
    text.match_indices(word)
        .any(|(at, _)| is_end(text[..at].chars().next_back()) && is_end(text[at + word.len()..].chars().next()))
}
