about: The Secrets of CephFS name the user with its prefix; only the mount that fails tells.
base: healthy-external
happens:
- event: {about: PersistentVolumeClaim/apps/ledger, reason: ProvisioningFailed, since: 54m 55s, last: 2m 55s, count: 9, from: controller,
    message: "failed to provision volume with StorageClass \"cephfs\": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-13, Permission denied"}
- wait: {pod: media-4ntctf2gj-g558m, since: 14m 55s}
- event: {about: Pod/apps/media-4ntctf2gj-g558m, reason: FailedMount, since: 14m 55s, last: 1m 55s, count: 20,
    message: "MountVolume.MountDevice failed for volume \"pvc-2aced0a1-642b-4556-a2db-b3c5e26ed771\" : rpc error: code = Internal desc = an error (exit status 32) occurred while running mount args: [-t ceph 192.0.2.5:6789:/volumes/csi/csi-vol-1/2 /x/globalmount -o name=client.csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-4,mds_namespace=cephfs,_netdev] stderr: mount error 13 = Permission denied"}
add:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2026-01-27T07:19:58Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: cephfs, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - {code: EXT003, reason: csi-id-client, says: [which StorageClass cephfs references, Write only csi-cephfs-node into userID]}
  roots: [EXT003]
