//! One test per directory in `tests/scenarios` and per capture in `tests/data/real`: `cargo test --test scenarios MON005`.
//!
//! Each must also end as `tests/data/outcomes.txt` records it, so that a change of the engine shows all that it moves.
//! `UPDATE_OUTCOMES=1` rewrites that file.

use std::collections::BTreeMap;
use std::process::ExitCode;
use std::sync::mpsc;
use std::{env, fs, io};

use libtest_mimic::{Arguments, Failed, Trial};
use rookdoctor_engine::diagnosis::Diagnosis;
use rookdoctor_facts::facts::archive::Tree;
use rookdoctor_scenarios::expect::{complaints, verdict};
use rookdoctor_scenarios::{Scenario, bundle, outline, root, run};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const CAPTURE: &str = ".tar.gz";

fn main() -> io::Result<ExitCode> {
    let (file, updates) = (root().join("../data/outcomes.txt"), env::var_os("UPDATE_OUTCOMES").is_some());
    let recorded = fs::read_to_string(&file)?;
    let recorded: BTreeMap<&str, &str> = recorded.lines().filter_map(|line| line.split_once(' ')).collect();
    let recorded = |name: &str| recorded.get(name).copied().unwrap_or_default().to_owned();
    let mut outcomes: BTreeMap<String, String> = names()?.into_iter().map(|it| (it.clone(), recorded(&it))).collect();
    let (sender, results) = mpsc::channel();
    let trials = outcomes.clone().into_iter().map(|(name, recorded)| {
        let sender = sender.clone();
        Trial::test(name.clone(), move || {
            let (diagnosis, mut complaints) = diagnose(&name)?;
            let outcome = outcome(&diagnosis);
            if outcome != recorded && !updates {
                complaints.push(format!("outcomes.txt has `{recorded}`, not `{outcome}`"));
            }
            sender.send((name, outcome))?;
            match complaints.is_empty() {
                true => Ok(()),
                false => Err(format!("- {}\n{}", complaints.join("\n- "), outline(&diagnosis)).into()),
            }
        })
    });
    let exit = libtest_mimic::run(&Arguments::from_args(), trials.collect()).exit_code();
    if updates {
        outcomes.extend(results.try_iter());
        fs::write(file, outcomes.iter().map(|(name, outcome)| format!("{name} {outcome}\n")).collect::<String>())?;
    }
    Ok(exit)
}

fn names() -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(root())?.chain(fs::read_dir(root().join("../data/real"))?) {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        names.extend((name.ends_with(CAPTURE) || entry.path().join("scenario.yaml").exists()).then_some(name));
    }
    Ok(names)
}

/// The diagnosis, and how it differs from what its scenario expects.
fn diagnose(name: &str) -> Result<(Diagnosis, Vec<String>), Failed> {
    if name.ends_with(CAPTURE) {
        let archive = fs::read(root().join("../data/real").join(name))?;
        return Ok((run(&bundle(Tree::from_archive(name, &archive[..])?)), Vec::new()));
    }
    let scenario = Scenario::named(name);
    let diagnosis = run(&bundle(scenario.tree()));
    let complaints = complaints(&scenario.expect, &diagnosis);
    Ok((diagnosis, complaints))
}

/// `warning OSD007:high:osd-down`: the verdict, and the code, confidence and reason of each root cause.
fn outcome(diagnosis: &Diagnosis) -> String {
    let roots = diagnosis.roots.iter().map(|&at| &diagnosis.findings[at]).map(|root| {
        let explanation = &root.finding.explanation;
        let reason = explanation.reason.as_ref().map(|it| format!(":{}", it.id)).unwrap_or_default();
        format!(" {}:{}{reason}", root.check.code, explanation.confidence.word())
    });
    verdict(diagnosis).to_owned() + &roots.collect::<String>()
}
