//! Mons, OSDs and disks that stop at one step of their life: where that is shown, and what `fix` does there.

use rookdoctor::facts::archive::Tree;
use rookdoctor_knowledge::action::{CephTask, Mutation};
use rookdoctor_scenarios::happens::edit::put_list;
use serde_json::json;

use crate::actions::checked;
use crate::fixes::{Fixture, after, capture, tree};
use crate::rollback::rewritten;

const OSD_DUMP: &str = "ceph_osd_dump_--format_json";

/// The output as one line.
fn output(tree: Tree, arguments: &str) -> String {
    Vec::from_iter(Fixture::serve(tree).run(arguments).stdout.split_whitespace()).join(" ")
}

#[test]
fn screen_and_why_show_the_first_step_that_has_not_happened() {
    for (name, object, steps) in [
        ("phantom-osd", "osd.3", "osd.3: ✔ ID created · ✖ pod runs"),
        ("bucket-fills-the-osds", "osd.0", "osd.0: ✔ ID created · ✔ pod runs · ✔ up · ✔ in · ✖ has room"),
        ("mon-table-files-fail-checksum", "mon.b", "mon.b: ✔ node chosen · ✔ Service · ✔ pod starts · ✖ store opens"),
        (
            "reused-disk-has-lvm-label",
            "node/node3",
            "on node3: ✔ node selected · ✔ prepare job ran · ✖ device accepted",
        ),
        ("leftover-key-blocks-new-osd", "node/node1", "✔ device accepted · ✖ ID and key created"),
        ("bootstrap-osd-has-other-caps", "node/node1", "✔ device accepted · ✖ ID and key created"),
    ] {
        for arguments in ["diagnose", &format!("why {object}")] {
            let screen = output(capture(name), arguments);
            assert!(screen.contains(steps), "{name}, {arguments}: {screen}");
        }
    }
}

#[test]
fn failed_update_is_the_step_of_the_osd_that_the_error_names() {
    let why = |osd: &str| output(capture("device-class-set-twice"), &format!("why {osd}"));
    assert!(why("osd.2").contains("✖ may be updated") && !why("osd.1").contains("may be updated"), "{}", why("osd.2"));
}

#[test]
fn step_that_ceph_cannot_show_is_unknown() {
    let screen = output(after(tree("healthy-classic-podnet"), json!([{"no_quorum": ["a"]}])), "why osd.1 -v");
    assert!(screen.contains("? ID created · ✔ pod runs · ? up · ? in · ? has room"), "{screen}");
}

#[test]
fn healthy_daemons_and_nodes_have_no_stopped_step() {
    for object in ["osd.0", "mon.a", "node/node1"] {
        let screen = output(capture("phantom-osd"), &format!("why {object}"));
        assert!(
            !screen.contains("ID created") && !screen.contains("node chosen") && !screen.contains("node selected"),
            "{screen}"
        );
    }
}

#[test]
fn id_that_has_never_been_up_is_purged_only_with_consent() {
    let fixture = Fixture::serve(capture("phantom-osd"));
    let plan = fixture.proposals("OSD005").remove(0);
    let steps = Vec::from_iter(plan["steps"].as_array().unwrap().iter().map(|it| &it["does"]));
    assert_eq!(steps, ["run ceph osd purge-new osd.3 --yes-i-really-mean-it"]);
    assert_eq!(plan["risk"], "irreversible");
    assert_eq!(fixture.run("fix OSD005 --yes").code, Some(5));
    assert_eq!(fixture.changes_made(), [""; 0]);
}

fn without_job_of_node3() -> Tree {
    let mut tree = capture("phantom-osd");
    for file in ["core/pods.yaml", "batch/jobs.yaml"] {
        let path = format!("namespaces/rook-ceph/{file}");
        let mut objects = tree.file(&path).unwrap().objects().unwrap();
        objects.retain(|it| !it["metadata"]["name"].as_str().unwrap().starts_with("rook-ceph-osd-prepare-node3"));
        put_list(&mut tree, &path, objects);
    }
    tree
}

#[test]
fn id_that_has_been_up_or_may_have_a_disk_is_not_purged() {
    const UUID: &str = "e46f0ca7-c0a5-42a8-a88a-05982be9ffb7";
    let edit = |end: &str, change: &dyn Fn(&str) -> String| rewritten(capture("phantom-osd"), end, change);
    let log = "provision/provision/logs/current.log";
    for (case, tree) in [
        ("was up", edit(OSD_DUMP, &|it| it.replace(r#""up_from":0"#, r#""up_from":7"#))),
        ("has a disk", edit(log, &|it| format!("{it}I | cephosd: devices = [{{ID:3 Cluster:ceph UUID:{UUID}}}]\n"))),
        ("a node has no job", without_job_of_node3()),
        ("log is cut", edit(log, &|it| it.replace("discovering hardware", ""))),
        ("log is empty", edit(log, &|_| String::new())),
    ] {
        let report = output(tree, "diagnose -o json");
        assert!(report.contains("has no Deployment") && !report.contains("purge-new"), "{case}");
    }
}

#[test]
fn leftover_key_is_the_one_cause_and_is_removed_if_ceph_has_it() {
    let fixture = Fixture::serve(capture("leftover-key-blocks-new-osd"));
    assert_eq!(fixture.run("diagnose -o json").json()["rootCauses"].as_array().unwrap().len(), 1);
    let plan = fixture.proposals("OSD002").remove(0).to_string();
    assert!(plan.contains("grep -vqw 3 && ") && plan.contains("auth rm osd.3"), "{plan}");

    let removed =
        rewritten(capture("leftover-key-blocks-new-osd"), "osd-keys.stdout", |it| it.replace("osd.3", "osd.7"));
    assert!(!output(removed, "diagnose -o json").contains("auth rm"));
}

#[test]
fn id_and_key_of_an_osd_in_use_are_kept() {
    for task in [CephTask::PurgeNewOsd(1), CephTask::RemoveOsdKey(1)] {
        let line = checked(tree("healthy-classic-podnet"), Mutation::CephTask(task));
        assert!(line.starts_with("not now, as osd.1 is in use"), "{line}");
    }
}

/// The server of the tests lets any OSD stop while all PGs are clean.
#[test]
fn pool_is_not_blamed_once_ceph_lets_the_osd_stop() {
    let report = Fixture::serve(capture("min-size-blocks-osd-rollout")).run("diagnose -o json").json();
    assert!(report["findings"].as_array().unwrap().iter().all(|it| it["code"] != "IMG004"), "{report}");
}

#[test]
fn wipe_is_a_comment_that_tests_the_uuid() {
    let report = Fixture::serve(capture("reused-disk-has-lvm-label")).run("diagnose -o json").json();
    let commands =
        report["findings"].as_array().unwrap().iter().flat_map(|it| it["remedy"]["commands"].as_array().unwrap());
    let wipes = Vec::from_iter(commands.filter_map(|it| it.as_str()).filter(|it| it.contains("wipefs -a")));
    assert!(matches!(wipes[..], [it] if it.starts_with('#') && it.contains("grep -q q3VtLx-8dKe-")), "{wipes:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn full_ratio_is_set_back_only_when_there_is_room() {
    needs!("python3");
    let fixture = Fixture::serve(capture("bucket-fills-the-osds"));
    let ratios = || {
        Vec::from_iter(
            fixture.changes_made().iter().filter_map(|it| Some(it.split_once("set-full-ratio ")?.1.to_owned())),
        )
    };
    let reads = || fixture.double.requests().len();
    std::thread::scope(|threads| {
        threads.spawn(|| fixture.typed("fix OSD008 --timeout 60s", "override-setting\ny\ny\n"));
        fixture.until(|| !ratios().is_empty());
        let before = reads();
        fixture.until(|| reads() > before + 20);
        assert_eq!(ratios(), ["0.965"]);
        fixture.double.change(|changed| {
            changed.edit_ceph("rook-ceph", "osd df", |df| {
                df["nodes"].as_array_mut().unwrap().iter_mut().for_each(|it| it["utilization"] = 50.into());
            });
        });
        fixture.until(|| ratios().len() > 1);
    });
    assert_eq!(ratios(), ["0.965", "0.95"]);
}

#[test]
fn encrypted_disk_is_closed_before_its_osd_is_purged() {
    const UUID: &str = "a90fc671-2557-4717-aeb4-9a9eaed1d162";
    let report = Fixture::serve(capture("vm-encrypted-osd-disk-swapped")).run("diagnose -o json").json();
    let finding = report["findings"].as_array().unwrap().iter().find(|it| it["code"] == "OSD006").unwrap();
    let lines = Vec::from_iter(finding["remedy"]["commands"].as_array().unwrap().iter().filter_map(|it| it.as_str()));
    let [.., close, purge, restart] = lines[..] else { panic!("{lines:?}") };
    assert!(
        close.contains(&format!("-osd--block--{}", UUID.replace('-', "--"))) && close.contains("on node4"),
        "{close}"
    );
    assert!(purge.starts_with('#') && purge.contains(UUID) && !purge.contains("--force"), "{purge}");
    assert!(restart.contains("restart deployment rook-ceph-operator"), "{restart}");
}

#[test]
fn without_a_quorum_the_mons_are_patched_before_the_cluster() {
    let fixture = Fixture::serve(capture("taint-keeps-two-mons-off"));
    let plan = fixture
        .run("fix MON006/Deployment/rook-ceph/rook-ceph-mon-a --set choice=set-tolerations --dry-run -o json")
        .json();
    let steps = plan["steps"].as_array().unwrap().iter().map(|it| it["object"]["name"].as_str().unwrap_or("wait"));
    assert_eq!(Vec::from_iter(steps), ["rook-ceph-mon-a", "rook-ceph-mon-b", "wait", "rook-ceph"]);
}
