//! Bundle redaction: secrets are removed, all else is unchanged.

use std::io::Read;
use std::process::Command;

use flate2::read::MultiGzDecoder;
use rookdoctor::examples;
use rookdoctor::facts::archive::Tree;
use rookdoctor_facts::redact;
use serde_json::json;

use crate::double::{Double, Faults};
use crate::{secret_fixtures, support};

#[test]
fn no_secret_of_any_kind_survives_in_any_place() {
    let mut failures = Vec::new();
    for plant in secret_fixtures::all().iter() {
        for (path, content) in secret_fixtures::places(plant) {
            assert!(secret_fixtures::found(plant, &content).is_some(), "{} was not planted in {path}", plant.kind);
            let out = redact::file(&path, content);
            if let Some(form) = secret_fixtures::found(plant, &out) {
                failures.push(format!(
                    "{} as {} in {path}: {form}\n{}",
                    plant.kind,
                    plant.name,
                    String::from_utf8_lossy(&out)
                ));
            }
            let again = redact::file(&path, out.clone());
            if again != out {
                let text = [&out, &again].map(|text| String::from_utf8_lossy(text).into_owned());
                failures.push(format!("{} in {path}: not the same twice: {text:?}", plant.kind));
            }
        }
    }
    assert!(
        failures.is_empty(),
        "{} survive; the first:\n{}",
        failures.len(),
        failures[..failures.len().min(12)].join("\n")
    );
}

/// Nothing in the bundles is classed as secret, so every file comes back unchanged.
#[test]
fn a_recorded_cluster_comes_back_as_it_was() {
    let mut changed = Vec::new();
    for example in examples::ALL {
        let tree: Tree = support::base(example.name);
        for (path, file) in tree.below("") {
            let Ok(bytes) = file.bytes() else { continue };
            let out = redact::file(path, bytes.to_vec());
            if out != *bytes {
                let (a, b) = (String::from_utf8_lossy(&bytes).into_owned(), String::from_utf8_lossy(&out).into_owned());
                let lines = a.lines().zip(b.lines()).find(|(a, b)| a != b);
                changed.push(format!("{}/{path}: {lines:?}", example.name));
            }
        }
    }
    assert!(changed.is_empty(), "{} changed:\n{}", changed.len(), changed.join("\n"));
}

/// Nor does it change the diagnosis of a cluster full of secrets.
#[test]
fn a_cluster_full_of_secrets_has_the_same_diagnosis_without_them() {
    for example in ["healthy-csi-operator", "story7-mon-down-one"] {
        let planted = secret_fixtures::planted(&support::base(example));
        let logs = planted.below("namespaces/").filter(|(path, _)| path.ends_with(".log"));
        assert!(logs.count() > 3, "{example}: nothing was planted");
        let mut clean = Tree::default();
        for (path, file) in planted.below("") {
            let Ok(bytes) = file.bytes() else { continue };
            let out = redact::file(path, bytes.to_vec());
            assert_eq!(secret_fixtures::any_found(&out), None, "{example}: survives in {path}");
            clean.write(path, out);
        }
        let [before, after] = [planted, clean].map(|tree| support::told(&support::run(&support::bundle(tree))));
        assert_eq!(before, after, "{example}");
    }
}

/// The whole way: a cluster full of secrets, the command, the bytes of its archive.
#[test]
fn an_archive_holds_no_secret() {
    let planted = secret_fixtures::planted(&support::base("story7-mon-down-one"));
    let there = planted.below("").filter_map(|(_, file)| secret_fixtures::any_found(&file.bytes().ok()?));
    assert!(there.count() > 50, "nothing was planted");
    let double = Double::serve(planted, Faults::none());
    let directory = tempfile::tempdir().unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-rookdoctor"));
    command.env_clear().env("LANG", "C.UTF-8").env("HOME", "/nonexistent").env("KUBECONFIG", double.kubeconfig());
    let output = command.current_dir(directory.path()).args(["capture", "--all", "-f", "all.tar.gz"]).output().unwrap();
    let packed = std::fs::read(directory.path().join("all.tar.gz"));
    let packed = packed.unwrap_or_else(|error| panic!("{error}: {}", String::from_utf8_lossy(&output.stderr)));
    let mut archive = Vec::new();
    MultiGzDecoder::new(packed.as_slice()).read_to_end(&mut archive).unwrap();
    let text = String::from_utf8_lossy(&archive);
    assert!(text.matches(redact::REDACTED).count() > 1000, "hardly anything was planted and taken out again");
    assert_eq!(secret_fixtures::any_found(&archive), None);
    for said in [&output.stdout, &output.stderr] {
        assert_eq!(secret_fixtures::any_found(said), None);
    }
}

fn redacted(path: &str, text: &str) -> String {
    String::from_utf8(redact::file(path, text.as_bytes().to_vec())).unwrap()
}

#[test]
fn history_loses_only_the_values_of_secret_options() {
    for (option, left) in [("rgw_crypt_s3_kms_encryption_keys", 0), ("rgw_keystone_url", 4)] {
        let history = json!([
            {"name": "client.rgw", "field": option, "old": "k1=Canary", "new": "k1=Canary"},
            {"name": format!("client.rgw/{option}"), "previous_value": "Canary", "new_value": "Canary"},
        ]);
        assert_eq!(redacted("inspect_history.stdout", &history.to_string()).matches("Canary").count(), left);
    }
}

#[test]
fn logged_commands_and_signed_urls_lose_only_their_secrets() {
    for line in [
        "GET /swift/v1/c/o?temp_url_sig=Canary&temp_url_expires=1999999999",
        "GET /b/o?Expires=1&Signature=Canary HTTP/1.1",
        "X-Account-Meta-Temp-URL-Key: Canary",
        "error: ceph config set client.rgw rgw_keystone_admin_password Canary --force",
        "ceph tell osd.1 config set rgw_keystone_admin_token 'Canary'",
        r#"args ["config", "set", "global", "rgw_keystone_admin_password", "Canary"]"#,
        "ceph config-key set config/global/rgw_keystone_admin_password Canary",
        "ceph dashboard set-grafana-api-password Canary",
        "error: curl -u admin:Canary https://x",
        "curl -H 'Authorization: Bearer Canary' -sku 'admin:Canary'",
        r#"args ["curl","--user","admin:Canary","https://x"]"#,
        "ceph config set global auth_client_required cephx",
        "ceph config get client.rgw rgw_keystone_admin_password failed",
        "config set failed: secret rook-ceph-mon not found",
        "podman run -u 167:167 ceph; curl -u admin https://x:443; curl -u admin:$PASSWORD",
        "bad signature=mismatch sig=15",
    ] {
        let expected = line.replace("Canary", redact::REDACTED);
        assert_eq!(redacted("a.log", &line.replace("Canary", "Canary01x")), expected);
        assert_eq!(redacted("a.log", &expected), expected);
    }
}

#[test]
fn capture_keeps_no_argument_of_an_application() {
    let pod = |name: &str, image: &str, argument: &str| {
        let spec = json!({"containers": [{"name": "a", "image": image, "args": [argument]}]});
        let annotations = json!({"kapp.k14s.io/original": spec.to_string(), "example.com/copy": spec.to_string(),
            "objectset.rio.cattle.io/applied": argument, "k8up.io/backupcommand": argument, "team": format!("Team-{name}")});
        json!({"apiVersion": "v1", "kind": "Pod", "spec": spec, "metadata": {"name": name, "namespace": "rook-ceph", "annotations": annotations}})
    };
    let pods = [
        pod("a", "example.com/brooklyn-api:1", "Canary01"),
        pod("b", "api:on-ceph", "Canary01"),
        pod("c", "mirror/cephcsi:v3", "Canary01"),
        pod("d", "mirror/driver:v3", "--drivername=kept01.rbd.csi.ceph.com"),
    ];
    let mut tree = support::base("healthy-classic-podnet");
    tree.write(
        "namespaces/rook-ceph/core/pods.yaml",
        json!({"apiVersion": "v1", "kind": "List", "items": pods}).to_string().into_bytes(),
    );
    let (double, directory) = (Double::serve(tree, Faults::none()), tempfile::tempdir().unwrap());
    let file = directory.path().join("all.tar.gz");
    crate::cli::program()
        .env("KUBECONFIG", double.kubeconfig())
        .args(["capture", "--all", "-f"])
        .arg(&file)
        .output()
        .unwrap();
    let mut archive = Vec::new();
    MultiGzDecoder::new(std::fs::File::open(file).unwrap()).read_to_end(&mut archive).unwrap();
    let text = String::from_utf8_lossy(&archive);
    assert_eq!(["Canary01", "kept01", "Team-a"].map(|it| text.contains(it)), [false, true, false]);
}
