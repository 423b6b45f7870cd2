//! One test per directory in `tests/scenarios` and per capture in `tests/data/real`: `cargo test --test scenarios MON005`.
//!
//! It builds only the engine, so it is the quick way to try a check. A plain `cargo test` leaves it out, because `tests/it`
//! makes the same assertions. `UPDATE_OUTCOMES=1` rewrites `tests/data/outcomes.txt`.

use std::process::ExitCode;
use std::sync::mpsc;

use libtest_mimic::{Arguments, Trial};
use rookdoctor_engine::diagnosis::Diagnosis;
use rookdoctor_scenarios::expect::complaints;
use rookdoctor_scenarios::{Scenario, bundle, outcomes, outline, run};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    let (mut all, updates) = (outcomes::recorded(), std::env::var_os("UPDATE_OUTCOMES").is_some());
    let (sender, results) = mpsc::channel();
    let trials = all.clone().into_iter().map(|(name, recorded)| {
        let sender = sender.clone();
        Trial::test(name.clone(), move || {
            let (diagnosis, mut complaints) = diagnose(&name);
            complaints.extend(outcomes::difference(&recorded, &diagnosis).filter(|_| !updates));
            sender.send((name, outcomes::outcome(&diagnosis)))?;
            match complaints.is_empty() {
                true => Ok(()),
                false => Err(format!("- {}\n{}", complaints.join("\n- "), outline(&diagnosis)).into()),
            }
        })
    });
    let exit = libtest_mimic::run(&Arguments::from_args(), trials.collect()).exit_code();
    if updates {
        all.extend(results.try_iter());
        outcomes::record(&all);
    }
    exit
}

/// The diagnosis, and how it differs from what its scenario expects.
fn diagnose(name: &str) -> (Diagnosis, Vec<String>) {
    if let Some(capture) = outcomes::capture(name) {
        return (run(&bundle(capture)), Vec::new());
    }
    let scenario = Scenario::named(name);
    let diagnosis = run(&bundle(scenario.tree()));
    let complaints = complaints(&scenario.expect, &diagnosis);
    (diagnosis, complaints)
}
