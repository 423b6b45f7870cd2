about: The CephFS provisioner may only read from the mgr, and a PVC waits.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
    spec: {storageClassName: rook-cephfs}
    status: {phase: Pending}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_csi-users.stdout: |
    [{"entity": "client.csi-cephfs-provisioner", "caps": {"mon": "allow r", "mgr": "allow r", "osd": "allow rw tag cephfs metadata=*"}}]
expect:
  finds: [{code: CSI026, confidence: high, says: [creating subvolumes through the mgr, "mgr 'allow r, allow rw'"]}]
