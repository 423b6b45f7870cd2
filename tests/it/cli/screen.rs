//! The parts of the default screen that need reads of their own: the diff and the path.

use super::{program, run, stdout};

#[test]
fn the_first_screen_has_room_for_cause_and_cure() {
    for (example, cause, part, next) in [
        ("story5-kubeovn-after-reboot", "ash-w2", "worst case 2 of 3 replicas", "kubectl rookdoctor fix OVN007"),
        (
            "story7-mon-down-one",
            "agate-3 is cordoned",
            "- unschedulable: true  ← the fault",
            "kubectl rookdoctor fix NODE011",
        ),
        ("story4c-quorum-lost", "marl-1 is not Ready", "✖ no quorum", "kubectl rookdoctor fix NODE001"),
        (
            "story2-csiaddons-9070-pending",
            "port 9070",
            "+ CSI_ENABLE_CSIADDONS: false",
            "kubectl rookdoctor fix CSI004",
        ),
        ("story4b-cold-start", "have just booted", "do not restore", "wait and check again"),
    ] {
        let page = stdout(&program().env("COLUMNS", "80").args(["--example", example]).output().unwrap());
        let rows: usize = page.lines().map(|line| textwrap::core::display_width(line).div_ceil(80).max(1)).sum();
        assert!(rows <= 23, "{rows} rows:\n{page}");
        assert!(page.lines().take(2).collect::<String>().contains(cause), "{page}");
        let label = if example == "story4c-quorum-lost" { "Next (by hand)" } else { "Next" };
        assert!(page.contains(part) && page.contains(&format!("\n{label}  {next}")), "{page}");
    }
}

#[test]
fn diff_leads_with_the_fault_and_has_the_hazard_of_its_step() {
    let page = stdout(&run(&["--example", "story1-nad-default-route"]));
    assert!(page.contains("- routes[0].dst: 0.0.0.0/0  ← the fault"), "{page}");
    let page = stdout(&run(&["--bundle", concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/real/pool-size-4.tar.gz")]));
    let words = Vec::from_iter(page.split_whitespace()).join(" ");
    assert!(words.contains("this can lower redundancy - size: 4"), "{page}");
}

#[test]
fn diff_shows_no_secret() {
    let stores = "namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml";
    let tree = crate::rollback::edited(crate::fixes::capture("advertised-host-mistyped"), stores, "store", |it| {
        it["spec"]["hosting"]["advertiseEndpoint"]["password"] = "Canary01xyz".into()
    });
    let page = crate::fixes::Fixture::serve(tree).run("");
    assert!(page.says("password: <redacted>") && !page.says("Canary"), "{page:?}");
}

#[test]
fn path_is_drawn_where_the_cause_is_not_known() {
    let capture = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/real/bucket-owner-key-replaced.tar.gz");
    let page = stdout(&run(&["--bundle", capture]));
    assert!(page.contains("What it needs\n  ✖ OBC default/photos") && page.contains("└─ ✔ "), "{page}");
}
