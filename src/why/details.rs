//! The state, the current errors and the path of an object, sanitized and bounded for output.

use jiff::Timestamp;
use serde::Serialize;

use super::Subject;
use super::find::label;
use super::path::{Part, Phase};
use crate::clean::{clean, quote, sentence};
use crate::lang::Lang;
use crate::page::Ink;
use crate::report::concerns::Concerns;
use crate::report::hops::{Hop, hops};

/// Parts and settings in the short form.
const PARTS: usize = 12;
/// Far above the length of any real message.
const MESSAGE: usize = 16 * 1024;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Details {
    pub(super) status: Option<Line>,
    pub(super) warning_event: Option<Warning>,
    /// The distinct current errors of the object and its path, the most telling first.
    pub(super) errors: Vec<Error>,
    /// The tests of its request, up to the first that fails.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    hops: Vec<Hop>,
    /// In the order of the tree.
    pub(super) path: Vec<Line>,
    pub(super) path_omitted: usize,
    pub(super) settings: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) load: Vec<String>,
}

#[derive(Serialize)]
pub(super) struct Line {
    /// Empty for dependencies that could not be listed.
    pub object: String,
    pub depth: usize,
    pub phase: Phase,
    pub state: String,
    /// Why it is not healthy, although it is current.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub concern: Option<String>,
    #[serde(skip)]
    pub mark: (Ink, &'static str),
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
}

#[derive(Serialize)]
pub(super) struct Warning {
    pub object: String,
    pub reason: String,
    pub message: String,
    pub at: Option<Timestamp>,
}

#[derive(Serialize)]
pub(super) struct Error {
    pub from: String,
    pub quote: String,
    pub count: usize,
    pub at: Option<Timestamp>,
}

impl Details {
    /// The short form keeps the branches that are not healthy, then the nearest parts.
    pub fn new(subject: &Subject, concerns: &Concerns, lang: Lang, full: bool) -> Self {
        let path = subject.path.clone().with_concerns(concerns);
        let mut parts: Vec<_> = path.roots.iter().flat_map(|it| it.flatten(0)).enumerate().collect();
        let (count, limit) = (parts.len(), if full { usize::MAX } else { PARTS });
        parts.sort_by_key(|(at, (depth, it))| (*at > 0, it.flatten(0).iter().all(|(_, it)| it.is_healthy()), *depth));
        parts.truncate(limit);
        parts.sort_by_key(|(at, _)| *at);
        let mut lines = parts.iter().map(|(_, (depth, it))| line(it, *depth, lang));
        Self {
            status: lines.next(),
            warning_event: subject.warning.as_ref().map(|it| Warning {
                object: sentence(format!("{} {}", it.involved_object.kind, it.involved_object.name)),
                reason: sentence(&it.reason),
                message: clean(&it.message, MESSAGE),
                at: it.last_seen(),
            }),
            errors: Vec::from_iter(subject.errors.iter().map(|it| Error {
                from: sentence(&it.evidence.from),
                quote: quote(&it.evidence.excerpt),
                count: it.count,
                at: it.evidence.at,
            })),
            hops: hops(subject.route.as_ref(), lang),
            path: lines.collect(),
            load: subject.load.iter().map(|it| sentence(it.told(lang))).collect(),
            path_omitted: subject.path.omitted + count - parts.len(),
            settings: subject.path.settings.iter().take(limit).map(|it| sentence(label(it))).collect(),
        }
    }
}

fn line(part: &Part, depth: usize, lang: Lang) -> Line {
    Line {
        object: sentence(&part.label),
        depth,
        phase: part.phase,
        state: sentence(part.state.told(lang)),
        concern: part.concern.as_ref().map(|it| sentence(it.text.told(lang))),
        mark: part.mark(),
        since: part.since,
        error: part.error.as_ref().map(|it| if depth == 0 { clean(&it.excerpt, MESSAGE) } else { quote(&it.excerpt) }),
    }
}
