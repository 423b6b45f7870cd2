about: the operator only says that it placed no canary; the pod that its words send to is read and quoted
base: healthy-classic-podnet
happens:
- event: {about: CephCluster/rook-ceph/rook-ceph, reason: ReconcileFailed, since: 11m, last: 1m, count: 4,
    message: "failed to reconcile CephCluster \"rook-ceph/rook-ceph\". failed to schedule monitor: failed to schedule canary pod(s)"}
- event: {about: Pod/rook-ceph/rook-ceph-mon-d-canary-6d9f-x2lkp, reason: FailedScheduling, since: 20s,
    message: "0/4 nodes are available: 4 Insufficient memory."}
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: rook-ceph-mon-d-canary-6d9f-x2lkp, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:52:00Z", labels: {mon_canary: "true"}}
        spec: {containers: [{name: mon, image: "quay.io/ceph/ceph:v18.2.2"}]}
        status: {phase: Pending}
expect:
  finds: [{code: OPR004, reason: rook-failed-schedule-canary-pod, says: ["rook-ceph-mon-d-canary-6d9f-x2lkp  0/4 nodes are available: 4 Insufficient memory", "spec.placement.mon not set"]}]
