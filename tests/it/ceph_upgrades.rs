//! No advice upgrades Ceph on a guess, or to a version with a known bug.

use std::sync::LazyLock;

use regex::Regex;
use rookdoctor::check::Confidence;
use rookdoctor::shell::Command;
use rookdoctor_facts::products::ceph::{breaks_module_rook, fix_for_unsigned_headers};
use rookdoctor_facts::products::version::{Version, parse_version};
use rookdoctor_knowledge::knowledge::{self, Product, Words};

use crate::knowledge::FILES;
use crate::scenarios::DIAGNOSES;

static TARGET: LazyLock<Regex> = LazyLock::new(|| {
    let sentence = r"(?:upgrade Ceph|cephVersion\.image(?: of the CephCluster)?|Ceph \d+|must go) to v?";
    let command = r#""cephVersion":\{"image":"[^"]*:v"#;
    Regex::new(&format!(r"(?i)(?:{sentence}|{command})(\d+\.\d+\.\d+)")).unwrap()
});

/// The versions that a sentence or a command moves Ceph to.
fn targets(text: &str) -> Vec<Version> {
    TARGET.captures_iter(text).filter_map(|it| parse_version(&it[1])).collect()
}

/// IMG005 or CEPH024 reports it, or a fact is about this version alone.
fn is_faulty(version: Version) -> bool {
    let (major, minor, patch) = version;
    let alone = format!("releases: 'ceph ={major}.{minor}.{patch}'");
    fix_for_unsigned_headers(version).is_some()
        || breaks_module_rook(version)
        || ((19, 2, 0)..=(19, 2, 3)).contains(&version)
        || (major >= 19 && FILES.iter().any(|(_, text)| text.contains(&alone)))
}

fn sets_ceph_image(step: &Command) -> bool {
    !step.only_reads() && step.text.contains(r#""cephVersion":{"image""#)
}

/// As in `if it began with v18.2.4`, which the reader can check.
fn names_the_buggy_version(step: &Command) -> bool {
    let version = Regex::new(r"^if .*\d+\.\d+\.\d+").unwrap();
    step.precondition.as_deref().is_some_and(|it| version.is_match(it))
}

#[test]
fn faulty_version_is_recognized_in_a_sentence_and_in_a_command() {
    let command = r#"-p '{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.4"}}}'"#;
    assert_eq!(targets(&format!("Upgrade Ceph to 19.2.6 or later: {command}")), [(19, 2, 6), (20, 2, 4)]);
    assert!(targets("Do not do so with Ceph 20.2.2 to 20.2.4").is_empty());
    assert_eq!([(19, 2, 6), (19, 2, 7), (20, 2, 4), (20, 2, 5)].map(is_faulty), [true, false, true, false]);
}

#[test]
fn no_fact_upgrades_to_a_faulty_version() {
    let lines = FILES.iter().flat_map(|(_, text)| text.lines());
    let upgrades = Vec::from_iter(lines.filter(|line| !targets(line).is_empty()));
    assert!(upgrades.len() > 50, "{}", upgrades.len());
    let wrong = Vec::from_iter(upgrades.into_iter().filter(|line| targets(line).into_iter().any(is_faulty)));
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// A message that is generic, or not tied to versions of Ceph, proves no bug.
#[test]
fn fact_that_proves_no_bug_says_when_to_upgrade() {
    let mut wrong = Vec::new();
    for message in knowledge::all().messages().filter(|it| it.weak || !it.releases.name(Product::Ceph)) {
        for step in knowledge::steps(&message.run, &Words::new()).iter().filter(|it| !targets(&it.text).is_empty()) {
            let when = step.precondition.as_deref().unwrap_or_default();
            if !["if ", "only if ", "on "].iter().any(|word| when.starts_with(word)) {
                wrong.push(&message.id);
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_remedy_upgrades_on_a_guess_or_to_a_faulty_version() {
    let mut wrong = Vec::new();
    for (name, diagnosis) in DIAGNOSES.iter() {
        for finding in diagnosis.findings.iter().map(|it| &it.finding) {
            let (remedy, explanation) = (&finding.remedy, &finding.explanation);
            let is_of_fact = explanation.reason.as_ref().is_some_and(|it| it.source.is_some());
            let is_guess = explanation.confidence < Confidence::High && !is_of_fact;
            // A step that restores the running version is no upgrade.
            let mut upgrades = remedy.steps.iter().filter(|it| sets_ceph_image(it) && it.hazard().is_some());
            let is_wrong = |step: &Command| {
                (is_guess && !names_the_buggy_version(step)) || targets(&step.text).into_iter().any(is_faulty)
            };
            if upgrades.any(is_wrong) || targets(&remedy.summary.english()).into_iter().any(is_faulty) {
                wrong.push(format!("{name}: {:?}", remedy.commands()));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
