about: The operator moved to a node that cannot pull its image. Going back would be a downgrade.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-operator
    set: {/spec/template/spec/containers/0/image: "rook/ceph:v1.14.99"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-operator
    merge: {metadata: {annotations: {deployment.kubernetes.io/revision: "2"}}, status: {readyReplicas: 0, availableReplicas: 0, conditions: [{type: Progressing, status: "True", reason: NewReplicaSetAvailable}, {type: Available, status: "False", reason: MinimumReplicasUnavailable, message: Deployment does not have minimum availability., lastTransitionTime: "2024-07-09T05:40:10Z"}]}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-operator-*
    merge: {metadata: {creationTimestamp: "2024-07-09T05:40:00Z"}, spec: {containers: [{name: rook-ceph-operator, image: "rook/ceph:v1.14.99"}]}, status: {phase: Pending, conditions: [{type: Ready, status: "False", lastTransitionTime: "2024-07-09T05:40:00Z"}, {type: PodScheduled, status: "True"}], containerStatuses: [{name: rook-ceph-operator, ready: false, restartCount: 0, image: "rook/ceph:v1.14.99", imageID: "", state: {waiting: {reason: ImagePullBackOff, message: "Back-off pulling image \"rook/ceph:v1.14.99\": ErrImagePull: manifest unknown"}}}]}}
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {status: {phase: Progressing, ceph: {lastChecked: "2024-07-09T05:39:50Z"}}}
expect:
  finds: [{code: NODE010, never: [rollout undo]}]
