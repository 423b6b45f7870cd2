//! Edits that the operator has logged: which of them is the trigger, and its rollback by `fix`.

use rookdoctor::facts::archive::Tree;
use rookdoctor_scenarios::happens::edit::merge_patch;
use serde_json::{Value, json};

use super::{Advice, CLUSTERS, ago, crashing_osd, edited, with_error};
use crate::fixes::{Fixture, after, capture};

const LIMIT: &str = "resources.osd.limits.memory";

/// An edit of the CephCluster, as Rook before 1.17 logs it.
fn with_edit(tree: Tree, age: i64, path: &str, [old, new]: [Value; 2]) -> Tree {
    let go = |value: &Value| {
        let value = if value.is_null() { "nil".to_owned() } else { value.to_string() };
        let nested = path.rsplit('.').fold(value, |inner, key| format!("{{{key:?}: {inner}}}"));
        nested[1..nested.len() - 1].to_owned()
    };
    let start = r#"2024-07-09 I | ceph-cluster-controller: CR has changed for "rook-ceph". diff=  v1.ClusterSpec{"#;
    let lines = [start, &format!("- {},", go(&old)), &format!("+ {},", go(&new)), "  }"];
    let lines = lines.map(|it| format!("{} {it}\n", ago(age))).concat();
    let log = json!({"pod": "rook-ceph-operator-bckfdbzfs-6v7rf", "container": "rook-ceph-operator", "ends": lines});
    let patch = path.rsplit('.').chain(["spec"]).fold(new, |inner, key| json!({key: inner}));
    edited(after(tree, json!([{"log": log}])), CLUSTERS, "*", |it| merge_patch(it, &patch))
}

fn lowered(age: i64) -> Tree {
    with_edit(crashing_osd(), age, LIMIT, [json!("8Gi"), json!("5Gi")])
}

#[test]
fn the_trigger_is_named_and_a_harmless_edit_is_not() {
    let tree = with_edit(lowered(360), 350, "labels.all.team", [Value::Null, json!("rook-ceph")]);
    let advice = Advice::of(with_edit(tree, 340, "resources.mgr.limits.memory", [json!("3Gi"), json!("2Gi")]));
    assert!(
        advice.text.contains(&format!("because CephCluster rook-ceph was changed (spec.{LIMIT}: 8Gi → 5Gi)")),
        "{advice:#?}"
    );
    assert!(
        advice.offers(r#"'{"spec":{"resources":{"osd":{"limits":{"memory":"8Gi"}}}}}'"#) && !advice.pastes("patch")
    );
}

#[test]
fn an_edit_that_is_undone_late_overwritten_or_a_relief_is_no_trigger() {
    let raised = |tree, age| with_edit(tree, age, LIMIT, [json!("5Gi"), json!("8Gi")]);
    let undone = with_edit(raised(crashing_osd(), 400), 360, LIMIT, [json!("8Gi"), json!("5Gi")]);
    let overwritten =
        edited(lowered(360), CLUSTERS, "*", |it| it["spec"]["resources"]["osd"]["limits"]["memory"] = "6Gi".into());
    for (name, tree) in [
        ("undone", undone),
        ("late", lowered(2)),
        ("overwritten", overwritten),
        ("relief", raised(crashing_osd(), 360)),
    ] {
        let advice = Advice::of(tree);
        assert!(!advice.text.contains(LIMIT), "{name}: {advice:#?}");
    }
}

#[test]
fn a_network_is_not_rolled_back() {
    let tree = with_error(crashing_osd(), "no route on backend-net");
    Advice::of(with_edit(tree, 360, "network.selectors.cluster", [Value::Null, json!("backend-net")]))
        .assert_no_rollback("(unset) → backend-net", "cephcluster");
}

#[test]
fn an_added_option_is_also_removed_from_the_database() {
    let tree = with_error(crashing_osd(), "bad ms_type");
    let advice = Advice::of(with_edit(tree, 360, "cephConfig.osd.ms_type", [Value::Null, json!("rdma")]));
    assert!(advice.offers(r#"{"osd":{"ms_type":null}}"#) && advice.offers("config rm osd ms_type"), "{advice:#?}");
}

#[test]
fn a_logged_value_needs_an_answer_and_the_refusal_has_the_whole_command() {
    let fixture = Fixture::serve(capture("mon-count-5"));
    let refused = fixture.run("fix OPR004 --yes --set accept=unconfirmed-cause,override-setting");
    assert_eq!(fixture.changes_made(), [""; 0]);
    let command =
        refused.stderr.lines().find_map(|it| it.strip_prefix("  kubectl rookdoctor ")).expect(&refused.stdout);
    assert!(command.contains("logged-value") && refused.says("spec.mon - count: 5 + count: 3"), "{}", refused.stdout);
    let arguments = command.replace('\'', "");
    assert_eq!(fixture.run(&format!("{arguments} --dry-run -o json")).json()["refusals"], json!([]));
}

#[test]
fn a_terminal_asks_once() {
    needs!("python3");
    let fixture = Fixture::serve(capture("mon-count-5"));
    let ran = fixture.typed("fix OPR004", "n\n");
    assert!(ran.says("Apply?") && !ran.says("to accept the risk") && !ran.says("Which way"), "{}", ran.stdout);
}

#[test]
fn a_script_keeps_the_fix_of_a_confirmed_cause() {
    let fixture = Fixture::serve(capture("helm-mgr-memory"));
    let plan = |flags: &str| fixture.run(&format!("fix NODE009 --dry-run -o json{flags}")).json();
    let [own, rollback] = ["", " --set accept=logged-value"].map(plan);
    assert!(
        [&own, &rollback].iter().all(|it| it["steps"][0]["commands"].to_string().contains("1Gi")),
        "{own} {rollback}"
    );
    let needs_log = |plan: &Value| plan["hazards"].to_string().contains("logged-value");
    assert!(!needs_log(&own) && needs_log(&rollback), "{own} {rollback}");
}

#[test]
fn an_added_ratio_gets_its_default_because_ceph_would_keep_it() {
    let tree = with_error(crashing_osd(), "above the full ratio");
    let advice = Advice::of(with_edit(tree, 360, "storage.fullRatio", [Value::Null, json!(0.5)]));
    assert!(advice.offers(r#"{"storage":{"fullRatio":0.95}}"#), "{advice:#?}");
}

#[test]
fn an_mds_that_is_down_is_rolled_back_too_unless_its_image_or_flags_changed() {
    let tree = capture("mds-request-too-large");
    let advice = Advice::of(tree.clone());
    assert!(
        advice.offers("rollout undo deployment rook-ceph-mds-shared-a --to-revision=1") && !advice.offers("downgrade"),
        "{advice:#?}"
    );
    let plan = Fixture::serve(tree.clone()).run("fix NODE008 --dry-run -v");
    assert!(plan.says("2. roll back Deployment rook-ceph-mds-shared-a"), "{}", plan.stdout);

    for (field, value) in [("image", json!("quay.io/ceph/ceph:v21.2.0")), ("args", json!(["--password=canary"]))] {
        let sets = "namespaces/rook-ceph/apps/replicasets.yaml";
        let advice = Advice::of(edited(tree.clone(), sets, "rook-ceph-mds-shared-a-6f4c4d4c46", |it| {
            it["spec"]["template"]["spec"]["containers"][0][field] = value.clone();
        }));
        assert!(advice.offers("patch cephfilesystem ") && !advice.offers("rollout undo"), "{advice:#?}");
    }
}

#[test]
fn a_raised_ratio_is_no_trigger() {
    let tree = with_error(crashing_osd(), "above the full ratio");
    let advice = Advice::of(with_edit(tree, 360, "storage.fullRatio", [json!(0.85), json!(0.97)]));
    assert!(!advice.text.contains("fullRatio"), "{advice:#?}");
}

#[test]
fn two_typos_are_rolled_back_to_the_value_before_both() {
    let (tree, path) = (with_error(crashing_osd(), "stroage is not known"), "priorityClassNames.osd");
    let tree = with_edit(tree, 420, path, [json!("storage"), json!("storgae")]);
    let advice = Advice::of(with_edit(tree, 360, path, [json!("storgae"), json!("stroage")]));
    assert!(advice.offers(r#"{"osd":"storage"}"#), "{advice:#?}");
}

#[test]
fn a_lifted_quota_is_no_trigger() {
    let is_blamed = |old: u32, new: u32| {
        let tree = with_error(crashing_osd(), "max_objects is reached");
        Advice::of(with_edit(tree, 360, "storage.quotas.maxObjects", [json!(old), json!(new)]))
            .text
            .contains("maxObjects")
    };
    assert_eq!([is_blamed(0, 5), is_blamed(5, 0)], [true, false]);
}
