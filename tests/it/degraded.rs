//! Exit status 0 means that the next node may go down: never with a mon or OSD down, or with PGs that lack replicas.

use rookdoctor::facts::archive::Tree;
use rookdoctor::report::Report;
use serde_json::{Value, json};

use crate::fixes::{Fixture, after, capture, tree};
use crate::support;

const HEALTHY: &str = "healthy-classic-podnet";
const DRAIN: &str = "quiet-drain-goes-on";

fn report(tree: Tree) -> Report {
    let bundle = support::bundle(tree);
    Report::new(&support::run(&bundle), &support::run_of(&bundle))
}

fn answering(command: &str, set: Value) -> Tree {
    after(tree(HEALTHY), json!([{"answer": {"to": command, "set": set}}]))
}

/// Ceph raises its health codes later than it reports the states.
#[test]
fn pg_states_count_without_a_health_code() {
    for (state, exit_code, is_clean) in [
        ("active+clean+scrubbing+deep", 0, true),
        ("active+clean+snaptrim", 0, true),
        ("active+clean+remapped", 0, false),
        ("active+clean+laggy", 0, false),
        ("active+remapped+backfilling", 0, false),
        ("active+clean+inconsistent", 1, false),
        ("stale+active+clean", 1, false),
        ("active+undersized", 1, false),
        ("active+recovering+degraded", 1, false),
        ("peering", 1, false),
        ("unknown", 3, false),
    ] {
        let states = json!([{"state_name": state, "count": 1}, {"state_name": "active+clean", "count": 144}]);
        let report = report(answering("status", json!({"/pgmap/pgs_by_state": states})));
        assert_eq!(
            (report.exit_code, report.vitals.as_ref().unwrap().unclean_pgs_percent == Some(0)),
            (exit_code, is_clean),
            "{state}"
        );
        assert_eq!(report.root_causes, [""; 0], "{state}");
    }
}

#[test]
fn down_osd_counts_if_one_answer_shows_it_and_it_is_in() {
    let is_degraded = |num_in: u32| {
        let tree = answering("status", json!({"/osdmap/num_up_osds": 5, "/osdmap/num_in_osds": num_in}));
        json!(report(tree)).get("degraded").is_some()
    };
    assert_eq!([6, 5].map(is_degraded), [true, false]);
}

#[test]
fn drain_exits_with_1_in_every_command_and_format() {
    let drain = Fixture::of(DRAIN);
    let formats = ["human", "markdown", "html", "json", "yaml", "junit", "sarif"].map(|it| format!("-o {it}"));
    let commands =
        ["-q", "why osd.2", "why pod/postgres-0", "why osd.2 -o json", "watch --timeout 10s", "--wait --timeout 10s"];
    for arguments in formats.iter().map(String::as_str).chain(commands) {
        let ran = drain.run(arguments);
        assert!(ran.code == Some(1) && ran.says("osd.2 is down") && ran.says("the drain of"), "{arguments}: {ran:?}");
    }
    assert!(drain.run("-o junit").says("<failure"));
}

#[test]
fn drain_has_no_root_cause_and_fires_no_alert() {
    let drain = Fixture::of(DRAIN);
    let report = drain.run("--fail-on critical -o json").json();
    assert_eq!(json!([report["exitCode"], report["verdict"], report["rootCauses"]]), json!([0, "warning", []]));
    assert!(report["degraded"]["since"].is_string() && report["degraded"]["waitsFor"][0].is_string(), "{report}");
    assert!(!drain.run("--fail-on critical -o junit").says("<failure"));
    let metrics = drain.run("-o prometheus");
    assert!(metrics.code == Some(1) && !metrics.says("rookdoctor_root_cause") && !metrics.says("critical_consequence"));
}

#[test]
fn state_is_selected_and_suppressed_by_its_check() {
    let drain = Fixture::of(DRAIN);
    for (flags, status) in
        [("--only NET", 0), ("--only OSD007", 1), ("--skip OSD007", 1), ("--skip MON002,OSD007,CEPH004", 0)]
    {
        assert_eq!(drain.run(flags).code, Some(status), "{flags}");
    }
    for (codes, status) in [(&["NODE011"][..], 1), (&["OSD007", "CEPH004"], 1), (&["MON002", "OSD007", "CEPH004"], 0)] {
        assert_eq!(suppressing(&drain, codes), Some(status), "{codes:?}");
    }
    let external = Fixture::of("EXT005-monitor-out");
    assert_eq!([external.run("--skip EXT005").code, suppressing(&external, &["EXT005"])], [Some(0); 2]);
}

/// The exit status with all findings of these checks suppressed.
fn suppressing(fixture: &Fixture, codes: &[&str]) -> Option<i32> {
    let items = codes.iter().map(|it| json!({"code": it, "object": "**", "reason": "known", "expires": "never"}));
    let file = fixture.state().join("suppressions.yaml");
    let text = json!({"apiVersion": "rookdoctor.dev/v1", "kind": "Suppressions", "items": Vec::from_iter(items)});
    std::fs::write(&file, text.to_string()).unwrap();
    fixture.run(&format!("--suppressions {}", file.display())).code
}

#[test]
fn state_without_a_finding_is_suppressed_by_its_check_and_stops_preflight() {
    let states = json!([{"state_name": "active+undersized", "count": 145}]);
    let undersized = Fixture::serve(answering("status", json!({"/pgmap/pgs_by_state": states})));
    assert_eq!(["CEPH003", "CEPH004"].map(|it| suppressing(&undersized, &[it])), [Some(1), Some(0)]);
    let preflight = undersized.run("preflight --node birch-w3");
    assert!(preflight.code == Some(2) && preflight.says("145 PGs are degraded"), "{preflight:?}");
}

#[test]
fn drain_stops_the_preflight_of_other_nodes_only() {
    let drain = Fixture::of(DRAIN);
    let objects = |node| drain.run(&format!("preflight --node {node}")).says("PGs are degraded");
    assert_eq!(["birch-w1", "birch-w3"].map(objects), [true, false]);
}

#[test]
fn without_exec_the_pods_show_what_rook_has_not_seen_yet() {
    let ran = Fixture::serve(capture("upgrade-mon-stopped-before-probe")).run("--no-exec");
    assert!(
        ran.code == Some(1) && ran.says("mon.a has no Ready pod") && ran.says("not safe to take down a node"),
        "{ran:?}"
    );
    assert_eq!(Fixture::of(HEALTHY).run("--no-exec").code, Some(0));
}

#[test]
fn a_drain_that_waits_for_another_is_named() {
    let report = serde_json::to_value(report(capture("pdb-blocks-drain"))).unwrap();
    let work = report["degraded"]["inProgress"].to_string();
    assert!(work.contains("PodDisruptionBudget rook-ceph-osd-host-node3 blocks that of node3"), "{work}");
}

/// A capture with one text replaced in all files.
fn replaced(name: &str, old: &str, new: &str) -> Report {
    let (original, mut tree) = (capture(name), capture(name));
    for (path, file) in original.below("namespaces/") {
        tree.write(path, String::from_utf8_lossy(&file.bytes().unwrap()).replace(old, new).into_bytes());
    }
    report(tree)
}

#[test]
fn an_edit_and_its_rollback_are_no_restart_loop() {
    let report = replaced("osd-restarted-every-minute", "osd-0-74d4f87c58-", "osd-0-58d8bd8864-");
    assert_eq!(report.root_causes, [""; 0]);
}

#[test]
fn a_reload_excuses_only_what_it_cancels() {
    let report = replaced("reconciles-cancelled", "timed out waiting for results", "exceeded quota for results");
    assert!(!report.root_causes.is_empty());
}
