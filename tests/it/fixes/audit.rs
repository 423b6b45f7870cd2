//! Plans, commands and output that would harm a production cluster.

use rookdoctor::facts::archive::Tree;
use serde_json::{Value, json};

use super::{Fixture, after, capture, heal, tree};

const HEALTHY: &str = "healthy-classic-podnet";
pub(super) const ACCEPT_ALL: &str =
    "--set accept=unconfirmed-cause,override-setting,lower-redundancy,loosen-security,unfence,new-osds,irreversible";

fn application_event(message: &str) -> Tree {
    let message = format!(
        "MountVolume.MountDevice failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : rpc error: code = Internal desc = {message}"
    );
    let event = json!({"about": "Pod/apps/postgres-0", "reason": "FailedMount", "message": message, "since": "30m", "last": "1m", "count": 20});
    after(tree(HEALTHY), json!([{"wait": {"pod": "postgres-0", "since": "30m"}}, {"event": event}]))
}

pub(super) fn reconcile_error(message: &str) -> Fixture {
    let text = format!("failed to reconcile CephCluster \"rook-ceph/rook-ceph\". {message}");
    let event = json!({"about": "CephCluster/rook-ceph/rook-ceph", "reason": "ReconcileFailed", "message": text, "since": "40m", "last": "1m", "count": 20});
    let fixture = Fixture::serve(after(tree(HEALTHY), json!([{"event": event}])));
    fixture.double.change(|cluster| {
        let condition = json!({"type": "Progressing", "status": "False", "reason": "ClusterProgressing", "message": message,
            "lastHeartbeatTime": cluster.ago(60), "lastTransitionTime": cluster.ago(2400)});
        let patch = json!({"status": {"phase": "Progressing", "message": message, "conditions": [condition]}});
        cluster.edit("rook-ceph", "cephclusters", "rook-ceph", |it| json_patch::merge(it, &patch));
    });
    fixture
}

fn patch(fixture: &Fixture, [ns, plural, name]: [&str; 3], patch: Value) {
    fixture.double.change(|cluster| cluster.edit(ns, plural, name, |it| json_patch::merge(it, &patch)));
}

const CLUSTER: [&str; 3] = ["rook-ceph", "cephclusters", "rook-ceph"];
const POOL: [&str; 3] = ["rook-ceph", "cephblockpools", "replicapool"];

fn with_binding(mut tree: Tree, role: &str, ns: &str, account: &str) -> Fixture {
    let binding = json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding", "metadata": {"name": role, "uid": "1"},
        "roleRef": {"kind": "ClusterRole", "name": role}, "subjects": [{"kind": "ServiceAccount", "name": account, "namespace": ns}]});
    tree.write(
        &format!("cluster-scoped-resources/rbac.authorization.k8s.io/clusterrolebindings/{role}.yaml"),
        binding.to_string().into_bytes(),
    );
    Fixture::serve(tree)
}

fn forbidden(account: &str) -> String {
    format!(
        r#"nodes is forbidden: User "system:serviceaccount:{account}" cannot list resource "nodes" in API group "" at the cluster scope"#
    )
}

/// The text of the runbooks, after asserting that no answer turns them into a plan.
#[track_caller]
fn runbooks(fixture: &Fixture, arguments: &str) -> String {
    let proposals = fixture.proposals(&format!("{arguments} {ACCEPT_ALL}"));
    assert!(!proposals.is_empty() && proposals.iter().all(|it| it["kind"] == "Runbook"), "{proposals:#?}");
    Value::from(proposals).to_string()
}

#[track_caller]
fn plan(fixture: &Fixture, arguments: &str) -> Value {
    let proposals = fixture.proposals(arguments);
    proposals.iter().find(|it| it["kind"] == "Plan").unwrap_or_else(|| panic!("{proposals:#?}")).clone()
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn an_applications_event_grants_no_role() {
    let fixture =
        with_binding(application_event(&forbidden("apps:default")), "cluster-admin", "kube-system", "default");
    assert!(!runbooks(&fixture, "--all").contains("cluster-admin"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn the_binding_of_another_cluster_is_kept() {
    let crash = json!({"pod": "rook-ceph-osd-2-*", "since": "30m", "message": forbidden("rook-ceph:rook-ceph-osd")});
    let fixture = with_binding(
        after(tree(HEALTHY), json!([{"crash": crash}, {"osd_down": [2]}])),
        "rook-ceph-osd",
        "first",
        "rook-ceph-osd",
    );
    let plan = plan(&fixture, "--all");
    assert_eq!(
        [&plan["steps"][0]["act"], &plan["steps"][1], &plan["hazards"][0]["accept"]],
        [&json!("create"), &Value::Null, &json!("loosen-security")]
    );
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn an_applications_event_chooses_no_write_and_no_flag() {
    for message in [
        r#"configmap "rook-ceph-mon-endpoints" not found"#,
        r#"driver already exists with prefix "other", cannot use prefix "x""#,
        r#"cannot update the active mgr pod "rook-ceph-mon-a-wt489lnbzf-ql2g7""#,
        r#"failed to get ServiceAccount apps/--all: serviceaccounts "x" not found"#,
    ] {
        let fixture = Fixture::serve(application_event(message));
        fixture.double.change(|cluster| {
            cluster.edit("rook-ceph", "deployments", "rook-ceph-operator", |it| {
                it["spec"]["template"]["spec"]["containers"][0]["image"] = "rook/ceph:v1.13.8".into();
            })
        });
        let text = runbooks(&fixture, "CSI011");
        assert!(!text.contains("--replicas") && !text.contains("serviceaccount --all"), "{text}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn portable_osds_are_not_purged_with_their_node() {
    let lost = json!([{"lose_node": {"node": "birch-w3", "since": "16m"}}, {"osd_down": [2, 5]}]);
    let fixture = Fixture::serve(after(tree("layout-osds-on-claims"), lost));
    patch(
        &fixture,
        ["", "nodes", "birch-w3"],
        json!({"spec": {"taints": [{"key": "node.kubernetes.io/out-of-service", "effect": "NoExecute"}]}}),
    );
    let text = runbooks(&fixture, "NODE001");
    assert!(text.contains("delete node birch-w3") && !text.contains("purge-osd"), "{text}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn the_quorum_of_a_stretch_cluster_is_not_restored() {
    let lose = |node| json!({"lose_node": {"node": node, "since": "40m"}});
    for (name, is_offered) in [("layout-stretch", false), (HEALTHY, true)] {
        let fixture =
            Fixture::serve(after(tree(name), json!([lose("birch-w1"), lose("birch-w2"), {"no_quorum": ["c"]}])));
        assert_eq!(runbooks(&fixture, "MON001").contains("restore-quorum c"), is_offered, "{name}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_hazard_must_be_accepted_by_name() {
    for (tree, code, accept, risk) in [
        (tree("CEPH006-min-size-is-size"), "CEPH006", "lower-redundancy", "disruptive"),
        (capture("pod-security"), "NODE013", "loosen-security", "disruptive"),
        (tree("OSD008-balancer-switched-off"), "OSD008", "unconfirmed-cause,override-setting", "disruptive"),
        (tree("CEPH013-old-crash"), "CEPH013", "irreversible", "irreversible"),
        (
            tree("CSI013-range-left-from-a-fencing"),
            "CSI013 --set choice=osd-blocklist-range-rm",
            "unfence",
            "disruptive",
        ),
        (tree("CSI026-provisioner-caps-missing"), "CSI026", "loosen-security", "disruptive"),
    ] {
        let fixture = Fixture::serve(tree);
        let ran = fixture.run(&format!("fix {code} --yes --set accept=new-osds"));
        assert!(
            ran.code == Some(5) && ran.says(&format!("accept={accept}")) && fixture.double.writes().is_empty(),
            "{ran:?}"
        );
        let plan = plan(&fixture, &format!("{code} --set accept={accept}"));
        assert_eq!((&plan["risk"], &plan["refusals"]), (&json!(risk), &json!([])), "{code}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_person_types_the_name_of_a_hazard() {
    let fixture = Fixture::of("CEPH013-old-crash");
    assert!(fixture.typed("fix CEPH013", "y\ny\n").says("Type irreversible") && fixture.double.writes().is_empty());
    fixture.typed("fix CEPH013 --timeout 5s", "irreversible\ny\n");
    assert!(fixture.changes_made()[0].contains("crash archive"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn ceph_is_not_upgraded() {
    let wait = json!({"pod": "rook-ceph-rgw-*", "since": "30m", "reason": "ErrImagePull", "message": "Failed to pull image \"quay.io/ceph/ceph:v18.2.3\": not found"});
    let fixture = Fixture::serve(after(tree(HEALTHY), json!([{"wait": wait}])));
    assert!(runbooks(&fixture, "NODE010 --set choice=set-image").contains("cephVersion"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_facts_fix_keeps_to_the_allowlist() {
    let fixture = reconcile_error(
        r#"the legacy hostNetwork setting is only valid with the default network provider ("") and not with '"host"'"#,
    );
    patch(&fixture, CLUSTER, json!({"spec": {"network": {"provider": "host", "hostNetwork": true}}}));
    assert!(!runbooks(&fixture, "OPR004").contains("patch cephcluster"));

    let site = tempfile::tempdir().unwrap();
    let fact = json!({
        "id": "rook-legacy-hostnetwork-setting", "says": "the legacy hostNetwork setting", "means": "a", "cure": "B.",
        "run": [{"disrupts": r#"kubectl -n {ns} patch cephcluster {cluster} --type merge -p '{"spec":{"network":{"hostNetwork":null}}}'"#}],
        "fix": ["CephCluster no spec.network.hostNetwork"], "seen": "the legacy hostNetwork setting", "source": "c",
    });
    std::fs::write(site.path().join("site.yaml"), json!({"messages": [fact]}).to_string()).unwrap();
    assert!(runbooks(&fixture, &format!("OPR004 --knowledge {}", site.path().display())).contains("patch cephcluster"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn replicas_are_restarted_one_at_a_time_and_only_if_they_can_be_scheduled() {
    let fixture = Fixture::changed("CSI024-dead-mount-that-nobody-noticed", |cluster| {
        let at = cluster.ago(3 * 3600);
        cluster.edit("rook-ceph", "pods", "csi-cephfsplugin-wqwhk", |it| {
            it["status"]["containerStatuses"][1]["state"]["running"]["startedAt"] = at.into()
        });
    });
    let acts: Vec<Value> =
        plan(&fixture, "CSI024")["steps"].as_array().unwrap().iter().map(|it| it["act"].clone()).collect();
    assert_eq!(acts, ["delete", "wait", "delete", "wait", "wait"]);
    fixture.double.change(|cluster| {
        let pod = heal::names(cluster, "apps", "media-").remove(0);
        cluster.edit("apps", "pods", &pod, |it| it["spec"]["nodeSelector"] = json!({"disk": "none"}));
    });
    assert!(runbooks(&fixture, "CSI024").contains("no schedulable node"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn an_applications_error_cordons_no_node() {
    let fixture = Fixture::of("CSI024-client-shut-out");
    assert!(runbooks(&fixture, "CSI024").contains("uncordon"));
    let stopped = fixture.typed("fix CSI024", "y\n\nq\n");
    assert!(stopped.says("still paused: step 4 resumes it"), "{stopped:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_output_quotes_a_secret() {
    let line = format!(
        "error: failed --rgw-keystone-admin-password=Canary01xyz https://u:Canary02xyz@host/ key = AQ{}==\n",
        "Canary".repeat(6)
    );
    let fixture = Fixture::serve(after(
        application_event(&line),
        json!([{"crash": {"pod": "rook-ceph-rgw-*", "since": "30m", "message": line}}]),
    ));
    fixture.double.change(|cluster| {
        let pod = heal::names(cluster, "rook-ceph", "rook-ceph-rgw-").remove(0);
        cluster.write(
            &format!("namespaces/rook-ceph/pods/{pod}/rgw/rgw/logs/previous.log"),
            format!("{} {line}", cluster.ago(180)),
        );
    });
    for arguments in ["-v --timeline", "-o json", "-o markdown", "-o html"] {
        let ran = fixture.run(arguments);
        assert!(ran.says("redacted") && !ran.says("Canary"), "{arguments}: {ran:?}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_capture_keeps_no_arguments_of_an_application() {
    let fixture = Fixture::serve(application_event("failed"));
    fixture.double.change(|cluster| {
        cluster.edit("apps", "pods", "postgres-0", |it| it["spec"]["containers"][0]["args"] = json!(["-pCanary"]))
    });
    let file = fixture.state().join("capture.tar.gz");
    fixture.run(&format!("capture -f {}", file.display()));
    let text = std::io::read_to_string(flate2::read::MultiGzDecoder::new(std::fs::File::open(file).unwrap())).unwrap();
    assert!(text.contains(r#""args":["<redacted>"]"#) && !text.contains("Canary"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn an_operator_restart_warns_of_blank_disks() {
    let fixture = reconcile_error("failed to perform validation before cluster creation: context canceled");
    assert!(plan(&fixture, "--all")["warnings"].to_string().contains("blank disk"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_script_does_not_run_the_name_of_a_pool() {
    let name = "a$(echo EXPANDED)";
    let warning = json!({"POOL_APP_NOT_ENABLED": ["1 pool(s) do not have an application enabled", format!("application not enabled on pool '{name}'")]});
    let pools = json!({"to": "osd pool ls detail", "set": {"/1/pool_name": name, "/1/application_metadata": {}}});
    let fixture = Fixture::serve(after(tree(HEALTHY), json!([{"health": {"warn": warning}}, {"answer": pools}])));
    patch(&fixture, POOL, json!({"spec": {"name": name}}));
    let script = fixture.run("fix CEPH002 --script").stdout;
    let guard = script.lines().find(|line| line.contains("echo >&2") && line.contains(name)).unwrap();
    let ran =
        std::process::Command::new("bash").args(["-c", &format!("kubectl() {{ false; }}; {guard}")]).output().unwrap();
    assert!(String::from_utf8_lossy(&ran.stderr).contains(name), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn the_script_of_a_runbook_is_comments_and_fails() {
    let ran = Fixture::of("OSD006-node-shows-a-wiped-device")
        .run("fix OSD006 --script --set choice=manual-if-this-is-the-disk-of");
    let code: Vec<&str> = ran.stdout.lines().filter(|line| !line.starts_with('#')).collect();
    assert!(
        ran.code == Some(5)
            && ran.says("purge-osd")
            && matches!(code[..], [echo, "exit 5"] if echo.starts_with("echo")),
        "{ran:?}"
    );
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_plan_names_the_owner_that_will_revert_it() {
    for (metadata, owner) in [
        (json!({"ownerReferences": [{"kind": "StorageCluster", "name": "ocs"}]}), "ODF (StorageCluster ocs)"),
        (
            json!({"labels": {"app.kubernetes.io/instance": "storage"}, "managedFields": [{"manager": "argocd-controller"}]}),
            "Argo CD (storage)",
        ),
    ] {
        let fixture = Fixture::of("NODE009-mgr-limit-below-minimum");
        patch(&fixture, CLUSTER, json!({"metadata": metadata}));
        assert!(plan(&fixture, "NODE009")["warnings"].to_string().contains(owner), "{owner}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_pool_setting_is_changed_in_the_resource_that_sets_it() {
    let fixture = Fixture::of("CEPH006-min-size-holds-an-upgrade");
    patch(&fixture, POOL, json!({"spec": {"parameters": {"min_size": "3"}}}));
    let plan = plan(&fixture, "CEPH006");
    assert_eq!(
        plan["steps"][0]["changes"],
        json!([{"op": "replace", "path": "/spec/parameters/min_size", "value": "2"}])
    );
    assert_eq!(plan["hazards"][0]["accept"], "lower-redundancy");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn multus_keeps_its_update_strategy() {
    let steps = plan(&Fixture::serve(capture("multus-oom")), "NET003")["steps"].to_string();
    assert!(
        steps.contains("limits/memory") && steps.contains("delete pod") && !steps.contains("RollingUpdate"),
        "{steps}"
    );
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn an_answer_belongs_to_one_finding() {
    let fixture = Fixture::serve(capture("osd-scaled-0"));
    patch(
        &fixture,
        ["rook-ceph", "deployments", "rook-ceph-operator"],
        json!({"spec": {"replicas": 0}, "status": {"readyReplicas": 0}}),
    );
    let planned = |answer: &str| -> Vec<Value> {
        fixture
            .proposals(&format!("--all --set {answer}"))
            .iter()
            .filter(|it| it["kind"] == "Plan")
            .map(|it| it["code"].clone())
            .collect()
    };
    assert_eq!(planned("maintenance=no"), [""; 0]);
    assert_eq!(planned("OSD007:maintenance=no"), ["OSD007"]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn resuming_does_not_skip_the_test_of_the_backup() {
    let ran = Fixture::of("MON001-stores-damaged").typed(
        "fix MON004/Deployment/rook-ceph/rook-ceph-mon-a --set choice=manual-if-no-other-monitor-can-be --set done=1",
        "q\n",
    );
    assert!(ran.says("the backup mon-c.tar.gz is missing or empty"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_fix_is_not_verified_while_the_pvc_is_pending() {
    let ran = Fixture::of("CSI016-backend-missing").run(
        "fix CSI016/StorageClass/block-misspelt#replicpool --yes --set choice=use-replicapool --timeout 15s -o json",
    );
    assert!(ran.code == Some(4) && ran.json()["ended"] == "notVerified" && ran.says("apps/ledger: Pending"), "{ran:?}");
}
