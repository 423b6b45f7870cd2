about: The caps of the RBD provisioner name another pool, and a PVC waits.
base: healthy-classic-podnet
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
    spec: {accessModes: [ReadWriteOnce], storageClassName: rook-ceph-block}
    status: {phase: Pending}
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 20m, last: 1m, count: 12, message: "rpc error: code = Internal desc = rados: ret=-1, Operation not permitted"}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_csi-users.stdout: |
    [{"entity": "client.csi-rbd-provisioner", "caps": {"osd": "allow r"}},
     {"entity": "client.csi-rbd-provisioner.2", "caps": {"mon": "profile rbd", "osd": "profile rbd pool=kubernetes"}}]
expect:
  finds: [{code: CSI026, confidence: high, says: [auth caps client.csi-rbd-provisioner.2, "osd 'profile rbd pool=kubernetes, profile rbd pool=replicapool'", restart deployment csi-rbdplugin-provisioner]}]
  roots: [CSI026]
