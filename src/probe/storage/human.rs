//! The plan and the results of `probe --storage` for a person.

use super::objects::{Plan, SIZES};
use super::{ClassResult, Status};
use crate::check::Text;
use crate::clean::sentence;
use crate::lang::{Lang, listed};
use crate::page::{Ink, Page};
use crate::say;

pub fn plan(plan: &Plan, lang: Lang, width: usize) -> String {
    let mut page = Page::new(width);
    page.line("", Ink::Bold, &say!("Plan").told(lang));
    for step in [
        say!(
            "create a PVC of {} or an OBC in {} for each of {}",
            SIZES[0],
            plan.ns,
            listed(plan.classes.iter().map(|it| &it.name))
        ),
        say!(
            "write and read from a pod running {}; expand, snapshot and restore where the class allows it",
            plan.image
        ),
        say!("delete all of it"),
    ] {
        page.hang(&[(Ink::Plain, "  - ")], Ink::Plain, &sentence(step.told(lang)));
    }
    page.finish()
}

pub fn results(results: &[ClassResult], lang: Lang, width: usize) -> String {
    let mut page = Page::new(width);
    let text = |text: &Text| sentence(text.told(lang));
    for result in results {
        let worst = [Status::Failed, Status::Unknown, Status::Passed].into_iter().find(|it| result.has(*it));
        page.hang(&[mark(worst.unwrap_or(Status::Skipped))], Ink::Bold, &sentence(&result.storage_class));
        for step in &result.steps {
            let time = if step.status == Status::Skipped { String::new() } else { format!("{:.1} s", step.seconds) };
            let columns = format!("{:<10}{time:>7}  ", step.step);
            let details: Vec<String> = step.node.iter().map(sentence).chain(step.message.iter().map(text)).collect();
            page.hang(
                &[(Ink::Plain, "  "), mark(step.status), (Ink::Plain, &columns)],
                Ink::Plain,
                &details.join(": "),
            );
        }
        for line in result
            .cause
            .iter()
            .map(|it| say!("cause: {}", it))
            .chain(result.remedy.iter().map(|it| say!("fix: {}", it)))
        {
            page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &text(&line));
        }
    }
    page.finish()
}

fn mark(status: Status) -> (Ink, &'static str) {
    match status {
        Status::Passed => (Ink::Good, "✔ "),
        Status::Skipped => (Ink::Dim, "- "),
        Status::Unknown => (Ink::Unknown, "? "),
        Status::Failed => (Ink::Critical, "✖ "),
    }
}
