//! How sure a finding is, what else it could be, and what it is not.

use jiff::Timestamp;
use schemars::JsonSchema;
use serde::Serialize;

use super::fill::evidence;
use super::{Evidence, Finding};
use crate::check::{self, Confidence};
use crate::clean::sentence;
use crate::lang::{Lang, Text};
use crate::{pages, say};

/// The fact, check or rule that an explanation comes from.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Reason {
    /// The id of a fact, or the name of a check or rule. It does not change.
    pub id: String,
    /// Where it can be checked: the source of the fact, or else the page of the check.
    pub source: String,
}

/// A cause that fits the evidence too.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Alternative {
    pub cause: String,
    pub confidence: Confidence,
    pub reason: Reason,
    pub evidence: Evidence,
    /// The remedy if this is the cause.
    pub remedy: String,
}

/// A cause that was considered, and the evidence against it.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct RuledOut {
    pub cause: String,
    pub because: String,
}

/// A write to the cluster in the half hour before the fault began.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct RecentChange {
    #[schemars(with = "String")]
    pub at: Timestamp,
    pub what: String,
}

impl Reason {
    pub(super) fn of(reason: &check::Reason, code: &str) -> Self {
        Self { id: sentence(&reason.id), source: reason.source.as_ref().map_or_else(|| pages::place(code), sentence) }
    }
}

impl Alternative {
    pub(super) fn of(it: &check::Alternative, code: &str, lang: Lang) -> Self {
        Self {
            cause: sentence(it.cause.told(lang)),
            confidence: it.confidence,
            reason: Reason::of(&it.reason, code),
            evidence: evidence(&it.evidence),
            remedy: sentence(it.remedy.told(lang)),
        }
    }
}

impl RuledOut {
    pub(super) fn of(it: &check::RuledOut, lang: Lang) -> Self {
        Self { cause: sentence(it.cause.told(lang)), because: sentence(it.because.told(lang)) }
    }
}

impl RecentChange {
    pub(super) fn of(it: &check::RecentChange, lang: Lang) -> Self {
        Self { at: it.at, what: sentence(it.what.told(lang)) }
    }

    pub(super) fn text(&self) -> Text {
        say!("Just before: {} ({})", self.what, self.at.strftime("%TZ"))
    }
}

impl Finding {
    /// `medium confidence, by ceph-osd-enospc (https://…)`
    pub(crate) fn certainty(&self) -> Text {
        match &self.reason {
            Some(Reason { id, source }) => say!("{}, by {} ({})", self.confidence.text(), id, source),
            None => self.confidence.text(),
        }
    }

    /// Leads to follow: other possible causes, ruled-out causes and earlier changes. At most this many of each.
    pub(crate) fn leads(&self, each: usize) -> Vec<Text> {
        let possible = self.alternatives.iter().take(each).map(|it| say!("Possible: {}", it.cause));
        let ruled_out = self.ruled_out.iter().take(each).map(|it| say!("Ruled out: {} ({})", it.cause, it.because));
        let changed = self.recent_changes.iter().take(each).map(RecentChange::text);
        possible.chain(ruled_out).chain(changed).collect()
    }

    /// Both, for the formats that have room for everything.
    pub(crate) fn explanation(&self) -> Vec<Text> {
        [self.certainty()].into_iter().chain(self.leads(usize::MAX)).collect()
    }

    /// `since 10:34:43Z`, or `at least since`.
    pub(crate) fn began(&self, time: &Text) -> Text {
        if self.since_is_lower_bound { say!("since at least {}", time) } else { say!("since {}", time) }
    }
}
