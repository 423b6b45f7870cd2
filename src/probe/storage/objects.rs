//! The StorageClasses to probe, and the objects to create for them.

use serde_json::{Value, json};

use crate::cluster::csi::ceph_classes;
use crate::cluster::csi::csi_plugins::plugins;
use crate::facts::{Facts, Gap, Kind, both, kinds};
use crate::objects::kube::StorageClass;
use crate::probe::{LABEL, OWNER};

pub(super) const CONTAINER: &str = "probe";
/// The size of a volume, and its size after the expansion. XFS needs 300 MiB.
pub(super) const SIZES: [&str; 2] = ["1Gi", "2Gi"];

pub struct Class {
    pub name: String,
    pub driver: String,
    pub is_bucket: bool,
    pub can_expand: bool,
    /// Whether its volume or bucket would outlive the probe.
    pub is_retained: bool,
    pub snapshot_class: Option<String>,
    pub cluster_id: Option<String>,
    /// The Ready nodes that run its driver.
    pub nodes: Vec<String>,
}

pub struct Plan {
    pub ns: String,
    /// The value of the label, which tells probes apart.
    pub mark: String,
    pub image: String,
    pub classes: Vec<Class>,
}

impl Plan {
    pub fn new(facts: &Facts<'_>, mark: &str) -> Result<Self, Gap> {
        let ns = &facts.cluster()?.ns;
        let ((volumes, plugins), (rows, nodes)) =
            both(both(ceph_classes(facts), plugins(facts)), both(facts.csi_pods(), facts.nodes()))?;
        let is_bucket = |it: &StorageClass| {
            it.provisioner.ends_with("ceph.rook.io/bucket")
                && it.parameters.get("objectStoreNamespace").is_none_or(|of| of == ns)
        };
        let all = facts
            .storage_classes()?
            .iter()
            .filter(|it| is_bucket(it) || volumes.contains_key(it.metadata.name.as_str()));
        let mut read = facts.each(all, |facts, class| {
            let whole = facts.whole(kinds::STORAGE_CLASS, "", &class.metadata.name)?.unwrap_or(&Value::Null);
            let plugin = plugins.iter().find(|it| it.is_node_plugin() && it.driver() == class.provisioner);
            let has_driver = |node: &str| {
                is_bucket(class) || plugin.is_some_and(|it| rows.iter().any(|row| row.node == node && it.owns(row)))
            };
            Ok(Class {
                name: class.metadata.name.clone(),
                driver: class.provisioner.clone(),
                is_bucket: is_bucket(class),
                can_expand: whole["allowVolumeExpansion"] == true,
                // With bucketName, an OBC gets access to someone's existing bucket.
                is_retained: whole["reclaimPolicy"] == "Retain" || class.parameters.contains_key("bucketName"),
                snapshot_class: None,
                cluster_id: class.parameters.get("clusterID").cloned(),
                nodes: nodes
                    .iter()
                    .filter(|it| it.is_ready() && !it.is_cordoned() && has_driver(&it.name))
                    .map(|it| it.name.clone())
                    .collect(),
            })
        })?;
        if let Some(unknown) = read.blind.pop() {
            return Err(Gap::Unknown(unknown));
        }
        // Every node that can mount a volume has the image of the node plugin.
        let mut containers =
            plugins.iter().filter(|it| it.is_node_plugin()).flat_map(|it| &it.template.spec.containers);
        let image = match containers.find(|it| it.flag("--nodeid").is_some()) {
            Some(driver) => driver.image.clone(),
            None => facts.ceph_cluster()?.spec.ceph_version.image.clone(),
        };
        Ok(Self {
            ns: ns.clone(),
            mark: mark.to_owned(),
            image,
            classes: read.seen.into_iter().map(|(_, class)| class).collect(),
        })
    }

    /// The name of a class's PVC or OBC, and the prefix of its other objects.
    pub fn name(&self, class: &Class) -> String {
        let index = self.classes.iter().position(|it| it.name == class.name).unwrap_or_default();
        format!("{OWNER}-{}-{index}", self.mark)
    }

    fn object(&self, kind: Kind, name: &str, spec: Value) -> (Kind, Value) {
        let metadata = json!({"name": name, "namespace": self.ns, "labels": {LABEL: self.mark}});
        (kind, json!({"apiVersion": kind.api_version(), "kind": kind.kind, "metadata": metadata, "spec": spec}))
    }

    /// The PVC or OBC.
    pub fn request(&self, class: &Class) -> (Kind, Value) {
        let name = self.name(class);
        match class.is_bucket {
            true => self.object(
                kinds::BUCKET_CLAIM,
                &name,
                json!({"storageClassName": class.name, "generateBucketName": OWNER}),
            ),
            false => self.object(kinds::CLAIM, &name, pvc(class, SIZES[0])),
        }
    }

    pub(super) fn snapshot(&self, class: &Class) -> (Kind, Value) {
        let name = self.name(class);
        self.object(
            kinds::VOLUME_SNAPSHOT,
            &name,
            json!({"volumeSnapshotClassName": class.snapshot_class, "source": {"persistentVolumeClaimName": name}}),
        )
    }

    pub(super) fn restored(&self, class: &Class, name: &str) -> (Kind, Value) {
        let mut spec = pvc(class, SIZES[usize::from(class.can_expand)]);
        spec["dataSource"] = json!({"apiGroup": kinds::VOLUME_SNAPSHOT.group, "kind": kinds::VOLUME_SNAPSHOT.kind, "name": self.name(class)});
        self.object(kinds::CLAIM, name, spec)
    }

    /// A pod that uses the PVC or OBC of the same name. It meets the Pod Security level `restricted`.
    pub fn pod(&self, class: &Class, name: &str, node: Option<&str>) -> (Kind, Value) {
        const NOBODY: u32 = 65534;
        let mut spec = json!({
            "restartPolicy": "Never", "terminationGracePeriodSeconds": 1, "automountServiceAccountToken": false, "enableServiceLinks": false,
            "securityContext": {"runAsNonRoot": true, "runAsUser": NOBODY, "fsGroup": NOBODY, "seccompProfile": {"type": "RuntimeDefault"}},
            "containers": [{
                "name": CONTAINER, "image": self.image, "imagePullPolicy": "IfNotPresent", "command": ["sleep", "3600"],
                "resources": {"requests": {"cpu": "10m", "memory": "32Mi"}, "limits": {"memory": "256Mi"}},
                "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}},
            }],
        });
        if class.is_bucket {
            spec["containers"][0]["envFrom"] = json!([{"configMapRef": {"name": name}}, {"secretRef": {"name": name}}]);
        } else {
            spec["containers"][0]["volumeMounts"] = json!([{"name": "data", "mountPath": "/data"}]);
            spec["volumes"] = json!([{"name": "data", "persistentVolumeClaim": {"claimName": name}}]);
        }
        if let Some(node) = node {
            // Not nodeName: WaitForFirstConsumer needs the scheduler.
            let term = json!({"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node]}]});
            spec["affinity"] = json!({"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}});
            spec["tolerations"] = json!([{"operator": "Exists"}]);
        }
        self.object(kinds::POD, name, spec)
    }
}

fn pvc(class: &Class, size: &str) -> Value {
    json!({"storageClassName": class.name, "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}})
}
