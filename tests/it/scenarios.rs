//! The diagnoses of the example clusters, and rules that hold for all test clusters.

use std::collections::BTreeSet;
use std::sync::{LazyLock, OnceLock};

use rookdoctor::check::{Confidence, Severity};
use rookdoctor::diagnosis::{Diagnosis, Placed};
use rookdoctor::examples;
use rookdoctor_scenarios::expect::{complaints, verdict};
use rookdoctor_scenarios::outcomes;
use serde::Deserialize;

use crate::actions::captures;
use crate::fixes::capture;
use crate::support;

/// The page of a bundle.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct Page {
    verdict: String,
    root_causes: Vec<Said>,
    consequences: Vec<Said>,
    #[serde(default)]
    allowed: Vec<Said>,
    must_not: Vec<Said>,
    /// The order of the root causes is free.
    #[serde(default)]
    any_order: bool,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[expect(dead_code, reason = "`object`, `why` and `note` are for the reader")]
struct Said {
    code: String,
    #[serde(default)]
    object: Option<String>,
    #[serde(default)]
    severity: Option<String>,
    #[serde(default)]
    explained_by: Vec<String>,
    #[serde(default)]
    optional: bool,
    #[serde(default)]
    how: Option<String>,
    #[serde(default)]
    why: Option<String>,
    #[serde(default)]
    note: Option<String>,
}

/// Recorded clusters by name, and scenarios. Each is diagnosed once, on first use.
static MADE: LazyLock<Vec<(&str, OnceLock<Diagnosis>)>> =
    LazyLock::new(|| support::clusters().into_iter().map(|name| (name, OnceLock::new())).collect());

/// The diagnoses of all.
pub static DIAGNOSES: LazyLock<Vec<(&str, &Diagnosis)>> =
    LazyLock::new(|| support::in_parallel(&MADE, |(name, _)| (*name, diagnosis(name))));

/// The diagnoses of the captures of real clusters.
pub static CAPTURED: LazyLock<Vec<(String, Diagnosis)>> =
    LazyLock::new(|| support::in_parallel(&captures(), |it| (it.clone(), support::run(&support::bundle(capture(it))))));

pub fn diagnosis(name: &str) -> &'static Diagnosis {
    let (name, made) = MADE.iter().find(|(of, _)| *of == name).unwrap();
    made.get_or_init(|| support::run(&support::bundle(support::cluster(name))))
}

/// `cargo test --test scenarios NAME` repeats one.
#[test]
fn scenarios_and_captures_end_as_expected() {
    let all = Vec::from_iter(outcomes::recorded());
    let wrong = support::in_parallel(&all, |(name, recorded)| {
        let of_capture = name.strip_suffix(".tar.gz").and_then(|name| CAPTURED.iter().find(|it| it.0 == name));
        let diagnosis = of_capture.map_or_else(|| diagnosis(name), |it| &it.1);
        let scenario = support::Scenario::all().iter().find(|it| it.name == *name);
        let mut complaints = scenario.map_or_else(Vec::new, |it| complaints(&it.expect, diagnosis));
        complaints.extend(outcomes::difference(recorded, diagnosis));
        (!complaints.is_empty())
            .then(|| format!("## {name}\n- {}\n{}\n", complaints.join("\n- "), support::outline(diagnosis)))
    });
    let wrong: String = wrong.into_iter().flatten().collect();
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn recorded_clusters_say_what_their_pages_say() {
    let mut wrong = Vec::new();
    for example in examples::ALL {
        let text = std::fs::read_to_string(support::root().join(example.name).join("expect.yaml")).unwrap();
        let page: Page = serde_saphyr::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", example.name));
        let diagnosis = diagnosis(example.name);
        let complaints = compare(&page, diagnosis);
        if !complaints.is_empty() {
            let outline = support::outline(diagnosis);
            wrong.push(format!("## {}\n- {}\n{outline}\n", example.name, complaints.join("\n- ")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn compare(page: &Page, diagnosis: &Diagnosis) -> Vec<String> {
    let mut complaints = Vec::new();
    if verdict(diagnosis) != page.verdict {
        complaints.push(format!("the verdict is {}, not {}", verdict(diagnosis), page.verdict));
    }
    complaints.extend(compare_roots(page, diagnosis));
    complaints.extend(page.consequences.iter().filter_map(|said| missing_consequence(said, diagnosis)));
    complaints.extend(page.must_not.iter().flat_map(|said| forbidden(said, diagnosis)));
    let said = [&page.root_causes, &page.consequences, &page.allowed].into_iter().flatten();
    let said: BTreeSet<&str> = said.map(|said| said.code.as_str()).collect();
    let unasked = diagnosis.findings.iter().filter(|placed| placed.finding.severity > Severity::Info);
    let unasked = unasked.filter(|placed| !said.contains(placed.check.code));
    complaints.extend(unasked.map(|placed| format!("{} is not on the page", placed.id)));
    complaints
}

/// Expected roots come in their order; others only where the page allows them.
fn compare_roots(page: &Page, diagnosis: &Diagnosis) -> Vec<String> {
    let mut complaints = Vec::new();
    let roots: Vec<&Placed> = diagnosis.roots.iter().map(|&at| &diagnosis.findings[at]).collect();
    let mut from = 0;
    for said in &page.root_causes {
        let start = if page.any_order { 0 } else { from };
        let found = roots[start..].iter().position(|placed| placed.check.code == said.code);
        let Some(at) = found.map(|at| at + start) else {
            complaints.push(format!("{} is not a root cause, or out of order", said.code));
            continue;
        };
        // Several findings with one code may match one line of the page.
        from = at;
        let severity = roots[at].finding.severity.word();
        if said.severity.as_deref().is_some_and(|wanted| wanted != severity) {
            complaints.push(format!("{} is {severity}", roots[at].id));
        }
    }
    let known = |code: &str| page.root_causes.iter().chain(&page.allowed).any(|said| said.code == code);
    let unknown = roots.iter().filter(|placed| !known(placed.check.code));
    complaints.extend(unknown.map(|placed| format!("{} must not be a root cause", placed.id)));
    complaints
}

fn missing_consequence(said: &Said, diagnosis: &Diagnosis) -> Option<String> {
    let mut all = (0..diagnosis.findings.len()).filter(|&at| diagnosis.findings[at].check.code == said.code).peekable();
    if all.peek().is_none() {
        return (!said.optional).then(|| format!("{} is missing", said.code));
    }
    let explained = all.any(|at| {
        let causes = support::causes(diagnosis, at);
        said.explained_by.iter().any(|code| causes.contains(&code.as_str()))
    });
    (!explained).then(|| format!("{} does not hang below {:?}", said.code, said.explained_by))
}

/// Whether a finding at this place is what a page rules out.
type IsWrong<'d> = dyn Fn(usize, &Placed) -> bool + 'd;

fn forbidden(said: &Said, diagnosis: &Diagnosis) -> Vec<String> {
    let findings = diagnosis.findings.iter().enumerate();
    let findings = findings.filter(|(_, placed)| said.code == "*" || placed.check.code == said.code);
    let at_least = |severity: Severity| move |placed: &Placed| placed.finding.severity >= severity;
    let is_wrong: Box<IsWrong<'_>> = match said.how.as_deref() {
        None | Some("any warning or critical finding") => {
            Box::new(move |_, placed| at_least(Severity::Warning)(placed))
        }
        Some("any critical finding") => Box::new(move |_, placed| at_least(Severity::Critical)(placed)),
        Some("as a root cause") => Box::new(|at, _| diagnosis.is_root(at)),
        Some("as critical or first") => {
            Box::new(|at, placed| placed.finding.severity == Severity::Critical || diagnosis.roots.first() == Some(&at))
        }
        Some("sdb as skipped") => Box::new(|_, placed| placed.finding.detail.as_deref() == Some("sdb")),
        Some("sda1, sda2 as findings") => {
            Box::new(|_, placed| placed.finding.evidence.iter().any(|evidence| evidence.excerpt.contains("sda1")))
        }
        Some("a healthy or warning verdict from status.ceph.health") => {
            let is_critical = diagnosis.findings.iter().any(|placed| placed.finding.severity == Severity::Critical);
            return Vec::from_iter((!is_critical).then(|| "the verdict must be critical".to_owned()));
        }
        Some("any answer about PGs or OSD state as fact") => {
            Box::new(|_, placed| ["CEPH003", "CEPH004"].contains(&placed.check.code))
        }
        Some(other) => panic!("no meaning is given to {other:?}"),
    };
    findings
        .filter(|(at, placed)| is_wrong(*at, placed))
        .map(|(_, placed)| format!("{} must not be", placed.id))
        .collect()
}

/// A server forgets its events after an hour; what is broken is broken still.
#[test]
fn root_causes_outlive_the_events() {
    for example in examples::ALL {
        let mut tree = support::base(example.name);
        let events: Vec<String> = tree
            .below("namespaces/")
            .map(|(path, _)| path.to_owned())
            .filter(|path| path.ends_with("/core/events.yaml"))
            .collect();
        for path in events {
            tree.write(&path, br#"{"apiVersion": "v1", "kind": "EventList", "items": []}"#.to_vec());
        }
        let roots = |diagnosis: &Diagnosis| -> Vec<String> {
            diagnosis.roots.iter().map(|&at| diagnosis.findings[at].id.clone()).collect()
        };
        let later = support::run(&support::bundle(tree));
        assert_eq!(roots(&later), roots(diagnosis(example.name)), "{}", support::outline(&later));
    }
}

/// Following the causes of any problem leads to a root cause.
#[test]
fn everything_wrong_has_a_root_cause() {
    for (name, diagnosis) in DIAGNOSES.iter() {
        let leads_there = |from: usize| {
            let (mut open, mut seen) = (vec![from], BTreeSet::from([from]));
            while let Some(at) = open.pop() {
                let causes = diagnosis.findings[at].causes.iter().map(|(cause, _)| *cause);
                open.extend(causes.filter(|cause| seen.insert(*cause)));
            }
            seen.into_iter().any(|at| diagnosis.is_root(at))
        };
        let bad = (0..diagnosis.findings.len()).filter(|&at| diagnosis.findings[at].finding.severity > Severity::Info);
        let lost: Vec<&str> = bad.filter(|&at| !leads_there(at)).map(|at| diagnosis.findings[at].id.as_str()).collect();
        assert!(lost.is_empty(), "{name}: {lost:?}");
    }
}

/// The wording of a root cause never promises more than its confidence, and only `low` goes without a reason.
#[test]
fn wording_agrees_with_confidence() {
    let mut wrong = Vec::new();
    for (name, diagnosis) in DIAGNOSES.iter() {
        for Placed { id, finding, .. } in diagnosis.roots.iter().map(|&at| &diagnosis.findings[at]) {
            let (summary, confidence) = (finding.summary.english(), finding.explanation.confidence);
            let is_low = confidence == Confidence::Low;
            if summary.ends_with("cause not established") != is_low
                || finding.explanation.reason.is_none() != is_low
                || (summary.contains("probably") && confidence != Confidence::Medium)
            {
                wrong.push(format!("{name} {id} {confidence:?}: {summary}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
