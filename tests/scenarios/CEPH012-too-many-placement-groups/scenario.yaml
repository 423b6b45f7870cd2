about: Ceph refuses a pool of the object store, and the operator says only how the command ended.
base: healthy-classic-podnet
happens:
- log: {pod: rook-ceph-operator-bckfdbzfs-6v7rf, container: rook-ceph-operator, ends: "2024-07-09 07:50:26.604758 E | op-object: failed to create object store objects. failed to create pools. failed to create metadata pool objects.rgw.buckets.non-ec. failed to create replicated pool objects.rgw.buckets.non-ec. exit status 34"}
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: "rook-ceph-rgw-objects-a-*"}
expect:
  finds:
    - code: CEPH012
      severity: critical
      says: ["Ceph rejects one of its pools", "each OSD has", "mon_max_pg_per_osd allows 250", "exit status 34", "The next step can lose data: removing a pool"]
