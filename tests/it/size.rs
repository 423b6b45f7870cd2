//! More failing objects than a check opens one by one: each keeps its own cause, and the counts are true.

use std::collections::BTreeSet;
use std::time::Duration;

use rookdoctor::diagnosis::{Diagnosis, ask};
use rookdoctor::facts::archive::Tree;
use rookdoctor::fix::Condition;
use rookdoctor::fix::condition::Held;
use rookdoctor::fix::consumers::Consumer;
use serde_json::{Value, json};

use crate::fixes::{Fixture, Ran};
use crate::support::{base, bundle, run};

const HEALTHY: &str = "healthy-classic-podnet";
const RBD: &str = "rook-ceph.rbd.csi.ceph.com";
/// Twenty minutes and thirty seconds before the recording.
const BEGAN: &str = "2024-07-09T07:32:00Z";
const LATELY: &str = "2024-07-09T07:52:01Z";
const MANY: usize = 45;
/// Only the last object has the second error.
const ERRORS: [&str; 2] = ["rados: ret=-13, Permission denied", "pool not found: pool ID(9) not found in Ceph cluster"];

fn put(tree: &mut Tree, folder: &str, kind: &str, name: &str, mut object: Value) {
    (object["apiVersion"], object["kind"]) = ("v1".into(), kind.into());
    object["metadata"] = json!({"name": name, "uid": format!("uid-{name}"), "creationTimestamp": BEGAN});
    if folder.starts_with("namespaces") {
        object["metadata"]["namespace"] = "apps".into();
    }
    tree.write(&format!("{folder}/{name}.yaml"), object.to_string().into_bytes());
}

fn warn(tree: &mut Tree, (kind, name): (&str, &str), reason: &str, message: &str) {
    let event = json!({"involvedObject": {"kind": kind, "namespace": "apps", "name": name}, "type": "Warning",
        "reason": reason, "message": message, "count": 9, "firstTimestamp": BEGAN, "lastTimestamp": LATELY});
    put(tree, "namespaces/apps/core/events", "Event", &format!("{name}.1"), event);
}

fn pod(tree: &mut Tree, name: &str, volumes: Value, (phase, waits): (&str, &str)) {
    let status = json!({"name": "app", "ready": false, "state": {"waiting": {"reason": waits}}});
    let ready = json!({"type": "Ready", "status": "False", "lastTransitionTime": BEGAN});
    let pod = json!({"spec": {"nodeName": "birch-w1", "containers": [{"name": "app", "image": "app:1"}], "volumes": volumes},
        "status": {"phase": phase, "conditions": [ready], "containerStatuses": [status]}});
    put(tree, "namespaces/apps/core/pods", "Pod", name, pod);
}

fn pvc(tree: &mut Tree, name: &str, volume: &str, phase: &str) {
    let pvc =
        json!({"spec": {"storageClassName": "rook-ceph-block", "volumeName": volume}, "status": {"phase": phase}});
    put(tree, "namespaces/apps/core/persistentvolumeclaims", "PersistentVolumeClaim", name, pvc);
}

fn with_many(add: impl Fn(&mut Tree, &str, &str)) -> Diagnosis {
    let mut tree = base(HEALTHY);
    for at in 1..=MANY {
        let error = format!("rpc error: code = Internal desc = {}", ERRORS[usize::from(at == MANY)]);
        add(&mut tree, &format!("app-{at:02}"), &error);
    }
    run(&bundle(tree))
}

/// How many of the objects each finding of a check is about.
fn counts(diagnosis: &Diagnosis, code: &str) -> BTreeSet<usize> {
    let findings = diagnosis.findings.iter().filter(|it| it.check.code == code);
    findings.map(|it| it.finding.objects.iter().filter(|it| it.name.starts_with("app-")).count()).collect()
}

fn cannot_mount(tree: &mut Tree, name: &str, error: &str) {
    let (data, volume) = (format!("data-{name}"), format!("pvc-{name}"));
    let volumes = json!([{"name": "data", "persistentVolumeClaim": {"claimName": data}}]);
    pod(tree, name, volumes, ("Pending", "ContainerCreating"));
    pvc(tree, &data, &volume, "Bound");
    let spec = json!({"storageClassName": "rook-ceph-block", "csi": {"driver": RBD}, "claimRef": {"namespace": "apps", "name": data}});
    let pv = json!({"spec": spec, "status": {"phase": "Bound"}});
    put(tree, "cluster-scoped-resources/core/persistentvolumes", "PersistentVolume", &volume, pv);
    warn(
        tree,
        ("Pod", name),
        "FailedMount",
        &format!("MountVolume.MountDevice failed for volume \"{volume}\" : {error}"),
    );
}

#[test]
fn every_pod_that_cannot_mount_is_in_the_finding_of_its_own_error() {
    assert_eq!(counts(&with_many(cannot_mount), "CSI011"), [1, MANY - 1].into());
}

#[test]
fn requests_do_not_grow_with_the_pods_that_cannot_mount() {
    let requests = |count: usize| {
        let mut tree = base(HEALTHY);
        for at in 0..count {
            let error = format!("rpc error: code = Internal desc = {}", ERRORS[at % 2]);
            cannot_mount(&mut tree, &format!("app-{at:03}"), &error);
        }
        let fixture = Fixture::serve(tree);
        let ran = fixture.run("diagnose -q");
        assert!(ran.says("CSI011"), "{ran:?}");
        fixture.double.requests().len()
    };
    let (few, many) = (requests(MANY), requests(3 * MANY));
    assert!(many < few + MANY, "{few} requests, then {many}");
}

#[test]
fn every_pending_pvc_is_in_the_finding_of_its_own_error() {
    let diagnosis = with_many(|tree, name, error| {
        pvc(tree, name, "", "Pending");
        warn(
            tree,
            ("PersistentVolumeClaim", name),
            "ProvisioningFailed",
            &format!("failed to provision volume: {error}"),
        );
    });
    assert_eq!(counts(&diagnosis, "CSI010"), [1, MANY - 1].into());
}

#[test]
fn crash_loops_without_a_volume_leave_no_check_unknown() {
    let diagnosis = with_many(|tree, name, _| {
        pod(tree, name, json!([]), ("Running", "CrashLoopBackOff"));
        warn(tree, ("Pod", name), "BackOff", "Back-off restarting failed container app");
    });
    let blind = diagnosis.outcomes.iter().filter(|it| !it.blind.is_empty()).map(|it| it.check.code);
    assert_eq!((Vec::from_iter(blind), diagnosis.roots.len()), (Vec::new(), 0));
}

/// On two of three nodes, neither driver is registered until its plugin is restarted.
fn unregistered() -> Fixture {
    let fixture = Fixture::of(HEALTHY);
    for node in ["birch-w1", "birch-w2"] {
        for pod in fixture.double.objects("rook-ceph", "pods").iter().filter(|it| it["spec"]["nodeName"] == node) {
            let name = pod["metadata"]["name"].as_str().unwrap();
            let family = name.strip_prefix("csi-").and_then(|it| it.split_once("plugin-"));
            let Some((family, _)) = family.filter(|(_, rest)| !rest.contains('-')) else { continue };
            let driver = json!({"name": format!("rook-ceph.{family}.csi.ceph.com"), "nodeID": node});
            fixture.double.on(&format!("DELETE /api/v1/namespaces/rook-ceph/pods/{name}"), move |cluster| {
                cluster.edit("", "csinodes", node, |it| {
                    it["spec"]["drivers"].as_array_mut().unwrap().push(driver.clone())
                });
            });
        }
        fixture.double.change(|it| it.edit("", "csinodes", node, |it| it["spec"]["drivers"] = json!([])));
    }
    fixture
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn one_fault_in_many_places_is_shown_as_one_plan() {
    let fixture = unregistered();
    let [short, long] = ["", " -v"].map(|it| fixture.run(&format!("fix CSI006 --dry-run{it}")));
    let plans = |ran: &Ran| ran.stdout.matches("Steps  ").chain(ran.stdout.matches("1. delete pod")).count();
    assert!(plans(&short) == 1 && short.says("3 more have the same fault and the same plan"), "{short:?}");
    assert_eq!((plans(&long), short.code), (4, long.code), "{long:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn one_answer_stands_for_the_others_once_the_first_is_fixed() {
    for (keys, restarts) in [("y\nn\n", 1), ("y\ny\n", 4)] {
        let fixture = unregistered();
        let ran = fixture.typed("fix CSI006", keys);
        let deleted =
            fixture.double.writes().iter().filter(|it| it.starts_with("DELETE") && it.contains("/pods/")).count();
        assert!(deleted == restarts && ran.says("Apply the same plan to 3 more"), "{deleted}: {ran:?}");
    }
}

/// A PVC that was created two seconds before the recording.
fn new_pvc(tree: &mut Tree, name: &str) {
    let metadata = json!({"name": name, "namespace": "apps", "creationTimestamp": "2024-07-09T07:52:29Z"});
    let pvc = json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata,
        "spec": {"storageClassName": "rook-ceph-block"}, "status": {"phase": "Pending"}});
    tree.write(&format!("namespaces/apps/core/persistentvolumeclaims/{name}.yaml"), pvc.to_string().into_bytes());
}

#[test]
fn every_request_that_waits_is_counted() {
    for suffix in ["", "-data"] {
        let diagnosis = with_many(|tree, name, _| new_pvc(tree, &format!("{name}{suffix}")));
        let waiting = diagnosis.findings.iter().find(|it| it.check.code == "CSI028").unwrap();
        let waiting = waiting.finding.summary.english();
        assert!(waiting.matches("app-").count() == 4 && waiting.ends_with(&format!(" {} more", MANY - 4)), "{waiting}");
    }
}

#[test]
fn new_pvcs_do_not_hide_one_that_is_stuck() {
    let last = format!("app-{MANY}");
    let diagnosis =
        with_many(|tree, name, _| if name == last { pvc(tree, name, "", "Pending") } else { new_pvc(tree, name) });
    assert_eq!(counts(&diagnosis, "CSI010"), [1].into());
}

#[test]
fn pasted_pods_with_one_status_share_a_finding() {
    let row = |at| format!("rook-ceph-osd-{at:03}-6d8f7c9b5-x7k2p   0/1     {:19}9          1h\n", "CrashLoopBackOff");
    let head = "$ kubectl -n rook-ceph get pods\nNAME                                READY   STATUS             RESTARTS   AGE\n";
    let last = "rook-ceph-osd-999-6d8f7c9b5-x7k2p   0/1     Pending            0          1h\n";
    let file = tempfile::NamedTempFile::with_prefix("pods").unwrap();
    std::fs::write(&file, [head, &String::from_iter((0..MANY).map(row)), last].concat()).unwrap();
    let output = crate::cli::run(&["--bundle", file.path().to_str().unwrap(), "-o", "json"]);
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let findings = report["findings"].as_array().unwrap().iter().filter(|it| it["code"] == "NODE017");
    assert_eq!(BTreeSet::from_iter(findings.map(|it| it["objects"].as_array().unwrap().len())), [1, MANY].into());
}

#[test]
fn a_fix_waits_for_the_last_of_many_consumers() {
    let names = Vec::from_iter((1..=MANY).map(|at| format!("app-{at:02}")));
    let cluster = run(&bundle(base(HEALTHY))).cluster.unwrap();
    let held = |has_pods: bool, failing: &str| {
        let mut tree = base(HEALTHY);
        for name in &names {
            pvc(&mut tree, name, "", if name == failing { "Pending" } else { "Bound" });
        }
        // The other pods are gone, and have no successor.
        pod(&mut tree, failing, json!([]), ("Pending", "ContainerCreating"));
        let consumer = |name: &String| match (has_pods, "apps".to_owned(), name.clone()) {
            (true, ns, name) => Consumer::Pod { ns, name, selector: String::new() },
            (false, ns, name) => Consumer::Pvc { ns, name },
        };
        let condition = Condition::ConsumersWork { consumers: names.iter().map(consumer).collect() };
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(ask(&bundle(tree), &cluster, Duration::from_secs(60), |facts| condition.judge(facts))).unwrap()
    };
    for has_pods in [false, true] {
        let last = held(has_pods, &names[MANY - 1]);
        assert!(matches!(&last, Held::No(why) if why.english().contains(&names[MANY - 1])), "{last:?}");
        assert_eq!(held(has_pods, "other"), Held::Yes);
    }
}

#[test]
fn the_successor_of_the_last_consumer_may_have_more_labels() {
    let mut tree = base(HEALTHY);
    let metadata = json!({"name": "web-new", "namespace": "apps", "labels": {"app": "web", "zone": "a"}});
    let successor = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "status": {"phase": "Pending"}});
    tree.write("namespaces/apps/core/pods/web-new.yaml", successor.to_string().into_bytes());
    let source = bundle(tree);
    let cluster = run(&source).cluster.unwrap();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    for (selector, works) in [("app=web", false), ("app=db", true)] {
        let gone = |at, selector: &str| Consumer::Pod {
            ns: "apps".into(),
            name: format!("old-{at}"),
            selector: selector.into(),
        };
        let consumers = (0..MANY).map(|at| gone(at, "")).chain([gone(MANY, selector)]).collect();
        let condition = Condition::ConsumersWork { consumers };
        let held = runtime.block_on(ask(&source, &cluster, Duration::from_secs(60), |facts| condition.judge(facts)));
        assert_eq!(held.unwrap() == Held::Yes, works, "{selector}");
    }
}
