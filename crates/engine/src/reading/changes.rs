//! A change shortly before a fault, on its dependency path, as a candidate for its cause. The remedy is its rollback, if that is safe.

use std::cmp::Reverse;

use jiff::SignedDuration;

use super::candidate::{Candidate, Cause, Proximity};
use super::{Analysis, date, only_looks};
use crate::changes::{Change, Field, Rollback, Subject};
use crate::check::{Confidence, Finding, RecentChange, Remedy};
use crate::facts::query::SettingKind;
use crate::facts::{Facts, kinds};
use crate::needs::{follow, path, services, settings};
use crate::reads::Reads;
use crate::state::State;
use crate::subject;
use crate::subject::of_finding::subjects;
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
    /// It is shared with others: the CephCluster, an option, or the settings of a daemon that serves the subject.
    Component,
    /// The finding is about the object, daemon or pool that was changed, or that is one of its own settings.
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
        let nearby = Nearby::new(facts, state, &finding);
        let linked = all.iter().filter_map(|change| {
            // The clocks of the API server and of a node may differ a little.
            let delay = finding.since.unwrap_or(facts.now()).duration_since(change.at);
            let is_before = (-time::FIRST_RETRIES..=time::MAINTENANCE).contains(&delay);

            let is_tuning = matches!(change.subject, Subject::Setting(SettingKind::Config, _)) && !change.is_drastic;
            let is_quoted = change.fields.iter().any(|it| is_quoted(it, &text));
            let link = match nearby.link(facts, change, &text) {
                None if !is_quoted || change.object().is_some() => return None,
                _ if is_quoted => Link::Value,
                // What has worked for a while after a change has probably failed for another reason.
                _ if is_tuning || delay > time::RECOVERY => Link::Remote,
                link => link.unwrap_or(Link::Upstream),
            };
            is_before.then_some((link, change))
        });
        let mut linked: Vec<_> = linked.collect();
        // A controller's change of a pod template passes on a person's change of a resource on the path.
        let templates: Vec<_> = linked.iter().copied().filter(|(_, it)| it.is_by_controller).collect();
        for (link, change) in linked
            .iter_mut()
            .filter(|(_, it)| changed(facts, it).is_some_and(|it| it.is_resource() && nearby.own.contains(&it)))
        {
            let later = templates
                .iter()
                .filter(|(_, it)| (SignedDuration::ZERO..=time::RECOVERY).contains(&it.at.duration_since(change.at)));
            *link = later.map(|(link, _)| *link).fold(*link, Link::max);
        }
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

/// What a finding needs, in three rings.
struct Nearby {
    /// Its subjects and their settings.
    own: Vec<subject::Subject>,
    /// Also what serves them directly, with its settings.
    direct: Vec<subject::Subject>,
    all: Vec<subject::Subject>,
    is_health_warning: bool,
}

impl Nearby {
    fn new(facts: &Facts<'_>, state: State, finding: &Finding) -> Self {
        let (from, reads) = (subjects(state, finding), &mut Reads::default());
        let direct: Vec<_> = from.iter().flat_map(|it| services(&facts.fresh(), it, reads)).collect();
        Self {
            own: follow(facts, &from, settings, reads),
            direct: follow(facts, &direct, settings, reads),
            all: path(facts, &from, reads),
            is_health_warning: finding.evidence.iter().all(|it| it.source().is_ceph()),
        }
    }

    fn link(&self, facts: &Facts<'_>, change: &Change, text: &str) -> Option<Link> {
        let changed = changed(facts, change)?;
        let rings = [(&self.own, Link::Subject), (&self.direct, Link::Component), (&self.all, Link::Upstream)];
        let link = rings.into_iter().find(|(ring, _)| ring.contains(&changed)).map(|(_, link)| link);
        match &change.subject {
            // The edit has cut the edge: a denial quotes the ServiceAccount that the binding had.
            Subject::Object(object) if object.kind.ends_with("RoleBinding") => {
                let mut names =
                    change.fields.iter().filter(|it| it.path.ends_with(".name")).filter_map(|it| it.old.as_ref());
                names.any(|it| has_word(text, it)).then_some(Link::Subject)
            }
            // Everything depends on these.
            Subject::Setting(SettingKind::Map, _) => link.min(Some(Link::Upstream)),
            _ if changed.is(kinds::CEPH_CLUSTER) => link.min(Some(Link::Upstream)),
            // Ceph's health warnings compare with options.
            Subject::Setting(SettingKind::Config, _) if !self.is_health_warning => link.min(Some(Link::Component)),
            _ => link,
        }
    }
}

fn changed(facts: &Facts<'_>, change: &Change) -> Option<subject::Subject> {
    match &change.subject {
        Subject::Object(object) | Subject::Template(object) => subject::Subject::of_object(object),
        Subject::Setting(kind, name) => Some(subject::Subject::of_setting(&facts.cluster().ok()?.ns, *kind, name)),
    }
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
