//! Shortens long sentences where space and patience are limited.

use std::sync::LazyLock;

use regex::Regex;
use textwrap::core::display_width;

use crate::clean::telling;

const BECAUSE: &[&str] = &[", because ", ", probably because ", "，因为", "，可能因为"];

/// Separators that end a self-contained clause, strongest first.
const ENDS: &[&[&str]] = &[&[". ", "。"], &["; ", "；"], BECAUSE, &[": ", "：", " ("], &[", ", "，"]];

/// At most so many columns: whole, or up to an end that leaves more than a third of the room filled.
pub(crate) fn brief(text: &str, room: usize) -> String {
    if display_width(text) <= room {
        return text.to_owned();
    }
    format!("{} …", clause(text, room.saturating_sub(2)).unwrap_or_else(|| words(text, room.saturating_sub(2))))
}

/// The same, but the symptom is shortened before its reason.
pub(crate) fn with_reason(text: &str, room: usize) -> String {
    let start = BECAUSE.iter().filter_map(|it| text.find(it)).min().filter(|_| display_width(text) > room);
    let Some((symptom, reason)) = start.map(|at| text.split_at(at)) else { return brief(text, room) };
    let symptom = brief(symptom, room.saturating_sub(display_width(reason)).max(room / 3));
    format!("{symptom}{}", brief(reason, room.saturating_sub(display_width(&symptom))))
}

/// The longest self-contained prefix.
fn clause(text: &str, room: usize) -> Option<&str> {
    let fits = beginning(text, room);
    let least = fits.len() / 3;
    let end = ENDS.iter().find_map(|ends| ends.iter().filter_map(|end| fits.rfind(end)).max().filter(|at| *at > least));
    end.map(|end| fits[..end].trim_end())
}

fn words(text: &str, room: usize) -> &str {
    let fits = beginning(text, room);
    fits.rfind(' ').filter(|at| *at > fits.len() / 3).map_or(fits, |end| &fits[..end]).trim_end_matches([',', ' '])
}

fn beginning(text: &str, room: usize) -> &str {
    let mut width = 0;
    let too_far = text.char_indices().find(|(_, c)| {
        width += display_width(c.encode_utf8(&mut [0; 4]));
        width > room
    });
    too_far.map_or(text, |(at, _)| &text[..at])
}

/// Only the first thing that a sentence says, to name it among others.
pub(crate) fn gist(text: &str, room: usize) -> String {
    let end = ["; ", "；"].iter().chain(BECAUSE).filter_map(|end| text.find(end)).min();
    let first = &text[..end.unwrap_or(text.len())];
    if display_width(first) <= room {
        return first.to_owned();
    }
    clause(first, room).map_or_else(|| brief(first, room), str::to_owned)
}

/// With the short names of kinds that operators use.
pub(crate) fn abbreviated(text: &str) -> String {
    let kinds = [("PersistentVolumeClaim ", "PVC "), ("PersistentVolume ", "PV "), ("ObjectBucketClaim ", "OBC ")];
    kinds.iter().fold(text.to_owned(), |text, (kind, short)| text.replace(kind, short))
}

/// Without the end of a UUID, the hash in the name of a pod, and the driver of a PVC.
pub(crate) fn without_ids(text: &str) -> String {
    static IDS: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let hash = "-[2456789bcdfghjklmnpqrstvwxz]";
        let uuid = "(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";
        Regex::new(&format!(r"(?-u){uuid}|{hash}{{8,10}}{hash}{{5}}\b|(PVC [\w./-]+) of [\w.-]+\.csi\.ceph\.com")).ok()
    });
    let replaced = |found: &regex::Captures<'_>| found.get(1).map_or("-…", |it| it.as_str()).to_owned();
    IDS.as_ref().map_or(text.into(), |ids| ids.replace_all(text, replaced)).into_owned()
}

pub(super) fn without_parentheses(text: &str) -> String {
    static PARENTHESES: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r" \([^()]*\)|（[^（）]*）").ok());
    PARENTHESES.as_ref().map_or(text.into(), |it| it.replace_all(text, "")).into_owned()
}

/// Log line prefixes of klog, Rook and Ceph.
static LOGGERS: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(
        r"(?-u)^(?:[IWEF]\d{4} [\d:.]+ +\d+ [\w.-]+:\d+\] |(?:debug )?\d{4}-\d\d-\d\d[T ][\d:.]+(?:Z|[+-]\d+)? (?:[IWEDC] \| [\w-]+: |[0-9a-f]{8,} +-?\d+ )?)",
    )
    .ok()
});

/// The message of a line of a log, or any other quotation, in so many characters.
pub(crate) fn excerpt(text: &str, room: usize) -> String {
    let message = LOGGERS.as_ref().map_or(text.into(), |loggers| loggers.replace(text, ""));
    // The scheduler says it once more, as seen by preemption.
    let message = message.split(" preemption: ").next().unwrap_or_default();
    let message = message.trim_end_matches(" no new claims to deallocate,");
    match message.split_once(" nodes are available: ").filter(|_| display_width(message) > room) {
        Some((_, reasons)) => scheduler_reasons(reasons, room),
        None => telling(message, room),
    }
}

/// A pod that is bound to one node never matches the others, so that clause comes last.
fn scheduler_reasons(reasons: &str, room: usize) -> String {
    let mut reasons: Vec<&str> = reasons.trim_end_matches('.').split(", ").collect();
    reasons.sort_by_key(|it| it.ends_with("node affinity/selector"));
    format!("… {}", brief(&reasons.join(", "), room.saturating_sub(2)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_is_cut_where_it_may_end() {
        assert_eq!(brief("short", 20), "short");
        assert_eq!(brief("wait for it. Then do that, and then more", 30), "wait for it …");
        assert_eq!(brief("delete the pod, wait; the rest comes by itself", 40), "delete the pod, wait …");
        assert_eq!(brief("一二三四五六；七八九十一二三四五", 20), "一二三四五六 …");
        assert_eq!(gist("osd.1 is down, because its pod waits", 80), "osd.1 is down");
    }

    #[test]
    fn the_reason_stays() {
        let sentence = "osd.1 and osd.2 are down on two of the three nodes, because their disks are gone";
        assert_eq!(with_reason(sentence, 57), "osd.1 and osd.2 are down …, because their disks are gone");
        let message =
            "0/3 nodes are available: 2 node(s) didn't match Pod's node affinity/selector, 1 Insufficient memory.";
        assert_eq!(excerpt(message, 40), "… 1 Insufficient memory …");
    }

    #[test]
    fn the_head_of_a_line_says_nothing() {
        for line in [
            "W0630 10:42:20.434136       1 ovs_linux.go:403] it broke",
            "2025-05-20 11:48:57.508278 I | cephosd: it broke",
            "2025-05-20T11:48:57.508Z it broke",
            "it broke",
        ] {
            assert_eq!(excerpt(line, 80), "it broke");
        }
    }
}
