//! Rollbacks and other printed commands: none that can be pasted lowers redundancy or security.

mod baseline;
mod logged;
mod property;
mod sources;

use jiff::{SignedDuration, Timestamp};
use rookdoctor::facts::Source;
use rookdoctor::facts::archive::Tree;
use rookdoctor_scenarios::happens::edit::{edit, merge_patch, set_at};
use serde_json::{Value, json};

use crate::fixes::{Fixture, after, capture, tree};
use crate::support;

const HEALTHY: &str = "healthy-classic-podnet";
const CLUSTERS: &str = "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml";
const CLASS: &str = "cluster-scoped-resources/storage.k8s.io/storageclasses/rook-ceph-block.yaml";
const HISTORY: &str = "rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout";

/// The advice of all findings.
#[derive(Debug)]
struct Advice {
    commands: Vec<String>,
    /// Summaries, remedies and recent changes.
    text: String,
}

impl Advice {
    fn of(tree: Tree) -> Self {
        let findings = support::run(&support::bundle(tree)).findings;
        let texts = findings.iter().map(|it| &it.finding).flat_map(|it| {
            [it.summary.sentence(), it.remedy.summary.clone()]
                .into_iter()
                .chain(it.explanation.recent_changes.iter().map(|it| it.what.clone()))
        });
        let text = texts.map(|it| it.english() + "\n").collect();
        Self { text, commands: findings.into_iter().flat_map(|it| it.finding.remedy.commands()).collect() }
    }

    fn offers(&self, part: &str) -> bool {
        self.commands.iter().any(|it| it.contains(part))
    }

    fn pastes(&self, part: &str) -> bool {
        self.commands.iter().any(|it| it.contains(part) && !it.starts_with('#'))
    }

    #[track_caller]
    fn assert_no_rollback(&self, change: &str, command: &str) {
        assert!(self.text.contains(change) && !self.text.contains("roll back") && !self.offers(command), "{self:#?}");
    }
}

fn ago(seconds: i64) -> Timestamp {
    support::bundle(tree(HEALTHY)).now() - SignedDuration::from_secs(seconds)
}

pub fn edited(mut tree: Tree, path: &str, name: &str, change: impl Fn(&mut Value)) -> Tree {
    edit(&mut tree, path, name, |it| {
        change(it);
        true
    })
    .unwrap();
    tree
}

/// Changes the text of the first file whose path has this end.
pub fn rewritten(mut tree: Tree, end: &str, change: impl Fn(&str) -> String) -> Tree {
    let (path, file) = tree.below("").find(|(path, _)| path.ends_with(end)).unwrap();
    let (path, text) = (path.to_owned(), change(&String::from_utf8_lossy(&file.bytes().unwrap())));
    tree.write(&path, text.into_bytes());
    tree
}

/// An OSD has been crashing for five minutes.
fn crashing_osd() -> Tree {
    after(tree(HEALTHY), json!([{"crash": {"pod": "rook-ceph-osd-5-dx55gg29t6-ltrtg", "since": "5m"}}]))
}

fn with_error(tree: Tree, error: &str) -> Tree {
    let line = format!("debug -1 osd.5 error: {error}\n");
    after(tree, json!([{"log": {"pod": "rook-ceph-osd-5-dx55gg29t6-ltrtg", "container": "osd", "ends": line}}]))
}

/// Each change is a kind, a name, a field, and the old and the new value.
fn with_history(mut tree: Tree, age: i64, changes: &[[&str; 5]]) -> Tree {
    let changes = changes.iter().map(|[kind, name, field, old, new]| {
        json!({"kind": kind, "name": name, "field": field, "old": old, "new": new, "at": ago(age), "by": "client.admin"})
    });
    tree.write(HISTORY, Value::from_iter(changes).to_string().into_bytes());
    tree
}

/// A patch of the CephCluster's spec, after an apply with the old value. `path` has its keys, joined by dots. The OSD's
/// error names the field.
fn with_patch(tree: Tree, age: i64, path: &str, old: &Value, new: &Value) -> Tree {
    const APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";
    let nested = |prefix: &str, value: &Value| {
        path.rsplit('.').chain(["spec"]).fold(value.clone(), |inner, key| json!({format!("{prefix}{key}"): inner}))
    };
    edited(with_error(tree, &format!("spec.{path} is not met")), CLUSTERS, "*", |cluster| {
        let applied = cluster["metadata"]["annotations"][APPLIED].as_str().map(|it| serde_json::from_str(it).unwrap());
        let mut applied = applied.unwrap_or_else(|| json!({"spec": cluster["spec"]}));
        merge_patch(&mut applied, &nested("", old));
        merge_patch(cluster, &nested("", new));
        let write = json!({"manager": "kubectl-patch", "operation": "Update", "time": ago(age), "fieldsV1": nested("f:", &json!({}))});
        merge_patch(
            &mut cluster["metadata"],
            &json!({"annotations": {APPLIED: applied.to_string()}, "managedFields": [write]}),
        );
    })
}

/// A PVC is Pending, and its class has just been recreated with these parameters.
fn pending_pvc(mut parameters: Value) -> Tree {
    parameters["csi.storage.k8s.io/provisioner-secret-name"] = "rook-csi-rbd-provisioner".into();
    edited(tree("CSI010-class-recreated"), CLASS, "*", |it| merge_patch(&mut it["parameters"], &parameters))
}

fn image(version: &str) -> Value {
    format!("quay.io/ceph/ceph:v{version}").into()
}

#[test]
fn ceph_image_is_rolled_back_only_if_it_has_not_run() {
    let advice = |old, new| Advice::of(with_patch(crashing_osd(), 400, "cephVersion.image", &image(old), &image(new)));
    advice("17.2.6", "18.2.2").assert_no_rollback("v17.2.6 → ", "v17.2.6");
    let never_ran = advice("18.2.2", "18.2.22");
    assert!(never_ran.offers("v18.2.2\"") && !never_ran.offers("downgrade"), "{never_ran:#?}");
}

#[test]
fn rollback_patches_only_the_changed_field() {
    let failing = with_error(crashing_osd(), "invalid periodicity");
    let upgraded = with_patch(failing, 720_000, "cephVersion.image", &image("17.2.6"), &image("18.2.2"));
    let advice = Advice::of(with_patch(upgraded, 360, "logCollector.periodicity", &"weekly".into(), &"daily".into()));
    assert!(advice.offers(r#"-p '{"spec":{"logCollector":{"periodicity":"weekly"}}}'"#), "{advice:#?}");
    assert!(!advice.offers("apply") && !advice.offers("17.2.6"), "{advice:#?}");
}

#[test]
fn item_of_a_list_is_tested_before_it_is_restored() {
    let modules = |enabled: bool| json!([{"name": "rook", "enabled": true}, {"name": "stats", "enabled": enabled}]);
    let failing = with_error(crashing_osd(), "spec.mgr.modules[stats].enabled is not met");
    let advice = Advice::of(with_patch(failing, 360, "mgr.modules", &modules(false), &modules(true)));
    let step = |op: &str, value: bool| json!({"op": op, "path": "/spec/mgr/modules/1/enabled", "value": value});
    assert!(advice.offers(&json!([step("test", true), step("replace", false)]).to_string()), "{advice:#?}");
}

#[test]
fn key_rotation_and_unknown_old_value_have_no_rollback() {
    let rotated = with_patch(crashing_osd(), 360, "security.cephx.daemon.keyGeneration", &1.into(), &2.into());
    Advice::of(rotated).assert_no_rollback("keyGeneration", "cephcluster");
    let unknown = with_patch(crashing_osd(), 360, "mon.count", &Value::Null, &3.into());
    Advice::of(unknown).assert_no_rollback("spec.mon.count: ? → 3", "cephcluster");
}

#[test]
fn osd_is_not_rolled_back_to_an_older_ceph_or_a_weaker_template() {
    let args = |mode: &str| json!(["--ms-client-mode=secure", format!("--ms-cluster-mode={mode}")]);
    for (field, old, new) in [
        ("image", image("18.2.2"), image("19.2.3")),
        ("args", args("crc"), args("secure")),
        ("securityContext", json!({"runAsUser": 0}), json!({"runAsUser": 167})),
    ] {
        let with = |tree, name: &str, value: Value| {
            let template = json!({"spec": {"containers": [{"name": "osd", field: value}]}});
            edited(tree, "namespaces/rook-ceph/apps/replicasets.yaml", name, |it| {
                set_at(it, "/spec/template", &template)
            })
        };
        let tree = with(tree("OSD006-template-changed"), "rook-ceph-osd-5-old", old);
        Advice::of(with(tree, "rook-ceph-osd-5-dx55gg29t6", new)).assert_no_rollback(field, "rollout undo");
    }
}

#[test]
fn typo_in_a_security_setting_has_a_rollback_with_its_hazard() {
    let path = "security.kms.connectionDetails.VAULT_ADDR";
    let advice = Advice::of(with_patch(crashing_osd(), 360, path, &"https://vault".into(), &"https://valut".into()));
    assert!(advice.offers(r#""https://vault"}}}}}'  # this can loosen security"#), "{advice:#?}");
}

#[test]
fn list_that_may_hold_a_secret_is_not_printed() {
    let advice = |other: &str| {
        let [old, new] = ["a", "b"].map(|it| json!([it, other]));
        Advice::of(with_patch(crashing_osd(), 360, "csi.readAffinity.crushLocationLabels", &old, &new))
    };
    let [plain, secret] = ["canary", "token canary"].map(advice);
    assert!(plain.offers("canary") && !secret.offers("canary"), "{plain:#?} {secret:#?}");
}

#[test]
fn drained_osd_gets_its_weight_back_only_on_a_condition() {
    let advice = Advice::of(with_history(crashing_osd(), 360, &[["osd", "osd.5", "crush_weight", "0.9769", "0"]]));
    assert!(advice.offers("crush reweight") && !advice.pastes("crush reweight"), "{advice:#?}");
}

#[test]
fn limit_that_was_lifted_is_not_restored_by_a_paste() {
    let advice = |old, new| Advice::of(with_history(crashing_osd(), 360, &[["map", "", "full_ratio", old, new]]));
    assert!(advice("0.95", "0.97").offers("# this can stop I/O"));
    assert!(advice("0.95", "0.1").pastes("set-full-ratio 0.95"));
}

#[test]
fn encryption_is_not_removed_from_a_class() {
    let encrypted = pending_pvc(json!({"encrypted": "true", "encryptionKMSID": "vault-kms"}));
    Advice::of(encrypted.clone()).assert_no_rollback("parameters.encrypted", "encrypted");
    let fix =
        Fixture::serve(encrypted).run("fix CSI010 --dry-run -o json --set accept=unconfirmed-cause,override-setting");
    assert_eq!(fix.json()["kind"], "Runbook");
}

#[test]
fn caps_are_rolled_back_to_the_recorded_ones() {
    const OLD: &str = "profile rbd pool=replicapool, profile rbd pool=old";
    let caps = |field, old, new| ["user", "client.csi-rbd-provisioner", field, old, new];
    let write = [
        caps("osd caps", OLD, "profile rbd pool=replicapool"),
        caps("mon caps", "profile rbd", "profile rbd"),
        caps("mgr caps", "allow rw", "allow rw"),
    ];
    let advice = Advice::of(with_history(pending_pvc(json!({})), 60, &write));
    assert!(advice.offers(&format!("osd '{OLD}'")) && !advice.pastes("auth caps"), "{advice:#?}");
    Advice::of(with_history(pending_pvc(json!({})), 60, &write[..1])).assert_no_rollback("osd caps", "auth caps");
}

#[test]
fn only_a_role_of_the_charts_is_bound() {
    const ROLE: &str = "cluster-scoped-resources/rbac.authorization.k8s.io/clusterroles/rook-csi-rbd-cr.yaml";
    let advice =
        |patch: Value| Advice::of(edited(tree("CSI010-binding-deleted"), ROLE, "*", |it| merge_patch(it, &patch)));
    assert!(advice(json!({})).offers("# this can loosen security: kubectl create clusterrolebinding"));
    assert!(!advice(json!({"metadata": {"name": "rook-csi-break-glass"}})).offers("--clusterrole="));
    assert!(
        !advice(json!({"rules": [{"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}]})).offers("--clusterrole=")
    );
}

#[test]
fn event_of_an_application_yields_nothing_to_paste() {
    let advice =
        Advice::of(edited(tree("CSI010-binding-deleted"), "namespaces/apps/core/events.yaml", "ledger*", |it| {
            it["message"] = r#"rpc error: code = Internal desc = secret "rook-ceph-mon" not found"#.into();
        }));
    assert!(advice.offers("--replicas=0") && !advice.pastes("--replicas=0"), "{advice:#?}");
}

#[test]
fn hazard_is_a_comment_in_the_report_the_runbook_and_the_plan() {
    for (name, arguments, command) in [
        ("CEPH024-suspended", "-v", "radosgw-admin user enable"),
        ("CEPH024-suspended", "fix CEPH024 --dry-run", "radosgw-admin user enable"),
        ("OSD006-caps-changed", "fix OSD006 --dry-run", "rollout restart"),
        ("CEPH013-old-crash", "fix CEPH013 --dry-run -v", "crash archive"),
    ] {
        let ran = Fixture::of(name).run(arguments);
        let lines: Vec<&str> = ran.stdout.lines().filter(|it| it.contains(command) && it.contains("kubectl")).collect();
        assert!(!lines.is_empty() && lines.iter().all(|it| it.trim_start().starts_with("# ")), "{}", ran.stdout);
    }
}

#[test]
fn replacing_the_ceph_image_must_be_accepted() {
    let plan = Fixture::of("IMG010-rolled-back").run("fix IMG010 --dry-run -o json").json();
    assert!(plan["refusals"].to_string().contains("accept=override-setting"), "{plan:#}");
}

#[test]
fn fix_plans_for_a_new_pvc_whose_class_was_changed() {
    let plan = Fixture::serve(capture("class-typo-after-operator-error")).run("fix CSI010 --dry-run -o json").json();
    assert_eq!(plan["kind"], "Plan", "{plan:#}");
}

#[test]
fn a_runbook_warns_of_the_quorum_only_if_a_step_can_reach_it() {
    let runbook = |tree, code: &str| Fixture::serve(tree).run(&format!("fix {code} --dry-run -o json"));
    let of_application = runbook(tree("CSI024-deployment-with-rwo-volume"), "CSI024");
    assert!(of_application.says("patch deployment blog") && !of_application.says("out of quorum"));
    assert!(runbook(capture("mon-store-corrupt"), "MON004").says("out of quorum"));
}
