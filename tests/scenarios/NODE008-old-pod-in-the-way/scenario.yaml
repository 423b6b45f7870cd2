about: Both nodes that a CSI controller may run on hold a pod of the old template, and the update waits for the new one.
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata:
          name: csi-rbdplugin-provisioner-7d9f6c5b8-x2lkp
          namespace: rook-ceph
          creationTimestamp: "2024-07-09T07:00:00Z"
          labels: {app: csi-rbdplugin-provisioner}
          ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: csi-rbdplugin-provisioner-7d9f6c5b8, controller: true, uid: u1}]
        spec:
          containers: [{name: csi-rbdplugin, image: "quay.io/cephcsi/cephcsi:v3.11.0"}]
          affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchExpressions: [{key: app, operator: In, values: [csi-rbdplugin-provisioner]}]}, topologyKey: kubernetes.io/hostname}]}}
        status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, lastTransitionTime: "2024-07-09T07:00:00Z", message: "0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 1 node(s) didn't match Pod's node affinity/selector, 2 node(s) didn't match pod anti-affinity rules."}]}
expect:
  finds:
    - code: NODE008
      severity: warning
      says: ["the old pod csi-rbdplugin-provisioner-ch4gqqtvgl-fnt9x occupies its slot on birch-w1", "scale replicaset csi-rbdplugin-provisioner-ch4gqqtvgl --replicas=1", "strategy to Recreate", "maxUnavailable 25%"]
