//! Helpers that the tests share.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use clap::ValueEnum;
use jiff::Timestamp;
use rookdoctor::cli::{self, Format};
use rookdoctor::diagnosis::{Diagnosis, places};
use rookdoctor::facts::archive::Tree;
use rookdoctor::facts::{Cost, Source};
use rookdoctor::report::{FailOn, Run, SourceKind};
pub use rookdoctor_scenarios::{Scenario, base, bundle, causes, cluster, clusters, outline, root, run, run_within};
use serde_json::Value;

/// Does something with each, two at a time, and returns what comes of it in the same order.
pub fn in_parallel<T: Sync, R: Send>(work: &[T], one: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let next = AtomicUsize::new(0);
    let some = || {
        let mut done = Vec::new();
        loop {
            let at = next.fetch_add(1, Ordering::Relaxed);
            let Some(item) = work.get(at) else { return done };
            done.push((at, one(item)));
        }
    };
    let mut done = std::thread::scope(|scope| {
        let other = scope.spawn(some);
        let mut done = some();
        done.extend(other.join().unwrap());
        done
    });
    done.sort_by_key(|(at, _)| *at);
    done.into_iter().map(|(_, result)| result).collect()
}

/// Whether sampled tests run in full.
pub const IS_NIGHTLY: bool = cfg!(feature = "nightly");

/// The number that chooses samples and seeds. `.ci/run` derives it from the code.
pub fn sample() -> usize {
    std::env::var("ROOKDOCTOR_TEST_SAMPLE").map_or(0, |it| it.parse().expect("a number"))
}

/// Of so many alike one is tried, or all of them: see [`IS_NIGHTLY`]. Tests that walk the same list begin at different places,
/// and `ROOKDOCTOR_TEST_SAMPLE` moves them all.
pub fn one_in<T>(count: usize, from: usize, all: impl IntoIterator<Item = T>) -> Vec<T> {
    let step = if IS_NIGHTLY { 1 } else { count };
    let all: Vec<T> = all.into_iter().collect();
    let first = (from + sample()) % step.min(all.len()).max(1);
    all.into_iter().skip(first).step_by(step).collect()
}

/// The names of the objects in the files whose path begins so.
pub fn names(tree: &Tree, prefix: &str) -> Vec<String> {
    let objects = tree.below(prefix).flat_map(|(_, file)| file.objects().unwrap());
    objects.filter_map(|object| Some(object.pointer("/metadata/name")?.as_str()?.to_owned())).collect()
}

/// Every finding with what it says, its place among the others, and whether it is a root.
pub fn told(diagnosis: &Diagnosis) -> BTreeSet<String> {
    let of = |at: usize| diagnosis.findings[at].id.clone();
    let findings = diagnosis.findings.iter().enumerate().map(|(at, placed)| {
        let finding = &placed.finding;
        let causes: BTreeSet<String> =
            placed.causes.iter().map(|(at, because)| format!("{} {}", of(*at), because.english())).collect();
        let places: BTreeSet<String> = places(finding).into_iter().collect();
        let root = diagnosis.is_root(at);
        format!(
            "{} {} root={root} {causes:?} {places:?} {}",
            placed.id,
            finding.severity.word(),
            finding.summary.english()
        )
    });
    let outcomes = diagnosis
        .outcomes
        .iter()
        .map(|outcome| format!("{} {:?} {}", outcome.check.code, outcome.status, outcome.why()));
    findings.chain(outcomes).collect()
}

/// The minor version of the installed kubectl: 32 for v1.32.4. Tests skip what an old one cannot do.
pub fn kubectl_minor() -> u32 {
    let ran = std::process::Command::new("kubectl").args(["version", "--client", "-o", "json"]).output().unwrap();
    let version: Value = serde_json::from_slice(&ran.stdout).unwrap();
    let minor = version["clientVersion"]["minor"].as_str().unwrap().trim_end_matches('+');
    minor.parse().unwrap()
}

/// A run with no details except those from its source.
pub fn run_of(source: &dyn Source) -> Run {
    Run {
        generated_at: Timestamp::UNIX_EPOCH,
        observed_at: source.now(),
        fail_on: FailOn::Warning,
        source: SourceKind::Bundle,
        context: None,
        kubernetes_version: source.server_version(),
        cost: Cost::default(),
        duration: Duration::ZERO,
    }
}

/// A command line with each `-o` that it accepts.
pub fn in_every_format(line: &str) -> Vec<String> {
    let formats = Format::value_variants().iter().filter_map(Format::to_possible_value);
    let is_valid = |it: &String| cli::parse_invocation(format!("x {it}").split_whitespace().map(Into::into)).is_ok();
    let valid = Vec::from_iter(formats.map(|it| format!("{line} -o {}", it.get_name())).filter(is_valid));
    assert!(!valid.is_empty(), "{line}");
    valid
}

/// The arguments of `fix` that take a step of a finding, by its number.
pub fn choosing(placed: &rookdoctor::diagnosis::Placed, number: usize) -> String {
    let choice = placed.finding.remedy.steps[number - 1].choice();
    choice.map_or_else(|| placed.id.clone(), |it| format!("{} --set choice={it}", placed.id))
}
