about: The pods of the lost node were deleted by force; their replacements have no node, and Ceph cannot be asked.
base: story4c-quorum-lost
delete:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-0-vglcwvmb6c-w46kp
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-2-926dlgqmkr-8l56g
expect:
  finds:
  - code: OSD007
    id: OSD007/Node/marl-1
    reason: node-not-ready
    says: ["osd.0, osd.2", "Pending"]
  unknown:
  - CEPH003
  - CEPH004
