//! The change that triggered a fault. It competes only with other changes: the cause says how the object fails, and the trigger why.

mod link;
mod remedy;

use std::cmp::Reverse;

use jiff::Timestamp;

use self::link::{Link, Nearby, changed};
use super::Analysis;
use super::explain::because;
use super::trust::is_from_application;
use crate::actions::obstacle;
use crate::changes::{Change, FIELDS, Field, Record, Rollback, Subject};
use crate::check::{Confidence, Finding, Reason, RecentChange};
use crate::cluster::names::has_name;
use crate::facts::{Facts, kinds};
use crate::shell::Command;
use crate::state::State;
use crate::{say, time};

const SHOWN: usize = 3;

/// Adds its trigger and the leads to a finding that has been explained.
pub(crate) fn add_changes(
    facts: &Facts<'_>,
    all: &[Change],
    (state, onset): (State, Option<Timestamp>),
    finding: &mut Finding,
    analysis: &mut Analysis,
) {
    if all.is_empty() {
        return;
    }
    let nearby = Nearby::new(facts, state, finding);
    let mut linked: Vec<(Link, Change)> = all.iter().filter_map(|it| linked(facts, &nearby, onset, it)).collect();
    // A pod template or a setting of Ceph that has the new value of a resource only passes that change on.
    let is_source = |it: &Change| matches!(it.subject, Subject::Object(_));
    let sources = linked.iter().filter(|(link, it)| *link > Link::Remote && is_source(it));
    let values: Vec<String> = sources.flat_map(|(_, it)| &it.fields).map(|it| it.new.clone()).collect();
    linked.retain(|(_, it)| is_source(it) || !it.fields.iter().any(|it| values.contains(&it.new)));
    let rank = |(link, it): &(Link, Change)| {
        (it.is_by_controller() && *link < Link::Field, Reverse(*link), it.is_by_controller())
    };
    linked.sort_by_key(|it| (it.0 == Link::Remote, rank(it), Reverse(it.1.at)));

    let cites_fact = finding.explanation.reason.as_ref().is_some_and(|it| it.source.is_some());
    let has_cause = cites_fact || finding.explanation.confidence == Confidence::High || analysis.best().is_specific();
    let is_open = finding.explanation.confidence == Confidence::Low;
    // Where nothing but their time connects them to the fault, the last change is the best lead, and none is the trigger.
    let is_loose = |(link, it): &(Link, Change)| is_open && !has_cause && *link < Link::Subject && !it.is_drastic;
    let last = (0..linked.len()).max_by_key(|&at| (linked[at].1.at, Reverse(at)));
    let later = last.filter(|&at| at > 0 && is_loose(&linked[0]) && !linked[at].1.is_by_controller());
    if let Some(last) = later {
        linked[..=last].rotate_right(1);
    }
    let shown = linked.iter().filter(|(link, _)| is_open || *link >= Link::Component).take(SHOWN);
    finding.explanation.recent_changes = shown.map(|(_, it)| RecentChange { at: it.at, what: it.text() }).collect();

    let ([closest @ (link, change), others @ ..], None) = (&linked[..], later) else { return };
    // Any edit of a resource may restart its pods, and so bring an older fault to light.
    let restarts_pods = change.is_by_controller() || changed(facts, change).is_some_and(|it| it.is_resource());
    // A setting of a daemon does not break the node that it runs on.
    let is_of_node = finding.objects.first().is_some_and(|it| it.kind == kinds::NODE.kind);
    let least = match (has_cause, restarts_pods) {
        (true, true) => Link::Field,
        (true, false) if is_of_node && matches!(change.subject, Subject::Setting(..)) => Link::Field,
        (true, false) if !is_template(change) => Link::Subject,
        (false, false) if is_open => Link::Upstream,
        _ => Link::Component,
    };
    if *link >= least && others.iter().all(|it| rank(it) != rank(closest)) {
        let mut rollback = change.rollback(facts);
        if let (Subject::Setting(..), Rollback::Steps(steps)) = (&change.subject, &mut rollback)
            && needs_application_text(facts, (state, onset), finding, change, least)
        {
            steps.iter_mut().for_each(|it| *it = it.clone().untrusted());
        }
        // A return that cannot move the data is no cure, and the change stays a lead.
        if has_cause && obstacle(facts, &Vec::from_iter(rollback.steps().iter().flat_map(Command::movements))).is_some()
        {
            return;
        }
        write(closest, &rollback, has_cause, finding);
        analysis.trigger = Some(change.text());
    }
}

/// Whether only what an application's namespace has written links the change that closely.
fn needs_application_text(
    facts: &Facts<'_>,
    (state, onset): (State, Option<Timestamp>),
    finding: &Finding,
    change: &Change,
    least: Link,
) -> bool {
    // The summary may quote that text.
    let mut without = Finding { summary: say!("{}", "").into(), ..finding.clone() };
    without.evidence.retain(|it| !is_from_application(facts, it));
    without.evidence.len() < finding.evidence.len()
        && linked(facts, &Nearby::new(facts, state, &without), onset, change).is_none_or(|(link, _)| link < least)
}

impl Analysis {
    /// When the fault began. Once a finding is explained it may also quote the last line of a log, which dates nothing.
    pub fn onset(&self, facts: &Facts<'_>, finding: &Finding) -> Option<Timestamp> {
        let mut finding = finding.clone();
        finding.evidence.extend(self.best().evidence.iter().cloned());
        super::date(facts, &mut finding);
        finding.since
    }
}

fn is_template(change: &Change) -> bool {
    matches!(change.subject, Subject::Template(_))
}

/// The change with only its closest fields. `None` if it is not on the path, or was made after the onset.
fn linked(facts: &Facts<'_>, nearby: &Nearby, onset: Option<Timestamp>, change: &Change) -> Option<(Link, Change)> {
    let delay = onset.unwrap_or(facts.now()).duration_since(change.at);
    // A second edit of a field is most often the fix of the first.
    let link_of = |it: &Field| {
        nearby
            .of_field(facts, change, it)
            .filter(|link| !it.is_correction || (*link == Link::Value && delay.is_positive()))
    };
    let links: Vec<Option<Link>> = change.fields.iter().map(link_of).collect();
    let link = links.iter().copied().max().unwrap_or_else(|| nearby.of_subject(facts, change))?;
    let closest = change.fields.iter().zip(&links).filter(|(_, it)| **it == Some(link)).map(|(field, _)| field);
    let is_kept =
        |field: &&Field| change.whole_rollback.is_some() || closest.clone().any(|it| belong_together(it, field));
    let change = Change { fields: change.fields.iter().filter(is_kept).cloned().collect(), ..change.clone() };

    let is_named = link >= Link::Field;
    let counts = match change.record {
        // The clocks of the API server and of a node may differ a little.
        _ if delay < -time::FIRST_RETRIES => return None,
        Record::Baseline => is_named || (link == Link::Subject && change.fields.is_empty()),
        // A value may take effect only at the next restart.
        Record::Log { .. } if link == Link::Value => true,
        _ if delay > time::MAINTENANCE => return None,
        Record::ManagedFields => is_named && change.fields.iter().all(|it| it.old.is_some()),
        // What has worked for a while after a change has probably failed for another reason.
        _ => is_named || (delay <= time::RECOVERY && change.fields.len() <= FIELDS),
    };
    Some((if counts { link } else { Link::Remote }, change))
}

/// Whether they are the same field, or were added side by side with a word in common: `public_network` and `cluster_network`.
fn belong_together(one: &Field, other: &Field) -> bool {
    let [own, others] = [one, other].map(|it| {
        let (name, parent) = it.values.path.keys.split_last().filter(|_| it.is_added())?;
        Some((parent, name.rsplit('_').next()))
    });
    one == other || (own.is_some() && own == others)
}

/// Only the order of events connects a change to the fault, so it leaves the confidence of a cause alone, and is no more than
/// probable without one.
fn write((link, change): &(Link, Change), rollback: &Rollback, has_cause: bool, finding: &mut Finding) {
    if has_cause {
        finding.remedy = remedy::beside_cause(change, rollback, finding, *link == Link::Value);
        finding.summary.trigger = Some(change.text());
    } else {
        let id = if is_template(change) { "template-changed" } else { "field-changed" };
        finding.remedy = remedy::instead_of_cause(change, rollback, &finding.remedy).followed_by(&finding.remedy);
        match finding.summary.cause.is_found() {
            true => finding.summary.trigger = Some(change.text()),
            false => finding.summary = because(finding.summary.clone(), change.text(), Confidence::Medium),
        }
        finding.explanation.confidence = Confidence::Medium;
        finding.explanation.reason = Some(Reason { id: id.to_owned(), source: None });
    }
    let evidence = change.evidence();
    finding.evidence.retain(|it| *it != evidence);
    finding.evidence.insert(finding.evidence.len().min(has_cause.into()), evidence);
}

pub(super) fn has_word(text: &str, word: &str) -> bool {
    has_name(text, word, "-_")
}
