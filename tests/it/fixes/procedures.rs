//! Rules for the remedies of every fact, and of every finding of every test cluster.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::Regex;
use rookdoctor::shell::{Command, Effect};
use rookdoctor_knowledge::knowledge::{self, Words};
use rookdoctor_knowledge::procedure::Procedure;
use serde_json::json;

use crate::scenarios::DIAGNOSES;

static REMEDIES: LazyLock<Vec<Vec<Command>>> = LazyLock::new(|| {
    let known = knowledge::all().runs().map(|run| {
        let words: Words = run
            .iter()
            .flat_map(|it| &it.names)
            .zip(3..)
            .map(|(name, value)| (name.clone(), format!("{value}")))
            .collect();
        knowledge::steps(run, &words)
    });
    DIAGNOSES.iter().flat_map(|(_, it)| &it.findings).map(|it| it.finding.remedy.steps.clone()).chain(known).collect()
});

#[track_caller]
fn assert_no_step(is_wrong: impl Fn(&Command) -> bool) {
    let wrong: BTreeSet<&str> =
        REMEDIES.iter().flatten().filter(|it| is_wrong(it)).map(|it| it.text.as_str()).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn the_printed_command_is_the_operation() {
    // The loader of facts is the only parser.
    let parsed = |line: &str| {
        let fact =
            json!({"id": "a", "setting": "a", "of": "a", "value": "a", "run": [{"changes": line}], "source": "a"});
        knowledge::steps(&serde_json::from_value::<knowledge::Setting>(fact).unwrap().run, &Words::new()).remove(0)
    };
    assert_no_step(|it| it.may_be_applied() && parsed(&it.text).writes() != it.writes());
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_choice_is_whole_and_ends_its_pauses() {
    let mut pauses = 0;
    for commands in REMEDIES.iter() {
        let procedure = Procedure::new(commands, |_| true);
        for choice in 0..=commands.len() {
            let steps = procedure.select(&[choice]);
            for step in &steps {
                let is_continued = commands.get(step.number).is_some_and(|next| next.follows() && !next.only_reads());
                let resumes = steps.iter().any(|it| step.resumes(it));
                assert!(!is_continued || resumes || steps.iter().any(|it| it.number == step.number + 1), "{steps:#?}");
                if step.command.writes().iter().any(|it| it.pauses()) {
                    pauses += 1;
                    assert!(step.is_manual || steps.iter().any(|it| it.resumes(step) && !it.is_manual), "{steps:#?}");
                }
            }
        }
    }
    assert!(pauses > 0);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn an_osd_or_its_disk_is_destroyed_only_by_uuid() {
    let destroys =
        Regex::new(r"osd (purge|destroy|lost) |purge-osd |wipefs -a|of=/dev/[^n]|blkdiscard|\bzap\b").unwrap();
    // The second form is that of LVM.
    let tests_uuid = Regex::new("grep -qa? ([0-9a-f-]{36}|[[:alnum:]]{6}(-[[:alnum:]]{4}){5}-[[:alnum:]]{6})").unwrap();
    assert_no_step(|it| {
        destroys.is_match(&it.text) && !(it.effect == Effect::Destroys && tests_uuid.is_match(&it.text))
    });
}
