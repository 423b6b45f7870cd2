//! The answer for a person: yes or no, then why.

use super::{About, Answer, May, Reason, Step};
use crate::check::{Severity, Text};
use crate::clean::{SENTENCE, clean};
use crate::lang::{Lang, listed};
use crate::page::{Ink, Page};
use crate::report::human::Look;
use crate::report::human::format::severity;
use crate::say;

/// The whole screen.
pub fn page(mut page: Page, answer: &Answer, lang: Lang, look: Look) -> String {
    let (ink, mark) = match answer.may() {
        May::Yes => (Ink::Good, "✔"),
        May::No => (Ink::Critical, "✖"),
        May::Unknown => (Ink::Unknown, "?"),
    };
    page.hang(&[(ink, mark), (Ink::Plain, " ")], Ink::Bold, &told(&headline(answer), lang));
    if look.quiet {
        return page.finish();
    }
    for reason in &answer.reasons {
        page.blank();
        draw(&mut page, reason, lang);
    }
    if !answer.blind.is_empty() || !answer.notes.is_empty() {
        page.blank();
    }
    answer.blind.iter().for_each(|text| page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, &told(text, lang)));
    answer.notes.iter().for_each(|text| page.hang(&[(Ink::Info, "i ")], Ink::Plain, &told(text, lang)));
    if answer.may() != May::No {
        let title = if matches!(answer.about, About::Upgrade) { say!("ORDER OF THE UPGRADE") } else { say!("BEFORE") };
        steps(&mut page, &title, &answer.before, lang);
        steps(&mut page, &say!("AFTERWARDS"), &answer.after, lang);
    } else if matches!(answer.about, About::Upgrade) && answer.before.len() > 1 {
        // Blockers are often resolved along the way. No command is shown while one remains.
        let order: Vec<Step> = answer.before.iter().map(|step| Step::new(step.text.clone(), [])).collect();
        steps(&mut page, &say!("ORDER OF THE UPGRADE"), &order, lang);
    }
    if let Some((code, _)) =
        answer.reasons.iter().filter(|it| it.severity > Severity::Info).find_map(|reason| reason.check)
    {
        page.blank();
        let next = say!("Next: ").told(lang);
        page.hang_unwrapped(&[(Ink::Plain, &next)], Ink::Command, &format!("kubectl rookdoctor explain {code}"));
    }
    page.finish()
}

/// The first line of the answer.
pub(super) fn headline(answer: &Answer) -> Text {
    match (&answer.about, answer.may()) {
        (_, May::Unknown) => say!("unknown, because not everything could be checked"),
        (About::Manifests, May::Yes) => say!("yes: no problems were found in these manifests"),
        (About::Manifests, May::No) => say!("no: correct these manifests before you apply them"),
        (About::Nodes(all), May::Yes) if all.len() > 1 => say!("yes: nodes {} can be down together now", listed(all)),
        (About::Nodes(all), May::No) if all.len() > 1 => {
            say!("no: nodes {} should not be down together now", listed(all))
        }
        (About::Nodes(node), May::Yes) => say!("yes: node {} can be taken down now", listed(node)),
        (About::Upgrade, May::Yes) => say!("yes: the upgrade can start"),
        (About::Upgrade, May::No) => say!("no: do not start the upgrade yet"),
        (About::Install, May::Yes) => say!("yes: as far as the API shows, Rook can be installed"),
        (About::Install, May::No) => say!("no: the cluster is not ready for Rook"),
        (About::Nodes(node), May::No) => say!("no: node {} should not be taken down now", listed(node)),
    }
}

/// The cluster and the files may hold any text.
fn told(text: &Text, lang: Lang) -> String {
    clean(&text.told(lang), SENTENCE)
}

fn steps(page: &mut Page, title: &Text, steps: &[Step], lang: Lang) {
    if steps.is_empty() {
        return;
    }
    page.heading(&title.told(lang));
    for (at, step) in steps.iter().enumerate() {
        page.hang(&[(Ink::Plain, &format!("{}. ", at + 1))], Ink::Plain, &told(&step.text, lang));
        step.commands.iter().for_each(|command| page.line("   ", Ink::Command, command));
    }
}

fn draw(page: &mut Page, reason: &Reason, lang: Lang) {
    let (ink, mark) = severity(reason.severity);
    let place = reason.spot.as_ref().map_or_else(|| reason.object.clone(), ToString::to_string);
    let check = reason.check.map(|(code, name)| format!("  {code} {name}")).unwrap_or_default();
    page.hang_unwrapped(&[(ink, &format!("{mark} ")), (Ink::Bold, &clean(&place, SENTENCE))], Ink::Dim, &check);
    page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &told(&reason.summary, lang));
}
