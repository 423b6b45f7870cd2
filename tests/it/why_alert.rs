//! `why alert/NAME` with Prometheus, without it, and on a capture.

use std::future::ready;

use axum::Router;
use axum::http::Uri;
use axum::routing::get;
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::runtime::Runtime;

use crate::cli::{run, stderr, stdout};
use crate::fixes::Fixture;
use crate::support::{base, names};

const HEALTHY: &str = "healthy-classic-podnet";

/// A server below `/prometheus` on which these alerts fire and CephOSDFlapping is loaded, and its URL.
fn prometheus(firing: &'static [&str]) -> (Runtime, String) {
    let alerts =
        firing.iter().map(|it| json!({"alertname": it, "alertstate": "firing", "hostname": "h\u{1b}[2Jidden"}));
    serve(vector([json!({})]), vector(alerts), rules(json!({"name": "CephOSDFlapping"})))
}

fn vector(labels: impl IntoIterator<Item = Value>) -> Value {
    json!({"data": {"result": Vec::from_iter(labels.into_iter().map(|it| json!({"metric": it, "value": [0, "4"]})))}})
}

fn rules(rule: Value) -> Value {
    json!({"data": {"groups": [{"rules": [rule]}]}})
}

/// A server with these responses.
fn serve(health: Value, alerts: Value, rules: Value) -> (Runtime, String) {
    let answer = move |uri: Uri| {
        ready(match uri.query().unwrap() {
            query if query.contains("ALERTS") => alerts.to_string(),
            query if query.contains("ceph_health_status") => health.to_string(),
            query if query.contains("ceph_pool_stored") => vector([json!({"name": "replicapool"})]).to_string(),
            _ => vector([]).to_string(),
        })
    };
    let runtime = Runtime::new().unwrap();
    let listener = runtime.block_on(TcpListener::bind("127.0.0.1:0")).unwrap();
    let url = format!("http://{}/prometheus", listener.local_addr().unwrap());
    let rules = move || ready(rules.to_string());
    let router =
        Router::new().route("/prometheus/api/v1/query", get(answer)).route("/prometheus/api/v1/rules", get(rules));
    runtime.spawn(axum::serve(listener, router).into_future());
    (runtime, url)
}

/// The exit status, the verdict and the code of the first cause.
fn why(arguments: &str) -> String {
    let output = run(&Vec::from_iter(format!("why -o json alert/{arguments}").split(' ')));
    let document: Value = serde_json::from_str(&stdout(&output)).unwrap_or_else(|_| panic!("{}", stderr(&output)));
    let alert = &document["items"][0]["alerts"][0];
    format!("{} {} {}", output.status.code().unwrap(), alert["verdict"], alert["causes"][0]["code"]).replace('"', "")
}

#[test]
fn without_prometheus_ceph_decides_or_the_answer_is_unknown() {
    assert_eq!(why("CephMonDown --example mon-down-one"), "1 real NODE011");
    assert_eq!(why("CephOSDDown --example mon-down-one"), "0 clear null");
    assert_eq!(why("CephPGImbalance --example mon-down-one"), "3 unknown null");
    assert_eq!(why("CephOSDDown --example quorum-lost"), "3 unknown NODE001");
}

#[test]
fn firing_alerts_are_compared_with_ceph() {
    let (_server, url) = prometheus(&["CephOSDDown", "CephPGImbalance"]);
    let healthy = |name, url: &str| why(&format!("{name} --example {HEALTHY} --prometheus {url}"));
    assert_eq!(healthy("CephOSDDown", &url), "1 stale null");
    assert_eq!(healthy("CephPGImbalance", &url), "1 unconfirmed null");
    assert_eq!(healthy("CephOSDFlapping", &url), "0 clear null");
    assert_eq!(healthy("all", &format!("{url}/wrong")), "3 null null");
}

#[test]
fn capture_records_alerts_and_trends() {
    let ((_server, url), fixture, directory) =
        (prometheus(&["CephPGImbalance"]), Fixture::of(HEALTHY), tempfile::tempdir().unwrap());
    for (flag, says) in
        [("", ["firing for hidden", "replicapool is full in 4.0 days"]), ("--anonymize", ["firing for ?", "4.0 days"])]
    {
        let file = format!("{}/case{flag}.tgz", directory.path().display());
        fixture.run(&format!("capture {flag} -f {file} --prometheus {url}"));
        let screen = stdout(&run(&["why", "alert/CephPGImbalance", "--bundle", &file]));
        assert!(says.iter().all(|it| screen.contains(it)), "{screen}");
    }
}

#[test]
fn names_are_explained_or_corrected() {
    assert!(stdout(&run(&["explain", "CephPGImbalance"])).contains("prometheusRuleOverrides.CephPGImbalance"));
    let typo = run(&["why", "alert/CephOSDDwn"]);
    assert!(typo.status.code() == Some(64) && stderr(&typo).contains("CephOSDDown"), "{typo:?}");
}

#[test]
fn prometheus_without_the_rules_hides_no_fault() {
    let (_server, url) = prometheus(&[]);
    let ask = |name, example| why(&format!("{name} --example {example} --prometheus {url}"));
    assert_eq!(ask("all", "mon-down-one"), "1 real NODE011");
    assert_eq!(ask("all", "quorum-lost"), "3 null null");
    assert_eq!(ask("CephOSDDown", "quorum-lost"), "3 unknown NODE001");
    assert_eq!(ask("CephPGImbalance", HEALTHY), "3 unknown null");
    assert_eq!(ask("all", HEALTHY), "0 null null");
}

#[test]
fn alerts_that_fired_together_on_the_lab_lead_to_their_own_causes() {
    for (name, answer) in [
        ("CephPoolFull", "2 real CEPH007"),
        ("CephFilesystemOffline", "2 real CEPH011"),
        ("CephOSDBackfillFull", "1 real OSD008"),
        ("CephOSDDownHigh", "1 unconfirmed OSD007"),
        ("CephMonDown", "1 real MON006"),
        ("CephOSDFlapping", "0 clear null"),
    ] {
        assert_eq!(why(&format!("{name} --bundle tests/data/real/five-alerts.tar.gz")), answer, "{name}");
    }
}

#[test]
fn alert_of_another_cluster_is_never_stale() {
    let pods = names(&base(HEALTHY), "namespaces/rook-ceph/core/pods");
    let (own, other) = (pods.iter().find(|it| it.starts_with("rook-ceph-mgr-")).unwrap().as_str(), "rook-ceph-mgr-a-0");
    let mgr = |cluster: &str, pod: &str| json!({"cluster": cluster, "namespace": "rook-ceph", "pod": pod});
    let elsewhere = json!({"cluster": "b", "namespace": "b"});
    for (exporters, firing_in, answer) in [
        (vec![mgr("a", ""), mgr("b", "")], "b", "3 unknown null"),
        (vec![mgr("a", own), mgr("b", other)], "b", "0 clear null"),
        (vec![mgr("a", own), mgr("b", other)], "a", "1 stale null"),
        (vec![mgr("a", own), mgr("b", other)], "", "3 unknown null"),
        (vec![mgr("rook-ceph", own), mgr("rook-ceph", other)], "rook-ceph", "3 unknown null"),
        (vec![mgr("rook-ceph", ""), elsewhere], "b", "0 clear null"),
        (vec![mgr("b", other)], "b", "3 unknown null"),
        (vec![mgr("a", "")], "a", "1 stale null"),
    ] {
        let alerts = vector([json!({"alertname": "CephOSDDown", "alertstate": "firing", "cluster": firing_in})]);
        let (_server, url) = serve(vector(exporters.clone()), alerts, rules(json!({"name": "CephOSDDown"})));
        assert_eq!(
            why(&format!("CephOSDDown --example {HEALTHY} --prometheus {url}")),
            answer,
            "{exporters:?} {firing_in}"
        );
    }
}

#[test]
fn silence_of_an_incomplete_prometheus_is_unknown() {
    const NAME: &str = "CephPoolGrowthWarning";
    let (rule, warning) =
        (|health: &str| rules(json!({"name": NAME, "health": health})), json!({"warnings": ["no store"]}));
    let [health, alerts, listed] = [0, 1, 2];
    for (response, patch, status) in [
        (alerts, json!({"warnings": [], "isPartial": false}), '0'),
        (alerts, warning.clone(), '3'),
        (alerts, json!({"isPartial": true}), '3'),
        (health, vector([json!({"namespace": "other"})]), '3'),
        (listed, warning, '3'),
        (listed, rule("err"), '3'),
        (listed, rule("unknown"), '3'),
    ] {
        let mut responses = [vector([json!({})]), vector([]), rule("ok")];
        json_patch::merge(&mut responses[response], &patch);
        let [health, alerts, rules] = responses;
        let (_server, url) = serve(health, alerts, rules);
        for name in [NAME, "all"] {
            let answer = why(&format!("{name} --example {HEALTHY} --prometheus {url}"));
            assert!(answer.starts_with(status), "{name} {patch}: {answer}");
        }
    }
}

#[test]
fn anonymized_capture_of_a_shared_prometheus_stays_unknown() {
    let health = vector(["a", "b"].map(|it| json!({"cluster": it})));
    let alerts = vector([json!({"alertname": "CephOSDDown", "alertstate": "firing", "cluster": "b"})]);
    let ((_server, url), directory) = (serve(health, alerts, Value::Null), tempfile::tempdir().unwrap());
    let file = format!("{}/case.tgz", directory.path().display());
    Fixture::of(HEALTHY).run(&format!("capture --anonymize -f {file} --prometheus {url}"));
    assert_eq!(why(&format!("CephOSDDown --bundle {file}")), "3 unknown null");
}
