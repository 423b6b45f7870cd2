//! `ceph report`: one of the lab, shortened, and without its warnings and the names of its pods.

use serde_json::{Value, json};

use crate::cli::{run, stderr, stdout};

fn diagnose(edit: impl FnOnce(&mut Value)) -> (Option<i32>, String) {
    let mut report: Value = serde_json::from_str(include_str!("../data/ceph-report.json")).unwrap();
    edit(&mut report);
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, format!("report 1234\n{report:#}")).unwrap();
    let output = run(&["--bundle", file.path().to_str().unwrap()]);
    (output.status.code(), stdout(&output) + &stderr(&output))
}

#[test]
fn a_healthy_report_takes_a_few_lines() {
    let (exit, screen) = diagnose(|_| {});
    assert!(
        exit == Some(3) && screen.contains("HEALTH_OK · mon 3/3 · osd 3/3 up") && screen.lines().count() < 12,
        "{screen}"
    );
}

#[test]
fn a_down_osd_has_a_host_and_a_unit() {
    let (exit, screen) = diagnose(|it| it["osdmap"]["osds"][1]["up"] = json!(0));
    assert!(exit == Some(1) && screen.contains("on node1") && screen.contains("unit"), "{screen}");
    assert!(!["pod", "kubectl -n", "rook-ceph"].iter().any(|it| screen.contains(it)), "{screen}");
}

#[test]
fn osdmaps_are_a_note_only_while_pgs_are_clean() {
    for state in ["active+clean", "active+remapped+backfilling"] {
        let (exit, screen) =
            diagnose(|it| (it["osdmap"]["epoch"], it["num_pg_by_state"][0]["state"]) = (json!(90_000), json!(state)));
        assert_eq!((exit, screen.contains("do not trim")), (Some(3), state == "active+clean"), "{screen}");
    }
}

#[test]
fn a_lost_host_fills_the_others_only_if_they_take_its_data() {
    for (size, used, is_risk) in [(2, 70, true), (2, 50, false), (3, 70, false)] {
        let (exit, screen) = diagnose(|it| {
            it["osd_sum_by_class"]["hdd"] = json!({"kb": 100, "kb_used": used});
            (it["osdmap"]["pools"][1]["size"], it["osdmap"]["pools"][1]["min_size"]) = (json!(size), json!(size - 1));
        });
        assert_eq!((exit, screen.contains("would fill the others")), (Some(3), is_risk), "{screen}");
    }
}

#[test]
fn other_json_is_refused_in_one_line() {
    let (exit, screen) = diagnose(|it| *it = json!([it["pool_sum"], it["osdmap"]["stretch_mode"]]));
    assert!(exit == Some(3) && screen.contains("JSON that no check reads") && screen.lines().count() == 1, "{screen}");
}
