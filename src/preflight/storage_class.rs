//! StorageClasses of ceph-csi that the API server rejects, or with which no volume can be provisioned or mounted.

use serde_json::Value;

use super::Reason;
use super::fields::is_open;
use super::files::{Files, Manifest};
use super::spelling::is_typo_of;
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
    for class in files.manifests.iter().filter(|it| it.kind() == "StorageClass") {
        let Some(family) = family(class.text_at("/provisioner")).filter(|it| ["rbd", "cephfs"].contains(it)) else {
            continue;
        };
        let parameters = class.object["parameters"].as_object().into_iter().flatten();
        reasons.extend(parameters.filter_map(|(key, value)| parameter(class, family, key, value)));
        reasons.extend([missing(class, family), policy(class), driver(class, files)].into_iter().flatten());
    }
    reasons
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
    let fields =
        [("reclaimPolicy", ["Delete", "Retain"]), ("volumeBindingMode", ["Immediate", "WaitForFirstConsumer"])];
    fields.into_iter().find_map(|(field, allowed)| {
        let value =
            class.object[field].as_str().filter(|it| !it.is_empty() && !allowed.contains(it) && !is_open(it))?;
        let summary = say!("{} of {} is {}, but only {} are allowed", field, class.kind(), value, listed(allowed));
        Some(Reason::at(class, &format!("/{field}"), summary))
    })
}

fn driver(class: &Manifest, files: &Files) -> Option<Reason> {
    let resources = files.manifests.iter().filter(|it| it.kind() == "Driver").map(Manifest::name);
    let drivers: Vec<&str> = files.drivers.as_ref()?.iter().map(String::as_str).chain(resources).collect();
    let provisioner = class.text_at("/provisioner");
    let is_missing =
        files.unread.is_empty() && !is_open(provisioner) && drivers.iter().all(|it| *it != provisioner && !is_open(it));
    let summary = say!(
        "StorageClass {} needs the driver {}, but the values create {}",
        class.name(),
        provisioner,
        listed(drivers)
    );
    is_missing.then(|| Reason::at(class, "/provisioner", summary))
}
