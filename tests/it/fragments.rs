//! Pastes and partial bundles as people publish them: what they state is reported, and nothing more.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use serde::Deserialize;
use serde_json::Value;

use crate::cli::{run, stderr, stdout};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Expected {
    codes: BTreeSet<String>,
    exit: Option<i64>,
    #[serde(default)]
    says: Vec<String>,
    #[serde(default)]
    never: Vec<String>,
}

fn report(bundle: &Path) -> Value {
    let output = run(&["--bundle", bundle.to_str().unwrap(), "-o", "json"]);
    serde_json::from_str(&stdout(&output)).unwrap_or_else(|_| panic!("{}: {}", bundle.display(), stderr(&output)))
}

fn screen(bundle: &Path) -> String {
    stdout(&run(&["--bundle", bundle.to_str().unwrap(), "-v"])).split_whitespace().collect::<Vec<_>>().join(" ")
}

fn faults(report: &Value) -> BTreeSet<String> {
    let findings = report["findings"].as_array().unwrap().iter().filter(|finding| finding["severity"] != "info");
    findings.map(|finding| finding["code"].as_str().unwrap().to_owned()).collect()
}

fn directory(files: &[(&str, &str)]) -> tempfile::TempDir {
    let directory = tempfile::tempdir().unwrap();
    for (path, text) in files {
        let path = directory.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    directory
}

#[test]
fn pastes_report_the_faults_that_they_state() {
    let pastes = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/pastes");
    let all: BTreeMap<String, Expected> =
        serde_saphyr::from_str(&fs::read_to_string(pastes.join("expect.yaml")).unwrap()).unwrap();
    assert_eq!(all.len(), fs::read_dir(&pastes).unwrap().count() - 1, "a paste has no expectation");
    for (name, expected) in all {
        let path = pastes.join(format!("{name}.txt"));
        let has_text = !expected.says.is_empty() || !expected.never.is_empty();
        let (report, screen) = (report(&path), if has_text { screen(&path) } else { String::new() });
        assert_eq!(faults(&report), expected.codes, "{name}: {screen:.1500}");
        assert_eq!(
            report["exitCode"],
            expected.exit.unwrap_or(if expected.codes.is_empty() { 3 } else { 1 }),
            "{name}"
        );
        assert!((1..=3).contains(&report["recording"]["askFor"].as_array().unwrap().len()), "{name}");
        expected.says.iter().for_each(|text| assert!(screen.contains(text), "{name}: {text}: {screen:.1500}"));
        expected.never.iter().for_each(|text| assert!(!screen.contains(text), "{name}: {text}: {screen:.1500}"));
    }
}

#[test]
fn one_health_code_is_not_the_cause_of_an_unrelated_one() {
    let report = report(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/pastes/health-detail.txt"));
    let mut findings = report["findings"].as_array().unwrap().iter();
    let disk = findings.find(|finding| finding["id"].as_str().unwrap().ends_with("#MON_DISK_LOW")).unwrap();
    assert_eq!(disk["consequences"], Value::Array(Vec::new()));
}

#[test]
fn prose_alone_is_refused() {
    let directory = directory(&[("issue.md", "The upgrade failed yesterday, and I get an error.\n")]);
    let output = run(&["--bundle", directory.path().join("issue.md").to_str().unwrap()]);
    assert_eq!((output.status.code(), stdout(&output).as_str()), (Some(3), ""));
}

#[test]
fn deployments_of_another_namespace_say_nothing_about_rook() {
    let list = r#"{"kind": "DeploymentList", "apiVersion": "apps/v1", "items": [{"metadata": {"name": "web", "namespace": "default"}}]}"#;
    for path in ["default/deployments.json", "deployments.json"] {
        let directory = directory(&[(path, list)]);
        assert_eq!(faults(&report(directory.path())), BTreeSet::new(), "{path}");
        assert_eq!(screen(directory.path()).contains("cluster-info dump"), path.starts_with("default"), "{path}");
    }
}

#[test]
fn a_sosreport_is_not_malformed_for_lacking_kubernetes() {
    let health = r#"{"status": "HEALTH_OK", "checks": {}, "mutes": []}"#;
    let directory = directory(&[("sos_commands/ceph_mon/json_output/ceph_health_detail_--format_json-pretty", health)]);
    let screen = screen(directory.path());
    assert!(screen.contains("sosreport") && !screen.contains("malformed"), "{screen}");
}

#[test]
fn an_insights_archive_shows_the_phase_and_assumes_no_version() {
    let directory = directory(&[
        ("insights-operator/gathers.json", "{}"),
        ("config/node/oak-1.json", r#"{"kind": "Node", "apiVersion": "v1", "metadata": {"name": "oak-1"}}"#),
        (
            "config/storage/odf/cephclusters/main.json",
            r#"{"message": "Configuring Ceph Mons", "phase": "Progressing"}"#,
        ),
    ]);
    assert!(screen(directory.path()).contains("is Progressing: Configuring Ceph Mons"));
    let preflight = stdout(&run(&["preflight", "--bundle", directory.path().to_str().unwrap()]));
    for text in ["? not recorded", "too old", "Multus is installed"] {
        assert!(!preflight.contains(text), "{preflight}");
    }
}

#[test]
fn a_symptom_beside_a_known_error_does_not_hide_it() {
    let read = |name: &str| fs::read_to_string(format!("{}/tests/data/pastes/{name}.txt", env!("CARGO_MANIFEST_DIR")));
    let symptoms = [
        "$ ceph health detail\nHEALTH_WARN 1 osds down\n[WRN] OSD_DOWN: 1 osds down\n    osd.2 (root=default,host=c) is down\n",
        "$ kubectl -n rook-ceph get pods\nNAME                              READY   STATUS             RESTARTS   AGE\n\
         rook-ceph-mon-a-7c9d8f6b5-x2k4p   0/1     CrashLoopBackOff   9          3h\n",
        "$ kubectl get nodes\nNAME   STATUS     ROLES    AGE   VERSION\nw1     NotReady   <none>   3h    v1.31.0\n",
    ];
    for name in
        ["events-without-header", "events-alone", "indented-fence-on-one-line", "multus-error-names-its-namespace"]
    {
        for symptom in symptoms {
            let paste = directory(&[("issue.txt", &format!("{symptom}\n{}", read(name).unwrap()))]);
            let report = report(&paste.path().join("issue.txt"));
            let first = report["findings"].as_array().unwrap().iter().find(|it| it["id"] == report["rootCauses"][0]);
            let is_known_root = |it: &&Value| it["confidence"] != "low" && it["causes"] == serde_json::json!([]);
            let known = report["findings"].as_array().unwrap().iter().find(is_known_root);
            // Only an outage comes before it.
            let is_shown = first.is_some_and(|it| it["confidence"] != "low" || it["severity"] == "critical");
            assert!(known.is_some() && is_shown, "{name} after {symptom}");
        }
    }
}
