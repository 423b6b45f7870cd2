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
pub fn calls() -> [(&'static str, Value); 12] {
    [
        ("objects", json!({"kind": "cephcluster", "namespace": "rook-ceph", "name": "rook-ceph", "full": true})),
        ("events", json!({"kind": "pod", "namespace": "rook-ceph", "name": operator()})),
        ("logs", json!({"namespace": "rook-ceph", "pod": operator(), "search": "PLANTED"})),
        ("logs", json!({"namespace": "rook-ceph", "workload": OPERATOR, "since": "1h", "search": "planted"})),
        ("logs", json!({"namespace": "rook-ceph", "search": "planted"})),
        (
            "check_patch",
            json!({"kind": "cephcluster", "name": "rook-ceph", "patch": {"spec": {"cephConfig": {"planted": {"a": "b"}}}}}),
        ),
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
    let container = json!({"name": "db", "args": ["-pCanary"], "env": [{"name": "A", "value": "Canary"}],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}, {"name": "own", "mountPath": "/Canary"}]});
    let volumes = json!([{"name": "data", "persistentVolumeClaim": {"claimName": "orders"}},
        {"name": "own", "flexVolume": {"options": {"a": "Canary"}}}]);
    let status =
        json!({"containerStatuses": [{"name": "db", "state": {"terminated": {"exitCode": 1, "message": "Canary"}}}]});
    let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": meta, "status": status,
        "spec": {"containers": [container], "volumes": volumes}});
    add(&mut tree, "namespaces/shop/core/pods.yaml", &[pod]).unwrap();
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
        for name in [json!("planted"), Value::Null] {
            let text = agent.call("objects", json!({"kind": "pod", "namespace": "shop", "name": name})).unwrap();
            assert!(text.contains("orders") && !text.contains("Canary"), "{flag}: {text}");
        }
        let everywhere = agent.call("objects", json!({"kind": "cm", "full": true})).unwrap();
        assert!(everywhere.contains("rook-ceph-mon-endpoints") && !everywhere.contains("planted"), "{everywhere}");
        let guess = agent.data("logs", json!({"namespace": "rook-ceph", "pod": operator(), "search": "Canary"}));
        assert_eq!(guess["total"], 0);
        for (tool, arguments, error) in [
            ("objects", json!({"kind": "secrets", "namespace": "rook-ceph"}), "never Secrets"),
            ("objects", json!({"kind": "cm", "namespace": "rook-ceph", "name": "../secrets/a"}), "not a valid name"),
            ("objects", json!({"kind": "cm", "namespace": "shop", "name": "planted"}), "no part of Rook"),
            ("objects", json!({"kind": "cm", "name": "planted"}), "was not found"),
            (
                "check_patch",
                json!({"kind": "cm", "namespace": "shop", "name": "planted", "patch": {"a": 1}}),
                "no part of Rook",
            ),
            ("logs", json!({"namespace": "shop"}), "no part of Rook"),
            ("logs", json!({"namespace": "shop", "workload": "planted"}), "no part of Rook"),
            ("ceph", json!({"command": "pg NAME query", "name": "1.0; id"}), "is not a PG"),
            ("ceph", json!({"command": "status", "name": "a"}), "takes no name"),
            ("inspect", json!({"node": "a", "inspection": "cat /etc/shadow"}), "the inspections are"),
            ("logs", json!({"namespace": "shop", "pod": "a", "container": "db"}), "no part of Rook"),
            ("ceph", json!({"command": "auth ls"}), "not in the list"),
        ] {
            let text = agent.call(tool, arguments).unwrap_err();
            assert!(text.contains(error), "{flag} {tool}: {text}");
        }
    }
    assert!(double.writes().iter().all(|it| it.contains("selfsubject")));
}

fn on_capture(name: &str) -> Agent {
    Agent::start(&["--bundle", &format!("{}/tests/data/real/{name}.tar.gz", env!("CARGO_MANIFEST_DIR"))])
}

#[test]
fn changes_have_both_values() {
    let changes = on_capture("mon-count-5").data("changes", json!({"search": "mon.count"}));
    assert!(changes["items"][0]["what"].as_str().unwrap().contains("3 → 5"), "{changes}");
    assert_eq!(changes["items"][0]["fields"], json!([{"path": "spec.mon.count", "old": "3", "new": "5"}]));
}

#[test]
fn why_and_logs_have_the_error_of_a_crash_once() {
    let mut agent = on_capture("rocksdb-option-misspelled");
    let why = agent.data("why", json!({"object": "osd.1", "compact": true}));
    let (errors, cause) = (&why["clusters"][0]["object"]["errors"], &why["clusters"][0]["rootCause"]);
    assert!(errors[0]["quote"].as_str().unwrap().contains("rocksdb"), "{errors}");
    assert!(cause["steps"].is_array() && cause.get("commands").is_none(), "{cause}");

    let mut count = |more: Value| {
        let mut arguments = json!({"namespace": "rook-ceph", "workload": "rook-ceph-mon", "search": "dispatch"});
        json_patch::merge(&mut arguments, &more);
        agent.data("logs", arguments)["total"].as_u64().unwrap()
    };
    let all = count(json!({"repeats": true}));
    assert!((1..all).contains(&count(json!({}))), "of {all}");
    assert_eq!(count(json!({"until": "2020-01-01T00:00:00Z"})), 0);
}

#[test]
fn a_node_is_inspected_as_it_was_captured() {
    let mut agent = on_capture("rocksdb-option-misspelled");
    let report = agent.data("diagnose", json!({"full": true}));
    let places =
        report["clusters"][0]["findings"].as_array().unwrap().iter().flat_map(|it| it["at"].as_array().unwrap());
    let node = places.filter_map(|it| it.as_str()?.strip_prefix("node:")).next().unwrap().to_owned();
    let disks = agent.data("inspect", json!({"node": node, "inspection": "disks"}));
    assert!(disks["items"].as_array().unwrap().iter().any(|it| it["disk"] == "loop131"), "{disks}");
    assert!(
        agent
            .call("inspect", json!({"node": "absent", "inspection": "disks"}))
            .unwrap_err()
            .contains("not a Ready node")
    );
}

#[test]
fn a_proposed_patch_is_judged() {
    let mut agent = on_capture("mgr-memory-limit-too-low");
    let mut judge = |spec: Value| {
        let call =
            json!({"kind": "cephcluster", "namespace": "rook-ceph", "name": "rook-ceph", "patch": {"spec": spec}});
        agent.data("check_patch", call)
    };
    let limit = |memory: &str| json!({"resources": {"mgr": {"limits": {"memory": memory}}}});
    let raised = judge(limit("2Gi"));
    assert!(raised["inCatalog"] == true && raised["verdict"] != "no" && raised["hazard"].is_null(), "{raised}");
    assert_eq!(raised["preflight"]["reasons"], json!([]), "{raised}");
    let tiny = judge(json!({"resources": {"osd": {"limits": {"memory": "12Mi"}}}}));
    assert_eq!(tiny["verdict"], "no", "{tiny}");
    let wipe = judge(json!({"cleanupPolicy": {"confirmation": "yes-really-destroy-data"}}));
    assert!(wipe["verdict"] == "no" && wipe["hazard"].is_string() && wipe["step"].is_null(), "{wipe}");
    for spec in [
        json!({"mgr": {"count": 5}}),
        limit("4096Gi"),
        json!({"resources": {"osd-hdd": {}}}),
        json!({"priorityClassNames": {"mon": "absent"}}),
        json!({"resources": {"osd": {"requests": {"cpu": "900"}}}}),
    ] {
        assert_ne!(judge(spec.clone())["verdict"], "no objection", "{spec}");
    }
}

#[test]
fn the_prompt_names_only_tools_that_exist() {
    let mut agent = Agent::start(&[]);
    assert_eq!(agent.ask("prompts/list", &json!({}))["result"]["prompts"][0]["name"], "troubleshoot");
    let prompt = agent.ask("prompts/get", &json!({"name": "troubleshoot"}));
    let tools = agent.ask("tools/list", &json!({})).to_string();
    let text = prompt["result"]["messages"][0]["content"]["text"].as_str().unwrap();
    for word in text.split('`').skip(1).step_by(2).filter(|it| *it != "errors") {
        assert!(tools.contains(&format!("\"{word}\"")), "{word}");
    }
    assert_eq!(agent.ask("prompts/get", &json!({"name": "other"}))["error"]["code"], -32602);
}

#[test]
fn why_quotes_neither_the_commands_of_an_application_nor_an_error_that_is_over() {
    let tree = crate::fixes::capture("healthy-with-volumes");
    let pod = names(&tree, "namespaces/default/core/pods").into_iter().find(|it| it.starts_with("writer")).unwrap();
    let event = |reason, message| json!({"event": {"about": format!("Pod/default/{pod}"), "reason": reason, "message": message, "since": "1s"}});
    for event in [
        event("Unhealthy", "Readiness probe failed: command \"mysqladmin -pCanary\" timed out"),
        event("PolicyViolation", "env DB_URL has the value Canary"),
        event("FailedPostStartHook", "Exec lifecycle hook ([redis-cli -a Canary]) failed"),
    ] {
        let double = Double::serve(after(tree.clone(), json!([event])), Faults::none());
        let mut agent = Agent::start(&["--kubeconfig", double.kubeconfig().to_str().unwrap()]);
        let text = agent.call("why", json!({"object": format!("pod/{pod}"), "namespace": "default"})).unwrap();
        assert!(text.contains("<redacted>") && !text.contains("Canary"), "{text}");
    }
    let bound = on_capture("healthy-with-volumes").data("why", json!({"object": "pvc/default/files"}));
    assert_eq!(bound["clusters"][0]["object"]["errors"], json!([]));
}
