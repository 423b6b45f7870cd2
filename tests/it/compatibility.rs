//! Files that the program wrote at earlier commits, in `tests/data/<commit>`, are opened whole by today's.

use std::path::PathBuf;

use rookdoctor::fix::consumers::Consumer;
use rookdoctor::fix::journal::Entry;
use serde_json::{Value, json};

use crate::cli::program;
use crate::fixes::{Fixture, Ran, capture, heal};

const STALE: &str = "story5-kubeovn-after-reboot";

/// What one commit wrote.
#[derive(Clone, Copy)]
struct Written(&'static str);

const AT_4F54DFC: Written = Written("4f54dfc");
const AT_53C01B3D: Written = Written("53c01b3d");
const AT_0A978F8E: Written = Written("0a978f8e");

impl Written {
    fn file(self, name: &str) -> String {
        let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/data").join(self.0).join(name);
        path.display().to_string()
    }

    fn text(self, name: &str) -> String {
        std::fs::read_to_string(self.file(name)).unwrap()
    }

    fn json(self, name: &str) -> Value {
        serde_json::from_str(&self.text(name)).unwrap()
    }

    /// A cluster, for a user who has this commit's journal.
    fn with_journal(self, cluster: &str) -> Fixture {
        self.with_journal_of("fixes.jsonl", Fixture::of(cluster))
    }

    fn with_journal_of(self, file: &str, fixture: Fixture) -> Fixture {
        let directory = fixture.state().join("kubectl-rookdoctor");
        std::fs::create_dir_all(&directory).unwrap();
        std::fs::copy(self.file(file), directory.join("fixes.jsonl")).unwrap();
        fixture
    }

    /// The cluster in which this ConfigMap was written.
    fn with_config_map(self, file: &str) -> Fixture {
        let map = self.json(file);
        let path = format!("namespaces/rook-ceph/core/configmaps/{}.yaml", map["metadata"]["name"].as_str().unwrap());
        let list = json!({"apiVersion": "v1", "kind": "List", "items": [map]});
        Fixture::changed(STALE, move |cluster| cluster.write(&path, list.to_string()))
    }
}

/// Runs a test on the files of every commit.
fn each_commit(test: impl Fn(Written)) {
    for written in [AT_4F54DFC, AT_53C01B3D, AT_0A978F8E] {
        let ended = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| test(written)));
        assert!(ended.is_ok(), "the files of {}: see above", written.0);
    }
}

fn run(args: &[&str]) -> Ran {
    Ran::new(&program().args(args).output().unwrap())
}

/// A capture gives the same result, and a suppression still applies.
#[test]
fn a_capture_and_a_suppression() {
    each_commit(|written| {
        let then = written.json("report.json");
        let now = run(&["--bundle", &written.file("capture.tar.gz"), "-o", "json"]);
        let report = now.json();
        assert_eq!((&report["rootCauses"], now.code), (&then["rootCauses"], Some(1)), "{now:?}");
        for field in ["apiVersion", "verdict", "cluster", "exitCode"] {
            assert_eq!(report[field], then[field], "{field}");
        }
        let covered = run(&[
            "--bundle",
            &written.file("capture.tar.gz"),
            "--suppressions",
            &written.file("suppressions.yaml"),
            "-o",
            "json",
        ]);
        let finding = covered.json()["findings"].as_array().unwrap().iter().find(|it| it["code"] == "NODE011").cloned();
        assert_eq!(finding.unwrap()["suppressed"]["reason"], "drained for new disks", "{covered:?}");
    });
}

/// A report is compared with what the same cluster says today: what was found then is known, and not new.
#[test]
fn a_report() {
    each_commit(|written| {
        for report in ["report.json", "report.yaml"] {
            let ran = run(&["diff", &written.file(report), &written.file("capture.tar.gz"), "-o", "json"]);
            let stayed = ran.json()["items"][0]["stayed"].to_string();
            assert!(stayed.contains("NODE011/Node/agate-3"), "{report}: {ran:?}");
        }
    });
}

/// A fix that was killed then is finished now.
#[test]
fn a_journal_with_a_fix_that_was_broken_off() {
    each_commit(|written| {
        let fixture = written.with_journal(STALE);
        let id = fixture.unfinished().expect("the fix of then");
        let told = fixture.run("fix OVN007 --yes");
        assert!(told.code == Some(5) && told.says(&format!("fix finish {id}")), "{told:?}");
        fixture.double.change(|cluster| {
            // The pod that it deleted has its successor.
            cluster
                .edit("kube-system", "pods", "ovs-ovn-kc2tb", |pod| pod["metadata"]["name"] = "ovs-ovn-zzz7x".into());
            heal::node(cluster, "ash-w2");
        });
        let finished = fixture.run(&format!("fix finish {id} --yes -o json"));
        assert_eq!((finished.code, &finished.json()["ended"]), (Some(0), &"verified".into()), "{finished:?}");
    });
}

/// `publish` adopts the old ConfigMap and does not repeat earlier reports.
#[test]
fn a_config_map_of_publish() {
    each_commit(|written| {
        let fixture = written.with_config_map("configmap.json");
        let ran = fixture.run("publish --configmap rook-ceph/rookdoctor-report");
        assert_eq!(ran.code, Some(0), "{ran:?}");
        let events = fixture.double.writes().into_iter().filter(|write| write.contains("/events"));
        assert_eq!(events.collect::<Vec<_>>(), [] as [&str; 0], "{ran:?}");
    });
}

/// The anonymized capture of an issue gives the cause that its report names.
#[test]
fn a_capture_for_an_issue() {
    let now = run(&["--bundle", &AT_53C01B3D.file("issue.tar.gz"), "-o", "json"]);
    assert_eq!((&now.json()["rootCauses"], now.code), (&json!(["NODE011/Node/machine-003"]), Some(1)), "{now:?}");
    let then = AT_53C01B3D.text("issue.md");
    assert!(then.contains("NODE011") && then.contains("machine-003"), "{then}");
}

/// A remedy's patch that was applied then is undone now.
#[test]
fn a_journal_with_a_remedy_that_was_applied() {
    const OPERATOR: &str = "rook-ceph-operator";
    let fixture = AT_53C01B3D.with_journal("OPR001-operator-down");
    fixture.double.change(|cluster| {
        cluster.edit("rook-ceph", "deployments", OPERATOR, |it| it["spec"]["replicas"] = 1.into());
    });
    let history = fixture.run("fix history -o json");
    let fix = &history.json()["items"][0];
    assert_eq!((&fix["state"], history.stderr.as_str()), (&json!("verified"), ""), "{history:?}");
    let undone = fixture.run(&format!("fix undo {} --yes", fix["id"].as_str().unwrap()));
    let operator = fixture.double.object("rook-ceph", "deployments", OPERATOR).unwrap();
    assert_eq!((undone.code, &operator["spec"]["replicas"]), (Some(0), &json!(0)), "{undone:?}");
}

/// What a guard did then is in the history, step by step.
#[test]
fn a_config_map_of_guard() {
    let history = AT_53C01B3D.with_config_map("guard.json").run("fix history -o json");
    let fix = &history.json()["items"][0];
    assert_eq!(fix["finding"], "OVN007/Pod/kube-system/ovs-ovn@ash-w2", "{history:?}");
    assert_eq!((&fix["state"], &fix["guarded"]), (&json!("verified"), &json!(true)), "{history:?}");
    assert!(fix["steps"].as_array().unwrap().iter().all(|step| step["state"] == "done"), "{history:?}");
}

/// Asserts that `now` has every value of `then`. It may have further fields.
fn assert_keeps(now: &Value, then: &Value, path: &str) {
    match then {
        Value::Object(fields) => {
            fields.iter().for_each(|(key, it)| assert_keeps(&now[key], it, &format!("{path}/{key}")))
        }
        Value::Array(items) => {
            assert_eq!(now.as_array().map(Vec::len), Some(items.len()), "{path}");
            items.iter().enumerate().for_each(|(at, it)| assert_keeps(&now[at], it, &format!("{path}/{at}")));
        }
        _ => assert_eq!(now, then, "{path}"),
    }
}

/// `actions.jsonl` has the acts and consumers that earlier journals lack.
#[test]
fn journals_are_read_without_loss() {
    let guard = AT_0A978F8E.json("guard.json")["data"]["fixes.jsonl"].as_str().unwrap().to_owned();
    for journal in [AT_0A978F8E.text("fixes.jsonl"), AT_0A978F8E.text("actions.jsonl"), guard] {
        for line in journal.lines() {
            let entry: Entry = serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}"));
            assert_keeps(&serde_json::to_value(&entry).unwrap(), &serde_json::from_str(line).unwrap(), &entry.id);
        }
    }
}

/// No test cluster gives a plan with this consumer, so no stored journal has it.
#[test]
fn first_osd_keeps_its_name_in_a_journal() {
    assert_eq!(serde_json::from_value::<Consumer>(json!({"kind": "firstOsd"})).unwrap(), Consumer::FirstOsd);
}

/// A captured cluster with `actions.jsonl` as the journal, and the id of its fix for this check.
fn with_actions(cluster: &str, code: &str) -> (Fixture, String) {
    let fixture = AT_0A978F8E.with_journal_of("actions.jsonl", Fixture::serve(capture(cluster)));
    let history = fixture.run("fix history -o json").json();
    let fix = history["items"].as_array().unwrap().iter().find(|it| it["finding"].as_str().unwrap().starts_with(code));
    (fixture, fix.unwrap()["id"].as_str().unwrap().to_owned())
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn patch_of_a_driver_is_undone_from_the_journal() {
    const DRIVER: &str = "rook-ceph.rbd.csi.ceph.com";
    let (fixture, id) = with_actions("driver-without-snapshotter", "CSI017");
    fixture.double.change(|cluster| {
        cluster.edit("rook-ceph", "drivers", DRIVER, |it| it["spec"]["snapshotPolicy"] = "volumeSnapshot".into());
    });
    let undone = fixture.run(&format!("fix undo {id} --yes --timeout 30s"));
    let driver = fixture.double.object("rook-ceph", "drivers", DRIVER).unwrap();
    assert_eq!((undone.code, &driver["spec"]["snapshotPolicy"]), (Some(0), &json!("none")), "{undone:?}");
}

/// The fix was killed after it deleted the PVC, so only the journal has its manifest.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn deleted_pvc_is_recreated_from_the_journal() {
    const PVCS: &str = "persistentvolumeclaims";
    let (fixture, id) = with_actions("restore-too-small", "CSI010");
    fixture.double.change(|cluster| cluster.remove("default", PVCS, "restored"));
    fixture.double.on("POST /api/v1/namespaces/default/persistentvolumeclaims*", |cluster| {
        cluster.edit("default", PVCS, "restored", |it| it["status"]["phase"] = "Bound".into());
    });
    let finished = fixture.run(&format!("fix finish {id} --yes --timeout 30s"));
    let pvc = fixture.double.object("default", PVCS, "restored").unwrap_or_default();
    assert_eq!(pvc["spec"]["resources"]["requests"]["storage"], "100Mi", "{finished:?}");
}

#[test]
fn capture_for_an_issue_with_withheld_values_gives_its_cause() {
    let now = run(&["--bundle", &AT_0A978F8E.file("issue.tar.gz"), "-o", "json"]);
    assert_eq!((&now.json()["rootCauses"], now.code), (&json!(["NODE011/Node/machine-003"]), Some(1)), "{now:?}");
}

#[test]
fn fix_of_a_later_guard_is_in_the_history() {
    let history = AT_0A978F8E.with_config_map("guard.json").run("fix history -o json");
    let fix = &history.json()["items"][0];
    assert_eq!(fix["finding"], "OVN007/Pod/kube-system/ovs-ovn@ash-w2", "{history:?}");
    assert_eq!((&fix["state"], &fix["guarded"]), (&json!("verified"), &json!(true)), "{history:?}");
}
