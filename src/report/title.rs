//! The summary of a finding as a headline of two rows, and the lines that complete it. It is made of the parts that the
//! summary was built from, and no sentence is cut.

use super::brief::{abbreviated, without_ids};
use super::{Finding, Report, headline};
use crate::check::{Check, Confidence, Joint, Summary};
use crate::checks::ALL;
use crate::checks::mon::quorum_lost;
use crate::checks::node::{node_rebooted, pasted_error};
use crate::clean::sentence;
use crate::diagnosis::Placed;
use crate::lang::page::{Block, blocks};
use crate::lang::{Lang, Text, clauses};
use crate::page::Page;
use crate::say;

/// The parts of a summary, in one language.
#[derive(Clone, Debug, Default)]
pub(crate) struct Parts {
    /// What is broken.
    symptom: String,
    cause: Option<(Joint, String)>,
    is_unexplained: bool,
    /// Where else it happens.
    others: Option<String>,
    trigger: Option<String>,
    /// What a message usually has behind it.
    guess: Option<String>,
    /// The whole, with the headlines that were written for it.
    pub short: String,
}

impl Parts {
    pub(super) fn new(summary: &Summary, lang: Lang) -> Self {
        let told = |text: &Text| sentence(text.headline().told(lang));
        let parts = Self {
            symptom: told(&summary.symptom),
            cause: summary.cause.clause().map(|(joint, cause)| (joint, told(cause))),
            is_unexplained: summary.is_unexplained,
            others: summary.others.as_ref().map(told),
            trigger: summary.before().as_ref().map(told),
            guess: None,
            short: told(&summary.sentence()),
        };
        parts.with_guess_apart(lang)
    }

    fn with_guess_apart(mut self, lang: Lang) -> Self {
        const GUESSES: [&str; 5] = [" usually ", " often ", " most often ", "通常", "往往"];
        let Some((_, cause)) = &mut self.cause else { return self };
        let starts = GUESSES.iter().flat_map(|it| cause.match_indices(it)).map(|(at, _)| at);
        let clauses =
            starts.filter_map(|at| Some((cause[..at].strip_suffix([',', ';', ':', '，', '；', '：'])?.len(), at)));
        if let Some((end, at)) = clauses.min() {
            self.guess = Some(say!("not checked: {}", cause[at..].trim_start()).told(lang));
            cause.truncate(end);
        }
        self
    }

    fn edit(&mut self, edit: impl Fn(&str) -> String) {
        let cause = self.cause.as_mut().map(|(_, it)| it);
        let texts = [Some(&mut self.symptom), cause, self.guess.as_mut(), self.others.as_mut(), self.trigger.as_mut()];
        texts.into_iter().flatten().for_each(|it| *it = edit(it));
    }

    fn joined(&self) -> Text {
        let known = self
            .cause
            .as_ref()
            .map_or_else(|| say!("{}", self.symptom), |(joint, cause)| joint.join(&self.symptom, cause));
        if self.is_unexplained { say!("{}; {}", known, Confidence::Low.text()) } else { known }
    }
}

pub(crate) struct Title {
    pub headline: String,
    /// The symptom and its cause, however long.
    pub sentence: String,
    /// What else the summary says that neither the evidence nor the tree shows.
    pub notes: Vec<String>,
}

impl Title {
    pub fn of(report: &Report, finding: &Finding) -> Self {
        let whole = || Parts { symptom: finding.summary.clone(), ..Parts::default() };
        let with_doubt = |it: &Parts| Parts {
            is_unexplained: it.is_unexplained || finding.confidence == Confidence::Low,
            ..it.clone()
        };
        let mut parts = report.summaries.get(&finding.id).map_or_else(whole, with_doubt);
        parts.edit(|it| abbreviated(&headline::near(report, it)));
        // A bare error is no cause, and is read in the evidence.
        let is_quoted =
            |error: &str| finding.evidence.iter().any(|it| it.excerpt.contains(error.trim_matches(['…', ' '])));
        parts.cause.take_if(|(joint, error)| parts.is_unexplained && *joint == Joint::Colon && is_quoted(error));
        if has_cost_quorum(report, finding) {
            let symptom = say!("the mons have no quorum: {}", parts.symptom).told(report.lang);
            let with_quorum = Parts { symptom, ..parts.clone() };
            if fits(&without_ids(&with_quorum.joined().told(report.lang))) {
                parts = with_quorum;
            }
        }
        Self::new(parts, ALL.iter().find(|it| it.code == finding.code).copied(), report.lang)
    }

    /// For a dialog about a finding in the cluster of this namespace.
    pub fn of_placed(placed: &Placed, namespace: &str, lang: Lang) -> Self {
        let mut parts = Parts::new(&placed.finding.summary, lang);
        parts.edit(|it| abbreviated(&headline::without_namespace(namespace, it)));
        Self::new(parts, Some(placed.check), lang)
    }

    /// Of a text without known parts.
    pub fn whole(headline: String) -> Self {
        Self { sentence: headline.clone(), headline, notes: Vec::new() }
    }

    /// The first that fits: the sentence, its cause, its symptom, or what its check finds.
    fn new(mut parts: Parts, check: Option<&Check>, lang: Lang) -> Self {
        if !fits(&parts.joined().told(lang)) {
            parts.edit(without_ids);
        }
        let sentence = parts.joined().told(lang);
        let symptom = Parts { cause: None, ..parts.clone() }.joined().told(lang);
        let cause = parts.cause.as_ref().map(|(joint, cause)| match joint {
            _ if parts.is_unexplained => say!("error: {}", cause).told(lang),
            Joint::Probably => say!("probable cause: {}", cause).told(lang),
            Joint::Colon | Joint::Because => say!("cause: {}", cause).told(lang),
        });
        let with_others = parts.others.as_ref().map(|it| say!("{}", clauses([&sentence, it])).told(lang));
        let (headline, note) = match (with_others, cause) {
            (Some(all), _) if fits(&all) => {
                parts.others = None;
                (all, None)
            }
            _ if fits(&sentence) => (sentence.clone(), None),
            (_, Some(cause)) if fits(&cause) && !parts.is_unexplained => {
                (cause, Some(say!("symptom: {}", symptom).told(lang)))
            }
            (_, Some(cause)) if fits(&symptom) => (symptom, Some(cause)),
            // That a paste has an error is no news.
            _ => match check.filter(|it| it.code != pasted_error::CHECK.code).and_then(|it| finds(it, lang)) {
                Some(finds) => (finds, Some(sentence.clone())),
                None => (sentence.clone(), None),
            },
        };
        Self {
            headline,
            sentence,
            notes: [note, parts.guess, parts.others, parts.trigger].into_iter().flatten().collect(),
        }
    }
}

/// Nothing matters more, so it is said first. A cold start says so itself.
fn has_cost_quorum(report: &Report, root: &Finding) -> bool {
    root.confidence == Confidence::High
        && ![quorum_lost::CHECK.code, node_rebooted::CHECK.code].contains(&root.code.as_str())
        && report.below(root).iter().any(|it| it.code == quorum_lost::CHECK.code)
}

/// The first paragraph of its page.
pub(crate) fn finds(check: &Check, lang: Lang) -> Option<String> {
    blocks(check.docs, lang).into_iter().find_map(|it| if let Block::Paragraph(text) = it { Some(text) } else { None })
}

/// Two rows of a small terminal, beside the mark.
fn fits(text: &str) -> bool {
    Page::new(80).fits(text, 2, 2)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Cause;

    fn found(symptom: Text, joint: Joint, cause: &str) -> Summary {
        Summary { cause: Cause::Found(joint, say!("{}", cause)), ..symptom.into() }
    }

    #[test]
    fn what_a_message_usually_means_is_not_the_headline() {
        let summary = found(say!("{}", "a fails"), Joint::Probably, "b holds the disk, usually multipathd");
        let title = Title::new(Parts::new(&summary, Lang::default()), None, Lang::default());
        assert_eq!(title.headline, "a fails, probably because b holds the disk");
        assert_eq!(title.notes, ["not checked: usually multipathd"]);
    }

    const LONG: &str = "the kernel of this node lacks a feature that the StorageClass requests in imageFeatures";

    fn title(summary: Summary) -> (String, Vec<String>) {
        let title = Title::new(Parts::new(&summary, Lang::English), Some(&quorum_lost::CHECK), Lang::English);
        assert!(fits(&title.headline), "{}", title.headline);
        (title.headline, title.notes)
    }

    #[test]
    fn written_headline_stands_for_its_symptom() {
        let symptom = say!("replicas are missing in {}: {}", "rbd", "Degraded data redundancy: 16/73 objects degraded")
            .with_headline(say!("replicas are missing in {}", "rbd"));
        let summary = Summary { trigger: Some(say!("{}", "it was changed")), ..found(symptom, Joint::Because, LONG) };
        let headline = format!("replicas are missing in rbd, because {LONG}");
        assert_eq!(title(summary), (headline, vec!["before that, it was changed".to_owned()]));
    }

    #[test]
    fn no_part_of_a_cause_is_lost_and_it_keeps_its_doubt() {
        for reason in [format!("{LONG}, so {LONG}"), format!("{LONG} of the volumes of every application")] {
            let symptom = say!("{}", "Pod apps/web on worker-12 cannot mount");
            let (headline, notes) = title(found(symptom, Joint::Probably, &reason));
            let all = format!("{headline} {}", notes.join(" "));
            assert!(all.contains(&format!("probable cause: {reason}")) && all.contains("apps/web"), "{all}");
        }
    }

    #[test]
    fn cause_is_joined_as_a_sentence() {
        let summary = found(say!("{}", "osd.1 does not start"), Joint::Probably, "its disk is gone");
        assert_eq!(title(summary).0, "osd.1 does not start, probably because its disk is gone");
        let summary =
            Summary { is_unexplained: true, ..found(say!("{}", "osd.1 does not start"), Joint::Colon, "it waits") };
        assert_eq!(title(summary).0, "osd.1 does not start: it waits; cause not established");
    }

    #[test]
    fn punctuation_does_not_end_a_headline() {
        let summary = format!("{LONG}: {LONG}; {LONG}");
        assert_eq!(title(say!("{}", summary).into()).1, [summary]);
    }
}
