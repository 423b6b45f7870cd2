//! Every reference that something waits for, with a wrong name in it. A cell has no Event and no log line, and expects one root cause
//! that names the wrong value, and a step that leaves the right one.

use rookdoctor::check::Confidence;
use rookdoctor::diagnosis::{Diagnosis, Placed};
use rookdoctor::facts::archive::Tree;
use rookdoctor_knowledge::action::Mutation;
use rookdoctor_knowledge::operation::Edit;
use rookdoctor_scenarios::happens::edit::{add, put_list};
use serde_json::{Value, json};

use crate::fixes::{Fixture, after, tree};
use crate::support;

/// Half a minute before the capture.
const CREATED: &str = "2024-07-09T07:52:00Z";
const RBD: &str = "rook-ceph.rbd.csi.ceph.com";
const BETA_CLASS: &str = "volume.beta.kubernetes.io/storage-class";

#[derive(Clone, Copy, PartialEq)]
enum Subject {
    BlockClass,
    FileClass,
    BucketClass,
    Pvc,
    Obc,
    Snapshot,
    User,
}

use Subject::*;

struct Cell {
    subject: Subject,
    /// The merge patch that breaks it.
    mistake: Value,
    culprit: &'static str,
    code: &'static str,
    /// The merge patch that its fix amounts to, if that does not just revert the mistake.
    result: Value,
}

fn cells() -> Vec<Cell> {
    let cell = |subject, mistake, culprit, code| Cell { subject, mistake, culprit, code, result: json!({}) };
    let parameter = |key: &str, value: &str| json!({"parameters": {key: value}});
    let class = |name: &str| json!({"spec": {"storageClassName": name}});
    let snapshot_class = |name: &str| json!({"spec": {"volumeSnapshotClassName": name}});
    let secret = "rook-csi-cephfs-provisioner";
    vec![
        cell(BlockClass, parameter("pool", "fastpool"), "fastpool", "CSI016"),
        Cell { result: parameter("dataPool", "cold"), ..cell(BlockClass, parameter("pool", "cold"), "cold", "CSI016") },
        cell(FileClass, parameter("pool", "shared-fast"), "shared-fast", "CSI016"),
        cell(FileClass, parameter("pool", "replicapool"), "replicapool", "CSI016"),
        cell(FileClass, json!({"parameters": {"fsName": "myfs", "pool": "myfs-replicated"}}), "myfs", "CSI016"),
        cell(BlockClass, parameter("clusterID", "ceph-prod"), "ceph-prod", "CSI009"),
        cell(BlockClass, json!({"provisioner": "rook-ceph.rbd.csi.ceph.co"}), "ceph.co ", "CSI010"),
        cell(BlockClass, json!({"provisioner": "storage.rbd.csi.ceph.com"}), "storage.rbd", "CSI007"),
        cell(BlockClass, json!({"provisioner": "rook-ceph.cephfs.csi.ceph.com"}), "cephfs", "CSI010"),
        cell(FileClass, json!({"provisioner": RBD}), RBD, "CSI010"),
        cell(BlockClass, parameter("csi.storage.k8s.io/provisioner-secret-name", secret), secret, "CSI008"),
        cell(BucketClass, parameter("objectStoreName", "my-store"), "my-store", "CEPH018"),
        cell(BucketClass, parameter("objectStoreNamespace", "rook-cep"), "rook-cep", "CEPH018"),
        cell(BucketClass, json!({"provisioner": "storage.ceph.rook.io/bucket"}), "storage.ceph", "CEPH018"),
        cell(Pvc, class("rook-ceph-delete-bucket"), "rook-ceph-delete-bucket", "CSI010"),
        cell(Pvc, json!({"metadata": {"annotations": {BETA_CLASS: "standard"}}}), "standard", "CSI010"),
        cell(Obc, class("rook-ceph-block"), "rook-ceph-block", "CEPH018"),
        cell(Snapshot, snapshot_class("csi-snapclass"), "csi-snapclass", "CSI023"),
        cell(Snapshot, snapshot_class("cephfs"), "cephfs", "CSI023"),
        cell(User, json!({"spec": {"store": "my-store"}}), "my-store", "OPR017"),
    ]
}

fn object(version: &str, kind: &str, ns: Option<&str>, mut fields: Value) -> Value {
    let metadata = json!({"name": "new", "namespace": ns, "uid": format!("uid-{kind}"), "resourceVersion": "1", "creationTimestamp": CREATED});
    json_patch::merge(&mut fields, &json!({"apiVersion": version, "kind": kind, "metadata": metadata}));
    fields
}

fn class(provisioner: &str, parameters: Value) -> Value {
    object("storage.k8s.io/v1", "StorageClass", None, json!({"provisioner": provisioner, "parameters": parameters}))
}

fn of_csi(family: &str, mut parameters: Value) -> Value {
    parameters["clusterID"] = "rook-ceph".into();
    parameters["csi.storage.k8s.io/provisioner-secret-name"] = format!("rook-csi-{family}-provisioner").into();
    class(&format!("rook-ceph.{family}.csi.ceph.com"), parameters)
}

fn pvc(class: &str, mode: &str) -> Value {
    let spec = json!({"storageClassName": class, "accessModes": [mode], "resources": {"requests": {"storage": "1Gi"}}});
    let mut pvc =
        object("v1", "PersistentVolumeClaim", Some("apps"), json!({"spec": spec, "status": {"phase": "Pending"}}));
    pvc["metadata"]["annotations"] = json!({});
    pvc
}

fn obc(class: &str) -> Value {
    let spec = json!({"storageClassName": class, "generateBucketName": "new"});
    object("objectbucket.io/v1alpha1", "ObjectBucketClaim", Some("apps"), json!({"spec": spec}))
}

impl Subject {
    /// The object as it was meant, and what waits for it.
    fn objects(self) -> (Value, Option<Value>) {
        let store = json!({"objectStoreName": "objects", "objectStoreNamespace": "rook-ceph"});
        let snapshot = json!({
            "spec": {"source": {"persistentVolumeClaimName": "data-postgres-0"}, "volumeSnapshotClassName": "rbd"},
            "status": {"readyToUse": false, "error": {"message": "failed"}},
        });
        match self {
            BlockClass => (of_csi("rbd", json!({"pool": "replicapool"})), Some(pvc("new", "ReadWriteOnce"))),
            FileClass => (
                of_csi("cephfs", json!({"fsName": "shared", "pool": "shared-replicated"})),
                Some(pvc("new", "ReadWriteMany")),
            ),
            BucketClass => (class("rook-ceph.ceph.rook.io/bucket", store), Some(obc("new"))),
            Pvc => (pvc("rook-ceph-block", "ReadWriteOnce"), None),
            Obc => (obc("rook-ceph-delete-bucket"), None),
            Snapshot => (object("snapshot.storage.k8s.io/v1", "VolumeSnapshot", Some("apps"), snapshot), None),
            User => {
                let spec = json!({"spec": {"store": "objects"}});
                (object("ceph.rook.io/v1", "CephObjectStoreUser", Some("rook-ceph"), spec), None)
            }
        }
    }
}

/// A healthy cluster with an erasure-coded pool, two VolumeSnapshotClasses, and these objects.
fn cluster(objects: impl IntoIterator<Item = Value>) -> Tree {
    let cold = json!({"pool_name": "cold", "pool": 99, "size": 3, "min_size": 3, "erasure_code_profile": "ec", "application_metadata": {"rbd": {}}});
    let mut tree =
        after(tree("healthy-classic-podnet"), json!([{"answer": {"to": "osd pool ls detail", "set": {"/11": cold}}}]));
    let classes = ["rbd", "cephfs"].map(|it| {
        json!({"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshotClass", "metadata": {"name": it}, "driver": format!("rook-ceph.{it}.csi.ceph.com")})
    });
    put_list(&mut tree, "cluster-scoped-resources/snapshot.storage.k8s.io/volumesnapshotclasses.yaml", classes.into());
    for it in objects {
        let path = match it["kind"].as_str().unwrap() {
            "StorageClass" => "cluster-scoped-resources/storage.k8s.io/storageclasses/new.yaml",
            "PersistentVolumeClaim" => "namespaces/apps/core/persistentvolumeclaims.yaml",
            "ObjectBucketClaim" => "namespaces/apps/objectbucket.io/objectbucketclaims.yaml",
            "VolumeSnapshot" => "namespaces/apps/snapshot.storage.k8s.io/volumesnapshots.yaml",
            _ => "namespaces/rook-ceph/ceph.rook.io/cephobjectstoreusers.yaml",
        };
        add(&mut tree, path, &[it]).unwrap();
    }
    tree
}

fn patched(mut object: Value, patch: &Value) -> Value {
    json_patch::merge(&mut object, patch);
    object
}

/// The only root cause, and the number of its step that has this write.
fn step(diagnosis: &Diagnosis, is_right: impl Fn(&Mutation) -> bool) -> Option<(&Placed, usize)> {
    let [root] = diagnosis.roots[..] else { return None };
    let root = &diagnosis.findings[root];
    Some((root, 1 + root.finding.remedy.steps.iter().position(|it| it.writes().iter().any(&is_right))?))
}

impl Cell {
    fn broken(&self) -> Tree {
        let (good, waiting) = self.subject.objects();
        cluster([patched(good, &self.mistake)].into_iter().chain(waiting))
    }

    fn fix<'d>(&self, diagnosis: &'d Diagnosis) -> Option<(&'d Placed, usize)> {
        let good = self.subject.objects().0;
        step(diagnosis, |write| match write {
            Mutation::Recreate(object, patch) | Mutation::Edit(object, Edit::Merge(patch)) => {
                let bad = patched(good.clone(), &self.mistake);
                object.name == "new" && patched(bad, patch) == patched(good.clone(), &self.result)
            }
            _ => false,
        })
    }
}

fn assert_all(complaint: impl Fn(&Cell) -> Option<String> + Sync) {
    let complaints = support::in_parallel(&cells(), |it| Some(format!("{}: {}", it.mistake, complaint(it)?)));
    let complaints = Vec::from_iter(complaints.into_iter().flatten());
    assert!(complaints.is_empty(), "{}", complaints.join("\n"));
}

#[test]
fn every_wrong_reference_is_one_root_cause_with_the_right_value() {
    assert_all(|cell| {
        let diagnosis = support::run(&support::bundle(cell.broken()));
        let is_right = cell.fix(&diagnosis).is_some_and(|(Placed { check, finding, .. }, _)| {
            check.code == cell.code
                && finding.summary.english().contains(cell.culprit)
                && finding.explanation.confidence == Confidence::High
        });
        (!is_right).then(|| support::outline(&diagnosis))
    });
}

#[test]
fn right_reference_is_not_changed() {
    for subject in [BlockClass, FileClass, BucketClass, Pvc, Obc, Snapshot, User] {
        let (good, waiting) = subject.objects();
        let diagnosis = support::run(&support::bundle(cluster([good].into_iter().chain(waiting))));
        let mut writes = diagnosis.findings.iter().flat_map(|it| &it.finding.remedy.steps).flat_map(|it| it.writes());
        assert!(writes.all(|it| it.object().is_none_or(|it| it.name != "new")), "{}", support::outline(&diagnosis));
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_wrong_reference_has_a_plan_that_needs_consent() {
    assert_all(|cell| {
        let diagnosis = support::run(&support::bundle(cell.broken()));
        let Some((root, number)) = cell.fix(&diagnosis) else { return Some("no fix".to_owned()) };
        let proposal = Fixture::serve(cell.broken()).proposals(&support::choosing(root, number)).remove(0);
        let needs_consent = proposal["hazards"].as_array().is_some_and(|it| !it.is_empty());
        (proposal["kind"] != "Plan" || !needs_consent)
            .then(|| format!("{} {}", proposal["kind"], proposal["whyByHand"]))
    });
}

#[test]
fn class_of_another_cluster_keeps_its_driver() {
    let (good, waiting) = BlockClass.objects();
    let foreign = json!({"provisioner": "other.cephfs.csi.ceph.com", "parameters": {"clusterID": "other"}});
    let diagnosis = support::run(&support::bundle(cluster([patched(good, &foreign)].into_iter().chain(waiting))));
    let mut writes = diagnosis.findings.iter().flat_map(|it| &it.finding.remedy.steps).flat_map(|it| it.writes());
    let takes_over = |it: &Mutation| matches!(it, Mutation::Recreate(_, patch) if patch["provisioner"] == RBD);
    assert!(!writes.any(takes_over), "{}", support::outline(&diagnosis));
}

#[test]
fn printed_command_spares_what_has_been_bound_meanwhile() {
    let requests =
        [(obc("rook-ceph-block"), "null"), (pvc("rook-ceph-delete-bucket", "ReadWriteOnce"), "\\\"Pending\\\"")];
    for (request, phase) in requests {
        let ran = Fixture::serve(cluster([request])).run("diagnose -o json");
        assert!(ran.says(&format!("jq 'select(.status.phase == {phase})' | kubectl replace")), "{ran:?}");
    }
}

#[test]
fn missing_class_is_created_like_one_that_can_provision_the_pvc() {
    for (mode, driver) in [("ReadWriteOnce", RBD), ("ReadWriteMany", "rook-ceph.cephfs.csi.ceph.com")] {
        let diagnosis = support::run(&support::bundle(cluster([pvc("rook-ceph-blok", mode)])));
        let first = step(&diagnosis, |write| {
            let Mutation::Create(_, class) = write else { return false };
            class["provisioner"] == driver && class["metadata"] == json!({"name": "rook-ceph-blok"})
        });
        assert_eq!(first.map(|(_, number)| number), Some(1), "{}", support::outline(&diagnosis));
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn obc_that_the_operator_takes_up_after_the_plan_is_not_deleted() {
    let fixture = Fixture::serve(cluster([obc("rook-ceph-block")]));
    fixture.double.on("POST /apis/coordination.k8s.io/v1/namespaces/rook-ceph/leases*", |cluster| {
        cluster.edit("apps", "objectbucketclaims", "new", |it| it["status"]["phase"] = "Pending".into());
    });
    let ran = fixture.run("fix CEPH018 --yes --set choice=use-rook-ceph-delete-bucket --set accept=unattended");
    assert!(ran.code == Some(4) && ran.says("no longer the Pending OBC"), "{ran:?}");
    assert_eq!(fixture.double.object("apps", "objectbucketclaims", "new").unwrap()["status"]["phase"], "Pending");
}
