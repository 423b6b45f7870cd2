//! Exit status 0 means that the next node may go down: never with a mon or OSD down, or with PGs that lack replicas.

use rookdoctor::facts::archive::Tree;
use rookdoctor::report::Report;
use serde_json::{Value, json};

use crate::fixes::{Fixture, after, tree};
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
        assert_eq!((report.exit_code, report.vital_signs().contains("PGs clean")), (exit_code, is_clean), "{state}");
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
        let items = codes.iter().map(|it| json!({"code": it, "object": "**", "reason": "known", "expires": "never"}));
        let file = drain.state().join("suppressions.yaml");
        let text = json!({"apiVersion": "rookdoctor.dev/v1", "kind": "Suppressions", "items": Vec::from_iter(items)});
        std::fs::write(&file, text.to_string()).unwrap();
        assert_eq!(drain.run(&format!("--suppressions {}", file.display())).code, Some(status), "{codes:?}");
    }
}
