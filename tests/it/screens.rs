//! What holds for the default screen of every scenario.

use anstream::adapter::strip_str;
use rookdoctor::check::Confidence;
use rookdoctor::report::Report;
use rookdoctor::report::human::{Look, render};
use rookdoctor::shell::Effect;

use crate::scenarios::DIAGNOSES;
use crate::support;

#[test]
fn a_small_terminal_shows_the_cause_and_a_next_step_that_fits_the_confidence() {
    let run = support::run_of(&support::bundle(support::base("healthy-classic-podnet")));
    for (_, diagnosis) in DIAGNOSES.iter() {
        let report = Report::new(diagnosis, &run);
        let Some((root, next)) = report.first_cause() else { continue };
        let screen = strip_str(&render(&report, Look { width: 80, verbose: false, quiet: false })).to_string();
        let mut rows = 1;
        let mut visible = screen.lines().rev().take_while(|line| {
            rows += line.chars().count().div_ceil(80).max(1);
            rows <= 24
        });
        assert!(visible.any(|line| Some(line) == screen.lines().next()), "{screen}");
        let is_on_host =
            root.remedy.steps.iter().any(|it| it.declaration.host.is_some() && it.declaration.effect != Effect::Reads);
        let first_change = root.remedy.steps.iter().map(|it| it.declaration.effect).find(|it| *it != Effect::Reads);
        let is_guided = root.confidence == Confidence::High && first_change.is_some_and(|it| it != Effect::Destroys);
        assert!(!next.contains("rookdoctor fix") || root.remedy.can_apply || is_on_host || is_guided, "{screen}");
        if root.confidence < Confidence::High {
            assert!(screen.find("WHAT WAS OBSERVED").unwrap() < screen.find("WHAT TO ").unwrap(), "{screen}");
        }
        if root.confidence == Confidence::Low {
            let only_reads = root.remedy.steps.iter().all(|it| it.declaration.effect == Effect::Reads);
            assert!(only_reads && !next.contains("rookdoctor fix"), "{screen}");
        }
    }
}
