//! The order of inspections in a container, and the report of those that cannot run.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::SeqCst};
use std::time::Duration;

use futures::future::join_all;
use rookdoctor::diagnosis::Status;
use rookdoctor::facts::live::{Options, connect};
use rookdoctor::facts::{Cluster, Fact, Inspection, Source, Why, inspect};
use rookdoctor::serve::exec::Ran;
use rookdoctor_scenarios::happens::edit::add;
use serde_json::{Value, json};

use crate::cli::{program, stdout};
use crate::double::{Act, Double, Fault, Faults};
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
        assert_eq!(screen.contains("not verified: mounts, S3 endpoints, bucket quotas"), exit == 0, "{screen}");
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
fn denied_inspection_is_optional_only_outside_the_namespaces_of_rook() {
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
    for (ns, is_optional) in [("storage", false), ("operator", false), ("ceph-csi", true), ("kube-system", true)] {
        let (pod, container) = (|| "pod".to_owned(), || "container".to_owned());
        for fact in [
            Fact::Socket { ns: ns.into(), pod: pod(), container: container(), daemon: "a".into(), command: "bucket" },
            Fact::Inspect { ns: ns.into(), pod: pod(), container: container(), inspection: Inspection::Links },
            Fact::FileErrors { ns: ns.into(), pod: pod(), container: container(), previous: false },
        ] {
            match runtime.block_on(live.fetch(&fact)).err() {
                Some(Why::NotOffered(_)) if is_optional => {}
                Some(Why::Forbidden(_)) if !is_optional => {}
                why => panic!("{fact}: {why:?}"),
            }
        }
    }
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
        let diagnosis = support::run(&support::bundle(tree));
        assert_eq!(diagnosis.outcomes.iter().find(|it| it.check.code == "CEPH024").unwrap().status, status);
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
