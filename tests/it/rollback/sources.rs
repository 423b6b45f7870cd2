//! A logged edit is rolled back only with complete values, under their real names, and never away from safety.

use jiff::{SignedDuration, Timestamp};
use rookdoctor::facts::Source;
use rookdoctor::facts::archive::Tree;
use rookdoctor_scenarios::happens::edit::merge_patch;
use serde_json::{Value, json};

use super::{Advice, CLUSTERS, edited, rewritten};
use crate::fixes::capture;
use crate::support;

const STORES: &str = "namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml";
const GATEWAY: &str = "rook-ceph-rgw-store-a-d87c7d5df-rn2fs";

fn ago(tree: &Tree, seconds: i64) -> Timestamp {
    support::bundle(tree.clone()).now() - SignedDuration::from_secs(seconds)
}

/// Patches the spec of the objects in a file. Only the operator's log records that.
fn logged(tree: Tree, age: i64, (file, spec): (&str, Value), lines: &[&str]) -> Tree {
    let at = ago(&tree, age);
    let lines: String = lines.iter().chain(&["  }"]).map(|it| format!("{at} {it}\n")).collect();
    let patch = json!({"metadata": {"managedFields": null, "annotations": null}, "spec": spec});
    let tree = rewritten(tree, "rook-ceph-operator/logs/current.log", |log| log.to_owned() + &lines);
    edited(tree, file, "*", |it| merge_patch(it, &patch))
}

/// The gateway has crashed since an edit of its CephObjectStore.
fn edited_store(spec: Value, diff: &[&str]) -> Advice {
    let start = r#"2026-12-30 I | ceph-spec: resource "CephObjectStore": "rook-ceph/store" spec has changed. diff=  v1.ObjectStoreSpec{"#;
    let tree = rewritten(capture("orphaned-images"), "inspect_history.stdout", |_| "[]".into());
    let mut tree = logged(tree, 320, (STORES, spec), &[&[start], diff].concat());
    let [since, started, ended] = [300, 70, 60].map(|it| ago(&tree, it));
    for log in ["current", "previous"] {
        let path = format!("namespaces/rook-ceph/pods/{GATEWAY}/rgw/rgw/logs/{log}.log");
        tree.write(&path, format!("{started} error: something failed\n").into_bytes());
    }
    tree.write(
        "namespaces/rook-ceph/core/events.yaml",
        json!({"apiVersion": "v1", "kind": "List", "items": []}).to_string().into_bytes(),
    );
    let crashed = json!({
        "ready": false, "started": false, "restartCount": 5,
        "state": {"running": null, "waiting": {"reason": "CrashLoopBackOff"}},
        "lastState": {"terminated": {"exitCode": 1, "reason": "Error", "startedAt": started, "finishedAt": ended}},
    });
    Advice::of(edited(tree, "namespaces/rook-ceph/core/pods.yaml", GATEWAY, |pod| {
        merge_patch(&mut pod["status"]["containerStatuses"][0], &crashed);
        let conditions = pod["status"]["conditions"].as_array_mut().unwrap().iter_mut();
        for condition in conditions.filter(|it| it["type"] == "Ready" || it["type"] == "ContainersReady") {
            merge_patch(condition, &json!({"status": "False", "lastTransitionTime": since}));
        }
    }))
}

#[test]
fn a_list_is_not_restored_without_the_fields_that_the_diff_left_out() {
    let tolerations = json!([
        {"key": "dedicatd", "operator": "Equal", "value": "gpu", "effect": "NoSchedule"},
        {"key": "storage", "operator": "Exists"},
    ]);
    let lines = [
        r#"2026-12-26 I | cluster-controller: [rook-ceph] CR has changed for "rook-ceph". diff=  v1.ClusterSpec{"#,
        r#"  Placement: v1.PlacementSpec{"all": {Tolerations: []v1.Toleration{{"#,
        r#"- Key: "dedicated","#,
        r#"+ Key: "dedicatd","#,
        r#"  Operator: "Equal", Value: "gpu","#,
        "  ... // 2 identical fields",
        "  },",
        r#"+ {Key: "storage", Operator: "Exists"},"#,
        "  }}},",
    ];
    let spec = json!({"placement": {"all": {"tolerations": tolerations}}});
    let advice = Advice::of(logged(capture("taint-mon"), 40, (CLUSTERS, spec), &lines));
    advice.assert_no_rollback("tolerations: ? → ", r#""all":{"tolerations""#);
}

#[test]
fn plain_http_is_not_opened_again() {
    let spec = json!({"gateway": {"port": null, "securePort": 443, "sslCertificateRef": "tls"}});
    edited_store(spec, &["  Gateway: v1.GatewaySpec{", "- Port: 80,", "+ Port: 0,", "  },"])
        .assert_no_rollback("gateway.port: 80 → ", r#""port":80"#);
}

#[test]
fn tls_1_0_is_not_enabled_again() {
    let diff = ["  Security: &v1.S{SslOptions: &v1.O{", "- TLSv1_0: &true,", "+ TLSv1_0: &false,", "  }},"];
    edited_store(json!({"security": {"sslOptions": {"tlsv1_0": false}}}), &diff)
        .assert_no_rollback("tlsv1_0: true → false", "tlsv1_0");
}

#[test]
fn users_are_not_allowed_everywhere_again() {
    let diff = [r#"- AllowUsersInNamespaces: []string{"*"},"#, r#"+ AllowUsersInNamespaces: []string{"apps"},"#];
    edited_store(json!({"allowUsersInNamespaces": ["apps"]}), &diff)
        .assert_no_rollback("allowUsersInNamespaces", "allowUsersInNamespaces");
}

#[test]
fn replicas_are_not_put_into_one_failure_domain_again() {
    let diff = [
        "  DataPool: v1.PoolSpec{Replicated: v1.ReplicatedSpec{",
        "- ReplicasPerFailureDomain: 2,",
        "+ ReplicasPerFailureDomain: 1,",
        "  }},",
    ];
    edited_store(json!({"dataPool": {"replicated": {"size": 4, "replicasPerFailureDomain": 1}}}), &diff)
        .assert_no_rollback("replicasPerFailureDomain: 2 → 1", "replicasPerFailureDomain");
}

#[test]
fn an_added_option_of_a_gateway_is_also_removed_from_the_database() {
    let added = r#"+ RgwConfig: map[string]string{"rgw_thread_pool_size": "0"},"#;
    let advice = edited_store(
        json!({"gateway": {"rgwConfig": {"rgw_thread_pool_size": "0"}}}),
        &["  Gateway: v1.GatewaySpec{", "- RgwConfig: nil,", added, "  },"],
    );
    assert!(advice.offers(r#""rgw_thread_pool_size":null"#), "{advice:#?}");
    assert!(
        advice.offers("config rm client.rgw.store.a rgw_thread_pool_size") && !advice.pastes("config rm"),
        "{advice:#?}"
    );
}

#[test]
fn a_removed_field_is_restored_only_with_the_names_of_the_crd() {
    let removed = |source: &str| {
        let old = format!(r#"- AdditionalVolumeMounts: v1.AdditionalVolumeMounts{{{{SubPath: "ldap", {source}}}}},"#);
        edited_store(json!({}), &["  Gateway: v1.GatewaySpec{", &old, "+ AdditionalVolumeMounts: nil,", "  },"])
    };
    let known = removed(r#"VolumeSource: &v1.S{ConfigMap: &v1.C{LocalObjectReference: v1.L{Name: "ldap"}}}"#);
    assert!(known.offers(r#""volumeSource":{"configMap":{"name":"ldap"}}"#), "{known:#?}");
    removed("FutureField: 1").assert_no_rollback("additionalVolumeMounts: ? → ", "additionalVolumeMounts");
}
