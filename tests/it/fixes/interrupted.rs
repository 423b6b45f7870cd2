//! However `fix` ends, nothing stays paused.

use std::process::Stdio;
use std::sync::{Arc, OnceLock};

use serde_json::{Value, json};

use super::audit::{ACCEPT_ALL, reconcile_error};
use super::{Fixture, heal};

const STOP: &str = "kubectl -n {ns} scale deployment rook-ceph-operator --replicas=0";
const START: &str = "kubectl -n {ns} scale deployment rook-ceph-operator --replicas=1";
const PATCH: &str =
    r#"kubectl -n {ns} patch cephcluster {cluster} --type merge -p '{"spec":{"monitoring":{"port":9284}}}'"#;

/// A cluster, and the arguments that fix it.
type Prepared = (Fixture, String);

/// A fault whose remedy, from a site's own knowledge, is these commands.
fn with_remedy(commands: &[&str]) -> Prepared {
    const ERROR: &str = "the site's own error";
    let fixture = reconcile_error(ERROR);
    let step =
        |(at, command)| if at == 0 { json!({"disrupts": command}) } else { json!({"disrupts": command, "if": "then"}) };
    let run: Vec<Value> = commands.iter().enumerate().map(step).collect();
    let fact = json!({"id": "site-error", "says": ERROR, "seen": ERROR, "lasts": true, "means": "x", "cure": "Fix it.", "source": "wiki", "run": run});
    let directory = fixture.state().join("knowledge");
    std::fs::create_dir(&directory).unwrap();
    std::fs::write(directory.join("site.yaml"), json!({"messages": [fact]}).to_string()).unwrap();
    let healthy = super::tree("healthy-classic-podnet");
    fixture.double.on("PATCH /apis/apps/v1/namespaces/rook-ceph/deployments/rook-ceph-operator*", move |cluster| {
        cluster.restore(&healthy, "namespaces/rook-ceph/core/pods");
        cluster.restore(&healthy, "namespaces/rook-ceph/pods/rook-ceph-operator");
        if cluster.object("rook-ceph", "deployments", "rook-ceph-operator").unwrap()["spec"]["replicas"] == 0 {
            heal::names(cluster, "rook-ceph", "rook-ceph-operator")
                .iter()
                .for_each(|pod| cluster.remove("rook-ceph", "pods", pod));
        }
    });
    fixture.double.on("PATCH /apis/ceph.rook.io/*", |cluster| {
        heal::events(cluster);
        let ready = json!({"status": {"phase": "Ready", "message": null, "conditions": []}});
        cluster.edit("rook-ceph", "cephclusters", "rook-ceph", |it| json_patch::merge(it, &ready));
    });
    (fixture, format!("fix OPR004 --yes {ACCEPT_ALL} --knowledge {}", directory.display()))
}

/// Everything that these plans pause.
fn state(fixture: &Fixture) -> Value {
    let field = |ns, plural, pointer| -> Vec<Option<Value>> {
        fixture.double.objects(ns, plural).iter().map(|it| it.pointer(pointer).cloned()).collect()
    };
    json!({
        "cordons": field("", "nodes", "/spec/unschedulable"),
        "replicas": field("rook-ceph", "deployments", "/spec/replicas"),
        "classes": field("", "storageclasses", "/metadata/name"),
        "noout": fixture.changes_made().iter().rfind(|it| it.contains("noout")).is_some_and(|it| !it.contains("unset")),
    })
}

/// Sends a signal while the server handles the write with this index.
fn signalled(fixture: &Fixture, arguments: &str, signal: &'static str, at: usize) {
    let pid = Arc::new(OnceLock::<u32>::new());
    let (target, mut writes) = (Arc::clone(&pid), 0..);
    fixture.double.on("*", move |_| {
        if writes.next() == Some(at) {
            assert!(crate::programs::kill(signal, *target.wait()));
        }
    });
    let child = fixture.command(arguments).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    pid.set(child.id()).unwrap();
    let ran = super::Ran::new(&child.wait_with_output().unwrap());
    assert!(
        ran.code.is_none() == (signal == "-KILL") && (ran.code.is_none() || ran.says("stopping after this step")),
        "{ran:?}"
    );
}

fn never_stays_paused(prepare: impl Fn() -> Prepared) {
    let (whole, arguments) = prepare();
    let before = state(&whole);
    let ran = whole.run(&format!("{arguments} --timeout 2m"));
    assert_eq!((ran.code, state(&whole)), (Some(0), before.clone()), "{ran:?}");
    let (changes, mut was_paused) = (whole.changes_made(), false);
    for (at, write) in whole.double.writes().iter().enumerate().filter(|(_, write)| changes.contains(write)) {
        for (signal, then) in [("-INT", "finish"), ("-TERM", "undo"), ("-KILL", "finish"), ("-KILL", "undo")] {
            let (fixture, arguments) = prepare();
            signalled(&fixture, &arguments, signal, at);
            match signal {
                "-KILL" => was_paused |= state(&fixture) != before,
                _ => assert_eq!(state(&fixture), before, "{signal} at {write}"),
            }
            let ran = fixture.unfinished().map(|id| fixture.run(&format!("fix {then} {id} --yes --timeout 2m")));
            assert_eq!(
                (state(&fixture), fixture.unfinished()),
                (before.clone(), None),
                "{signal} at {write}, {then}: {ran:?}"
            );
        }
    }
    assert!(was_paused, "the plan pauses nothing");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn noout_is_unset() {
    never_stays_paused(|| (Fixture::healing(&super::ovn::CASES[0]), "fix OVN007 --yes".to_owned()));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_storage_class_is_created_again() {
    never_stays_paused(|| {
        let fixture = Fixture::of("CSI016-backend-missing");
        fixture.double.on("POST /apis/storage.k8s.io/v1/storageclasses*", heal::pvc);
        (fixture, "fix CSI016/StorageClass/block-misspelt#replicpool --yes --set choice=use-replicapool".to_owned())
    });
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn the_operator_is_started() {
    never_stays_paused(|| with_remedy(&[STOP, PATCH, START]));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_node_is_uncordoned() {
    never_stays_paused(|| with_remedy(&["kubectl cordon birch-w1", PATCH, "kubectl uncordon birch-w1"]));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn nested_pauses_end() {
    never_stays_paused(|| with_remedy(&["kubectl cordon birch-w1", STOP, PATCH, START, "kubectl uncordon birch-w1"]));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_timeout_ends_the_pause() {
    let fixture = Fixture::of("story5-kubeovn-after-reboot");
    let ran = fixture.run("fix OVN007 --yes --timeout 15s");
    assert!(ran.code == Some(4) && ran.says("--timeout has expired"), "{ran:?}");
    assert!(fixture.changes_made().last().unwrap().contains("unset-group noout"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn step_before_that_of_a_person_is_applied_and_is_not_called_verified() {
    let (fixture, arguments) = with_remedy(&[PATCH, "kubectl -n {ns} edit cephcluster {cluster}"]);
    let ran = fixture.typed(&format!("{} --timeout 60s", arguments.replace(" --yes", "")), "y\nq\nq\nq\n");
    let made = fixture.changes_made();
    assert!(made.len() == 1 && made[0].contains("cephclusters/rook-ceph"), "{made:?} {ran:?}");
    assert!(ran.says("the fix is not complete yet") && ran.says("stopped before step 2"), "{ran:?}");
    assert!(!ran.says("fixed and verified"), "{ran:?}");
    let id = ran.stdout.split_once("not complete yet (").unwrap().1.split_once(')').unwrap().0;
    let finished = fixture.run(&format!("fix finish {id} --yes"));
    assert!(finished.code != Some(0) && finished.says("--set done=1"), "{finished:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn only_a_fix_that_has_left_something_paused_blocks_the_next() {
    let killed = |commands: &[&str]| {
        let (fixture, arguments) = with_remedy(commands);
        // After the Lease, the first change and its Event.
        assert!(fixture.killed_after(3, &arguments) && fixture.unfinished().is_some());
        fixture.run("fix CEPH002 --yes")
    };
    let paused = killed(&["kubectl cordon birch-w1", PATCH, "kubectl uncordon birch-w1"]);
    assert!(paused.code == Some(5) && paused.says("finish or undo the earlier fix first"), "{paused:?}");
    let free = killed(&[PATCH, &PATCH.replace("9284", "9285")]);
    assert!(free.code == Some(0) && free.says("unfinished, with nothing paused"), "{free:?}");
}
