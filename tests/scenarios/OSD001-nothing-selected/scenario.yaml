about: The cluster is Ready, and its storage section selects nothing.
base: healthy-classic-podnet
delete:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-*
- path: namespaces/rook-ceph/batch/jobs.yaml
  name: rook-ceph-osd-prepare-*
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-osd-*
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    spec:
      storage:
        useAllNodes: false
        useAllDevices: false
expect:
  finds:
  - code: OSD001
    severity: critical
    reason: storage-selection-empty
    says: ["spec.storage"]
  below:
    OSD001: OSD004
  roots:
  - OSD004
