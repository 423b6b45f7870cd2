//! What holds for the default screen of every scenario.

use anstream::adapter::strip_str;
use rookdoctor::check::Confidence;
use rookdoctor::report::Report;
use rookdoctor::report::human::{Look, render};
use rookdoctor::shell::Effect;
use rookdoctor_knowledge::lang::Lang;
use textwrap::core::display_width;

use crate::scenarios::DIAGNOSES;
use crate::support;

/// The report and the screen at 80 columns of each scenario with a root cause.
fn screens(lang: Lang) -> impl Iterator<Item = (Report, String)> {
    let run = support::run_of(&support::bundle(support::base("healthy-classic-podnet")));
    let reports = DIAGNOSES.iter().map(move |(_, diagnosis)| Report::told(diagnosis, &run, &[], lang));
    reports.filter(|it| it.first_cause().is_some()).map(|report| {
        let screen = render(&report, Look { width: 80, verbose: false, quiet: false });
        (report, screen)
    })
}

#[test]
fn screen_fits_a_small_terminal_and_its_headline_two_rows() {
    const BOLD: &str = "\x1b[1m";
    let mut wrong = Vec::new();
    for (_, screen) in screens(Lang::English).chain(screens(Lang::Chinese)) {
        let begins = |line: &str, text: &str| line.starts_with(&format!("  {BOLD}{text}"));
        let goes_on = |line: &&str| begins(line, "") && !["Impact\x1b", "影响\x1b"].iter().any(|it| begins(line, it));
        let headline = 1 + screen.lines().skip(1).take_while(goes_on).count();
        let screen = strip_str(&screen).to_string();
        let rows: usize = screen.lines().map(|line| display_width(line).div_ceil(80).max(1)).sum();
        wrong.extend((rows > 24 || headline > 2).then_some(screen));
    }
    assert!(wrong.is_empty(), "{} screens:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn screen_ends_with_one_next_step_that_fits_the_confidence() {
    for (report, screen) in screens(Lang::English) {
        let (screen, (root, _)) = (strip_str(&screen).to_string(), report.first_cause().unwrap());
        let [before, next] = screen.split("\nNext ").collect::<Vec<_>>()[..] else { panic!("{screen}") };
        let next = next.trim_start();
        assert!(before.contains("\nEvidence") && !next.contains("\n\n"), "{screen}");
        assert!(
            ["explain", "why", "-v"].iter().all(|it| !next.starts_with(&format!("kubectl rookdoctor {it}"))),
            "{screen}"
        );
        let words = |text: &str| String::from_iter(text.split_whitespace());
        assert!(
            words(&screen).contains(&words(&root.remedy.summary)) || screen.contains("it takes several steps"),
            "{screen}"
        );
        let first_change = root.remedy.steps.iter().map(|it| &it.declaration).find(|it| it.effect != Effect::Reads);
        let is_fix = next.starts_with("kubectl rookdoctor fix");
        assert!(
            !next.contains("--dry-run") && (!is_fix || root.remedy.can_apply || first_change.is_some()),
            "{screen}"
        );
        if root.confidence == Confidence::Low {
            assert!(first_change.is_none() && !next.starts_with("kubectl rookdoctor fix"), "{screen}");
        }
    }
}
