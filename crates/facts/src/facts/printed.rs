//! Rows as the API server prints them, derived from full objects: a bundle holds objects, but its reader must see the same
//! rows as from a live cluster. The text matches the server's printers.

mod fields;
mod nodes;
mod pod;
mod storage;
mod workloads;

use jiff::Timestamp;
use serde_json::Value;

use super::Kind;
pub use fields::{age, duration, list, name, number, or, text, time};
pub(super) use storage::storage_class;
pub use workloads::{pairs, selector, template};

use nodes::{event, lease, node};
use pod::pod;
use storage::{attachment, claim, volume};
use workloads::{daemon_set, deployment, job, replica_set};

/// Makes the row of an object. Ages are as of the given time.
pub type Printer = fn(&Value, Timestamp) -> Vec<Value>;

/// The columns of a kind's table and what fills them.
pub fn printer(kind: Kind) -> Result<(Vec<String>, Printer), String> {
    let (columns, print) = known(kind).ok_or_else(|| format!("no table of {} is known", kind.resource()))?;
    Ok((columns.split(", ").map(str::to_owned).collect(), print))
}

fn known(kind: Kind) -> Option<(&'static str, Printer)> {
    Some(match (kind.group, kind.plural) {
        ("", "pods") => ("Name, Ready, Status, Restarts, Age, IP, Node, Nominated Node, Readiness Gates", pod),
        ("", "nodes") => (
            "Name, Status, Roles, Age, Version, Internal-IP, External-IP, OS-Image, Kernel-Version, Container-Runtime",
            node,
        ),
        ("", "events") => {
            ("Last Seen, Type, Reason, Object, Subobject, Source, Message, First Seen, Count, Name", event)
        }
        ("", "persistentvolumeclaims") => (
            "Name, Status, Volume, Capacity, Access Modes, StorageClass, VolumeAttributesClass, Age, VolumeMode",
            claim,
        ),
        ("", "persistentvolumes") => (
            "Name, Capacity, Access Modes, Reclaim Policy, Status, Claim, StorageClass, VolumeAttributesClass, \
             Reason, Age, VolumeMode",
            volume,
        ),
        ("apps", "deployments") => {
            ("Name, Ready, Up-to-date, Available, Age, Containers, Images, Selector", deployment)
        }
        ("apps", "replicasets") => ("Name, Desired, Current, Ready, Age, Containers, Images, Selector", replica_set),
        ("apps", "daemonsets") => (
            "Name, Desired, Current, Ready, Up-to-date, Available, Node Selector, Age, Containers, Images, Selector",
            daemon_set,
        ),
        ("batch", "jobs") => ("Name, Status, Completions, Duration, Age, Containers, Images, Selector", job),
        ("coordination.k8s.io", "leases") => ("Name, Holder, Age", lease),
        ("storage.k8s.io", "volumeattachments") => ("Name, Attacher, PV, Node, Attached, Age", attachment),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::facts::body::Body;
    use crate::facts::items::Items;
    use crate::facts::kinds;

    /// Tables of a real API server (1.36), beside the objects they were printed from a moment before.
    const RECORDED: &[(Kind, &str)] = &[
        (kinds::POD, include_str!("../../../../tests/data/kubernetes/pods.json")),
        (kinds::NODE, include_str!("../../../../tests/data/kubernetes/nodes.json")),
        (kinds::EVENT, include_str!("../../../../tests/data/kubernetes/events.json")),
        (kinds::CLAIM, include_str!("../../../../tests/data/kubernetes/persistentvolumeclaims.json")),
        (kinds::DEPLOYMENT, include_str!("../../../../tests/data/kubernetes/deployments.json")),
        (kinds::REPLICA_SET, include_str!("../../../../tests/data/kubernetes/replicasets.json")),
        (kinds::DAEMON_SET, include_str!("../../../../tests/data/kubernetes/daemonsets.json")),
        (kinds::JOB, include_str!("../../../../tests/data/kubernetes/jobs.json")),
        (kinds::LEASE, include_str!("../../../../tests/data/kubernetes/leases.json")),
    ];

    #[test]
    fn rows_are_those_that_a_server_prints() {
        let now = "2026-11-21T20:05:29Z".parse().unwrap();
        for (kind, recorded) in RECORDED {
            let recorded: Value = serde_json::from_str(recorded).unwrap();
            // As a bundle is read for a table, without what none shows.
            let text = json!({"kind": "List", "items": recorded["objects"]}).to_string();
            let body = Body::hold(text.into_bytes());
            let items = Items::find(&body).unwrap();
            let mut reader = items.reader(&body).unwrap();
            let objects: Vec<Value> = (0..items.entries.len()).map(|at| reader.row(at).unwrap()).collect();
            let (columns, print) = printer(*kind).unwrap();
            let rows: Vec<_> = objects.iter().map(|object| print(object, now)).collect();
            assert_eq!(json!(columns), recorded["columns"], "{}", kind.plural);
            assert_eq!(rows.len(), list(&recorded, "/cells").len(), "{}", kind.plural);
            for (derived, printed) in rows.iter().zip(list(&recorded, "/cells")) {
                assert_eq!(&json!(derived), printed, "{}", kind.plural);
            }
        }
    }

    /// Cases not in the bundle, based on the printers' source.
    #[test]
    fn volumes_and_cordoned_nodes_are_printed() {
        let now = "2026-01-02T00:00:00Z".parse().unwrap();
        let created = "2026-01-01T00:00:00Z";
        let row = |kind, object: Value| printer(kind).unwrap().1(&object, now);
        let volume = json!({
            "metadata": {"name": "pvc-1", "creationTimestamp": created},
            "spec": {
                "capacity": {"storage": "10Gi"}, "accessModes": ["ReadWriteMany", "ReadWriteOnce"],
                "persistentVolumeReclaimPolicy": "Delete", "storageClassName": "rook-ceph-block",
                "claimRef": {"namespace": "shop", "name": "data"}, "volumeMode": "Block",
            },
            "status": {"phase": "Bound"},
        });
        let printed = json!([
            "pvc-1",
            "10Gi",
            "RWO,RWX",
            "Delete",
            "Bound",
            "shop/data",
            "rook-ceph-block",
            "<unset>",
            "",
            "24h",
            "Block"
        ]);
        assert_eq!(json!(row(kinds::PERSISTENT_VOLUME, volume)), printed);
        let attachment = json!({
            "metadata": {"name": "csi-1", "creationTimestamp": created},
            "spec": {"attacher": "rook-ceph.rbd.csi.ceph.com", "nodeName": "w1", "source": {"persistentVolumeName": "pvc-1"}},
            "status": {"attached": true},
        });
        let printed = json!(["csi-1", "rook-ceph.rbd.csi.ceph.com", "pvc-1", "w1", true, "24h"]);
        assert_eq!(json!(row(kinds::VOLUME_ATTACHMENT, attachment)), printed);
        let node = json!({
            "metadata": {"name": "w1", "labels": {
                "node-role.kubernetes.io/worker": "", "node-role.kubernetes.io/control-plane": "", "kubernetes.io/role": "worker",
            }},
            "spec": {"unschedulable": true},
            "status": {"conditions": [{"type": "Ready", "status": "Unknown"}]},
        });
        let cells = row(kinds::NODE, node);
        assert_eq!(
            cells[1..4],
            [json!("NotReady,SchedulingDisabled"), json!("control-plane,worker"), json!("<unknown>")]
        );
    }

    #[test]
    fn ages_are_in_the_words_of_kubectl() {
        let start = Timestamp::UNIX_EPOCH;
        let hour = 3600;
        for (seconds, expected) in [
            (-5, "<invalid>"),
            (-1, "0s"),
            (119, "119s"),
            (120, "2m"),
            (5 * 60 + 29, "5m29s"),
            (179 * 60, "179m"),
            (3 * hour, "3h"),
            (7 * hour + 5 * 60, "7h5m"),
            (47 * hour, "47h"),
            (50 * hour, "2d2h"),
            (9 * 24 * hour + hour, "9d"),
            (800 * 24 * hour, "2y70d"),
            (9 * 365 * 24 * hour, "9y"),
        ] {
            assert_eq!(duration(start, Timestamp::from_second(seconds).unwrap()), expected);
        }
    }
}
