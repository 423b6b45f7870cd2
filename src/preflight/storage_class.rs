//! StorageClasses of ceph-csi that the API server rejects, or with which no volume can be provisioned or mounted.

use serde_json::Value;

use super::Reason;
use super::fields::is_open;
use super::files::{Files, Manifest};
use super::spelling::{is_typo_of, meant};
use crate::lang::listed;
use crate::products::ceph_csi::family;
use crate::say;

const PREFIX: &str = "csi.storage.k8s.io/";
const OPERATIONS: [&str; 7] = [
    "provisioner",
    "node-stage",
    "controller-expand",
    "controller-publish",
    "controller-modify",
    "node-publish",
    "node-expand",
];
const SECRETS: [&str; 4] =
    ["rook-csi-rbd-provisioner", "rook-csi-rbd-node", "rook-csi-cephfs-provisioner", "rook-csi-cephfs-node"];
const PARAMETERS: &str = "clusterID pool dataPool fsName imageFormat imageFeatures mapOptions unmapOptions mounter encrypted \
    encryptionKMSID kernelMountOptions fuseMountOptions volumeNamePrefix";

pub(super) fn faults(files: &Files) -> Vec<Reason> {
    let mut reasons = Vec::new();
    for class in files.of_kind("StorageClass") {
        let Some(family) = family(class.text_at("/provisioner")).filter(|it| ["rbd", "cephfs"].contains(it)) else {
            continue;
        };
        let parameters = class.object["parameters"].as_object().into_iter().flatten();
        reasons.extend(parameters.filter_map(|(key, value)| parameter(class, family, key, value)));
        let own = match family {
            "rbd" => image_features(class).or_else(|| striping(class)),
            _ => not_among(class, "/parameters/mounter", ["kernel", "fuse"]),
        };
        let faults = [missing(class, family), policy(class), own, erasure_coded(class, files)];
        reasons.extend(faults.into_iter().flatten());
    }
    reasons.extend(files.of_kind("CephCluster").flat_map(|it| misspelled_classes(it, files)));
    reasons
}

/// The PVCs of mons and OSDs. Their class may be defined elsewhere, so only a typo of one among the files is a mistake.
fn misspelled_classes(cluster: &Manifest, files: &Files) -> Vec<Reason> {
    let names = || files.of_kind("StorageClass").map(Manifest::name);
    let templates = ["/spec/mon/volumeClaimTemplate", "/spec/storage/storageClassDeviceSets/*/volumeClaimTemplates/*"];
    let pointers = templates.iter().flat_map(|it| cluster.matching(&format!("{it}/spec/storageClassName")));
    let reason = |pointer: String| {
        let name = cluster.text_at(&pointer);
        let summary =
            say!("{} {} is not among the files: did you mean {}?", "StorageClass", name, meant(name, names())?);
        Some(Reason::at(cluster, &pointer, summary))
    };
    pointers.filter_map(reason).collect()
}

fn secret_keys(operation: &str) -> [String; 2] {
    ["name", "namespace"].map(|it| format!("{PREFIX}{operation}-secret-{it}"))
}

fn missing(class: &Manifest, family: &str) -> Option<Reason> {
    let has = |key: &String| !class.object["parameters"][key].is_null();
    let backend =
        if family == "cephfs" { Some("fsName") } else { (!has(&"topologyConstrainedPools".into())).then_some("pool") };
    // The first two are always needed; the others only in pairs.
    let secrets =
        OPERATIONS.map(secret_keys).into_iter().enumerate().filter(|(at, keys)| *at < 2 || keys.iter().any(has));
    let needed = ["clusterID"].into_iter().chain(backend).map(str::to_owned).chain(secrets.flat_map(|(_, keys)| keys));
    let missing: Vec<String> = needed.filter(|it| !has(it)).collect();
    // A class without parameters only groups static volumes.
    (!missing.is_empty() && class.object["parameters"].is_object()).then(|| {
        Reason::at(
            class,
            "/parameters",
            say!("StorageClass {} lacks parameters that ceph-csi needs: {}", class.name(), listed(missing)),
        )
    })
}

fn parameter(class: &Manifest, family: &str, key: &str, value: &Value) -> Option<Reason> {
    let prefixed = OPERATIONS.into_iter().flat_map(secret_keys).chain([format!("{PREFIX}fstype")]);
    let known: Vec<String> = PARAMETERS.split_whitespace().map(str::to_owned).chain(prefixed).collect();
    let near = known.iter().find(|it| is_typo_of(key, it)).filter(|_| known.iter().all(|it| it != key));
    let summary = match (value, near) {
        (_, Some(near)) => {
            say!("{} has no field {}: did you mean {}?", class.kind(), format!("parameters.{key}"), near)
        }
        (Value::Null, _) => return None,
        (Value::String(secret), _) => {
            let meant = SECRETS.into_iter().find(|it| key.ends_with("-secret-name") && is_typo_of(secret, it))?;
            match (meant.contains(family), secret.starts_with(meant)) {
                (true, true) => return None,
                (true, false) => say!("Rook creates no Secret {}: did you mean {}?", secret, meant),
                (false, _) => say!("the user in Secret {} has no caps for {}", secret, family),
            }
        }
        _ => say!("the parameter {} must be a quoted string", key),
    };
    Some(Reason::at(class, &format!("/parameters/{}", key.replace('/', "~1")), summary))
}

fn policy(class: &Manifest) -> Option<Reason> {
    not_among(class, "/reclaimPolicy", ["Delete", "Retain"])
        .or_else(|| not_among(class, "/volumeBindingMode", ["Immediate", "WaitForFirstConsumer"]))
}

fn not_among(class: &Manifest, pointer: &str, allowed: [&str; 2]) -> Option<Reason> {
    let (value, field) = (class.text_at(pointer), pointer.rsplit('/').next()?);
    let summary = say!("{} of {} is {}, but only {} are allowed", field, class.kind(), value, listed(allowed));
    (!value.is_empty() && !is_open(value) && !allowed.contains(&value)).then(|| Reason::at(class, pointer, summary))
}

/// ceph-csi takes only some of RBD's features, and none without the one that it builds on.
fn image_features(class: &Manifest) -> Option<Reason> {
    const POINTER: &str = "/parameters/imageFeatures";
    const FEATURES: [&str; 6] = ["deep-flatten", "exclusive-lock", "fast-diff", "journaling", "layering", "object-map"];
    let features = Some(class.text_at(POINTER)).filter(|it| !it.is_empty() && !is_open(it))?;
    if let Some(other) = features.split(',').find(|it| !FEATURES.contains(it)) {
        let summary = say!(
            "ceph-csi rejects the image feature {}, and provisions no volume: it takes only {}",
            format!("{other:?}"),
            FEATURES.join(",")
        );
        return Some(Reason::at(class, POINTER, summary));
    }
    let has = |feature: &str| features.split(',').any(|it| it == feature);
    let mounter = class.text_at("/parameters/mounter");
    let lacks_nbd = has("journaling") && mounter != "rbd-nbd" && !is_open(mounter);
    let pairs = [("object-map", "exclusive-lock"), ("journaling", "exclusive-lock"), ("fast-diff", "object-map")];
    let lacking = pairs.into_iter().find(|(feature, needed)| has(feature) && !has(needed));
    let (feature, needed) = lacking.or(lacks_nbd.then_some(("journaling", "mounter: rbd-nbd")))?;
    Some(Reason::at(class, POINTER, say!("the image feature {} needs {}", feature, needed)))
}

fn striping(class: &Manifest) -> Option<Reason> {
    const SIZE: &str = "/parameters/objectSize";
    let has = |pointer| class.part(pointer).is_some_and(|it| it.object != "");
    if has("/parameters/stripeUnit") != has("/parameters/stripeCount") {
        return Some(Reason::at(class, "/parameters", say!("set both stripeUnit and stripeCount, or neither")));
    }
    let size = class.text_at(SIZE);
    let is_valid = size.is_empty() || is_open(size) || size.parse().is_ok_and(u64::is_power_of_two);
    (!is_valid).then(|| Reason::at(class, SIZE, say!("objectSize must be a number of bytes that is a power of two")))
}

/// An erasure coded pool has no omap, where RBD keeps an image's metadata.
fn erasure_coded(class: &Manifest, files: &Files) -> Option<Reason> {
    let name = class.text_at("/parameters/pool");
    let pool = files.of_kind("CephBlockPool").find(|it| it.name() == name)?;
    let chunks = pool.object["spec"]["erasureCoded"]["dataChunks"].as_u64()?;
    let summary = say!("pool {} is erasure coded: make it the dataPool, and name a replicated pool here", name);
    (chunks > 0).then(|| Reason::at(class, "/parameters/pool", summary))
}
