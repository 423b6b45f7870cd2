about: the volumes of OSDs are to grow, and the cloud refuses it for some hours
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
  - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "set1-data-0xk2p0", "namespace": "rook-ceph", "creationTimestamp": "2024-05-29T08:05:00Z", "labels": {"ceph.rook.io/DeviceSet": "set1"}}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "2Ti"}}, "storageClassName": "gp3", "volumeMode": "Block", "volumeName": "pvc-0"}, "status": {"phase": "Bound", "capacity": {"storage": "954Gi"}}}
  - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "set1-data-1xk2p1", "namespace": "rook-ceph", "creationTimestamp": "2024-05-29T08:05:00Z", "labels": {"ceph.rook.io/DeviceSet": "set1"}}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "2Ti"}}, "storageClassName": "gp3", "volumeMode": "Block", "volumeName": "pvc-1"}, "status": {"phase": "Bound", "capacity": {"storage": "954Gi"}}}
happens:
- event: {about: PersistentVolumeClaim/rook-ceph/set1-data-0xk2p0, reason: VolumeResizeFailed, since: 50m, last: 3m, count: 16,
    message: "resize volume failed: Could not modify volume: api error VolumeModificationRateExceeded: You've reached the maximum modification rate per volume limit. Wait at least 6 hours between modifications per EBS volume."}
expect:
  finds: [{code: OSD019, severity: warning, reason: kubernetes-volume-modification-rate-exceeded, says: [OSD volumes cannot be expanded (set1-data-0xk2p0)]}]
  roots: [OSD019]
