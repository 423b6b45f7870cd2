//! Every command gives an all-clear for a healthy cluster, and for no other.

use clap::CommandFactory;
use rookdoctor::cli::Cli;
use rookdoctor::facts::archive::Tree;
use serde_json::json;

use crate::double::{Act, Double, Fault, Faults};
use crate::fixes::{Fixture, Ran, after, capture, tree};
use crate::support::{in_every_format, in_parallel, one_in};

/// The ways to ask for a verdict. A new command fails here until it is listed.
fn questions(object: &str, node: &str) -> Vec<String> {
    let of = |command: &str| match command {
        "diagnose" => vec![String::new(), "--wait --timeout 3s".into()],
        "why" => vec![object.into()],
        "fix" => vec![String::new(), "--all --yes --dry-run".into(), "MON003".into()],
        "preflight" => vec![format!("--node {node}")],
        "trace" => vec![format!("node/{node}")],
        // These pass on the verdict of a report.
        "guard" | "mcp" | "publish" | "watch" => vec![],
        // Their exit status is about their own work.
        "capture" | "checks" | "complete" | "completion" | "diff" | "examples" | "explain" | "man" | "manifests"
        | "probe" | "rbac" | "schema" | "serve" | "suppress" | "top" | "version" => vec![],
        "abort" | "drain" | "postmortem" | "resume" | "retire" | "shutdown" => vec![],
        other => panic!("say whether {other} gives a verdict"),
    };
    let cli = Cli::command();
    let names = cli.get_subcommands().map(clap::Command::get_name);
    let lines = names.flat_map(|name| of(name).into_iter().map(move |it| format!("{name} {it}")));
    lines.flat_map(|it| in_every_format(&it)).collect()
}

fn is_all_clear(ran: &Ran) -> bool {
    let first = ran.stdout.lines().next().unwrap_or_default();
    ran.code == Some(0) || first.contains('✔') || first.contains("yes:") || ran.says("nothing to fix")
}

fn assert_no_all_clear(fixture: &Fixture, questions: &[String]) {
    let wrong = in_parallel(questions, |line| {
        let ran = fixture.run(line);
        (is_all_clear(&ran) || matches!(ran.code, Some(64 | 70))).then(|| format!("{line}: {ran:?}"))
    });
    assert_eq!(Vec::from_iter(wrong.into_iter().flatten()), [""; 0]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn healthy_cluster_gets_an_all_clear() {
    let fixture = Fixture::of("healthy-classic-podnet");
    let wrong = in_parallel(&questions("pvc/data-postgres-0 -n apps", "birch-w1"), |line| {
        let ran = fixture.run(line);
        (ran.code != Some(0)).then(|| format!("{line}: {ran:?}"))
    });
    assert_eq!(Vec::from_iter(wrong.into_iter().flatten()), [""; 0]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn waiting_request_gets_no_all_clear() {
    assert_no_all_clear(&Fixture::of("CSI028-new-pvc"), &questions("pvc/orders -n apps", "birch-w1"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn critical_cause_without_a_plan_gets_no_all_clear() {
    assert_no_all_clear(
        &Fixture::serve(capture("bucket-fills-the-osds")),
        &one_in(3, 0, questions("pvc/files", "node1")),
    );
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn denied_log_of_an_application_gets_no_all_clear_unless_the_user_leaves_it_out() {
    let faults = Faults::some([Fault::at("/api/v1/namespaces/apps/pods/*/log", Act::Refuse(403))]);
    let fixture = Fixture::with(Double::serve(tree("CSI024-ready-with-errors-and-space"), faults));
    assert_no_all_clear(&fixture, &questions("pod/postgres-0 -n apps", "birch-w1"));
    let ran = fixture.run("--no-app-logs");
    assert!(ran.code == Some(0) && ran.says("not verified: application logs"), "{ran:?}");
}

#[test]
fn node_may_not_go_down_if_a_pool_stops_or_writes_hang() {
    let ask = |tree: Tree, nodes: &str| {
        let fixture = Fixture::serve(tree);
        [format!("preflight --node {nodes}"), format!("trace node/{nodes}")].map(|it| fixture.run(&it))
    };
    for (name, reason) in
        [("min-size-blocks-osd-rollout", "below min_size"), ("bucket-fills-the-osds", "I/O hangs already")]
    {
        for ran in ask(capture(name), "node1") {
            assert!(ran.code == Some(2) && ran.says(reason), "{name}: {ran:?}");
        }
    }
    let damaged = json!([{"health": {"err": {"MDS_ALL_DOWN": ["1 filesystem is offline", "fs myfs is offline"]}}}]);
    for ran in ask(after(tree("healthy-classic-podnet"), damaged), "birch-w1") {
        assert!(ran.code == Some(2) && ran.says("I/O hangs already"), "{ran:?}");
    }
}

#[test]
fn node_with_a_dead_mount_gets_no_bare_yes() {
    let ran = Fixture::serve(capture("vm-stale-kernel-cephfs-mount")).run("preflight --node node4");
    assert!(matches!(ran.code, Some(1 | 2)) && ran.says("A drain can hang"), "{ran:?}");
}

#[test]
fn upgrade_may_not_start_while_the_operator_would_leave_it_out() {
    for (name, code) in [("cleanup-confirmed-without-mgr", "OPR006"), ("operator-crd-missing", "OPR012")] {
        let ran = Fixture::serve(capture(name)).run("preflight --to ceph=20.2.5");
        assert!(matches!(ran.code, Some(1 | 2)) && ran.says(code), "{ran:?}");
    }
}

#[test]
fn suppressed_request_does_not_hold_a_drain() {
    let fixture = Fixture::of("CSI028-new-pvc");
    let item = json!({"code": "CSI028", "object": "**", "reason": "known", "expires": "never"});
    let file = fixture.state().join("suppressions.yaml");
    let text = json!({"apiVersion": "rookdoctor.dev/v1", "kind": "Suppressions", "items": [item]});
    std::fs::write(&file, text.to_string()).unwrap();
    let ran = fixture.run(&format!("preflight --node birch-w1 --suppressions {}", file.display()));
    assert_eq!(ran.code, Some(0), "{ran:?}");
}

#[test]
fn nodes_are_judged_together() {
    let fixture = Fixture::of("healthy-classic-podnet");
    assert_eq!(["birch-w1", "birch-w2"].map(|it| fixture.run(&format!("preflight --node {it}")).code), [Some(0); 2]);
    let ran = fixture.run("preflight --node birch-w1 --node birch-w2");
    assert!(ran.code == Some(2) && ran.says("should not be down together") && ran.says("quorum"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn first_install_is_not_told_to_restore_its_secret() {
    let waiting = |name: &str| {
        let verbs = json!([{"missing": {"what": "Secret/rook-ceph-mon", "pod": "rook-ceph-tools-*", "since": "150s"}}]);
        Fixture::serve(after(capture(name), verbs))
    };
    let is_alarmed = |ran: &Ran| ran.says("from a backup") || ran.says("Do not start the operator");
    assert!(is_alarmed(&waiting("healthy-after-install").run("-v")));
    let install = waiting("install-before-first-mon");
    assert_eq!(install.run("-o json").json()["rootCauses"], json!([]));
    let alarmed = in_parallel(&questions("cephcluster/rook-ceph", "node1"), |it| is_alarmed(&install.run(it)));
    assert!(!alarmed.contains(&true), "{alarmed:?}");
}
