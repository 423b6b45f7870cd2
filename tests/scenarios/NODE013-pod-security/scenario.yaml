about: somebody labelled the namespace with a stricter Pod Security level; an OSD's pod was deleted since, and the API server refuses a new one
base: healthy-classic-podnet
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-3-*}
patch:
  - path: namespaces/rook-ceph/apps/replicasets.yaml
    name: rook-ceph-osd-3-gl4446jg5h
    merge: {status: {replicas: 0, readyReplicas: 0, availableReplicas: 0}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-osd-3
    merge: {status: {replicas: 0, readyReplicas: 0, availableReplicas: 0, unavailableReplicas: 1}}
add:
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: fc.1, namespace: rook-ceph}, type: Warning, reason: FailedCreate, count: 7, firstTimestamp: "2024-07-09T07:01:00Z", lastTimestamp: "2024-07-09T07:44:00Z", involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, namespace: rook-ceph, name: rook-ceph-osd-3-gl4446jg5h}, message: 'Error creating: pods "x" is forbidden: violates PodSecurity "restricted:latest": host namespaces (hostPID=true), privileged (container "osd" must not set securityContext.privileged=true)'}
expect:
  finds: [{code: NODE013, id: NODE013/Deployment/rook-ceph/rook-ceph-osd-3, severity: critical, reason: rook-violates-podsecurity, says: ["has 0 of 1 pods: the namespace enforces Pod Security level restricted", "kubectl label namespace rook-ceph pod-security.kubernetes.io/enforce=privileged --overwrite"]}]
