//! The order of inspections in a container, and the report of those that cannot run.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::SeqCst};
use std::time::Duration;

use futures::future::join_all;
use rookdoctor::diagnosis::Status;
use rookdoctor::facts::archive::Tree;
use rookdoctor::facts::live::{Options, connect};
use rookdoctor::facts::{Cluster, Fact, Inspection, Source, Why, inspect};
use rookdoctor_kube::serve::exec::Ran;
use rookdoctor_scenarios::happens::edit::add;
use serde_json::{Value, json};

use crate::cli::{program, stdout};
use crate::double::{Act, Double, Fault, Faults};
use crate::engine::Refusing;
use crate::fixes::capture;
use crate::support::{self, Scenario, base};

const GATEWAY: &str = "rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg";

/// Requests four buckets and four users at once. Returns their errors and the number of execs.
fn query_gateway(rc: i32) -> (Vec<Why>, usize) {
    let double = Double::serve(base("healthy-classic-podnet"), Faults::none());
    let running = Arc::new(AtomicUsize::new(0));
    double.program(move |_| {
        let is_alone = running.fetch_add(1, SeqCst) == 0;
        std::thread::sleep(Duration::from_millis(50));
        running.fetch_sub(1, SeqCst);
        Some(Ran { rc: if is_alone { rc } else { 1 }, ..Ran::default() })
    });
    let facts = Vec::from_iter((0..8usize).map(|at| Fact::Socket {
        ns: "rook-ceph".into(),
        pod: GATEWAY.into(),
        container: "rgw".into(),
        daemon: at.to_string(),
        command: ["bucket", "object-user"][at % 2],
    }));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let errors = runtime.block_on(async {
        let live = connect(&Options { kubeconfig: Some(double.kubeconfig()), ..Options::default() }).await.unwrap();
        join_all(facts.iter().map(|it| live.fetch(it))).await.into_iter().filter_map(Result::err).collect()
    });
    (errors, double.requests().iter().filter(|it| it.contains("/exec?")).count())
}

#[test]
fn gateway_runs_one_query_at_a_time() {
    assert_eq!(query_gateway(0), (Vec::new(), 8));
}

#[test]
fn waiting_queries_share_the_timeout_of_their_kind() {
    assert_eq!(query_gateway(124), (vec![Why::Timeout; 8], 2));
}

#[test]
fn missing_program_is_not_verified_and_other_errors_are_unknown() {
    let double = Double::serve(Scenario::named("CEPH022-bucket-quota-reached").tree(), Faults::none());
    let runtime = "executable file `timeout` not found in $PATH";
    for (rc, stderr, exit) in [(127, "stat: not found", 0), (255, runtime, 0), (1, "failed", 3)] {
        double.program(move |it| {
            inspect::name_of(&it.words).map(|_| Ran { rc, stderr: stderr.into(), ..Ran::default() })
        });
        let output = program().env("KUBECONFIG", double.kubeconfig()).output().unwrap();
        let screen = stdout(&output).split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(output.status.code(), Some(exit), "{screen}");
        assert_eq!(
            screen.contains("not verified: images and subvolumes, mounts, S3 endpoints, bucket quotas"),
            exit == 0,
            "{screen}"
        );
    }
}

#[test]
fn denied_inspection_is_unknown_live_and_in_a_capture() {
    let deny = Fault::at(&format!("/api/v1/namespaces/rook-ceph/pods/{GATEWAY}/exec"), Act::Refuse(403));
    let double = Double::serve(Scenario::named("CEPH022-bucket-quota-reached").tree(), Faults::some([deny]));
    let directory = tempfile::tempdir().unwrap();
    let run = |args: &[&str]| {
        program().env("KUBECONFIG", double.kubeconfig()).current_dir(&directory).args(args).output().unwrap()
    };
    run(&["capture", "-f", "denied.tar.gz"]);
    for output in [run(&[]), run(&["--bundle", "denied.tar.gz"])] {
        let screen = stdout(&output);
        assert_eq!(output.status.code(), Some(3), "{screen}");
        assert!(screen.contains("not permitted: pods/exec") && screen.contains("inspection of bucket"), "{screen}");
    }
}

fn with_denied_inspections(name: &str) -> Double {
    let tree = capture(name);
    let mons = support::names(&tree, "namespaces/rook-ceph/core/pods").into_iter().filter(|it| it.contains("-mon-"));
    let deny = mons.map(|it| Fault::at(&format!("/api/v1/namespaces/rook-ceph/pods/{it}/exec"), Act::Refuse(403)));
    Double::serve(tree, Faults::some(Vec::from_iter(deny)))
}

#[test]
fn denied_inspection_ranks_below_a_fault() {
    let double = with_denied_inspections("noout-left");
    let output = program().env("KUBECONFIG", double.kubeconfig()).args(["-o", "json"]).output().unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let roots = report["rootCauses"].as_array().unwrap().iter().map(|it| &it.as_str().unwrap()[..6]);
    assert_eq!(Vec::from_iter(roots)[..3], ["CSI019", "OSD011", "ACC002"]);
}

#[test]
fn denied_inspection_does_not_make_the_cluster_unhealthy() {
    let double = with_denied_inspections("healthy-with-volumes");
    let screen = stdout(&program().env("KUBECONFIG", double.kubeconfig()).args(["why", "osd.1"]).output().unwrap());
    assert!(screen.contains("not permitted: pods/exec") && !screen.contains("unhealthy"), "{screen}");
}

#[test]
fn denied_inspection_is_optional_only_outside_the_namespaces_of_storage() {
    let deny = ["exec", "log"].map(|it| Fault::at(&format!("/api/v1/namespaces/*/pods/*/{it}"), Act::Refuse(403)));
    let double = Double::serve(base("healthy-classic-podnet"), Faults::some(deny));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let options = Options { kubeconfig: Some(double.kubeconfig()), ..Options::default() };
    let live = runtime.block_on(connect(&options)).unwrap();
    let cluster = |ns: &str, operator_ns: &str, without_rook| Cluster {
        ns: ns.into(),
        name: ns.into(),
        operator_ns: operator_ns.into(),
        external: false,
        without_rook,
    };
    live.clusters(&[cluster("storage", "operator", false), cluster("ceph-csi", "ceph-csi", true)]);
    for (ns, is_optional) in [("storage", false), ("operator", false), ("ceph-csi", false), ("kube-system", true)] {
        let (pod, container) = (|| "pod".to_owned(), || "container".to_owned());
        for fact in [
            Fact::Socket { ns: ns.into(), pod: pod(), container: container(), daemon: "a".into(), command: "bucket" },
            Fact::Inspect { ns: ns.into(), pod: pod(), container: container(), inspection: Inspection::Links },
            Fact::FileErrors { ns: ns.into(), pod: pod(), container: container(), previous: false },
        ] {
            // The log of an application decides whether its volume works.
            let is_optional = is_optional && !matches!(fact, Fact::FileErrors { .. });
            match runtime.block_on(live.fetch(&fact)).err() {
                Some(Why::NotOffered(_)) if is_optional => {}
                Some(Why::Forbidden(_)) if !is_optional => {}
                why => panic!("{fact}: {why:?}"),
            }
        }
    }
}

/// The status of a check where the reads that mention `skipped` are not offered.
fn status_without(tree: &Tree, code: &str, skipped: Option<&str>) -> Status {
    let skip =
        |fact: &Fact| skipped.filter(|it| format!("{fact:?}").contains(it)).map(|_| Why::NotOffered("busy".into()));
    let diagnosis = support::run(&Refusing::of(tree.clone(), skip));
    diagnosis.outcomes.iter().find(|it| it.check.code == code).unwrap().status
}

#[test]
fn fault_behind_an_inspection_that_is_not_offered_is_not_passed() {
    for (name, code, skipped) in
        [("kernel-firewalled", "CSI027", "nodeplugin-xw5z5"), ("advertised-host-in-old-pod", "CEPH023", "s3-old")]
    {
        let statuses = [None, Some(skipped)].map(|it| status_without(&capture(name), code, it));
        assert_eq!(statuses, [Status::Found, Status::NotApplicable], "{code}");
    }
}

#[test]
fn quotas_pass_only_if_the_whole_sample_was_inspected() {
    const OBCS: &str = "namespaces/apps/objectbucket.io/objectbucketclaims.yaml";
    let copy_output = |tree: &mut Tree, from: &str, to: &str| {
        let [from, to] = [from, to].map(|it| inspect::path("rook-ceph", GATEWAY, "rgw", it) + ".stdout");
        let output = tree.file(&from).unwrap().bytes().unwrap().to_vec();
        tree.write(&to, output);
    };
    let mut buckets = Scenario::named("CEPH022-bucket-quota-reached-near-miss").tree();
    let mut obcs = buckets.file(OBCS).unwrap().objects().unwrap();
    obcs.retain(|it| it["metadata"]["name"] == "photos");
    obcs[0]["metadata"]["name"] = json!("videos");
    obcs[0]["spec"]["bucketName"] = json!("videos");
    add(&mut buckets, OBCS, &obcs).unwrap();
    copy_output(&mut buckets, "bucket-photos", "bucket-videos");

    let mut users = Scenario::named("CEPH024-denied-by-a-policy-near-miss").tree();
    let user = json!({
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephObjectStoreUser",
        "metadata": {"name": "videos", "namespace": "rook-ceph"},
        "spec": {"store": "objects", "quotas": {"maxObjects": 11}},
        "status": {"phase": "Ready"},
    });
    add(&mut users, "namespaces/rook-ceph/ceph.rook.io/cephobjectstoreusers/videos.yaml", &[user]).unwrap();
    copy_output(&mut users, "object-user-loki", "object-user-videos");

    for (tree, code) in [(buckets, "CEPH022"), (users, "CEPH024")] {
        let statuses = [None, Some("videos")].map(|it| status_without(&tree, code, it));
        assert_eq!(statuses, [Status::Passed, Status::NotApplicable], "{code}");
    }
}

/// The control plane node has no node plugin.
#[test]
fn node_without_a_plugin_leaves_the_mounts_unverified_unless_attachments_rule_it_out() {
    let tree = Scenario::named("CSI027-mount-hangs-near-miss").tree();
    let statuses = [None, Some("VolumeAttachment")].map(|it| status_without(&tree, "CSI027", it));
    assert_eq!(statuses, [Status::Passed, Status::NotApplicable]);
}

#[test]
fn total_of_buckets_is_compared_only_with_the_quota_of_the_user() {
    let quota = |objects: u32| json!({"enabled": true, "max_size": -1, "max_objects": objects});
    for (limit, status) in [(10, Status::Found), (11, Status::NotApplicable)] {
        let total = json!({"bucket": "*", "bucket_quota": quota(5), "usage": {"rgw.main": {"size_actual": 1, "num_objects": 10}}});
        let user = json!({"suspended": 0, "user_quota": quota(limit), "bucket_quota": quota(5), "buckets": [total]});
        let mut tree = Scenario::named("CEPH024-suspended").tree();
        tree.write(
            &(inspect::path("rook-ceph", GATEWAY, "rgw", "object-user-loki") + ".stdout"),
            user.to_string().into_bytes(),
        );
        assert_eq!(status_without(&tree, "CEPH024", None), status);
        let double = Double::serve(tree, Faults::none());
        let output = program().env("KUBECONFIG", double.kubeconfig()).output().unwrap();
        let screen = stdout(&output).split_whitespace().collect::<Vec<_>>().join(" ");
        let is_unverified = screen.split_once("not verified:").is_some_and(|(_, rest)| rest.contains("S3 users"));
        assert_eq!(is_unverified, status == Status::NotApplicable, "{screen}");
    }
}

#[test]
fn dead_fuse_mount_is_found_behind_many_nodes_and_namespaces() {
    const PODS: &str = "namespaces/rook-ceph/core/pods.yaml";
    const PV: &str = "cluster-scoped-resources/core/persistentvolumes/pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0.yaml";
    let mut tree = Scenario::named("CSI024-dead-mount-that-nobody-noticed").tree();
    let [pods, mut pvs] = [PODS, PV].map(|path| tree.file(path).unwrap().objects().unwrap());
    let mut plugin = pods.into_iter().find(|it| it["metadata"]["name"] == "csi-cephfsplugin-bt9gx").unwrap();
    for name in (0..40).map(|it| format!("a{it:04}")) {
        plugin["metadata"]["name"] = json!(format!("csi-cephfsplugin-{name}"));
        plugin["spec"]["nodeName"] = json!(name);
        add(&mut tree, PODS, std::slice::from_ref(&plugin)).unwrap();
        pvs[0]["metadata"]["name"] = json!(name);
        pvs[0]["spec"]["claimRef"]["namespace"] = json!(name);
        add(&mut tree, PV, &pvs).unwrap();
    }
    let diagnosis = support::run(&support::bundle(tree));
    assert_eq!(diagnosis.outcomes.iter().find(|it| it.check.code == "CSI024").unwrap().status, Status::Found);
}

#[test]
fn node_that_lacks_only_its_network_does_not_block_the_cure() {
    let fixture = crate::fixes::Fixture::serve(Scenario::named("NODE007-file-of-multus-cut-short").tree());
    let ran = fixture.run("fix NODE007 --dry-run --set maintenance=no");
    assert!(ran.says("kube-multus-ds-x2mrj") && !ran.says("NotReady"), "{ran:?}");
}
