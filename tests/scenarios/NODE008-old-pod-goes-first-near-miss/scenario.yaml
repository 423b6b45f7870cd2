about: The update takes an old pod away before the new one is Ready, so the old pods are not what it waits for.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: csi-rbdplugin-provisioner
    merge: {spec: {strategy: {rollingUpdate: {maxUnavailable: 1}}}}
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
    - {code: NODE008, severity: warning, reason: kubernetes-placement-anti-affinity}
