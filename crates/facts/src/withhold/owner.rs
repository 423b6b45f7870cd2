//! Whose an object is: by its kind, its owner, its labels or its driver. A part of its name or an image proves nothing.

use serde_json::Value;

use crate::products::ceph_csi::{FAMILIES, family};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Owner {
    /// Rook, Ceph or ceph-csi; or it is a custom resource that the checks read whole.
    Storage,
    /// The network, the API server or a controller of volumes, whose flags the checks read.
    Platform,
    Application,
}

const STORAGE_GROUPS: [&str; 3] = ["ceph.rook.io", "csi.ceph.io", "csiaddons.openshift.io"];
const READ_WHOLE: [&str; 11] = [
    "objectbucketclaims.objectbucket.io",
    "objectbuckets.objectbucket.io",
    "volumesnapshots.snapshot.storage.k8s.io",
    "network-attachment-definitions.k8s.cni.cncf.io",
    "ippools.whereabouts.cni.cncf.io",
    "overlappingrangeipreservations.whereabouts.cni.cncf.io",
    "localvolumediscoveryresults.local.storage.openshift.io",
    "subnets.kubeovn.io",
    "ips.kubeovn.io",
    "vpcs.kubeovn.io",
    "provider-networks.kubeovn.io",
];
/// Labels that only Rook sets.
const ROOK_LABELS: [&str; 3] = ["rook_cluster", "rook-version", "rook.io/operator-namespace"];
/// Labels whose value names a program. Tools set `part-of` and `managed-by` on all that they deploy together.
const APP_LABELS: [&str; 6] = ["app", "app.kubernetes.io/name", "component", "control-plane", "k8s-app", "name"];
const STORAGE_APPS: &str = "rook-ceph-operator rook-ceph-tools rook-discover rook-ceph-mon rook-ceph-mgr \
    rook-ceph-osd rook-ceph-osd-prepare rook-ceph-mds rook-ceph-rgw rook-ceph-nfs rook-ceph-exporter rook-ceph-crashcollector \
    rook-ceph-detect-version rook-ceph-csi-detect-version rook-ceph-network-canary rook-ceph-cleanup rook-direct-mount \
    ceph-file-controller-detect-version ceph-object-controller-detect-version ceph-nfs-controller-detect-version \
    csi-rbdplugin csi-rbdplugin-provisioner csi-rbdplugin-holder csi-cephfsplugin csi-cephfsplugin-provisioner \
    csi-cephfsplugin-holder csi-nfsplugin csi-nfsplugin-provisioner csi-nfsplugin-holder ceph-csi ceph-csi-rbd ceph-csi-cephfs \
    ceph-csi-operator ceph-csi-op-controller-manager";
const PLATFORM_APPS: &str = "multus multus-cni rke2-multus whereabouts whereabouts-chart rke2-whereabouts kube-ovn kube-ovn-cni \
    kube-ovn-controller kube-ovn-monitor kube-ovn-pinger kube-ovn-speaker ovs ovs-ovn ovn-central flannel cilium cilium-agent \
    cilium-operator calico-node kube-dns kube-proxy kube-apiserver snapshot-controller csi-snapshot-controller csi-addons";
/// Users create these, and so they have no owner.
const STORAGE_CONFIG_MAPS: [&str; 9] = [
    "rook-ceph-operator-config",
    "rook-config-override",
    "rook-ceph-mon-endpoints",
    "rook-ceph-pdbstatemap",
    "rook-ceph-csi-config",
    "rook-ceph-csi-mapping-config",
    "rook-csi-operator-image-set-configmap",
    "rook-ceph-detect-version",
    "ceph-csi-config",
];

/// `resource` is like `pods` or `deployments.apps`.
pub fn owner(resource: &str, object: &Value) -> Owner {
    let text = |path: &str| object.pointer(path).and_then(Value::as_str).unwrap_or_default();
    let group = resource.split_once('.').map_or("", |(_, group)| group);
    let is_owned = items(&object["metadata"]["ownerReferences"])
        .filter_map(|it| it["apiVersion"].as_str()?.split('/').next())
        .any(|group| STORAGE_GROUPS.contains(&group));
    let drivers = ["/provisioner", "/driver", "/spec/csi/driver", "/spec/attacher"].map(text);
    // A ControllerRevision has its template below `data`.
    let templates = [object, &object["spec"]["template"], &object["data"]["spec"]["template"]];
    let labels = || templates.iter().filter_map(|it| it["metadata"]["labels"].as_object()).flatten();
    let apps = || labels().filter(|(key, _)| APP_LABELS.contains(&key.as_str())).filter_map(|(_, it)| it.as_str());
    let is_one_of = |list: &str| apps().any(|app| list.split(' ').any(|it| it == app));

    if STORAGE_GROUPS.contains(&group)
        || READ_WHOLE.contains(&resource)
        || is_owned
        || drivers.into_iter().any(|it| family(it).is_some() || it.ends_with("ceph.rook.io/bucket"))
        || labels().any(|(key, _)| ROOK_LABELS.contains(&key.as_str()))
        || is_one_of(STORAGE_APPS)
        || apps().any(is_of_csi_operator)
        || templates.into_iter().any(runs_ceph_csi)
        || (resource == "csidrivers.storage.k8s.io" && family(text("/metadata/name")).is_some())
        || (resource == "configmaps" && STORAGE_CONFIG_MAPS.contains(&text("/metadata/name")))
    {
        Owner::Storage
    } else if is_one_of(PLATFORM_APPS) {
        Owner::Platform
    } else {
        Owner::Application
    }
}

/// Whether a pod is one of Rook, CSI, the network or Kubernetes, where only its name is known, as in an Event.
pub fn is_system_pod(ns: &str, name: &str) -> bool {
    let mut apps = STORAGE_APPS.split(' ').chain(PLATFORM_APPS.split(' ')).chain(["rook-ceph", "kube-multus"]);
    ns == "kube-system"
        || ns.starts_with("openshift-")
        || name.contains("ceph-csi")
        || is_of_csi_operator(name)
        || apps.any(|app| name.strip_prefix(app).is_some_and(|rest| rest.starts_with('-')))
}

/// `rook-ceph.rbd.csi.ceph.com-nodeplugin`
fn is_of_csi_operator(app: &str) -> bool {
    app.split_once(".csi.ceph.com-").is_some_and(|(prefix, _)| family(&format!("{prefix}.csi.ceph.com")).is_some())
}

/// Without Rook, the driver and its pods may have any name.
fn runs_ceph_csi(pod: &Value) -> bool {
    items(&pod["spec"]["containers"]).any(|container| {
        let flag = |name: &str| items(&container["args"]).find_map(|it| it.as_str()?.strip_prefix(name));
        flag("--drivername=")
            .is_some_and(|it| family(it).is_some() || flag("--type=").is_some_and(|it| FAMILIES.contains(&it)))
    })
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}
