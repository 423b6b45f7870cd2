//! `diff`: what changed between two looks, from the command line.

use std::fs;
use std::path::Path;

use rookdoctor::facts::archive::Tree;
use serde_json::{Value, json};

use crate::cli::run;
use crate::double::{Double, Faults};
use crate::support::base;

/// Lays a bundle down as a directory.
pub fn unpack(tree: &Tree, directory: &Path) {
    for (path, file) in tree.below("") {
        let path = directory.join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, file.bytes().unwrap()).unwrap();
    }
}

pub fn diff(old: &Path, new: &Path) -> (Value, i32) {
    let (old, new) = (old.to_str().unwrap(), new.to_str().unwrap());
    let output = run(&["diff", old, new, "-o", "json"]);
    let document = serde_json::from_slice(&output.stdout).unwrap_or_else(|error| panic!("{error}: {output:?}"));
    (document, output.status.code().unwrap())
}

fn codes(list: &Value) -> Vec<&str> {
    list.as_array().unwrap().iter().map(|finding| finding["code"].as_str().unwrap()).collect()
}

/// A bundle in which a monitor's pod restarted, a node was rebooted and another image runs.
fn later(directory: &Path) {
    let replace = |path: &str, pairs: &[(&str, &str)]| {
        let path = directory.join(path);
        let mut text = fs::read_to_string(&path).unwrap();
        for (from, to) in pairs {
            assert!(text.contains(from), "{from} in {}", path.display());
            text = text.replace(from, to);
        }
        fs::write(path, text).unwrap();
    };
    let nodes = directory.join("cluster-scoped-resources/core/nodes");
    let node = fs::read_dir(&nodes).unwrap().map(|entry| entry.unwrap().path()).min().unwrap();
    let text = fs::read_to_string(&node).unwrap();
    let boot = text.split("\"bootID\":\"").nth(1).unwrap().split('"').next().unwrap();
    fs::write(&node, text.replace(boot, "11111111-2222-3333-4444-555555555555")).unwrap();
    replace("namespaces/rook-ceph/core/pods.yaml", &[("\"restartCount\":0", "\"restartCount\":3")]);
}

#[test]
fn two_bundles_tell_what_changed() {
    let directory = tempfile::tempdir().unwrap();
    let (old, new) = (directory.path().join("old"), directory.path().join("new"));
    unpack(&base("healthy-classic-podnet"), &old);
    unpack(&base("healthy-classic-podnet"), &new);
    let (same, exit) = diff(&old, &new);
    assert_eq!((exit, &same["items"][0]["changes"], &same["items"][0]["came"]), (0, &json!([]), &json!([])));
    later(&new);
    let (document, _) = diff(&old, &new);
    let changes = document["items"][0]["changes"].as_array().unwrap();
    let of = |attribute: &str| changes.iter().filter(|it| it["attribute"] == attribute).collect::<Vec<_>>();
    assert_eq!(of("boot").len(), 1, "{changes:#?}");
    assert!(of("restarts").iter().any(|it| it["what"] == "rook-ceph-tools" && it["new"] == "3"), "{changes:#?}");
    assert!(changes.iter().all(|it| ["boot", "restarts"].contains(&it["attribute"].as_str().unwrap())), "{changes:#?}");
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn faults_come_and_go() {
    let directory = tempfile::tempdir().unwrap();
    let (healthy, unhealthy) = (directory.path().join("well"), directory.path().join("ill"));
    let unhealthy_report = directory.path().join("ill.json");
    unpack(&base("healthy-classic-podnet"), &healthy);
    unpack(&base("story4c-quorum-lost"), &unhealthy);
    fs::write(&unhealthy_report, run(&["--bundle", unhealthy.to_str().unwrap(), "-o", "json"]).stdout).unwrap();
    let (came, exit) = diff(&healthy, &unhealthy);
    assert!(codes(&came["items"][0]["came"]).contains(&"MON001"), "{came:#}");
    assert_eq!(exit, 2);
    // In reverse it is good news, and data that Ceph reports again was unknown before.
    let (went, exit) = diff(&unhealthy, &healthy);
    assert!(codes(&went["items"][0]["went"]).contains(&"MON001"));
    assert!(went["items"][0]["sight"].as_array().unwrap().iter().all(|sight| sight["before"] == "unknown"));
    assert!(went["items"][0]["differentClusters"].is_string() && exit == 3, "the two examples have different fsids");
    // A report instead of a bundle gives the same findings.
    let (report, exit) = diff(&healthy, &unhealthy_report);
    assert_eq!((&report["items"][0]["came"], exit), (&came["items"][0]["came"], 2));
    assert!(report["items"][0]["notCompared"][0].as_str().unwrap().contains("ill.json"));
}

#[test]
fn a_recording_is_compared_with_the_live_cluster() {
    let directory = tempfile::tempdir().unwrap();
    let report = directory.path().join("yesterday.yaml");
    fs::write(&report, run(&["--example", "story7-mon-down-one", "-o", "yaml"]).stdout).unwrap();
    let double = Double::serve(base("story7-mon-down-one"), Faults::none());
    let kubeconfig = double.kubeconfig();
    let args = ["diff", report.to_str().unwrap(), "--kubeconfig", kubeconfig.to_str().unwrap(), "-o", "json"];
    let output = run(&args);
    let document: Value = serde_json::from_slice(&output.stdout).unwrap();
    let item = &document["items"][0];
    assert_eq!((&item["came"], &item["went"]), (&json!([]), &json!([])), "{item:#}");
    assert!(codes(&item["stayed"]).contains(&"NODE011"));
}

#[test]
fn different_clusters_are_named_first_and_never_pass() {
    let directory = tempfile::tempdir().unwrap();
    let (old, new) = (directory.path().join("old"), directory.path().join("new"));
    unpack(&base("story7-mon-down-one"), &old);
    unpack(&base("healthy-classic-podnet"), &new);
    let output = run(&["diff", old.to_str().unwrap(), new.to_str().unwrap()]);
    let screen = String::from_utf8_lossy(&output.stdout);
    assert!(screen.starts_with("▲ these are different clusters") && screen.contains("ceb5ecd1-bede"), "{screen}");
    assert_eq!(output.status.code(), Some(3));
}

#[test]
fn what_is_no_look_says_so() {
    let directory = tempfile::tempdir().unwrap();
    let bad = directory.path().join("report.json");
    for (content, expected) in [
        (r#"{"apiVersion": "rookdoctor.dev/v1", "kind": "Diagnosis", "find"#, "is not a report: EOF"),
        (r#"{"apiVersion": "rookdoctor.dev/v9", "kind": "Diagnosis"}"#, "its apiVersion is rookdoctor.dev/v9"),
        (r#"{"apiVersion": "rookdoctor.dev/v1", "kind": "FixList"}"#, "it is a FixList"),
        ("some words", "contains no cluster data, and no output that is known"),
    ] {
        fs::write(&bad, content).unwrap();
        let output = run(&["diff", bad.to_str().unwrap(), bad.to_str().unwrap()]);
        let error = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(error.contains(expected) && error.contains("report.json"), "{error}");
        assert_eq!(output.status.code(), Some(3));
    }
    let output = run(&["diff", "/does/not/exist", "/does/not/exist"]);
    assert_eq!(output.status.code(), Some(3));
}
