about: the answer of the time before is held by a finalizer, and the operator waits for its end
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {status: {phase: Progressing, state: Creating, message: Detecting Ceph version, conditions: [{type: Progressing, status: "True", reason: ClusterProgressing, message: Detecting Ceph version, lastTransitionTime: "2024-07-09T07:30:00Z"}]}}
add:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    objects:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: rook-ceph-detect-version, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:20:00Z", deletionTimestamp: "2024-07-09T07:30:00Z", finalizers: [backup.example.org/protect]}, data: {retcode: "0"}}
expect:
  finds: [{code: OPR010, id: OPR010/ConfigMap/rook-ceph/rook-ceph-detect-version, severity: warning, says: ["/metadata/finalizers", "which has taken 22 min", backup.example.org/protect]}]
