//! How a finding is known: quotations, and where each was read.

use std::collections::BTreeSet;

use textwrap::core::display_width;

use super::Look;
use crate::check::{Confidence, Source};
use crate::page::{Ink, Page};
use crate::report::words::when;
use crate::report::{Evidence, Finding, Report, brief, headline};

/// Quotations of a finding that are shown without `-v`.
const SHOWN: usize = 2;
/// The same where the reader has to find or confirm the cause.
const SHOWN_IN_DOUBT: usize = 4;

/// The first of them, each cut to the relevant part: on the same line as its source, or the next.
pub(super) fn brief(page: &mut Page, report: &Report, finding: &Finding, look: Look) {
    // One event after the other of the same kind says no more.
    let mut reasons = BTreeSet::new();
    let reason = |one: &Evidence| match Source::parse(&one.from) {
        Source::Event { reason, .. } => Some(reason.to_owned()),
        _ => None,
    };
    let all = alike(&finding.evidence, look);
    let telling = all.iter().filter(|(one, _)| reason(one).is_none_or(|reason| reasons.insert(reason)));
    let shown = if finding.confidence == Confidence::High { SHOWN } else { SHOWN_IN_DOUBT };
    for (at, (one, _)) in telling.take(shown).enumerate() {
        let from = headline::near(report, &from(one));
        // The first one carries the cause; where that is not established, it is all that the reader has.
        let room = match (at, finding.confidence) {
            (0, Confidence::Low) => usize::MAX,
            (0, Confidence::Medium) => page.room(4),
            (_, Confidence::High) => page.room(2),
            _ => page.room(3),
        };
        let excerpt = brief::excerpt(&one.excerpt, room);
        if 6 + display_width(&from) + display_width(&excerpt) <= page.width() {
            let colon = if excerpt.is_empty() { "" } else { ": " };
            page.hang(&[(Ink::Plain, "  "), (Ink::Dim, &format!("{from}{colon}"))], Ink::Plain, &excerpt);
        } else {
            page.hang(&[(Ink::Plain, "  ")], Ink::Dim, &format!("{from}:"));
            page.hang(&[(Ink::Plain, "    ")], Ink::Plain, &excerpt);
        }
    }
}

/// All of them, whole.
pub(super) fn whole(page: &mut Page, report: &Report, finding: &Finding, look: Look) {
    for (one, _) in alike(&finding.evidence, look) {
        let at = one.at.map(|at| format!(" · {}", when(at, report))).unwrap_or_default();
        page.quote(&format!("{}{at}", from(one)), &one.excerpt);
    }
}

fn from(one: &Evidence) -> String {
    one.field.as_ref().map_or_else(|| one.from.clone(), |field| format!("{} · {field}", one.from))
}

/// Identical evidence from several sources is shown once, with a count of the others. Short text (`False`, `Init:0/3`)
/// means something different at each source.
pub(in crate::report) fn alike(evidence: &[Evidence], look: Look) -> Vec<(&Evidence, usize)> {
    let mut groups: Vec<(&Evidence, usize)> = Vec::new();
    for one in evidence {
        let says = |(first, _): &&mut (&Evidence, usize)| first.field == one.field && first.excerpt == one.excerpt;
        let long = one.excerpt.split_whitespace().count() > 3;
        match groups.iter_mut().find(says).filter(|_| long && !look.verbose) {
            Some((_, same)) => *same += 1,
            None => groups.push((one, 0)),
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_words_from_several_places_are_shown_once() {
        let one =
            |from: &str, excerpt: &str| Evidence { from: from.into(), field: None, at: None, excerpt: excerpt.into() };
        let words = "connect: connection refused by the socket";
        let all = [one("a", words), one("b", words), one("a", "False"), one("b", "False"), one("c", words)];
        let shown = |verbose| {
            let groups = alike(&all, Look { width: 80, verbose, quiet: false });
            groups.into_iter().map(|(one, same)| (one.from.as_str(), same)).collect::<Vec<_>>()
        };
        assert_eq!(shown(false), [("a", 2), ("a", 0), ("b", 0)]);
        assert_eq!(shown(true).len(), 5);
    }
}
