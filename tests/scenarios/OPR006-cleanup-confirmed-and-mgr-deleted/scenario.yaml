about: The cleanup is confirmed, so Rook does not recreate the deleted Deployments of the mgr.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {cleanupPolicy: {confirmation: yes-really-destroy-data}}}
delete:
- {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-mgr-*}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mgr-*}
happens:
- answer: {to: status, set: {/mgrmap/available: false}}
expect:
  roots: [OPR006]
  below: {CEPH009: OPR006}
