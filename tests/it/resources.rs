//! The resources that roles and captures of earlier versions do not cover.

use rookdoctor::facts::archive::Tree;
use rookdoctor::facts::kinds::{self, Kind};
use serde_json::{Value, json};

use crate::fixes::{Fixture, capture, tree};

/// Adds the CRD, and an old object called `one`.
fn with(mut tree: Tree, kind: Kind, ns: &str, status: Value) -> Tree {
    let crd = json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": kind.resource()},
        "spec": {"group": kind.group, "scope": "Namespaced", "names": {"plural": kind.plural, "kind": kind.kind},
            "versions": [{"name": "v1", "served": true, "storage": true}]}});
    let object = json!({"apiVersion": kind.api_version(), "kind": kind.kind, "spec": {}, "status": status,
        "metadata": {"name": "one", "namespace": ns, "creationTimestamp": "2024-01-01T00:00:00Z"}});
    let crds = "cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions";
    tree.write(&format!("{crds}/{}.yaml", kind.resource()), crd.to_string().into_bytes());
    let list = json!({"apiVersion": "v1", "kind": "List", "items": [object]});
    tree.write(&format!("namespaces/{ns}/{}/{}.yaml", kind.group, kind.plural), list.to_string().into_bytes());
    tree
}

#[test]
fn resource_fails_only_by_a_phase_that_its_kind_gets() {
    let (failed, ready) = (json!({"phase": "ReconcileFailed"}), json!({"phase": "Ready"}));
    let kinds = [
        (kinds::OBJECT_REALM, "rook-ceph", &ready),
        (kinds::OBJECT_ZONE_GROUP, "rook-ceph", &ready),
        (kinds::NFS, "rook-ceph", &ready),
        (kinds::NVMEOF_GATEWAY, "rook-ceph", &ready),
        (kinds::BUCKET_TOPIC, "apps", &ready),
        (kinds::BUCKET_NOTIFICATION, "apps", &json!({})),
    ];
    let base = || {
        [kinds::COSI_DRIVER, kinds::OPERATOR_CONFIG, kinds::CLIENT_PROFILE_MAPPING]
            .into_iter()
            .fold(tree("healthy-classic-podnet"), |tree, kind| with(tree, kind, "rook-ceph", json!({})))
    };
    let healthy =
        Fixture::serve(kinds.iter().fold(base(), |tree, (kind, ns, status)| with(tree, *kind, ns, (*status).clone())));
    for arguments in ["diagnose", "why cephcosi/one", "why cephbn/one"] {
        let ran = healthy.run(arguments);
        assert_eq!(ran.code, Some(0), "{ran:?}");
    }
    let broken = Fixture::serve(kinds.iter().fold(base(), |tree, (kind, ns, _)| with(tree, *kind, ns, failed.clone())));
    let ran = broken.run("-o json");
    for (kind, ns, _) in kinds {
        assert!(
            ran.says(&format!("{} {ns}/one stays ReconcileFailed", kind.kind)),
            "{}: {}",
            kind.kind,
            ran.json()["findings"]
        );
    }
    assert_eq!(broken.run("why cephbt/one").code, Some(1));
}

#[test]
fn earlier_role_keeps_exit_status_0_with_a_note() {
    let all = kinds::OPTIONAL.iter().chain([&kinds::NFS]);
    let fixture =
        Fixture::serve(all.fold(tree("healthy-classic-podnet"), |tree, kind| {
            with(tree, *kind, "rook-ceph", json!({"phase": "Ready"}))
        }));
    kinds::OPTIONAL.iter().for_each(|it| fixture.double.deny("list", it.plural));
    fixture.double.deny("get", kinds::NFS.plural);
    let ran = fixture.run("-v");
    assert!(ran.code == Some(0) && ran.says("not permitted") && ran.says("cephobjectrealms"), "{ran:?}");
    assert_eq!(fixture.run("why cephor/one").code, Some(3));
    fixture.double.deny("list", kinds::CEPH_CLIENT.plural);
    fixture.double.deny("list", kinds::BLOCK_POOL.plural);
    assert_ne!(fixture.run("diagnose").code, Some(0));
}

#[test]
fn earlier_capture_keeps_exit_status_0() {
    let ran = Fixture::serve(capture("healthy-with-volumes")).run("diagnose");
    assert_eq!(ran.code, Some(0), "{ran:?}");
}
