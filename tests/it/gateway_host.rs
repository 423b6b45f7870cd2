//! `advertiseEndpoint` was changed from s3-old, which no longer resolves, to s3-new.

use rookdoctor::check::Severity;
use rookdoctor::facts::archive::Tree;
use rookdoctor_facts::anonymize::anonymize;
use rookdoctor_scenarios::happens::edit::add;
use serde_json::json;

use crate::fixes::{Fixture, capture};
use crate::gateway_port::{BUCKET, OBC, SERVICE, finding, patched, severity, written};
use crate::rollback::edited;
use crate::support;

/// A capture, and its operator's pod.
const OLD_OBC: [&str; 2] = ["advertised-host-in-old-obc", "rook-ceph-operator-5459f747f6-lg57x"];
const OLD_POD: [&str; 2] = ["advertised-host-in-old-pod", "rook-ceph-operator-5459f747f6-ftj5r"];

const STORE: [&str; 2] = ["namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml", "store"];
const REPLICA_SETS: &str = "namespaces/rook-ceph/apps/replicasets.yaml";
const SERVICE_HOST: &str = "rook-ceph-rgw-store.rook-ceph.svc";

/// The exit code of curl, and the HTTP status.
type Answer = [u16; 2];
const OK: Answer = [0, 200];
const NOT_FOUND: Answer = [0, 404];
const NO_TLS: Answer = [35, 0];
const REFUSED: Answer = [7, 0];

fn answer(tree: &mut Tree, operator: &str, url: &str, [exit, status]: Answer) {
    let path = format!(
        "rookdoctor/exec/rook-ceph/{operator}/rook-ceph-operator/inspect_endpoint-{url}.rook-ceph.svc_80.stdout"
    );
    tree.write(&path.replace(".stdout", ".rc"), b"0\n".to_vec());
    tree.write(&path, json!({"curl_exit": exit, "status": status}).to_string().into_bytes());
}

/// The gateway's log has only this request of the OBC's user.
fn serve_request(tree: &mut Tree, at: &str, address: &str) {
    let log = "namespaces/rook-ceph/pods/rook-ceph-rgw-store-a-9d9bc6796-9vgdb/rgw/rgw/logs/current-file-errors.log";
    let user = "obc-default-photos-0de2ba26-e308-4410-80e5-687ff1a54df0";
    tree.write(log, format!("2026-12-31T{at}Z beast: - {address} - {user} [-] \"PUT - -\" 200\n").into_bytes());
}

fn texts(tree: &Tree) -> Vec<(String, String)> {
    tree.below("")
        .map(|(path, file)| (path.to_owned(), String::from_utf8_lossy(&file.bytes().unwrap()).into_owned()))
        .collect()
}

fn old_host_answers([name, operator]: [&str; 2], http: Answer, https: Answer) -> Tree {
    let mut tree = capture(name);
    answer(&mut tree, operator, "http___s3-old", http);
    answer(&mut tree, operator, "https___s3-old", https);
    tree
}

#[test]
fn old_endpoint_is_a_fault_only_if_it_fails() {
    let fault = Some(Severity::Warning);
    for (http, https, expected) in [
        (OK, NO_TLS, None),
        ([52, 0], OK, None),
        (NOT_FOUND, NO_TLS, fault),
        ([0, 400], [0, 503], fault),
        ([0, 400], [28, 0], fault),
    ] {
        assert_eq!(severity(old_host_answers(OLD_OBC, http, https)), expected, "{http:?} {https:?}");
    }
}

#[test]
fn silent_client_is_a_note_while_its_old_host_answers() {
    let with = |http| severity(old_host_answers(OLD_POD, http, NO_TLS));
    assert_eq!([OK, NOT_FOUND].map(with), [Some(Severity::Info), Some(Severity::Warning)]);
}

#[test]
fn silent_client_is_a_fault_after_an_edit_that_kept_the_host() {
    let fields = json!({"f:spec": {"f:hosting": {"f:advertiseEndpoint": {"f:port": {}}}}});
    let edit = json!({"metadata": {"managedFields": [{"manager": "helm", "time": "2026-12-31T04:51:00Z", "fieldsV1": fields}]}});
    let mut tree = patched(capture(OLD_POD[0]), STORE, edit);
    tree.write(
        "namespaces/rook-ceph/apps/replicasets.yaml",
        br#"{"apiVersion": "v1", "kind": "List", "items": []}"#.to_vec(),
    );
    assert_eq!(severity(tree), Some(Severity::Warning));
}

#[test]
fn old_endpoint_is_advertised_again_only_if_it_is_reachable_and_the_new_one_fails() {
    let offers_rollback = |(old, new)| {
        let mut tree = old_host_answers(OLD_OBC, old, NO_TLS);
        answer(&mut tree, OLD_OBC[1], "http___s3-new", new);
        let findings = support::run(&support::bundle(tree)).findings;
        findings.iter().flat_map(|it| it.finding.remedy.commands()).any(|it| it.contains("s3-old"))
    };
    assert_eq!([(NOT_FOUND, REFUSED), (NOT_FOUND, OK), (REFUSED, REFUSED)].map(offers_rollback), [true, false, false]);
}

#[test]
fn earlier_host_is_anonymized_and_still_found() {
    let mut tree = Tree::default();
    let rename = |text: &str| text.replace("s3-old.rook-ceph.svc", "s3.canarycorp.net");
    for (path, text) in texts(&capture(OLD_POD[0])) {
        tree.write(&rename(&path), rename(&text).into_bytes());
    }
    let tree = anonymize(&tree).tree;
    assert_eq!(
        texts(&tree).into_iter().find(|(path, text)| format!("{path}{text}").contains("canarycorp")).map(|it| it.0),
        None
    );
    assert_eq!(severity(tree), Some(Severity::Warning));
}

#[test]
fn operator_is_not_restarted_for_the_endpoint_of_a_storage_class() {
    let class = ["cluster-scoped-resources/storage.k8s.io/storageclasses.yaml", "bucket"];
    let tree = patched(capture(OLD_OBC[0]), class, json!({"parameters": {"endpoint": "s3-old.rook-ceph.svc:80"}}));
    let remedy = finding(tree).unwrap().remedy;
    assert!(remedy.summary.english().contains("StorageClass bucket") && remedy.commands().is_empty(), "{remedy:?}");
}

#[test]
fn endpoint_that_was_not_tried_is_not_verified() {
    for endpoint in [json!({"bucketPort": 81}), json!({"bucketHost": "fd00::1"})] {
        let ran = Fixture::serve(patched(capture(OLD_OBC[0]), BUCKET, json!({"spec": {"endpoint": endpoint}})))
            .run("diagnose");
        assert!(ran.code != Some(1) && !ran.says("and S3 endpoints;"), "{ran:?}");
    }
}

#[test]
fn timeout_is_no_fault_while_the_bucket_is_served() {
    let last_served = |at| {
        let mut tree = old_host_answers(OLD_OBC, [28, 0], [28, 0]);
        serve_request(&mut tree, at, "10.244.3.23");
        severity(tree)
    };
    assert_eq!(["04:51:50", "04:50:00"].map(last_served), [None, Some(Severity::Warning)]);
}

#[test]
fn endpoint_is_not_judged_for_clients_behind_a_proxy() {
    let with = |variable: &str| {
        let tree = old_host_answers(OLD_OBC, REFUSED, REFUSED);
        let names = support::names(&tree, "namespaces/default/core/pods.yaml");
        let client = names.iter().find(|it| it.starts_with("uploader-")).unwrap();
        severity(edited(tree, "namespaces/default/core/pods.yaml", client, |it| {
            let env = &mut it["spec"]["containers"][0]["env"];
            let proxy = json!({"name": variable, "value": "http://proxy:3128"});
            *env = env.as_array().into_iter().flatten().cloned().chain([proxy]).collect();
        }))
    };
    assert_eq!(["HTTP_PROXY", "NO_PROXY"].map(with), [None, Some(Severity::Warning)]);
}

#[test]
fn edit_of_the_obc_brought_the_host_unless_an_earlier_update_may_have() {
    let start = |tree, ns: &str, pod, time: &str| {
        edited(tree, &format!("namespaces/{ns}/core/pods.yaml"), pod, |it| {
            it["status"]["containerStatuses"][0]["state"]["running"]["startedAt"] =
                format!("2026-12-31T{time}Z").into();
        })
    };
    let with = |(generation, operator): (u8, _)| {
        let tree = written(capture(OLD_POD[0]), OBC, "2026-12-31T04:52:39Z");
        let tree = patched(tree, BUCKET, json!({"metadata": {"generation": generation}}));
        severity(start(
            start(tree, "default", "uploader-7bdc5847f5-ph62b", "04:50:00"),
            "rook-ceph",
            OLD_POD[1],
            operator,
        ))
    };
    let cases = [(3, "04:55:00"), (4, "04:45:00"), (4, "04:49:00")];
    assert_eq!(cases.map(with), [Severity::Warning, Severity::Warning, Severity::Info].map(Some));
}

#[test]
fn earlier_role_leaves_a_silent_client_unknown_only_if_a_host_was_dropped() {
    let first_host = edited(capture(OLD_POD[0]), REPLICA_SETS, "rook-ceph-rgw-store-a-849f6b57bf", |it| {
        it["spec"]["template"]["spec"]["containers"][0]["args"] = json!([]);
    });
    for (tree, exit) in [(capture(OLD_POD[0]), 3), (first_host, 0)] {
        let fixture = Fixture::serve(tree);
        fixture.double.deny("list", "objectbuckets");
        let ran = fixture.run("diagnose");
        assert_eq!(ran.code, Some(exit), "{ran:?}");
    }
}

#[test]
fn second_apply_and_another_user_do_not_clear_a_client() {
    let with = |old| {
        let fields = json!({"f:spec": {"f:hosting": {"f:advertiseEndpoint": {"f:port": {}}}}});
        let apply = json!({"manager": "helm", "time": "2026-12-31T04:51:00Z", "fieldsV1": fields});
        let mut tree =
            patched(old_host_answers(OLD_POD, old, NO_TLS), STORE, json!({"metadata": {"managedFields": [apply]}}));
        serve_request(&mut tree, "05:02:30", "10.244.9.9");
        severity(edited(tree, "namespaces/default/core/pods.yaml", "uploader-7bdc5847f5-ph62b", |it| {
            it["status"]["containerStatuses"][0]["state"]["running"]["startedAt"] = "2026-12-31T04:50:00Z".into();
        }))
    };
    assert_eq!([REFUSED, OK].map(with), [Some(Severity::Warning), Some(Severity::Info)]);
}

/// Every revision of the gateway has this first name.
fn with_only_host(tree: Tree, host: &str) -> Tree {
    ["6cdb769bbf", "849f6b57bf", "9d9bc6796"].iter().fold(tree, |tree, hash| {
        edited(tree, REPLICA_SETS, &format!("rook-ceph-rgw-store-a-{hash}"), |it| {
            it["spec"]["template"]["spec"]["containers"][0]["args"] =
                json!([format!("--rgw-dns-name={host}.rook-ceph.svc")]);
        })
    })
}

#[test]
fn old_host_that_answers_does_not_excuse_a_closed_port() {
    let port_changed = |time| {
        let edit = json!({"manager": "helm", "time": time, "fieldsV1": {"f:spec": {"f:gateway": {"f:port": {}}}}});
        let tree =
            patched(old_host_answers(OLD_POD, OK, NO_TLS), STORE, json!({"metadata": {"managedFields": [edit]}}));
        severity(written(tree, SERVICE, time))
    };
    assert_eq!(
        ["2026-12-31T04:46:45Z", "2026-12-31T04:00:00Z"].map(port_changed),
        [Severity::Warning, Severity::Info].map(Some)
    );
}

#[test]
fn host_that_stays_in_dns_names_is_tried() {
    let with = |old| {
        let tree = with_only_host(old_host_answers(OLD_POD, old, NO_TLS), "s3-old");
        let status = json!({"info": {"endpoint": format!("http://{SERVICE_HOST}:80")}});
        let mut tree = patched(tree, STORE, json!({"metadata": {"managedFields": []}, "status": status}));
        answer(&mut tree, OLD_POD[1], "http___rook-ceph-rgw-store", OK);
        let found = finding(patched(tree, BUCKET, json!({"spec": {"endpoint": {"bucketHost": SERVICE_HOST}}})))?;
        assert!(found.summary.english().starts_with("the S3 endpoint is now"), "{found:?}");
        Some(found.severity)
    };
    assert_eq!([REFUSED, OK].map(with), [Severity::Warning, Severity::Info].map(Some));
}

#[test]
fn client_with_its_own_url_is_found_if_it_stopped_with_the_advertised_port() {
    let last_served = |at| {
        let mut tree = with_only_host(capture(OLD_POD[0]), "s3-new");
        serve_request(&mut tree, at, "10.244.3.23");
        severity(edited(tree, "namespaces/default/core/pods.yaml", "uploader-7bdc5847f5-ph62b", |it| {
            it["spec"]["containers"][0]["envFrom"] = json!([{"secretRef": {"name": "photos"}}]);
        }))
    };
    assert_eq!(
        ["04:46:38", "04:45:00", "05:02:30"].map(last_served),
        [Some(Severity::Warning), Some(Severity::Info), None]
    );
}

#[test]
fn timeout_is_not_excused_by_another_client_or_bucket() {
    let mut tree = old_host_answers(OLD_OBC, [28, 0], [28, 0]);
    serve_request(&mut tree, "04:51:50", "10.244.9.9");
    assert_eq!(severity(tree.clone()), Some(Severity::Warning));

    serve_request(&mut tree, "04:51:50", "10.244.3.23");
    for [path, _] in [BUCKET, OBC] {
        let text = tree.file(path).unwrap().objects().unwrap()[0].to_string();
        let text = text.replace("photos", "videos").replace("0de2ba26", "1de2ba26").replace("s3-old", "s3-prev");
        add(&mut tree, path, &[serde_json::from_str(&text).unwrap()]).unwrap();
    }
    for url in ["http___s3-prev", "https___s3-prev"] {
        answer(&mut tree, OLD_OBC[1], url, [28, 0]);
    }
    assert!(finding(tree).unwrap().summary.english().contains("default/videos"));
}

#[test]
fn old_endpoint_is_tried_before_a_rollback_even_if_no_obc_has_it() {
    let offers_rollback = |old| {
        let mut tree = old_host_answers(OLD_OBC, old, NO_TLS);
        answer(&mut tree, OLD_OBC[1], "http___s3-new", REFUSED);
        let tree = patched(tree, BUCKET, json!({"spec": {"endpoint": {"bucketHost": SERVICE_HOST}}}));
        let findings = support::run(&support::bundle(tree)).findings;
        findings.iter().flat_map(|it| it.finding.remedy.commands()).any(|it| it.contains("s3-old"))
    };
    assert_eq!([NOT_FOUND, REFUSED].map(offers_rollback), [true, false]);
}

#[test]
fn first_advertised_endpoint_is_removed_whole() {
    let ran = Fixture::serve(capture("advertised-host-mistyped")).run("diagnose -v");
    assert!(ran.code == Some(2) && ran.says(r#"{"hosting":{"advertiseEndpoint":null}}"#), "{ran:?}");
}

#[test]
fn new_gateway_excuses_a_refused_connection_but_not_an_unknown_name() {
    let with = |exit: u8| {
        let mut tree = capture("advertised-host-mistyped");
        let (path, _) = texts(&tree)
            .into_iter()
            .find(|(path, _)| path.ends_with("http___s3-typo2.rook-ceph.svc_8000.stdout"))
            .unwrap();
        tree.write(&path, json!({"curl_exit": exit, "status": 0}).to_string().into_bytes());
        support::run(&support::bundle(tree)).findings.iter().map(|it| it.finding.severity).max()
    };
    assert_eq!([7, 6].map(with), [Severity::Info, Severity::Critical].map(Some));
}

#[test]
fn first_advertised_endpoint_is_not_rolled_back_once_an_obc_has_it() {
    let endpoint = json!({"spec": {"endpoint": {"bucketHost": "s3-typo2.rook-ceph.svc"}}});
    let ran = Fixture::serve(patched(capture("advertised-host-mistyped"), BUCKET, endpoint)).run("diagnose");
    assert!(ran.code == Some(2) && !ran.says("roll back"), "{ran:?}");
}

#[test]
fn first_advertised_endpoint_is_removed_only_if_its_obcs_use_the_service() {
    for (host, store, is_offered) in [
        (SERVICE_HOST, Some("store"), true),
        ("s3-between.rook-ceph.svc", Some("store"), false),
        ("rook-ceph-rgw-store-external.rook-ceph.svc", Some("store"), false),
        ("s3-between.rook-ceph.svc", None, false),
        ("s3-between.rook-ceph.svc", Some("other"), true),
    ] {
        let spec = json!({"spec": {"endpoint": {"bucketHost": host}, "additionalState": {"objectStoreName": store}}});
        let ran = Fixture::serve(patched(capture("advertised-host-mistyped"), BUCKET, spec)).run("diagnose");
        assert_eq!((ran.code, ran.says("roll back")), (Some(2), is_offered), "{host} {store:?}: {ran:?}");
    }
}

#[test]
fn earlier_role_gets_no_rollback_if_an_obc_was_written_after_the_change() {
    let offers_rollback = |time| {
        let fixture = Fixture::serve(written(capture("advertised-host-mistyped"), OBC, time));
        fixture.double.deny("list", "objectbuckets");
        fixture.run("diagnose").says("roll back")
    };
    assert_eq!(["2026-12-31T08:50:00Z", "2026-12-31T08:51:40Z"].map(offers_rollback), [true, false]);
}
