//! The field that a known message names.

use serde_json::{Value, json};

use super::Fixture;
use super::audit::reconcile_error;

const BLAMES: &str = r#"cannot configure mgr module "dashboard" that is configured with other cluster settings"#;
const ONLY_NAMES: &str =
    r#"failed to enable mgr module "zabbix" even after 5 retries: failed to enable mgr module "zabbix": exit status 2"#;

fn modules() -> Value {
    json!([{"name": "dashboard", "enabled": true}, {"name": "zabbix", "enabled": true}])
}

fn root(fixture: &Fixture) -> Value {
    let report = fixture.run("diagnose -o json").json();
    report["findings"].as_array().unwrap().iter().find(|it| it["id"] == report["rootCauses"][0]).unwrap().clone()
}

fn of_helm(error: &str) -> Value {
    let fixture = reconcile_error(error);
    let annotations =
        json!({"meta.helm.sh/release-name": "rook-ceph-cluster", "meta.helm.sh/release-namespace": "rook-ceph"});
    let metadata = json!({"annotations": annotations, "labels": {"app.kubernetes.io/managed-by": "Helm"}});
    let patch = json!({"metadata": metadata, "spec": {"mgr": {"modules": modules()}}});
    fixture.double.change(|it| it.edit("rook-ceph", "cephclusters", "rook-ceph", |it| json_patch::merge(it, &patch)));
    root(&fixture)
}

#[test]
fn only_a_blamed_field_is_the_culprit() {
    let culprit = &of_helm(BLAMES)["culprit"];
    assert_eq!((&culprit["field"], &culprit["value"]), (&"spec.mgr.modules".into(), &modules()));
    assert!(culprit["owner"].to_string().contains("Helm") && culprit["rightValue"].is_null(), "{culprit}");
    assert_eq!(of_helm(ONLY_NAMES)["culprit"], Value::Null);
}

#[test]
fn field_is_quoted_with_its_owner_and_without_an_editor() {
    for error in [BLAMES, ONLY_NAMES] {
        let root = of_helm(error);
        assert!(root["evidence"].as_array().unwrap().iter().any(|it| it["field"] == "spec.mgr.modules"), "{root}");
        let remedy = root["remedy"].to_string();
        assert!(remedy.contains("in the values of") && !remedy.contains(" edit "), "{remedy}");
    }
}

#[test]
fn field_is_quoted_without_its_secrets() {
    let fixture =
        reconcile_error(r#"failed to load config data from "rook-config-override": unclosed section: [global"#);
    fixture.double.change(|cluster| {
        let config = "[global\nrgw_keystone_admin_password = Canary4711\n";
        cluster.edit("rook-ceph", "configmaps", "rook-config-override", |it| it["data"] = json!({"config": config}));
    });
    assert_eq!(root(&fixture)["culprit"]["field"], "data.config");
    for arguments in ["diagnose -o json", "diagnose -v", "fix OPR004 --dry-run"] {
        assert!(!fixture.run(arguments).says("Canary4711"), "{arguments}");
    }
}

#[test]
fn without_a_cluster_the_fix_names_the_field() {
    let message = "invalid range set 0: Network has host bits set. For a subnet mask of length 24 the network address is 192.168.20.0";
    let ran = crate::cli::run(&["explain", "--message", message, "-o", "json"]);
    let fix = &serde_json::from_slice::<Value>(&ran.stdout).unwrap()["matches"][0]["fix"];
    assert!(fix.as_str().unwrap().ends_with("/24. See NetworkAttachmentDefinition spec.config"), "{fix}");
}
