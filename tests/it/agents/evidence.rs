//! The tools that return raw evidence.

use rookdoctor::facts::archive::Tree;
use rookdoctor_scenarios::happens::edit::{add, edit};
use serde_json::{Value, json};

use super::{Agent, STORY};
use crate::double::{Double, Faults};
use crate::fixes::after;
use crate::support::{base, names};

const KEY: &str = "AQCanaryAAAAABAAq0aJx9Zt1Q2w3E4r5T6y7w==";
const OPERATOR: &str = "rook-ceph-operator";

fn operator() -> String {
    names(&base(STORY), "namespaces/rook-ceph/core/pods").into_iter().find(|it| it.starts_with(OPERATOR)).unwrap()
}

/// One call of each tool.
pub fn calls() -> [(&'static str, Value); 9] {
    [
        ("objects", json!({"kind": "cephcluster", "namespace": "rook-ceph", "name": "rook-ceph", "full": true})),
        ("events", json!({"kind": "pod", "namespace": "rook-ceph", "name": operator()})),
        ("logs", json!({"namespace": "rook-ceph", "pod": operator(), "search": "PLANTED"})),
        ("ceph", json!({"command": "health detail", "full": true})),
        ("changes", json!({})),
        ("top", json!({"view": "osds"})),
        ("trace", json!({"object": "osd.0"})),
        ("alerts", json!({"full": true})),
        ("explain_message", json!({"message": format!("planted key = {KEY}")})),
    ]
}

fn with_secrets() -> Tree {
    let text = format!("planted key = {KEY} password=Canary123");
    let at = rookdoctor::facts::Source::now(&crate::support::bundle(base(STORY)));
    let diff = [
        r#"I | ceph-cluster-controller: CR has changed for "rook-ceph". diff=  v1.ClusterSpec{"#,
        r#"+ "cephConfig": {"planted": {"rgw_keystone_admin_password": "Canary123"}},"#,
        "  }",
        &text,
    ];
    let mut tree = after(
        base(STORY),
        json!([
            {"log": {"pod": operator(), "container": OPERATOR, "ends": diff.map(|it| format!("{at} {it}\n")).concat()}},
            {"event": {"about": format!("Pod/rook-ceph/{}", operator()), "reason": "Failed", "message": text, "since": "1m"}},
            {"answer": {"to": "health detail", "set": {"/checks/OSD_DOWN/summary/message": text}}},
        ]),
    );
    edit(&mut tree, "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml", "*", |it| {
        it["spec"]["cephConfig"] = json!({"planted": {"rgw_keystone_admin_password": "Canary123"}});
        true
    })
    .unwrap();
    let meta = json!({"name": "planted", "namespace": "shop"});
    let spec = json!({"template": {"spec": {"containers": [{"name": "db", "image": "mysql", "args": ["-pCanary"]}]}}});
    add(
        &mut tree,
        "namespaces/shop/apps/deployments.yaml",
        &[json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": meta, "spec": spec})],
    )
    .unwrap();
    add(
        &mut tree,
        "namespaces/shop/core/configmaps.yaml",
        &[json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": {"a": "Canary"}})],
    )
    .unwrap();
    tree
}

#[test]
fn planted_secrets_leave_through_no_tool() {
    let (tree, directory) = (with_secrets(), tempfile::tempdir().unwrap());
    for (path, file) in tree.below("") {
        let path = directory.path().join(path);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, file.bytes().unwrap()).unwrap();
    }
    let double = Double::serve(tree, Faults::none());
    for (flag, path) in [("--bundle", directory.path().to_owned()), ("--kubeconfig", double.kubeconfig())] {
        let mut agent = Agent::start(&[flag, path.to_str().unwrap()]);
        let application = ("objects", json!({"kind": "deploy", "namespace": "shop", "name": "planted"}));
        for (tool, arguments) in calls().into_iter().chain([application]) {
            let text = agent.call(tool, arguments).unwrap();
            let reaches_it = text.contains("planted") || ["trace", "alerts", "changes", "top"].contains(&tool);
            assert!(reaches_it && !text.contains("Canary"), "{flag} {tool}: {text}");
        }
        let guess = agent.data("logs", json!({"namespace": "rook-ceph", "pod": operator(), "search": "Canary"}));
        assert_eq!(guess["total"], 0);
        for (tool, arguments, error) in [
            ("objects", json!({"kind": "secrets", "namespace": "rook-ceph"}), "never Secrets"),
            ("objects", json!({"kind": "cm", "namespace": "rook-ceph", "name": "../secrets/a"}), "not a valid name"),
            ("objects", json!({"kind": "cm", "namespace": "shop", "name": "planted"}), "no part of Rook"),
            ("objects", json!({"kind": "cm"}), "give the namespace"),
            ("logs", json!({"namespace": "shop", "pod": "a", "container": "db"}), "no part of Rook"),
            ("ceph", json!({"command": "auth ls"}), "not in the list"),
        ] {
            let text = agent.call(tool, arguments).unwrap_err();
            assert!(text.contains(error), "{flag} {tool}: {text}");
        }
    }
    assert!(double.writes().iter().all(|it| it.contains("selfsubject")));
}

#[test]
fn changes_have_both_values() {
    let mut agent =
        Agent::start(&["--bundle", concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/real/mon-count-5.tar.gz")]);
    let changes = agent.data("changes", json!({"search": "mon.count"}));
    assert!(changes["items"][0]["what"].as_str().unwrap().contains("3 → 5"), "{changes}");
}
