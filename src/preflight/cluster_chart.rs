//! The custom resources that the rook-ceph-cluster chart renders from its values.

use serde_json::{Value, json};

use super::Reason;
use super::files::{Files, Manifest};
use super::releases::Release;
use crate::lang::listed;
use crate::products::charts::{LISTS, has_ceph_image};
use crate::products::rook::REQUIRES_MSGR2;
use crate::products::version::{minor, parse_version};
use crate::say;

/// The top-level keys of versions 1.12 to 1.21.
pub(super) const KEYS: &str = "cephBlockPools cephBlockPoolsVolumeSnapshotClass cephClusterMetadata cephClusterSpec \
    cephECBlockPools cephECStorageClass cephFileSystemVolumeSnapshotClass cephFileSystems cephImage cephObjectRealms \
    cephObjectStores cephObjectStoreUsers cephObjectZoneGroups cephObjectZones clusterName configOverride csiDriverNamePrefix global \
    imagePullSecrets ingress kubeVersion monitoring operatorNamespace pspEnable revisionHistoryLimit route toolbox";

/// The chart's defaults for the fields that checks read. The default image depends on the chart's version.
fn defaults(version: &str) -> Value {
    let pod = |cpu: &str, request: &str, limit: &str| json!({"requests": {"cpu": cpu, "memory": request}, "limits": {"memory": limit}});
    let mut spec = json!({
        "dataDirHostPath": "/var/lib/rook",
        "mon": {"count": 3},
        "mgr": {"count": 2},
        "resources": {"mgr": pod("500m", "512Mi", "1Gi"), "mon": pod("1", "1Gi", "2Gi"), "osd": pod("1", "4Gi", "4Gi")},
        "storage": {"useAllNodes": true, "useAllDevices": true},
    });
    if minor(version) >= Some(REQUIRES_MSGR2) {
        spec["network"] = json!({"connections": {"requireMsgr2": true}});
    }
    spec
}

pub(super) fn objects(release: &Release, files: &mut Files) -> Vec<Manifest> {
    let values = release.values();
    files.reasons.extend(misplaced_image(release, &values));
    let mut objects = vec![cluster(release, &values)];
    for (key, kind) in LISTS {
        if release.layers.iter().all(|it| it.object.get(key).is_none()) {
            files.chart_defaults.push(default_item(kind, release, &values));
            files.chart_defaults.extend(default_class(kind, &values).filter(|_| release.is_complete));
        }
        for item in values.items(&format!("/{key}")) {
            let mut object = resource(kind, item.text_at("/name"), release, &item, json!({}));
            item.part("/spec").iter().for_each(|spec| object.merge("/spec", spec));
            objects.push(object);
            objects.extend(storage_class(kind, &item, release, &values));
            let is_class_named =
                item.object["storageClass"]["enabled"] != true || item.part("/storageClass/name").is_some();
            let lacking = ["name", "spec", "storageClass"].into_iter().filter(|it| item.object[it].is_null());
            let lacking: Vec<&str> = lacking.chain((!is_class_named).then_some("storageClass.name")).collect();
            if !lacking.is_empty() {
                let summary = say!(
                    "this item of {} lacks {}: Helm replaces the chart's list, and keeps none of its defaults",
                    key,
                    listed(lacking)
                );
                files.reasons.push(Reason::at(&item, "", summary));
            }
        }
    }
    for item in values.items("/cephECBlockPools") {
        for (suffix, pointer) in [("", "/spec/dataPool"), ("-metadata", "/spec/metadataPool")] {
            let mut pool =
                resource("CephBlockPool", &[item.text_at("/name"), suffix].concat(), release, &item, json!({}));
            item.part(pointer).iter().for_each(|spec| pool.merge("/spec", spec));
            objects.push(pool);
        }
    }
    for (key, family) in [("cephBlockPoolsVolumeSnapshotClass", "rbd"), ("cephFileSystemVolumeSnapshotClass", "cephfs")]
    {
        objects.extend(snapshot_class(&values, key, &driver(&values, family)));
    }
    let is_judged = |key: &&String| {
        ["cephClusterSpec", "cephImage", "clusterName"].contains(&key.as_str())
            || LISTS.iter().any(|(list, _)| list == key)
    };
    let others: Vec<String> =
        values.object.as_object().into_iter().flat_map(|it| it.keys()).filter(|key| !is_judged(key)).cloned().collect();
    if !others.is_empty() {
        files.left.push(say!(
            "{}: of these values, only the names were checked: {}",
            values.spot(""),
            others.join(", ")
        ));
    }
    objects
}

fn cluster(release: &Release, values: &Manifest) -> Manifest {
    let name = Some(values.text_at("/clusterName")).filter(|name| !name.is_empty()).unwrap_or(&release.namespace);
    let mut cluster = resource("CephCluster", name, release, values, defaults(&release.version));
    if let Some(tag) = values.part("/cephImage/tag") {
        let repository = Some(values.text_at("/cephImage/repository")).filter(|it| !it.is_empty());
        let image = format!("{}:{}", repository.unwrap_or("quay.io/ceph/ceph"), tag.text_at(""));
        cluster.merge("/spec/cephVersion/image", &Manifest::generated(image.into(), tag.spot("")));
    }
    values
        .part("/cephImage/allowUnsupported")
        .iter()
        .for_each(|it| cluster.merge("/spec/cephVersion/allowUnsupported", it));
    // Layer by layer, as null removes a default.
    for spec in release.layers.iter().filter_map(|layer| layer.part("/cephClusterSpec")) {
        cluster.merge("/spec", &spec);
    }
    cluster
}

/// The chart's version decides where the image belongs.
fn misplaced_image(release: &Release, values: &Manifest) -> Option<Reason> {
    let (pointer, summary) = match has_ceph_image(parse_version(&release.version)?) {
        true => (
            "/cephClusterSpec/cephVersion",
            say!(
                "this chart writes cephVersion from cephImage, so the key appears twice, which Flux rejects: move it to cephImage"
            ),
        ),
        false => {
            ("/cephImage", say!("before 1.19 this chart ignores cephImage: set cephClusterSpec.cephVersion.image"))
        }
    };
    values.part(pointer).map(|_| Reason::at(values, pointer, summary))
}

/// The item that the chart has in a list that the values do not replace.
fn default_item(kind: &str, release: &Release, values: &Manifest) -> Manifest {
    let replicated = json!({"replicated": {"size": 3}});
    let (name, spec) = match kind {
        "CephBlockPool" => ("ceph-blockpool", replicated),
        "CephFilesystem" => ("ceph-filesystem", json!({"metadataPool": replicated, "dataPools": [{"name": "data0"}]})),
        _ => ("ceph-objectstore", json!({"metadataPool": replicated})),
    };
    resource(kind, name, release, values, spec)
}

/// The StorageClass of such an item, as far as its driver is concerned.
fn default_class(kind: &str, values: &Manifest) -> Option<Manifest> {
    let (name, family) = match kind {
        "CephBlockPool" => ("ceph-block", "rbd"),
        "CephFilesystem" => ("ceph-filesystem", "cephfs"),
        _ => return None,
    };
    let object = json!({"kind": "StorageClass", "metadata": {"name": name}, "provisioner": driver(values, family)});
    Some(Manifest::generated(object, values.spot("")))
}

fn storage_class(kind: &str, item: &Manifest, release: &Release, values: &Manifest) -> Option<Manifest> {
    let written =
        item.part("/storageClass").filter(|it| it.object["enabled"] == true && it.object["name"].is_string())?;
    let (name, ns) = (item.text_at("/name"), &release.namespace);
    let (provisioner, parameters) = match kind {
        "CephBlockPool" => (driver(values, "rbd"), json!({"clusterID": ns, "pool": name})),
        "CephFilesystem" => {
            let pool = format!("{name}-{}", written.object["pool"].as_str().unwrap_or("data0"));
            (driver(values, "cephfs"), json!({"clusterID": ns, "fsName": name, "pool": pool}))
        }
        _ => (format!("{ns}.ceph.rook.io/bucket"), json!({"objectStoreName": name, "objectStoreNamespace": ns})),
    };
    let object = json!({
        "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": written.object["name"]},
        "provisioner": provisioner, "parameters": parameters,
    });
    let mut class = Manifest::generated(object, written.spot(""));
    for pointer in ["/parameters", "/reclaimPolicy", "/volumeBindingMode", "/mountOptions"] {
        written.part(pointer).iter().for_each(|it| class.merge(pointer, it));
    }
    Some(class)
}

fn snapshot_class(values: &Manifest, key: &str, driver: &str) -> Option<Manifest> {
    let written = values.part(&format!("/{key}")).filter(|it| it.object["enabled"] == true)?;
    let object = json!({
        "apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshotClass", "driver": driver,
        "metadata": {"name": written.object["name"].as_str().unwrap_or(key)},
    });
    Some(Manifest::generated(object, written.spot("")))
}

fn driver(values: &Manifest, family: &str) -> String {
    let prefix = ["csiDriverNamePrefix", "operatorNamespace"]
        .iter()
        .find_map(|it| values.object[it].as_str().filter(|it| !it.is_empty()));
    format!("{}.{family}.csi.ceph.com", prefix.unwrap_or("rook-ceph"))
}

fn resource(kind: &str, name: &str, release: &Release, from: &Manifest, spec: Value) -> Manifest {
    let metadata = json!({"name": name, "namespace": release.namespace});
    let object = json!({"apiVersion": "ceph.rook.io/v1", "kind": kind, "metadata": metadata, "spec": spec});
    Manifest::generated(object, from.spot(""))
}
