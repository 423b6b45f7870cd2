//! The summary of a finding as a headline of two rows, and the lines that complete it.

use std::sync::LazyLock;

use regex::Regex;

use super::brief::BECAUSE;
use super::{Evidence, Finding, Report, headline};
use crate::check::Confidence;
use crate::clean::sentence;
use crate::lang::{Arg, Lang, Text, clauses};
use crate::page::Page;
use crate::say;

/// Where a sentence can go on in a line of its own, best first.
const JOINTS: [&[&str]; 2] = [
    &[
        ". ",
        "; ",
        ": ",
        "。",
        "；",
        "：",
        ", so ",
        ", as ",
        ", but ",
        ", usually ",
        ", which ",
        ", though ",
        ", although ",
    ],
    &[" (", "（", ", ", "，"],
];

const PUNCTUATION: [char; 9] = ['.', ';', ':', ',', ' ', '。', '；', '：', '，'];

/// The parts that a summary was built from.
#[derive(Clone, Debug, Default)]
pub(crate) struct Parts {
    sentence: String,
    /// The clause of the sentence that is marked as its cause, or as its bare error.
    cause: Option<String>,
    /// Where else it happens.
    others: Option<String>,
    trigger: Option<String>,
}

impl Parts {
    pub(super) fn of(mut summary: &Text, lang: Lang) -> Self {
        let mut parts = Self::default();
        while let [Arg::Text(inner), rest @ ..] = &summary.args[..] {
            let is = |joined: Text| joined.template == summary.template;
            let (part, alone) = if is(say!("{}; before that, {}", "", "")) {
                (&mut parts.trigger, say!("before that, {}", ""))
            } else if is(say!("{}; the same for {}", "", "")) {
                (&mut parts.others, say!("the same for {}", ""))
            } else if is(say!("{}; the same for {} and {} more", "", "", "")) {
                (&mut parts.others, say!("the same for {} and {} more", "", ""))
            } else {
                break;
            };
            *part = Some(sentence(Text { args: rest.to_vec(), ..alone }.told(lang)));
            summary = inner;
        }
        let cause = summary.clone().cause_mut().map(|it| sentence(it.told(lang)));
        Self { sentence: sentence(summary.told(lang)), cause, ..parts }
    }
}

pub(crate) struct Title {
    pub headline: String,
    /// The headline, with its continuation if it has one.
    pub sentence: String,
    /// What else the summary says that neither the evidence nor the tree shows.
    pub notes: Vec<String>,
}

impl Title {
    pub fn of(report: &Report, finding: &Finding) -> Self {
        let whole = || Parts { sentence: finding.summary.clone(), ..Parts::default() };
        let mut parts = report.summaries.get(&finding.id).cloned().unwrap_or_else(whole);
        let texts = [&mut parts.cause, &mut parts.others, &mut parts.trigger].into_iter().flatten();
        texts.chain([&mut parts.sentence]).for_each(|it| *it = abbreviated(&headline::near(report, it)));
        Self::new(parts, finding.confidence, &finding.evidence, report.lang)
    }

    fn whole(headline: String) -> Self {
        Self { sentence: headline.clone(), headline, notes: Vec::new() }
    }

    fn new(
        Parts { sentence, cause, others, trigger }: Parts,
        confidence: Confidence,
        evidence: &[Evidence],
        lang: Lang,
    ) -> Self {
        let joined = |first: &str, second: &str| say!("{}", clauses([first, second])).told(lang);
        let unknown = joined("", &Confidence::Low.text().told(lang));
        let sentence = sentence.replace(&unknown, "");
        let (symptom, reason) = sentence.split_at(reason_start(&sentence, cause.as_deref()));
        let is_quoted = cause.is_some_and(|error| evidence.iter().any(|it| it.excerpt.contains(&error)));
        let mut title = match confidence {
            Confidence::Low if is_quoted || !fits(&format!("{sentence}{unknown}")) => {
                Self::fitted(symptom, &unknown, lang)
            }
            Confidence::Low => Self::whole(format!("{sentence}{unknown}")),
            _ => Self::fitted(symptom, reason, lang),
        };
        match others.as_ref().map(|it| joined(&title.headline, it)).filter(|it| title.notes.is_empty() && fits(it)) {
            Some(headline) => title = Self::whole(headline),
            None => title.notes.extend(others),
        }
        title.notes.extend(trigger);
        title
    }

    /// The symptom gives way to its reason, which begins with their joint.
    fn fitted(symptom: &str, reason: &str, lang: Lang) -> Self {
        let (bare, reason_without_ids) = (without_ids(symptom), without_ids(reason));
        let plain = without_parentheses(&bare);
        let short = match reason {
            "" => &plain,
            _ => {
                [": ", "：", "; ", "；"].iter().fold(plain.as_str(), |text, end| text.split(end).next().unwrap_or(text))
            }
        };
        let shorter = [&bare, &plain, short].map(|it| format!("{it}{reason_without_ids}"));
        // Parentheses that end a reason have its values.
        let has_aside = !reason.ends_with([')', '）']);
        let shorter = shorter
            .into_iter()
            .chain(has_aside.then(|| format!("{short}{}", without_parentheses(&reason_without_ids))));
        if let Some(headline) = [format!("{symptom}{reason}")].into_iter().chain(shorter).find(|it| fits(it)) {
            return Self::whole(headline);
        }
        if reason.is_empty() {
            return Self::split(&bare, 0).unwrap_or(Self::whole(bare));
        }
        let joint = BECAUSE.iter().find(|it| reason.starts_with(*it)).map_or(0, |it| it.len());
        let whole = format!("{short}{reason_without_ids}");
        Self::split(&whole, short.len() + joint + 1).unwrap_or_else(|| {
            let clause = reason_without_ids[joint..].trim_start_matches(PUNCTUATION);
            let is_probable = ["probably", "可能"].iter().any(|it| reason[..joint].contains(it));
            let cause = if is_probable { say!("probable cause: {}", clause) } else { say!("cause: {}", clause) };
            let mut title = Self::fitted(&cause.told(lang), "", lang);
            title.notes.push(say!("symptom: {}", plain).told(lang));
            title
        })
    }

    /// Ends the headline at the last joint that fits, well after byte `start`.
    fn split(text: &str, start: usize) -> Option<Self> {
        const SHORTEST_CLAUSE: usize = 24;
        let is_end = |at: &usize| {
            let (open, closed) = (text[..*at].matches(['(', '（']).count(), text[..*at].matches([')', '）']).count());
            *at >= start + SHORTEST_CLAUSE && open == closed && fits(&format!("{}，", &text[..*at]))
        };
        let end = JOINTS.iter().find_map(|joints| {
            joints.iter().flat_map(|joint| text.match_indices(joint)).map(|(at, _)| at).filter(is_end).max()
        })?;
        let rest = text[end..].trim_start_matches(PUNCTUATION);
        Some(Self {
            headline: text[..text.len() - rest.len()].trim_end().to_owned(),
            sentence: text.to_owned(),
            notes: vec![rest.to_owned()],
        })
    }
}

/// Two rows of a small terminal, beside the mark.
fn fits(text: &str) -> bool {
    Page::new(80).fits(text, 2, 2)
}

/// Where the joint before the cause begins; the end, if the sentence names none.
fn reason_start(sentence: &str, cause: Option<&str>) -> usize {
    let marked =
        cause.and_then(|it| sentence.rfind(it)).map(|at| sentence[..at].trim_end_matches([':', '：', ' ']).len());
    let worded = BECAUSE.iter().filter_map(|it| sentence.find(it)).min();
    worded.or(marked).filter(|at| *at > 0).unwrap_or(sentence.len())
}

/// With the short names of kinds that operators use.
pub(super) fn abbreviated(text: &str) -> String {
    let kinds = [("PersistentVolumeClaim ", "PVC "), ("PersistentVolume ", "PV "), ("ObjectBucketClaim ", "OBC ")];
    kinds.iter().fold(text.to_owned(), |text, (kind, short)| text.replace(kind, short))
}

/// Without the end of a UUID, the hash in the name of a pod, and the driver of a PVC.
pub(super) fn without_ids(text: &str) -> String {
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lang::cause;

    const LONG: &str = "the kernel of this node lacks a feature that the StorageClass requests in imageFeatures";

    fn title(summary: Text, confidence: Confidence) -> (String, Vec<String>) {
        let quoted = Evidence { from: "log".into(), field: None, at: None, excerpt: "exit status 1".into() };
        let title = Title::new(Parts::of(&summary, Lang::English), confidence, &[quoted], Lang::English);
        assert!(fits(&title.headline), "{}", title.headline);
        (title.headline, title.notes)
    }

    #[test]
    fn symptom_gives_way_to_its_cause() {
        let symptom =
            "replicas are missing in rbd: Degraded data redundancy: 16/73 objects degraded (21.918%), 13 pgs degraded";
        let summary = say!("{}; before that, {}", say!("{}, because {}", symptom, LONG), "it was changed");
        let headline = format!("replicas are missing in rbd, because {LONG}");
        assert_eq!(title(summary, Confidence::High), (headline, vec!["before that, it was changed".to_owned()]));
    }

    #[test]
    fn no_part_of_a_cause_is_lost_and_a_doubt_stays_in_the_headline() {
        for reason in [format!("{LONG}, so {LONG}"), format!("{LONG} of the volumes of every application")] {
            let summary = say!("{}, probably because {}", "Pod apps/web on worker-12 cannot mount", reason);
            let (headline, notes) = title(summary, Confidence::Medium);
            let all = format!("{headline} {}", notes.join(" "));
            assert!(headline.contains("probabl") && all.contains(&reason) && all.contains("apps/web"), "{all}");
        }
    }

    #[test]
    fn bare_error_is_no_cause() {
        let summary = say!("{}: {}", "osd.1 does not start", cause(&"exit status 1"));
        assert_eq!(title(summary, Confidence::Low).0, "osd.1 does not start; cause not established");
        let summary = say!("{}: {}", "osd.1 does not start", cause(&"it waits"));
        assert_eq!(title(summary, Confidence::Low).0, "osd.1 does not start: it waits; cause not established");
    }
}
