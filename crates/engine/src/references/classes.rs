//! Whether a class fits the PVC, OBC or snapshot that names it, and its driver and Secret fit the class.

use serde_json::{Map, Value, json};

use super::judge::{Reference, Verdict};
use crate::action::{Mutation, Object};
use crate::check::{Fit, Flaw, ValueSource};
use crate::cluster::ceph::gateways::BUCKET_PROVISIONER;
use crate::facts::{Facts, Select, both, kinds};
use crate::objects::kube::{Claim, CsiDriver, StorageClass};
use crate::objects::snapshot::SnapshotClass;
use crate::operation::Resource;
use crate::products::ceph_csi::family;
use crate::reads::complete;
use crate::say;

/// The deprecated annotation, which takes precedence over `storageClassName`.
pub(crate) const BETA_CLASS: &str = "volume.beta.kubernetes.io/storage-class";
/// At most so many classes are offered as the model of a missing one.
const COPIED: usize = 2;

fn family_of_parameters(class: &Reference<'_>) -> &'static str {
    let by_key = [("nfsCluster", "nfs"), ("subsystemNQN", "nvmeof"), ("fsName", "cephfs")];
    by_key.into_iter().find(|(key, _)| class.parameter(key).is_some()).map_or("rbd", |(_, family)| family)
}

fn is_secret_of(family: &str, name: &str) -> bool {
    ["provisioner", "node"].iter().any(|role| name == format!("rook-csi-{family}-{role}"))
}

pub(super) fn driver(facts: &Facts<'_>, class: &Reference<'_>) -> Verdict {
    if class.parameter("clusterID") != Some(&facts.cluster()?.ns) {
        return Ok(None);
    }
    let (wanted, secret) = (family_of_parameters(class), class.parameter("csi.storage.k8s.io/provisioner-secret-name"));
    let flaw = match (family(class.name), wanted) {
        // The parameters and the Secret agree, so the driver is the odd one.
        (Some("rbd"), "cephfs") | (Some("cephfs"), "rbd") if secret.is_some_and(|it| is_secret_of(wanted, it)) => {
            Flaw::WrongKind(say!("the parameters and the Secret of the class are for {}", wanted))
        }
        (Some(_), _) => return Ok(None),
        _ if class.name.ends_with(BUCKET_PROVISIONER) => Flaw::WrongKind(say!("that is not a CSI driver")),
        _ => Flaw::Missing,
    };
    let drivers = facts.list::<CsiDriver>(None, Select::all())?.iter().map(|it| it.metadata.name.as_str());
    let (is_missing, distance) = (matches!(flaw, Flaw::Missing), |it: &str| strsim::levenshtein(it, class.name));
    let nearest = drivers.filter(|it| is_missing || family(it) == Some(wanted)).min_by_key(|it| distance(it));
    // A driver need not have a CSIDriver, so only a similar name shows a mistake.
    let right = nearest.filter(|it| family(it).is_some() && (!is_missing || (1..=2).contains(&distance(it))));
    Ok(right.map(|it| (flaw, class.candidates([it]))))
}

/// The user of the RBD provisioner can create subvolumes too, so only the other mix-up stops a PVC.
pub(super) fn secret(class: &Reference<'_>) -> Option<(Flaw, Vec<Fit>)> {
    let is_for_rbd = class.object["provisioner"].as_str().and_then(family) == Some("rbd");
    if !is_for_rbd || family_of_parameters(class) != "rbd" || !is_secret_of("cephfs", class.name) {
        return None;
    }
    let for_rbd = |name: &str| name.replace("-cephfs-", "-rbd-");
    let all = class.object["parameters"].as_object()?.iter().filter_map(|(key, it)| Some((key, it.as_str()?)));
    let wrong = all.filter(|(key, name)| key.ends_with("-secret-name") && is_secret_of("cephfs", name));
    let parameters = Map::from_iter(wrong.map(|(key, name)| (key.clone(), for_rbd(name).into())));
    let right = class.candidate(&for_rbd(class.name), json!({"parameters": parameters}));
    Some((Flaw::WrongKind(say!("that Secret is for CephFS, and the class is for RBD")), vec![right]))
}

/// Whether a class of Ceph can provision what a PVC or an OBC requests.
fn can_provision(class: &StorageClass, request: &Reference<'_>) -> bool {
    let spec = &request.object["spec"];
    let is_shared = spec["accessModes"].as_array().is_some_and(|all| all.contains(&"ReadWriteMany".into()));
    match family(&class.provisioner) {
        _ if request.kind == kinds::BUCKET_CLAIM => class.provisioner.ends_with(BUCKET_PROVISIONER),
        Some("cephfs" | "nfs") => spec["volumeMode"] != "Block",
        Some(_) => spec["volumeMode"] == "Block" || !is_shared,
        None => false,
    }
}

pub(super) fn storage_class(facts: &Facts<'_>, request: &Reference<'_>) -> Verdict {
    let (classes, is_annotation) = (facts.storage_classes()?, request.path[0] == "metadata");
    if !is_annotation && request.object["metadata"]["annotations"][BETA_CLASS].is_string() {
        return Ok(None);
    }
    let named = |name: &str| classes.iter().find(|it| it.metadata.name == name);
    let mut fitting =
        Vec::from_iter(classes.iter().filter(|it| can_provision(it, request)).map(|it| it.metadata.name.as_str()));
    fitting.sort_by_key(|it| strsim::levenshtein(it, request.name));
    let overridden = request.object["spec"]["storageClassName"].as_str().filter(|it| fitting.contains(it));
    let is_obc = request.kind == kinds::BUCKET_CLAIM;
    Ok(match (named(request.name), overridden) {
        (Some(class), _) if is_obc && family(&class.provisioner).is_some() => {
            Some((Flaw::WrongKind(say!("that class provisions volumes, not buckets")), request.candidates(fitting)))
        }
        (Some(class), _) if !is_obc && class.parameters.contains_key("objectStoreName") => {
            Some((Flaw::WrongKind(say!("that class provisions buckets, not volumes")), request.candidates(fitting)))
        }
        (Some(_), _) => None,
        (None, Some(other)) => Some((
            Flaw::Overrides("spec.storageClassName"),
            vec![request.candidate(other, request.setting(Value::Null))],
        )),
        (None, None) => {
            let models =
                facts.each(fitting.into_iter().take(COPIED), |facts, it| facts.whole(kinds::STORAGE_CLASS, "", it));
            let copies =
                complete(models?)?.into_iter().filter_map(|(name, whole)| Some(copy(name, whole?, request.name)));
            Some((Flaw::Missing, copies.collect()))
        }
    })
}

/// Creating the missing class serves all that name it, and changes none of them. An annotation could make it the default class.
fn copy(model: &str, whole: &Value, name: &str) -> Fit {
    let mut class = whole.clone();
    let header = json!({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": null});
    json_patch::merge(&mut class, &header);
    class["metadata"] = json!({"name": name});
    let step = Some(Mutation::Create(Object::of(Resource::StorageClass, "", name), class).into());
    Fit { value: model.into(), source: ValueSource::User, does: say!("create {} {}", "StorageClass", name), step }
}

pub(super) fn snapshot_class(facts: &Facts<'_>, snapshot: &Reference<'_>) -> Verdict {
    let Some(pvc) = snapshot.object["spec"]["source"]["persistentVolumeClaimName"].as_str() else { return Ok(None) };
    let classes = both(facts.storage_classes(), facts.list::<SnapshotClass>(None, Select::all()));
    let (pvc, (of_volumes, classes)) = both(facts.object::<Claim>(snapshot.meta("namespace"), pvc), classes)?;
    let class = pvc.and_then(|pvc| of_volumes.iter().find(|it| it.metadata.name == pvc.spec.storage_class_name));
    let Some(driver) = class.map(|it| &it.provisioner).filter(|it| family(it).is_some()) else { return Ok(None) };
    let flaw = match classes.iter().find(|it| it.metadata.name == snapshot.name) {
        Some(class) if class.driver == *driver => return Ok(None),
        Some(class) => Flaw::WrongKind(say!("that class is for {}, and the volume is of {}", class.driver, driver)),
        None => Flaw::Missing,
    };
    // A VolumeSnapshotContent keeps the class and the driver that it was created with.
    let has_content = snapshot.object["status"]["boundVolumeSnapshotContentName"].is_string();
    let fitting = classes.iter().filter(|it| it.driver == *driver && !has_content);
    Ok(Some((flaw, snapshot.candidates(fitting.map(|it| it.metadata.name.as_str())))))
}
