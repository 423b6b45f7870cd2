about: the ceph-csi-operator is killed at its limit of 128Mi again and again, and a ClientProfile failed
base: healthy-csi-operator
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: ceph-csi-controller-manager
    merge: {status: {readyReplicas: 0, availableReplicas: 0, unavailableReplicas: 1, conditions: [{type: Available, status: "False", reason: MinimumReplicasUnavailable, lastTransitionTime: "2026-04-23T00:00:00Z"}]}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: ceph-csi-controller-manager-*
    set:
      "/status/containerStatuses/0/ready": false
      "/status/containerStatuses/0/restartCount": 41
      "/status/containerStatuses/0/state": {waiting: {reason: CrashLoopBackOff}}
      "/status/containerStatuses/0/lastState": {terminated: {reason: OOMKilled, exitCode: 137, finishedAt: "2026-05-24T16:00:00Z"}}
  - path: namespaces/rook-ceph/csi.ceph.io/clientprofiles.yaml
    name: rook-ceph
    merge: {status: {phase: Failed, message: "failed to reconcile ConfigMap: Operation cannot be fulfilled"}}
expect:
  finds:
    - code: CSI019
      id: "CSI019/Deployment/rook-ceph/ceph-csi-controller-manager"
      severity: warning
      says: ["has no Ready pod", "OOMKilled with exit status 137", "--limits=memory=512Mi"]
    - code: CSI019
      id: "CSI019/ClientProfile/rook-ceph/rook-ceph"
      severity: warning
      says: ["failed to reconcile ConfigMap"]
