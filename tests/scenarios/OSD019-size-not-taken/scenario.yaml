about: the volumes of two OSDs were enlarged, and the OSDs were not restarted since
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {storage: {storageClassDeviceSets: [{name: set1, count: 2}]}}}
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-0-*
  merge: {metadata: {labels: {ceph.rook.io/pvc: set1-data-0xk2p0}}}
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-1-*
  merge: {metadata: {labels: {ceph.rook.io/pvc: set1-data-1xk2p1}}}
add:
- path: namespaces/rook-ceph/core/persistentvolumeclaims.yaml
  objects:
  - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "set1-data-0xk2p0", "namespace": "rook-ceph", "creationTimestamp": "2024-05-29T08:05:00Z", "labels": {"ceph.rook.io/DeviceSet": "set1"}}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "6Ti"}}, "storageClassName": "gp3", "volumeMode": "Block", "volumeName": "pvc-0"}, "status": {"phase": "Bound", "capacity": {"storage": "6Ti"}}}
  - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "set1-data-1xk2p1", "namespace": "rook-ceph", "creationTimestamp": "2024-05-29T08:05:00Z", "labels": {"ceph.rook.io/DeviceSet": "set1"}}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "6Ti"}}, "storageClassName": "gp3", "volumeMode": "Block", "volumeName": "pvc-1"}, "status": {"phase": "Bound", "capacity": {"storage": "6Ti"}}}
expect:
  finds: [{code: OSD019, severity: warning, says: ["the volumes of osd.0, osd.1 were expanded to 6Ti, but the OSDs still use the old size (954 GiB)", rollout restart deployment rook-ceph-osd-0]}]
  roots: [OSD019]
