//! A gateway on a new port. In the capture the Service changed at 01:25:44 and the OBC at 01:33:52; the client is older than both.

use rookdoctor::check::{Finding, Severity};
use rookdoctor::facts::archive::Tree;
use rookdoctor_facts::anonymize::anonymize;
use rookdoctor_scenarios::happens::edit::{add, merge_patch};
use serde_json::{Value, json};

use crate::fixes::{Fixture, capture};
use crate::rollback::edited;
use crate::support;

pub const BUCKET: [&str; 2] = ["cluster-scoped-resources/objectbucket.io/objectbuckets.yaml", "obc-default-photos"];
pub const OBC: [&str; 2] = ["namespaces/default/objectbucket.io/objectbucketclaims.yaml", "photos"];
const CLIENT: [&str; 2] = ["namespaces/default/core/pods.yaml", "uploader-664987f65f-nkb8s"];
pub const SERVICE: [&str; 2] = ["namespaces/rook-ceph/core/services.yaml", "rook-ceph-rgw-store"];
const LOGS: &str = "namespaces/rook-ceph/pods/rook-ceph-rgw-store-a-6c676c45f-l2wmp/rgw/rgw/logs";
const CLIENT_IP: &str = "10.244.3.12";
const USER: &str = "obc-default-photos-31e45d57-47d6-4d88-a532-9e5187310d74";

pub fn patched(tree: Tree, [path, name]: [&str; 2], patch: Value) -> Tree {
    edited(tree, path, name, |it| merge_patch(it, &patch))
}

pub fn written(tree: Tree, object: [&str; 2], time: &str) -> Tree {
    patched(
        tree,
        object,
        json!({"metadata": {"managedFields": [{"manager": "rook", "time": time, "fieldsV1": {"f:spec": {}}}]}}),
    )
}

/// The gateway's log has only these requests: each is a time and a user.
fn requests_from(address: &str, requests: &[[&str; 2]]) -> Tree {
    let line = |[at, user]: &[&str; 2]| format!("2026-12-31T{at}Z beast: - {address} - {user} [-] \"PUT - -\" 200\n");
    let mut tree = capture("gateway-port-in-old-pod");
    for file in ["current.log", "current-file-errors.log"] {
        tree.write(&format!("{LOGS}/{file}"), requests.iter().map(line).collect::<String>().into_bytes());
    }
    tree
}

fn with_requests(requests: &[[&str; 2]]) -> Tree {
    requests_from(CLIENT_IP, requests)
}

fn started(tree: Tree, time: &str) -> Tree {
    edited(tree, CLIENT[0], CLIENT[1], |it| {
        it["status"]["containerStatuses"][0]["state"]["running"]["startedAt"] = time.into()
    })
}

/// The ObjectBucket has had this endpoint since its creation.
fn with_endpoint(tree: Tree, endpoint: Value) -> Tree {
    let tree = written(tree, BUCKET, "2026-12-31T01:24:27Z");
    patched(tree, BUCKET, json!({"metadata": {"generation": 1}, "spec": {"endpoint": endpoint}}))
}

pub fn finding(tree: Tree) -> Option<Finding> {
    let findings = support::run(&support::bundle(tree)).findings;
    findings.into_iter().map(|it| it.finding).find(|it| it.detail.as_deref() == Some("closed-port"))
}

pub fn severity(tree: Tree) -> Option<Severity> {
    finding(tree).map(|it| it.severity)
}

#[test]
fn obc_on_a_closed_port_is_found_without_logs_or_exec() {
    let fixture = Fixture::serve(with_endpoint(with_requests(&[]), json!({"bucketPort": 80})));
    fixture.double.deny("get", "pods/log");
    let ran = fixture.run("--no-exec");
    assert!(ran.code == Some(1) && ran.says("has closed port 80") && ran.says("default/photos"), "{ran:?}");
}

#[test]
fn obc_on_an_open_port_or_another_host_is_no_fault() {
    assert_eq!(severity(with_endpoint(with_requests(&[["01:25:43", USER]]), json!({"bucketPort": 8000}))), None);
    assert_eq!(
        severity(with_endpoint(with_requests(&[]), json!({"bucketHost": "s3.example.org", "bucketPort": 443}))),
        None
    );
}

#[test]
fn client_that_is_older_than_its_endpoint_is_found_months_later() {
    let old = json!({"metadata": {"creationTimestamp": "2026-01-01T00:00:00Z"}});
    let tree = patched(patched(with_requests(&[]), SERVICE, old.clone()), BUCKET, old.clone());
    let tree = written(patched(tree, OBC, old), OBC, "2026-01-01T00:00:00Z");
    let tree = written(written(tree, SERVICE, "2026-02-01T00:00:00Z"), BUCKET, "2026-04-01T00:00:00Z");
    assert_eq!(severity(started(tree.clone(), "2026-03-01T00:00:00Z")), Some(Severity::Warning));
    assert_eq!(severity(started(tree, "2026-05-01T00:00:00Z")), None);
}

#[test]
fn only_its_own_recent_request_clears_a_client_with_old_variables() {
    assert_eq!(severity(with_requests(&[["01:34:00", USER]])), None);
    assert_eq!(severity(with_requests(&[["01:26:10", USER]])), Some(Severity::Warning));
    assert_eq!(severity(requests_from("10.244.9.9", &[["01:34:00", USER]])), Some(Severity::Warning));
    let of_operator = [["01:34:00", "rgw-admin-ops-user"], ["01:34:00", USER]];
    assert_eq!(severity(requests_from("10.244.9.9", &of_operator)), Some(Severity::Warning));
    let restarted = |requests| severity(started(requests_from("10.244.9.9", requests), "2026-12-31T01:33:55Z"));
    assert_eq!([restarted(&of_operator[..]), restarted(&of_operator[1..])], [Some(Severity::Info), None]);
}

#[test]
fn restarted_client_is_a_fault_only_if_its_requests_stopped_with_the_change() {
    let restarted = |at| severity(started(with_requests(&[[at, USER]]), "2026-12-31T01:34:00Z"));
    assert_eq!([restarted("01:25:43"), restarted("01:24:40")], [Some(Severity::Warning), Some(Severity::Info)]);
}

#[test]
fn edit_of_the_obc_excuses_only_a_client_that_is_newer_than_the_port() {
    let edited = |generation: u8| {
        patched(
            written(with_requests(&[]), OBC, "2026-12-31T01:33:52Z"),
            BUCKET,
            json!({"metadata": {"generation": generation}}),
        )
    };
    // Its only update must have brought the port.
    assert_eq!(severity(started(edited(2), "2026-12-31T01:30:00Z")), Some(Severity::Warning));
    let client = |start| severity(started(edited(3), start));
    assert_eq!(
        ["2026-12-31T01:25:00Z", "2026-12-31T01:30:00Z"].map(client),
        [Some(Severity::Warning), Some(Severity::Info)]
    );
}

#[test]
fn secure_port_is_a_fault_only_if_it_replaced_another() {
    let earlier = |frontend: &str| {
        let tree = patched(with_requests(&[]), SERVICE, json!({"spec": {"ports": [{"port": 80}, {"port": 8000}]}}));
        severity(edited(tree, "namespaces/rook-ceph/apps/replicasets.yaml", "rook-ceph-rgw-store-a-6c676c45f", |it| {
            it["spec"]["template"]["spec"]["containers"][0]["args"] =
                json!([format!("--rgw-frontends=beast {frontend}")]);
        }))
    };
    let frontends = ["port=8080", "port=8080 ssl_port=443 ssl_certificate=/a.pem"];
    assert_eq!(frontends.map(earlier), [Some(Severity::Info), Some(Severity::Warning)]);
}

#[test]
fn port_is_not_rolled_back_once_an_obc_has_it() {
    let offers_rollback = |tree| finding(tree).unwrap().remedy.commands().iter().any(|it| it.contains(r#""port":80}"#));
    assert!(offers_rollback(with_endpoint(with_requests(&[]), json!({"bucketPort": 80}))));
    assert!(!offers_rollback(with_requests(&[])));
}

#[test]
fn earlier_role_gets_a_note() {
    let fixture = Fixture::serve(with_requests(&[["01:34:00", USER]]));
    fixture.double.deny("list", "objectbuckets");
    let ran = fixture.run("-v");
    assert!(ran.code == Some(0) && ran.says("not permitted") && ran.says("objectbuckets"), "{ran:?}");
}

#[test]
fn earlier_role_leaves_a_silent_client_unknown_and_offers_no_rollback() {
    for (last_request, exit) in [("01:25:00", 3), ("01:25:43", 1)] {
        let fixture = Fixture::serve(with_requests(&[[last_request, USER]]));
        fixture.double.deny("list", "objectbuckets");
        let ran = fixture.run("diagnose");
        assert!(ran.code == Some(exit) && !ran.says("roll back"), "{ran:?}");
    }
}

#[test]
fn service_must_have_changed_and_may_have_changed_again() {
    let with_write = |time| severity(written(with_requests(&[]), SERVICE, time));
    assert_eq!(["2026-12-31T01:23:02Z", "2026-12-31T01:34:05Z"].map(with_write), [None, Some(Severity::Warning)]);
}

#[test]
fn only_a_container_that_reads_the_port_has_an_old_one() {
    let reading = |key: &str| {
        severity(edited(with_requests(&[]), CLIENT[0], CLIENT[1], |it| {
            let env = json!([{"name": "X", "valueFrom": {"configMapKeyRef": {"name": "photos", "key": key}}}]);
            merge_patch(
                &mut it["spec"]["containers"][0],
                &json!({"env": env, "envFrom": [{"secretRef": {"name": "photos"}}]}),
            );
        }))
    };
    assert_eq!(["BUCKET_PORT", "BUCKET_NAME"].map(reading), [Some(Severity::Warning), Some(Severity::Info)]);
}

#[test]
fn why_blames_only_the_obc_on_the_closed_port() {
    let mut tree = with_endpoint(with_requests(&[]), json!({"bucketPort": 80}));
    let mut other = tree.file(OBC[0]).unwrap().objects().unwrap();
    merge_patch(
        &mut other[0],
        &json!({"metadata": {"name": "other", "uid": "other"}, "spec": {"objectBucketName": "other"}}),
    );
    add(&mut tree, OBC[0], &other).unwrap();
    let fixture = Fixture::serve(tree);
    assert_eq!(["photos", "other"].map(|it| fixture.run(&format!("why obc/default/{it}")).code), [Some(1), Some(0)]);
}

#[test]
fn host_of_a_bucket_is_anonymized() {
    let tree = with_endpoint(with_requests(&[]), json!({"bucketHost": "s3.canarycorp.net"}));
    let buckets = anonymize(&tree).tree.file(BUCKET[0]).unwrap().objects().unwrap();
    assert!(!buckets[0].to_string().contains("canarycorp"), "{buckets:?}");
}

#[test]
fn client_of_an_advertised_host_is_found_if_its_requests_stopped() {
    for (port, offers_rollback) in [(80, true), (8000, false)] {
        let endpoint = json!({"bucketHost": "s3.example.org", "bucketPort": port});
        let found = finding(with_endpoint(with_requests(&[["01:25:43", USER]]), endpoint)).unwrap();
        assert_eq!(found.severity, Severity::Warning);
        assert_eq!(found.remedy.commands().iter().any(|it| it.contains(r#""port":80}"#)), offers_rollback);
    }
}
