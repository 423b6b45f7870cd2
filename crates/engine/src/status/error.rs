//! The error of something unfinished, and whether it lasts.

use jiff::Timestamp;

use crate::check::Evidence;
use crate::cluster::rook::failures::CONFLICT;
use crate::facts::Facts;
use crate::objects::kube::{Event, Meta};
use crate::time;

/// gRPC codes that say only that a driver is still at work.
const UNANSWERED: [&str; 4] = ["Aborted", "Canceled", "DeadlineExceeded", "Unavailable"];

pub(super) struct Error {
    pub evidence: Evidence,
    /// The first retries have not ended it.
    pub lasts: bool,
}

impl Error {
    /// One that stays in the status until it is over.
    pub fn standing(facts: &Facts<'_>, evidence: Evidence, since: Option<Timestamp>) -> Self {
        Self { evidence, lasts: !time::is_within(facts, since, time::FIRST_RETRIES) }
    }

    /// Whether the request was understood and refused, which nothing that is starting accounts for.
    pub fn is_refusal(&self) -> bool {
        ["code = InvalidArgument", "code = PermissionDenied", "ermission denied", "not permitted"]
            .iter()
            .any(|it| self.evidence.excerpt.contains(it))
    }

    /// From the Warning Events of a step that an object has not passed. No Event reports a success, so they count while the next
    /// retry is not due: back-off doubles the time that has passed. A driver's answer may be final, and counts until the step is passed.
    pub fn of_events<'e>(
        facts: &Facts<'_>,
        object: &Meta,
        events: impl IntoIterator<Item = &'e Event>,
    ) -> Option<Self> {
        let is_its = |it: &&Event| {
            let about = &it.involved_object;
            let is_namesake = !about.uid.is_empty() && !object.uid.is_empty() && about.uid != object.uid;
            about.name == object.name
                && (about.namespace == object.namespace || object.namespace.is_empty())
                && !is_namesake
        };
        let events: Vec<&Event> = events.into_iter().filter(is_its).collect();
        let newest = events.iter().max_by_key(|it| it.last_seen())?;
        let errors = || events.iter().filter(|it| it.reason == newest.reason && !reports_progress(&it.message));
        let (first, last) =
            (errors().filter_map(|it| it.first_seen()).min(), errors().filter_map(|it| it.last_seen()).max());
        // The first try began with a new object, and may have taken a minute to fail.
        let began = object.creation_timestamp.filter(|it| time::is_young(facts, Some(*it))).or(first);
        let repeats = began
            .zip(last)
            .is_some_and(|(first, last)| facts.now().duration_since(last) <= last.duration_since(first) * 2);
        let stands =
            repeats || errors().any(|it| it.reason != "FailedCreatePodSandBox" && is_driver_error(&it.message));
        Some(Self {
            evidence: Evidence::event(newest),
            lasts: stands && time::older(facts, first, time::FIRST_RETRIES),
        })
    }
}

/// Whether a warning says that the work goes on.
pub(super) fn reports_progress(message: &str) -> bool {
    is_copying(message)
        || message.contains(CONFLICT)
        || (message.contains("rpc error: code = ") && !is_driver_error(message))
}

/// ceph-csi's answers while it clones a subvolume or flattens an image.
pub(super) fn is_copying(message: &str) -> bool {
    [
        "clone from snapshot is pending",
        "clone from snapshot is already in progress",
        "flatten in progress",
        "flatten is in progress",
    ]
    .iter()
    .any(|it| message.contains(it))
}

/// The driver has handled the call, and returned an error.
pub(crate) fn is_driver_error(message: &str) -> bool {
    message.split_once("rpc error: code = ").is_some_and(|(_, code)| !UNANSWERED.iter().any(|it| code.starts_with(it)))
}
