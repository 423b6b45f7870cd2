//! Verifies check declarations.

use regex::Regex;
use std::collections::{BTreeMap, BTreeSet};

use rookdoctor::check::FixKind;
use rookdoctor::check::Summary;
use rookdoctor::checks;
use rookdoctor::diagnosis::{Placed, Status};
use rookdoctor::facts::Row;
use rookdoctor_engine::overview;
use rookdoctor_engine::timeline;
use rookdoctor_knowledge::state::State;

use crate::scenarios::DIAGNOSES;
use crate::support::Scenario;

#[test]
fn codes_and_names_are_unique_and_in_order() {
    let codes: Vec<(_, &str)> = checks::ALL.iter().map(|check| (check.area, check.code)).collect();
    assert!(codes.is_sorted(), "the registry is not in the order of the catalogue");
    let unique: BTreeSet<&str> = checks::ALL.iter().flat_map(|check| [check.code, check.name]).collect();
    assert_eq!(unique.len(), 2 * checks::ALL.len());
    for check in checks::ALL {
        let number = check.code.strip_prefix(check.area.prefix()).expect(check.code);
        assert!(number.len() == 3 && number.bytes().all(|byte| byte.is_ascii_digit()), "{}", check.code);
        assert!(check.name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-' || byte.is_ascii_digit()));
        assert!(checks::RETIRED.iter().all(|(retired, _)| *retired != check.code), "{} was retired", check.code);
    }
}

#[test]
fn every_page_has_its_five_headings_with_text() {
    let headings = ["What it finds", "What it looks at", "Why it matters", "Confirm by hand", "Fix", "References"];
    for check in checks::ALL {
        let sections: Vec<&str> = check.docs.split("\n # ").collect();
        let found: Vec<&str> = sections.iter().map(|s| s.lines().next().unwrap().trim_matches(['#', ' '])).collect();
        assert_eq!(found, headings, "{}", check.code);
        for section in sections {
            assert!(section.lines().skip(1).any(|line| line.len() > 20), "{}: empty section in {section}", check.code);
        }
    }
}

#[test]
fn the_printed_catalogue_has_every_page() {
    let catalogue = rookdoctor::commands::checks::markdown::catalogue();
    for check in rookdoctor::checks::ALL {
        assert!(catalogue.contains(&format!("### {}\n\n*{}*", check.code, check.name)), "{}", check.code);
    }
}

/// Every code has a page on the web, a retired one, too; and the directory has no other.
#[test]
fn the_pages_are_current() {
    let directory = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/checks");
    let read = |path: std::path::PathBuf| {
        (path.file_name().unwrap().to_string_lossy().into_owned(), std::fs::read_to_string(path).unwrap())
    };
    let written: BTreeMap<_, _> =
        std::fs::read_dir(&directory).unwrap().map(|entry| read(entry.unwrap().path())).collect();
    let current: BTreeMap<_, _> = rookdoctor::commands::checks::pages::pages().into_iter().collect();
    let stale: Vec<_> =
        written.iter().chain(&current).filter(|(name, _)| written.get(*name) != current.get(*name)).collect();
    let stale: BTreeSet<_> = stale.into_iter().map(|(name, _)| name).collect();
    assert!(stale.is_empty(), "write them again: cargo run -q -- checks --pages docs/checks: {stale:?}");
    let links = regex::Regex::new(r"\]\(([A-Z0-9]+\.md)\)").unwrap();
    for (name, page) in &current {
        let lost = links.captures_iter(page).find(|link| !current.contains_key(&link[1]));
        assert!(lost.is_none(), "{name}: {lost:?}");
        let address = rookdoctor::pages::address(name.trim_end_matches(".md"));
        assert!(address.is_none_or(|address| address.ends_with(&format!("/docs/checks/{name}"))), "{name}");
    }
}

/// A state that no check can deny and that others rest on must at least lead on to some that can be denied.
#[test]
fn every_state_leads_to_a_check() {
    let found = DIAGNOSES.iter().flat_map(|(_, diagnosis)| &diagnosis.findings).map(Placed::state);
    let denied: BTreeSet<State> = checks::ALL.iter().map(|check| check.state).chain(found).collect();
    for state in State::ALL.iter().filter(|state| state.rests_on().is_empty()) {
        assert!(denied.contains(state) || *state == State::Existence, "{state:?}");
    }
}

#[test]
fn checks_read_what_they_declare() {
    let mut touched: BTreeMap<&str, BTreeSet<_>> = BTreeMap::new();
    for (_, diagnosis) in DIAGNOSES.iter() {
        for outcome in &diagnosis.outcomes {
            touched.entry(outcome.check.code).or_default().extend(&outcome.touched);
        }
    }
    let mut wrong = Vec::new();
    for check in checks::ALL {
        let needs: BTreeSet<_> = check.needs.iter().copied().collect();
        let touched = &touched[check.code];
        let undeclared: Vec<_> = touched.difference(&needs).collect();
        let unused: Vec<_> = needs.difference(touched).collect();
        if !undeclared.is_empty() || !unused.is_empty() {
            wrong.push(format!("{}: undeclared {undeclared:?}, never read {unused:?}", check.code));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_row_of_the_table_of_reads_is_wanted() {
    let tables = overview::ALL.iter().flat_map(|overview| overview.needs).chain(timeline::NEEDS);
    let wanted: BTreeSet<Row> = checks::ALL.iter().flat_map(|check| check.needs).chain(tables).copied().collect();
    let idle: Vec<&Row> = Row::ALL.iter().filter(|row| !wanted.contains(row)).collect();
    assert!(idle.is_empty(), "{idle:?}");
}

#[test]
fn every_check_fires_and_has_a_near_miss() {
    let scenarios = Scenario::all();
    let mut wrong = Vec::new();
    // No cluster has pasted text: `fragments.rs` has both cases for these checks.
    for check in checks::ALL.iter().filter(|check| !["pasted-error", "corosync"].contains(&check.name)) {
        let fires = DIAGNOSES.iter().any(|(_, diagnosis)| {
            diagnosis.outcomes.iter().any(|outcome| outcome.check == *check && outcome.status == Status::Found)
        });
        let missed = scenarios.iter().any(|scenario| scenario.expect.silent.iter().any(|code| code == check.code));
        if !fires {
            wrong.push(format!("{} fires nowhere", check.code));
        }
        if !missed {
            wrong.push(format!("{} has no near miss", check.code));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// A summary may begin with the name of a product or of a kind.
const NAMES: &[&str] =
    &["Rook", "Ceph", "Multus", "Service", "StorageClass", "ConfigMap", "NetworkPolicy", "ClientProfile"];

#[test]
fn messages_are_fragments() {
    let mut wrong = BTreeSet::new();
    for (name, diagnosis) in DIAGNOSES.iter() {
        for placed in &diagnosis.findings {
            for text in [placed.finding.summary.english(), placed.finding.remedy.summary.english()] {
                assert!(!text.ends_with('.'), "{name} {}: ends with a full stop: {text}", placed.id);
                let template = placed.finding.summary.symptom.template;
                let first = template.chars().next().unwrap_or('A');
                let upper = first.is_uppercase() && template.chars().nth(1).is_none_or(char::is_lowercase);
                if upper && !NAMES.iter().any(|name| template.starts_with(name)) {
                    wrong.insert(template);
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The program's own code below a directory, without its tests: path and text of each file.
fn sources(below: &str) -> Vec<(String, String)> {
    let mut files = Vec::new();
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut open = vec![root.join(below)];
    while let Some(directory) = open.pop() {
        for entry in std::fs::read_dir(directory).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                open.push(path);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                let text = std::fs::read_to_string(&path).unwrap();
                let code = text.split("#[cfg(test)]").next().unwrap().to_owned();
                files.push((path.strip_prefix(root).unwrap().display().to_string(), code));
            }
        }
    }
    files
}

/// A check or a fix that drops the reason of an unknown fact could call the unseen healthy, or safe.
#[test]
fn gaps_are_not_swallowed() {
    let (mut wrong, wrapped) = (Vec::new(), Regex::new(r"\n\s*\.").unwrap());
    let engine = ["checks", "cluster", "cure", "findings"].map(|it| format!("crates/engine/src/{it}"));
    for (path, code) in
        engine.iter().map(String::as_str).chain(["src/fix/planner", "src/fix/condition"]).flat_map(sources)
    {
        // rustfmt wraps a chain of calls before each dot.
        for line in wrapped.replace_all(&code, ".").lines() {
            let reads = line.contains("facts.")
                && !["settled()", "optional(", "if_available("].iter().any(|it| line.contains(it));
            let drops = [".ok()", "is_err()", "is_ok()", "unwrap_or", "Err(_)"].iter().any(|word| line.contains(word));
            if reads && drops {
                wrong.push(format!("{path}: {}", line.trim()));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Cluster changes go through the guards, the journal and user confirmation.
#[test]
fn only_apply_and_publish_write() {
    let writes = ["Write::", "change_ceph("];
    // The last six write only objects of their own.
    let places = [
        "src/fix/apply",
        "crates/kube/src/live/write.rs",
        "src/publish/event.rs",
        "src/publish/store.rs",
        "src/guard/book.rs",
        "src/work/store.rs",
        "src/probe/pods.rs",
        "src/probe/storage/run.rs",
    ];
    let may = |path: &str| places.iter().any(|place| path.starts_with(place));
    let wrong: Vec<String> = ["src", "crates"]
        .into_iter()
        .flat_map(sources)
        .filter(|(path, code)| !may(path) && writes.iter().any(|word| code.contains(word)))
        .map(|(path, _)| path)
        .collect();
    assert_eq!(wrong, [] as [&str; 0]);
}

/// Problems from Rook's troubleshooting guides that the API does not show: the check, and what its page must mention.
const MANUAL_STEPS: &[(&str, &str)] = &[
    ("ACC005", "dataDirHostPath"),
    ("NET020", "firewall"),
    ("NODE012", "LimitNOFILE"),
    ("MON007", "externalMonIDs"),
    ("OSD006", "lv_tags"),
    ("OSD003", "Atari"),
    ("ACC004", "client.admin.keyring"),
    ("CSI010", "3300"),
    ("CSI016", "subvolumegroup"),
    ("CSI011", "dmesg"),
    ("CSI010", "--keyfile"),
    ("NODE011", "_netdev"),
    ("NODE005", "kworker"),
    ("CEPH010", "Tentacle"),
    ("CEPH012", "rgw_sigv4_insecure"),
    ("MON004", "log_to_file"),
    ("CEPH010", "openshift.io/cluster-monitoring=true"),
    ("OPR008", "disaster-protection"),
    ("OSD013", "replace-ready-for-swap"),
    ("IMG006", "rook-ceph-toolbox-job"),
    ("NODE005", "rook-direct-mount"),
    ("OSD010", "gcore"),
    ("MON008", "drbdadm"),
    ("CEPH017", "nvmeof.csi.ceph.com-ctrlplugin"),
    ("CSI020", "qos"),
    ("CEPH017", "server.active"),
    ("OPR006", "maintenance"),
    ("OSD003", "sgdisk"),
    ("NET018", "--host-check-only"),
    ("ACC005", "sidecar"),
    ("NET017", "Service"),
    ("NET018", "ServiceAccount"),
    ("NET017", "addressRanges"),
];

#[test]
fn pages_describe_what_must_be_checked_by_hand() {
    for (code, term) in MANUAL_STEPS {
        let check = checks::ALL.iter().find(|check| check.code == *code).unwrap();
        assert!(check.docs.contains(term), "the page of {code} does not mention {term}");
    }
}

/// Findings deliver what they offer: a fix for `auto`, commands for manual remedies.
#[test]
fn findings_offer_what_there_is() {
    let mut wrong = BTreeSet::new();
    for placed in DIAGNOSES.iter().flat_map(|(_, diagnosis)| &diagnosis.findings) {
        let (check, remedy) = (placed.check, &placed.finding.remedy);
        if remedy.fix == FixKind::Auto && check.cures.is_none() && remedy.changes.is_empty() {
            wrong.insert(format!("{} says auto and has no fix", check.code));
        }
        if remedy.fix != FixKind::Advice && remedy.commands().is_empty() {
            wrong.insert(format!("{} gives no command: {}", check.code, remedy.summary.template));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.into_iter().collect::<Vec<_>>().join("\n"));
}

/// Each area may use those before it, so there is no cycle.
#[test]
fn areas_import_in_one_direction() {
    const ORDER: [&str; 11] = ["node", "mon", "img", "ceph", "osd", "access", "opr", "csi", "ext", "net", "ovn"];
    let checks = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("crates/engine/src/checks");
    let import = regex::Regex::new(r"(?:checks|super)::(\{[^}]*\}|\w+)").unwrap();
    let mut open: Vec<_> = ORDER
        .iter()
        .enumerate()
        .flat_map(|(rank, area)| [(rank, checks.join(area)), (rank, checks.join(format!("{area}.rs")))])
        .collect();
    let mut upward = Vec::new();
    while let Some((rank, path)) = open.pop() {
        if path.is_dir() {
            open.extend(path.read_dir().unwrap().map(|entry| (rank, entry.unwrap().path())));
            continue;
        }
        let text = std::fs::read_to_string(&path).unwrap();
        let used = import.captures_iter(&text).flat_map(|it| it.get(1).unwrap().as_str().split(['{', '}', ',', ' ']));
        upward.extend(
            used.filter(|area| ORDER[rank + 1..].contains(area)).map(|area| format!("{} uses {area}", path.display())),
        );
    }
    assert!(upward.is_empty(), "move what they share to cluster, cure or findings: {upward:#?}");
}

#[test]
fn summary_gives_its_cause_once() {
    for (name, diagnosis) in DIAGNOSES.iter() {
        for Summary { symptom, cause, .. } in diagnosis.findings.iter().map(|it| &it.finding.summary) {
            let Some((_, cause)) = cause.clause() else { continue };
            let (symptom, cause) = (symptom.english(), cause.english());
            assert!(!symptom.contains("probably because") && !symptom.contains(&cause), "{name}: {symptom} / {cause}");
        }
    }
}

#[test]
fn right_value_of_a_culprit_needs_no_editor() {
    for (name, diagnosis) in DIAGNOSES.iter() {
        for remedy in diagnosis.findings.iter().map(|it| &it.finding.remedy) {
            let Some(culprit) = remedy.culprit.as_ref().filter(|it| !it.fits.is_empty()) else { continue };
            let edits_it = remedy
                .steps
                .iter()
                .filter(|it| !it.follows())
                .filter_map(|it| it.edited())
                .any(|it| it.name == culprit.object.name);
            assert!(!edits_it, "{name}: {}", culprit.field);
        }
    }
}
