//! Near misses and siblings of captured faults: what waits for something is not stuck, and what Ceph answers decides.

use rookdoctor::facts::archive::Tree;
use serde_json::{Value, json};

use crate::fixes::{after, capture, tree};
use crate::rollback::edited;
use crate::support;

const HEALTHY: &str = "healthy-classic-podnet";
const MON: &str = "rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon";
const PODS: &str = "namespaces/default/core/pods.yaml";

/// The code, summary and evidence of each root cause.
fn roots(tree: Tree) -> String {
    let diagnosis = support::run(&support::bundle(tree));
    let roots = diagnosis.findings.iter().enumerate().filter(|(at, _)| diagnosis.is_root(*at));
    let lines = roots.map(|(_, it)| {
        let evidence = Vec::from_iter(it.finding.evidence.iter().map(|it| &it.excerpt));
        format!("{} {} {evidence:?}\n", it.check.code, it.finding.summary.english())
    });
    lines.collect()
}

#[track_caller]
fn assert_roots(tree: Tree, has: &str) {
    let roots = roots(tree);
    assert!(roots.contains(has) && roots.is_empty() == has.is_empty(), "{roots}");
}

fn with_file(mut tree: Tree, path: &str, content: Value) -> Tree {
    tree.write(path, content.to_string().into_bytes());
    tree
}

fn objects(tree: &Tree, path: &str) -> Vec<Value> {
    tree.file(path).unwrap().objects().unwrap().to_vec()
}

/// Changes the pods whose name begins so.
fn with_pods(tree: Tree, prefix: &str, change: impl Fn(&mut Value)) -> Tree {
    let mut pods = objects(&tree, PODS);
    pods.iter_mut().filter(|it| it["metadata"]["name"].as_str().unwrap().starts_with(prefix)).for_each(change);
    with_file(tree, PODS, json!({"apiVersion": "v1", "kind": "PodList", "items": pods}))
}

#[test]
fn pvc_is_not_stuck_while_something_will_delete_its_pod() {
    let held = || capture("finished-job-holds-claim");
    assert_roots(
        with_pods(held(), "export", |it| it["metadata"]["deletionTimestamp"] = "2026-12-31T14:53:45Z".into()),
        "",
    );
    for (ttl, expected) in [(300, ""), (86_400, "finished pods")] {
        let job = json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "export", "namespace": "default"},
            "spec": {"ttlSecondsAfterFinished": ttl}});
        assert_roots(with_file(held(), "namespaces/default/batch/jobs/export.yaml", job), expected);
    }
}

#[test]
fn pvc_that_is_deleted_under_a_running_job_is_named_unless_the_job_cleans_up() {
    for (ttl, expected) in [(Some(300), ""), (None, "was deleted while in use")] {
        let running =
            with_pods(capture("finished-job-holds-claim"), "export", |it| it["status"]["phase"] = "Running".into());
        let job = json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "export", "namespace": "default"},
            "spec": {"ttlSecondsAfterFinished": ttl}});
        assert_roots(with_file(running, "namespaces/default/batch/jobs/export.yaml", job), expected);
    }
}

#[test]
fn unknown_finalizer_is_named_after_the_deadline() {
    for (deleted, expected) in [("2024-07-09T07:50:00Z", ""), ("2024-07-01T00:00:00Z", "example.org/backup")] {
        let pvcs = "namespaces/apps/core/persistentvolumeclaims.yaml";
        let patch = json!({"deletionTimestamp": deleted, "finalizers": ["example.org/backup"]});
        assert_roots(
            edited(tree(HEALTHY), pvcs, "data-postgres-0", |it| json_patch::merge(&mut it["metadata"], &patch)),
            expected,
        );
    }
}

#[test]
fn volume_in_use_on_another_node_is_found_without_its_event_unless_its_pod_is_leaving() {
    let no_events = json!({"apiVersion": "v1", "kind": "EventList", "items": []});
    let rollout = || capture("rolling-update-on-rwo-volume");
    assert_roots(with_file(rollout(), "namespaces/default/core/events.yaml", no_events), "ReadWriteOnce and in use");
    let leave = |it: &mut Value| it["metadata"]["deletionTimestamp"] = "2026-12-31T15:21:10Z".into();
    assert_roots(with_pods(rollout(), "charts-855bf5f989", leave), "");
}

#[test]
fn resource_in_a_namespace_without_a_cluster_is_stuck_after_the_first_retries() {
    for (created, expected) in [("2024-07-09T07:52:25Z", ""), ("2024-07-09T07:50:00Z", "Rook ignores CephBlockPool")] {
        let pool = json!({"apiVersion": "ceph.rook.io/v1", "kind": "CephBlockPool", "spec": {},
            "metadata": {"name": "fast", "namespace": "apps", "creationTimestamp": created}});
        assert_roots(with_file(tree(HEALTHY), "namespaces/apps/ceph.rook.io/cephblockpools/fast.yaml", pool), expected);
    }
    let users = "namespaces/default/ceph.rook.io/cephobjectstoreusers.yaml";
    let user = edited(capture("object-user-in-app-namespace"), users, "forge", |it| {
        it["spec"]["clusterNamespace"] = "rook-ceph".into()
    });
    assert_roots(user, "allows no users in namespace default");
}

/// Adds the answer of a query to each pod whose name begins so.
fn with_answer(mut tree: Tree, pods: &str, file: &str, answer: &Value) -> Tree {
    let all = objects(&tree, "namespaces/rook-ceph/core/pods.yaml");
    for pod in all.iter().map(|it| it["metadata"]["name"].as_str().unwrap()).filter(|it| it.starts_with(pods)) {
        tree = with_file(tree, &format!("rookdoctor/exec/rook-ceph/{pod}/{file}.stdout"), answer.clone());
    }
    tree
}

#[test]
fn ceph_decides_whether_a_volume_is_missing() {
    let file = "mon/inspect_volume-cephfs_shared_csi_csi-vol-7da8a9da-58d3-43c0-866c-6e82611470a4";
    let answered =
        |exists: bool| with_answer(capture("restored-volume-has-no-data"), "rook-ceph-mon", file, &exists.into());
    assert_roots(answered(false), "ENOENT");
    let exists = roots(answered(true));
    assert!(exists.contains("cause not established") && !exists.contains("pvc-9cf79d07"), "{exists}");
}

#[test]
fn rejected_word_that_no_setting_holds_explains_nothing_and_a_peer_is_compared() {
    let mut tree = capture("cephfs-class-with-discard");
    for path in [
        "cluster-scoped-resources/core/persistentvolumes.yaml",
        "cluster-scoped-resources/storage.k8s.io/storageclasses.yaml",
    ] {
        let text = String::from_utf8_lossy(&tree.file(path).unwrap().bytes().unwrap()).replace("discard", "noatime");
        tree.write(path, text.into_bytes());
    }
    let roots = roots(tree);
    assert!(
        roots.contains("cause not established") && roots.contains("mountOptions: noatime (peer: (unset))"),
        "{roots}"
    );
}

#[test]
fn bucket_is_not_taken_while_its_user_owns_it() {
    let owned_by = |owner: &str| {
        let stats = json!({"bucket": "photos", "owner": owner, "usage": {}, "bucket_quota": {"enabled": false, "max_size": -1, "max_objects": -1}});
        with_answer(capture("second-claim-takes-the-bucket"), "rook-ceph-rgw", "rgw/inspect_bucket-photos", &stats)
    };
    assert_roots(owned_by("obc-default-photos-97d00897-ae75-41ad-bae4-4c038b0a4718"), "");
    assert_roots(owned_by("backup"), "now belongs to S3 user backup");
}

#[test]
fn bucket_whose_user_gets_403_is_not_healthy_if_its_owner_cannot_be_read() {
    let none = json!({"apiVersion": "objectbucket.io/v1alpha1", "kind": "ObjectBucketClaimList", "items": []});
    let twin = "namespaces/staging/objectbucket.io/objectbucketclaims.yaml";
    let alone = with_file(capture("second-claim-takes-the-bucket"), twin, none);
    let tree = with_answer(alone, "rook-ceph-rgw", "rgw/inspect_bucket-photos", &json!("cut"));
    assert!(unknown(tree).contains(&"CEPH020"));
}

#[test]
fn mon_is_slow_if_it_blocks_for_seconds() {
    for (sample, expected) in [
        (json!({"blocked_seconds": 0.7, "write_seconds": 0.6}), ""),
        (json!({"blocked_seconds": 2.1, "write_seconds": 0.004}), ""),
        (json!({"blocked_seconds": 3.9, "write_seconds": 1.5}), "its disk takes 1.5 s"),
        (json!({"blocked_seconds": 6.5}), "takes seconds to answer"),
    ] {
        assert_roots(with_file(tree(HEALTHY), &format!("{MON}/inspect_mon-latency-a.stdout"), sample), expected);
    }
}

#[test]
fn slow_mon_explains_a_hang_but_no_fault_that_has_its_own_cause() {
    let sample = json!({"blocked_seconds": 3.2});
    let slow = |name| roots(with_answer(capture(name), "rook-ceph-mon-a", "mon/inspect_mon-latency-a", &sample));
    let (hang, pool) = (slow("switch-port-mtu"), slow("pool-size-4"));
    assert!(hang.contains("NODE020") && !hang.contains("OSD010"), "{hang}");
    assert!(pool.contains("NODE020") && pool.contains("CEPH004"), "{pool}");
}

#[test]
fn peering_is_no_outage_while_a_merge_of_that_pool_makes_progress() {
    let peering = |pool: u8, modified: &str| {
        let detail = format!("pg {pool}.1a is stuck peering for 10m, current state peering, last acting [2,0,1]");
        let merging = json!({"pool": 2, "pg_num": 24, "pg_num_target": 8, "last_change": "9000", "snap_epoch": 0});
        let states = json!([{"state_name": "active+clean", "count": 30}, {"state_name": "peering", "count": 1}]);
        after(
            tree(HEALTHY),
            json!([
                {"answer": {"to": "osd dump", "set": {"/epoch": 9001, "/modified": modified, "/pools": [merging]}}},
                {"answer": {"to": "status", "set": {"/pgmap/pgs_by_state": states}}},
                {"health": {"warn": {"PG_AVAILABILITY": ["Reduced data availability: 1 pg peering", detail]}}},
            ]),
        )
    };
    let by_snapshot = json!([{"answer": {"to": "osd dump", "set": {"/pools/0/snap_epoch": 9000}}}]);
    assert_roots(peering(2, "2024-07-09T07:52:29.1+0000"), "");
    assert_roots(peering(2, "2024-07-09T07:40:00.1+0000"), "CEPH003");
    assert_roots(after(peering(2, "2024-07-09T07:52:29.1+0000"), by_snapshot), "CEPH003");
    assert_roots(peering(1, "2024-07-09T07:52:29.1+0000"), "CEPH003");
}

#[test]
fn resource_with_a_namesake_is_not_sent_to_the_cluster() {
    let pool = json!({"apiVersion": "ceph.rook.io/v1", "kind": "CephBlockPool", "spec": {},
        "metadata": {"name": "replicapool", "namespace": "apps", "creationTimestamp": "2024-07-01T00:00:00Z"}});
    let tree = with_file(tree(HEALTHY), "namespaces/apps/ceph.rook.io/cephblockpools/replicapool.yaml", pool);
    let findings = support::run(&support::bundle(tree)).findings;
    let remedy = findings.iter().find(|it| it.check.code == "OPR017").unwrap().finding.remedy.summary.english();
    assert!(remedy.contains("has the same name") && !remedy.contains("create it"), "{remedy}");
}

#[test]
fn holder_that_will_finish_is_awaited_and_one_that_hangs_in_terminating_is_not() {
    let holder = |patch: Value| {
        with_pods(capture("rolling-update-on-rwo-volume"), "charts-855bf5f989", |it| json_patch::merge(it, &patch))
    };
    let step = json!({"metadata": {"ownerReferences": null}, "spec": {"restartPolicy": "Never"}});
    assert_roots(holder(step), "");
    assert_roots(holder(json!({"metadata": {"deletionTimestamp": "2026-12-31T13:00:00Z"}})), "charts-855bf5f989");
}

#[test]
fn new_snapshot_is_stuck_at_once_only_without_a_controller() {
    for (replicas, expected) in [(1, ""), (0, "no snapshot controller")] {
        let snapshot = json!({"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshot",
            "metadata": {"name": "nightly", "namespace": "apps", "creationTimestamp": "2024-07-09T07:52:00Z"},
            "spec": {"source": {"persistentVolumeClaimName": "data-postgres-0"}}});
        let controller = json!({"apiVersion": "apps/v1", "kind": "Deployment", "status": {"readyReplicas": replicas},
            "metadata": {"name": "snapshot-controller", "namespace": "apps"}, "spec": {"replicas": replicas}});
        let tree =
            with_file(tree(HEALTHY), "namespaces/apps/snapshot.storage.k8s.io/volumesnapshots/nightly.yaml", snapshot);
        assert_roots(
            with_file(tree, "namespaces/apps/apps/deployments/snapshot-controller.yaml", controller),
            expected,
        );
    }
}

/// The checks that lack data.
fn unknown(tree: Tree) -> Vec<&'static str> {
    let outcomes = support::run(&support::bundle(tree)).outcomes;
    outcomes.iter().filter(|it| !it.blind.is_empty()).map(|it| it.check.code).collect()
}

#[test]
fn mon_whose_sample_fails_is_not_healthy_unless_its_image_lacks_the_program() {
    for (status, is_unknown) in [(1, true), (127, false)] {
        let tree = with_file(tree(HEALTHY), &format!("{MON}/inspect_mon-latency-a.rc"), status.into());
        assert_eq!(unknown(tree).contains(&"NODE020"), is_unknown, "{status}");
    }
}

#[test]
fn deleted_pvc_is_not_healthy_if_its_holder_cannot_be_read() {
    let mut held = capture("finished-job-holds-claim");
    let known = unknown(held.clone());
    held.write("namespaces/default/batch/jobs/export.yaml", b"{".to_vec());
    assert!(unknown(held.clone()).len() > known.len());
    assert_roots(held, "");
}

/// A pod that has waited for hours, without an Event, for the volume of a pod with this patch.
fn long_wait(holder: Value) -> Tree {
    let no_events = json!({"apiVersion": "v1", "kind": "EventList", "items": []});
    let tree = with_file(capture("rolling-update-on-rwo-volume"), "namespaces/default/core/events.yaml", no_events);
    let old = json!({"metadata": {"creationTimestamp": "2026-12-31T13:00:00Z"}, "status": {"conditions": []}});
    with_pods(tree, "charts-", |it| {
        json_patch::merge(it, if it["status"]["phase"] == "Running" { &holder } else { &old })
    })
}

#[test]
fn wait_for_a_volume_does_not_end_with_its_event() {
    let job = json!({"metadata": {"ownerReferences": null}, "spec": {"restartPolicy": "Never"}});
    assert_roots(long_wait(job), "ReadWriteOnce and in use");
    let unused = || long_wait(json!({"status": {"phase": "Succeeded"}}));
    assert_roots(unused(), "where no pod uses it");
    let path = "cluster-scoped-resources/storage.k8s.io/volumeattachments.yaml";
    let mut all = objects(&unused(), path);
    all.iter_mut().for_each(|it| it["metadata"]["deletionTimestamp"] = "2026-12-31T15:21:00Z".into());
    let list =
        |items: Vec<Value>| json!({"apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttachmentList", "items": items});
    assert!(!roots(with_file(unused(), path, list(all))).contains("where no pod uses it"));
    assert_roots(with_file(unused(), path, list(Vec::new())), "waits for its Ceph volume");
}

#[test]
fn disks_that_are_damaged_on_several_nodes_at_once_are_kept() {
    let message = r#"ceph_abort_msg("block checksum mismatch: expected 1, got 2  in db/000020.sst offset 0 size 9")"#;
    for (osds, is_shared) in [(1, false), (4, true)] {
        let crash = |id| json!({"crash": {"pod": format!("rook-ceph-osd-{id}-*"), "since": "30m", "message": message}});
        let crash = Value::from_iter((0..osds).map(crash));
        let findings = support::run(&support::bundle(after(tree(HEALTHY), crash))).findings;
        let remedies = Vec::from_iter(findings.iter().map(|it| it.finding.remedy.summary.english()));
        assert_eq!(remedies.iter().any(|it| it.starts_with("keep every disk")), is_shared, "{remedies:?}");
    }
}

#[test]
fn refused_upload_is_no_unsigned_header_with_another_error_or_another_ceph() {
    let log = "namespaces/default/pods/uploader-7b866c568b-cks4b/uploader/uploader/logs/current.log";
    let clusters = "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml";
    for (path, from, to) in [(log, "AccessDenied", "SignatureDoesNotMatch"), (clusters, "20.2.4", "20.2.5")] {
        let mut tree = capture("s3-unsigned-header");
        let text = String::from_utf8_lossy(&tree.file(path).unwrap().bytes().unwrap()).replace(from, to);
        tree.write(path, text.into_bytes());
        assert!(!roots(tree).contains("unsigned"), "{to}");
    }
}
