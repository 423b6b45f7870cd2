about: the node's Secret was deleted, so a pod cannot mount; and a Secret made by hand has not the keys that CSI wants
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/ledger, reason: FailedMount, since: 32m 31s, last: 2m 31s, count: 9,
    message: "MountVolume.MountDevice failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : fetching NodeStageSecretRef rook-ceph/rook-csi-rbd-node failed: kubernetes.io/csi: failed to find the secret rook-csi-rbd-node in the namespace rook-ceph with error: secrets \"rook-csi-rbd-node\" not found"}
- event: {about: PersistentVolumeClaim/apps/journal, reason: ProvisioningFailed, since: 32m 31s, last: 2m 31s, count: 9, from: controller,
    message: "failed to provision volume with StorageClass \"block-own\": rpc error: code = InvalidArgument desc = missing ID field 'userID' in secrets"}
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:20:00Z"}
        spec: {nodeName: birch-w1, containers: [{name: web, image: "example.org/web:1"}]}
        status: {phase: Pending, containerStatuses: [{name: web, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
  - path: cluster-scoped-resources/storage.k8s.io/storageclasses/block-own.yaml
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: block-own, creationTimestamp: "2024-07-01T07:20:00Z"}
        provisioner: rook-ceph.rbd.csi.ceph.com
        parameters: {clusterID: rook-ceph, pool: replicapool, csi.storage.k8s.io/provisioner-secret-name: my-ceph-user, csi.storage.k8s.io/provisioner-secret-namespace: rook-ceph, csi.storage.k8s.io/node-stage-secret-name: rook-csi-rbd-node, csi.storage.k8s.io/node-stage-secret-namespace: rook-ceph}
        volumeBindingMode: Immediate
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    objects:
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: journal, namespace: apps, creationTimestamp: "2024-07-09T07:19:58Z"}
        spec: {accessModes: [ReadWriteOnce], storageClassName: block-own, resources: {requests: {storage: 1Gi}}}
        status: {phase: Pending}
expect:
  finds:
    - {code: CSI008, id: "CSI008/Secret/rook-ceph/rook-csi-rbd-node", severity: critical, says: ["rollout restart deployment rook-ceph-operator", "which does not exist", "it then recreates rook-csi-rbd-node"]}
    - {code: CSI008, id: "CSI008/Secret/rook-ceph/my-ceph-user", severity: warning, says: ["is missing the keys userID and userKey"]}
  below: {CSI011: CSI008}
