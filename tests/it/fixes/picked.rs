//! Fields whose value only the user can pick: the selection of nodes, a device class, and the Secrets of a StorageClass.

use rookdoctor::facts::archive::Tree;
use rookdoctor_scenarios::happens::edit::add;
use serde_json::{Value, json};

use super::opr::{with_ceph, with_cluster};
use super::{Fixture, after, tree};

const POOLS: &str = "namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml";

/// Every node has a blank sdb, a blank sdx, and sdc with a filesystem.
fn with_disks(mut tree: Tree) -> Tree {
    let pods = tree.file("namespaces/rook-ceph/core/pods.yaml").unwrap().objects().unwrap().to_vec();
    for (pod, container) in
        pods.iter().flat_map(|pod| pod["spec"]["containers"].as_array().unwrap().iter().map(move |it| (pod, it)))
    {
        let [pod, container] = [&pod["metadata"]["name"], &container["name"]].map(|it| it.as_str().unwrap());
        let disks = "disk sdb 2097152000 none\ndisk sdc 2097152000 ext4\ndisk sdx 2097152000 none\nend\n";
        tree.write(&format!("rookdoctor/exec/rook-ceph/{pod}/{container}/inspect_disks.stdout"), disks.into());
    }
    tree
}

fn no_node_selected() -> Tree {
    with_cluster(tree("OSD001-nothing-selected"), &json!({"spec": {"storage": {"deviceFilter": "^sd[bc]"}}}))
}

fn new_osds(plan: &Value) -> String {
    let hazards = plan["hazards"].as_array().unwrap_or_else(|| panic!("{plan:#}"));
    Value::from_iter(hazards.iter().filter(|it| it["accept"] == "new-osds").cloned()).to_string()
}

#[test]
fn selection_of_nodes_names_the_disks_that_rook_takes() {
    let plan = Fixture::serve(with_disks(no_node_selected())).proposals("OSD004 --set choice=use-all-nodes").remove(0);
    let taken = new_osds(&plan);
    assert!(["sdb on birch-w1", "sdb on birch-w2", "sdb on birch-w3"].iter().all(|it| taken.contains(it)), "{taken}");
    assert!(!taken.contains("sdc on") && !taken.contains("sdx on"), "{taken}");

    let with_metadata =
        with_cluster(no_node_selected(), &json!({"spec": {"storage": {"config": {"metadataDevice": "sdx"}}}}));
    let plan = Fixture::serve(with_disks(with_metadata)).proposals("OSD004 --set choice=use-all-nodes").remove(0);
    assert!(new_osds(&plan).contains("sdx on birch-w1"), "{plan:#}");

    let plan = Fixture::serve(with_disks(tree("OSD004-node-misspelt")))
        .proposals("OSD004 --set choice=use-birch-w3")
        .remove(0);
    assert!(new_osds(&plan).contains("sdb on birch-w3") && !new_osds(&plan).contains("sdx on"), "{plan:#}");
}

#[test]
fn selection_of_nodes_stays_without_consent_or_sight_of_the_disks() {
    for (tree, answers) in [
        (with_disks(no_node_selected()), ""),
        (with_disks(no_node_selected()), "--set choice=use-all-nodes --set accept=unattended"),
        (no_node_selected(), "--set choice=use-all-nodes --set accept=unattended,new-osds"),
    ] {
        let fixture = Fixture::serve(tree);
        let ran = fixture.run(&format!("fix OSD004 --yes {answers}"));
        assert_eq!((ran.code, fixture.double.writes().len()), (Some(5), 0), "{ran:?}");
    }
}

/// The cluster has only OSDs of class ssd.
fn pool_of_class_nvme(stored: Option<u64>) -> Fixture {
    let message = r#"failed to reconcile CephBlockPool "rook-ceph/fast". failed to create replicated crush rule "fast": Error EINVAL: device class nvme does not exist: exit status 22"#;
    let tree = after(
        tree("healthy-classic-podnet"),
        json!([{"event": {"about": "CephBlockPool/rook-ceph/fast", "reason": "ReconcileFailed", "since": "40m", "count": 7, "message": message}}]),
    );
    let mut tree = with_ceph(tree, "df", |df| {
        let stats = |stored| json!({"stored": stored, "objects": 1, "bytes_used": stored, "max_avail": 0});
        df["pools"]
            .as_array_mut()
            .unwrap()
            .extend(stored.map(|it| json!({"name": "fast", "id": 40, "stats": stats(it)})));
    });
    let pool = json!({"apiVersion": "ceph.rook.io/v1", "kind": "CephBlockPool",
        "metadata": {"name": "fast", "namespace": "rook-ceph", "uid": "00000000-0000-4000-8000-00000000fa57", "creationTimestamp": "2024-07-09T07:00:00Z"},
        "spec": {"deviceClass": "nvme", "replicated": {"size": 3}}, "status": {"phase": "Failure"}});
    add(&mut tree, POOLS, &[pool]).unwrap();
    Fixture::serve(tree)
}

#[test]
fn device_class_is_changed_only_in_an_empty_pool_and_by_choice() {
    for (stored, kind) in [(None, "Plan"), (Some(19), "Plan"), (Some(1 << 30), "Runbook")] {
        let proposal = pool_of_class_nvme(stored).proposals("OPR004 --set choice=use-ssd").remove(0);
        assert_eq!(proposal["kind"], kind, "{proposal:#}");
    }
    let fixture = pool_of_class_nvme(None);
    let ran = fixture.run("fix OPR004 --yes");
    assert_eq!((ran.code, fixture.double.writes().len()), (Some(5), 0), "{ran:?}");
}

#[test]
fn class_with_a_missing_secret_gets_rooks_own_by_choice() {
    let message = r#"failed to provision volume with StorageClass "tenant": error getting secret tenant in namespace apps: secrets "tenant" not found"#;
    let event = json!({"about": "PersistentVolumeClaim/apps/ledger", "reason": "ProvisioningFailed", "since": "32m", "last": "2m", "count": 9, "from": "controller", "message": message});
    let mut tree = after(tree("healthy-classic-podnet"), json!([{"event": event}]));
    let parameters = |provisioner: &str, node: &str, ns: &str| {
        json!({"clusterID": "rook-ceph", "pool": "replicapool",
            "csi.storage.k8s.io/provisioner-secret-name": provisioner, "csi.storage.k8s.io/provisioner-secret-namespace": ns,
            "csi.storage.k8s.io/node-stage-secret-name": node, "csi.storage.k8s.io/node-stage-secret-namespace": ns})
    };
    let class = json!({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "tenant"},
        "provisioner": "rook-ceph.rbd.csi.ceph.com", "parameters": parameters("tenant", "tenant", "apps")});
    let pvc = json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim",
        "metadata": {"name": "ledger", "namespace": "apps", "creationTimestamp": "2024-07-09T07:19:58Z"},
        "spec": {"accessModes": ["ReadWriteOnce"], "storageClassName": "tenant"}, "status": {"phase": "Pending"}});
    add(&mut tree, "cluster-scoped-resources/storage.k8s.io/storageclasses/tenant.yaml", &[class]).unwrap();
    add(&mut tree, "namespaces/apps/core/persistentvolumeclaims.yaml", &[pvc]).unwrap();
    let diagnosis = crate::support::run(&crate::support::bundle(tree));
    let remedy = &diagnosis.findings.iter().find(|it| it.check.code == "CSI008").unwrap().finding.remedy;
    let step = remedy.steps.iter().find(|it| it.choice() == Some("use-rook-secrets")).unwrap();
    let [rookdoctor_knowledge::action::Mutation::Recreate(_, patch)] = step.writes() else { panic!("{step:?}") };
    let mut right = parameters("rook-csi-rbd-provisioner", "rook-csi-rbd-node", "rook-ceph");
    right.as_object_mut().unwrap().retain(|key, _| key.contains("secret"));
    assert_eq!(patch["parameters"], right);
    assert!(step.may_be_planned() && !step.is_unattended());
    assert_eq!(step.hazard(), Some(rookdoctor_knowledge::hazard::Hazard::LoosenSecurity));
}

#[test]
fn upgrade_that_only_its_own_errors_block_is_let_through_with_consent() {
    let plan = Fixture::of("IMG004-held-by-what-it-ends").proposals("IMG004").remove(0);
    let accepts = Vec::from_iter(plan["hazards"].as_array().into_iter().flatten().map(|it| &it["accept"]));
    assert!(
        ["unattended", "loosen-security", "irreversible"].iter().all(|it| accepts.contains(&&json!(it))),
        "{plan:#}"
    );
    assert!(plan["steps"].to_string().contains("health mute AUTH_INSECURE_SERVICE_KEY_TYPE 1w --sticky"), "{plan:#}");
}

#[test]
fn rejected_mount_option_is_removed_from_the_class_and_the_volume() {
    let diagnosis = crate::support::run(&crate::support::bundle(super::capture("cephfs-class-with-discard")));
    let commands = diagnosis.findings[diagnosis.roots[0]].finding.remedy.commands().concat();
    for patch in [r#"files-trim --type merge -p '{"mountOptions":[]}'"#, r#"'{"spec":{"mountOptions":[]}}'"#] {
        assert!(commands.contains(patch), "{commands}");
    }
}

#[test]
fn culprit_is_the_field_that_cures_or_none() {
    let culprit = |scenario: &str, code: &str| {
        let diagnosis = crate::support::run(&crate::support::bundle(tree(scenario)));
        let found = diagnosis.findings.into_iter().find(|it| it.check.code == code).unwrap();
        found.finding.remedy.culprit.map(|it| it.field)
    };
    assert_eq!(culprit("NODE009-mgr-killed", "NODE009").unwrap(), "spec.resources.mgr.limits.memory");
    assert_eq!(culprit("OSD004-node-misspelt", "OSD004").unwrap(), "spec.storage.nodes.2.name");
    for (scenario, code) in [
        ("CSI024-deployment-with-rwo-volume", "CSI024"),
        ("OVN002-out-of-memory", "OVN002"),
        ("CEPH007-muted", "CEPH007"),
    ] {
        let field = culprit(scenario, code).unwrap_or_default();
        assert!(!field.contains("trategy") && !field.contains('<'), "{scenario}: {field}");
    }
}

#[test]
fn value_from_before_a_change_is_only_a_candidate() {
    let diagnosis = crate::support::run(&crate::support::bundle(tree("CSI010-waits-after-an-upstream-change")));
    let culprit = diagnosis.findings.iter().find_map(|it| it.finding.remedy.culprit.as_deref()).unwrap();
    let reported = rookdoctor::report::Culprit::from(culprit);
    assert_eq!((reported.right_value, reported.candidates), (None, vec![json!("3")]));
}

/// The values that a plan writes, and what must be accepted for it.
fn planned(tree: Tree, arguments: &str) -> (String, Vec<String>) {
    let plan = Fixture::serve(tree).proposals(arguments).remove(0);
    assert_eq!(plan["kind"], "Plan", "{plan:#}");
    let accepts = plan["hazards"].as_array().into_iter().flatten().filter_map(|it| it["accept"].as_str());
    (plan["steps"].to_string(), accepts.map(str::to_owned).collect())
}

#[test]
fn cure_of_a_field_is_planned_for_a_reader() {
    let capture = super::capture;
    for (tree, arguments, written) in [
        (tree("MON007-next-name-is-taken"), "MON007", "maxMonId"),
        (tree("CEPH006-min-size-of-two-copies"), "CEPH006 --set choice=set-size", "size"),
        (capture("cephconfig-cluster-network"), "OSD006 --set choice=remove-public_network", "public_network"),
        (capture("object-user-in-app-namespace"), "OPR017 --set choice=allow-user", "clusterNamespace"),
    ] {
        let (steps, accepts) = planned(tree, arguments);
        assert!(steps.contains(written) && accepts.contains(&"unattended".into()), "{arguments}: {steps} {accepts:?}");
    }
}

#[test]
fn user_of_another_namespace_is_allowed_only_with_consent() {
    let (steps, accepts) = planned(super::capture("object-user-in-app-namespace"), "OPR017 --set choice=allow-user");
    assert!(steps.contains("allowUsersInNamespaces") && accepts.contains(&"loosen-security".into()), "{steps}");
}

#[test]
fn rollback_of_a_whole_revision_does_not_displace_that_of_the_field() {
    for (name, arguments, restored) in [
        ("operator-requests-too-much-cpu", "NODE008", "10m"),
        ("operator-image-missing-beside-fuse", "NODE010", "docker.io/rook/ceph:v1.20.6"),
        ("operator-image-missing-again", "NODE010 --set choice=undo-deployment", "docker.io/rook/ceph:v1.20.6"),
        ("mds-sent-to-tainted-node-again", "NODE008 --set choice=set-tolerations", "dedicated-mds"),
    ] {
        let (steps, _) = planned(super::capture(name), arguments);
        assert!(steps.contains(restored), "{name}: {steps}");
    }
}

fn is_planned(tree: Tree, id: &str) -> bool {
    let diagnosis = crate::support::run(&crate::support::bundle(tree));
    let remedy = &diagnosis.findings.iter().find(|it| it.id.contains(id)).unwrap().finding.remedy;
    let changes = Vec::from_iter(remedy.steps.iter().filter(|it| !it.only_reads()));
    !changes.is_empty() && changes.iter().all(|it| it.may_be_planned())
}

#[test]
fn operator_is_not_restarted_on_a_wrong_list_of_mons() {
    assert!(is_planned(tree("MON007-next-name-is-taken"), "#maxMonId"));
    assert!(!is_planned(tree("MON007-old-configmap-restored"), "#maxMonId"));
}

#[test]
fn namespace_is_not_allowed_if_one_of_its_users_would_take_over_another() {
    let beside = |name: &str| {
        let mut tree = super::capture("object-user-in-app-namespace");
        let user = json!({"apiVersion": "ceph.rook.io/v1", "kind": "CephObjectStoreUser",
            "metadata": {"name": name, "namespace": "default"}, "spec": {"store": "store"}});
        add(&mut tree, "namespaces/default/ceph.rook.io/cephobjectstoreusers.yaml", &[user]).unwrap();
        is_planned(tree, "OPR017")
    };
    assert_eq!(["backup", "rgw-admin-ops-user"].map(beside), [true, false]);
}

/// The first root cause of a capture in which osd.0 finds no address in its `public_network`, after these edits of its files.
fn with_network(value: &str, edit: impl Fn(&str, String) -> String) -> rookdoctor::check::Finding {
    let mut tree = super::capture("cephconfig-cluster-network");
    let texts = tree
        .below("")
        .filter_map(|(path, file)| Some((path.to_owned(), String::from_utf8(file.bytes().ok()?.into_owned()).ok()?)));
    for (path, text) in Vec::from_iter(texts) {
        tree.write(&path, edit(&path, text.replace("192.168.40.0/24", value)).into());
    }
    let diagnosis = crate::support::run(&crate::support::bundle(tree));
    diagnosis.findings[diagnosis.roots[0]].finding.clone()
}

fn edit_json(text: &str, edit: impl Fn(&mut Value)) -> String {
    let mut value: Value = serde_json::from_str(text).unwrap();
    edit(&mut value);
    value.to_string()
}

#[test]
fn network_that_other_osds_use_is_not_removed() {
    let is_removed = |value: &str| {
        with_network(value, |_, text| text).remedy.commands().concat().contains(r#""public_network":null"#)
    };
    assert!(is_removed("192.168.40.0/24"));
    for separator in [",", ", ", " ", ";"] {
        assert!(!is_removed(&format!("10.244.1.0/24{separator}10.244.3.0/24")), "{separator:?}");
    }
}

#[test]
fn removal_of_a_network_may_stop_io_if_no_osd_has_an_address() {
    let finding = with_network("192.168.40.0/24", |path, text| match path.contains("ceph_osd_dump") {
        true => edit_json(&text, |dump| {
            for osd in dump["osds"].as_array_mut().unwrap() {
                (osd["public_addrs"], osd["cluster_addrs"]) = (json!({"addrvec": []}), json!({"addrvec": []}));
            }
        }),
        false => text,
    });
    assert_eq!(finding.remedy.steps[0].hazard(), Some(rookdoctor_knowledge::hazard::Hazard::StopIo));
}

#[test]
fn address_ranges_that_no_daemon_uses_are_corrected_in_the_spec() {
    let finding = with_network("192.168.40.0/24, 192.168.41.0/24", |path, text| match path {
        _ if path.ends_with("/cephclusters.yaml") => edit_json(&text, |list| {
            let cluster = &mut list["items"][0];
            (cluster["spec"]["cephConfig"], cluster["metadata"]["annotations"]) = (Value::Null, Value::Null);
            cluster["spec"]["network"] =
                json!({"provider": "host", "addressRanges": {"public": ["192.168.40.0/24", "192.168.41.0/24"]}});
        }),
        _ => text,
    });
    let advice = finding.remedy.summary.english();
    assert!(advice.contains("addressRanges") && !advice.contains("as it is"), "{advice}");
    assert!(!finding.remedy.commands().concat().contains("config rm"));
}
