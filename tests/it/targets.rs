//! A step names what it stops, deletes or restarts.

use std::sync::LazyLock;

use regex::Regex;
use rookdoctor::diagnosis::Placed;
use rookdoctor::report::Report;

use crate::fixes::{Fixture, capture};
use crate::scenarios::{CAPTURED, DIAGNOSES};
use crate::support::{self, in_every_format};

/// Judged by the printed text, without the code that withdraws such steps. What destroys data is only explained.
fn unnamed(text: &str) -> Vec<&str> {
    static UNNAMED: LazyLock<Regex> = LazyLock::new(|| {
        let verbs = r"kubectl [^#&|]*\b(delete|drain|rollout restart)|\bp?kill|systemctl (stop|disable|restart)|crictl (stop|rm)";
        Regex::new(&format!(r"({verbs}) [^#&|]*(<|&lt;)[a-z]")).unwrap()
    });
    text.lines()
        .flat_map(|it| it.split("</"))
        .filter(|it| UNNAMED.is_match(it) && !it.contains("can lose data"))
        .collect()
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_report_leaves_a_target_to_the_reader() {
    let run = support::run_of(&support::bundle(capture("healthy-after-install")));
    let all =
        DIAGNOSES.iter().map(|(name, it)| (*name, *it)).chain(CAPTURED.iter().map(|(name, it)| (name.as_str(), it)));
    let mut wrong = Vec::new();
    for (name, diagnosis) in all {
        let commands = Report::new(diagnosis, &run).findings.into_iter().flat_map(|it| it.remedy.commands);
        wrong.extend(commands.filter(|it| !unnamed(it).is_empty()).map(|it| format!("{name}: {it}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_command_prints_such_a_step_in_any_format() {
    let mut roots = DIAGNOSES.iter().flat_map(|(name, it)| it.roots.iter().map(move |at| (*name, &it.findings[*at])));
    let has_one =
        |it: &Placed| it.finding.remedy.commands().iter().any(|line| line.contains("its target was not read"));
    let (name, placed) = roots.find(|(_, it)| has_one(it)).unwrap();
    let (fixture, fix) = (Fixture::of(name), format!("fix {}", placed.id));
    for line in ["diagnose -v", "fix", &format!("{fix} --dry-run -v"), &format!("{fix} --script")] {
        for line in in_every_format(line) {
            let ran = fixture.run(&line);
            assert!(!matches!(ran.code, Some(64 | 70)), "{name} {line}: {ran:?}");
            assert_eq!(unnamed(&ran.stdout), [""; 0], "{name} {line}");
        }
    }
}
