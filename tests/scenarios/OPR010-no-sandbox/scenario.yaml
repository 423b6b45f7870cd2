about: the job that asks the new image for its version has had no sandbox for twelve minutes
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - {apiVersion: v1, kind: Pod, metadata: {name: rook-ceph-detect-version-x7k2p, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:40:00Z", labels: {app: rook-ceph-detect-version, job-name: rook-ceph-detect-version}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: rook-ceph-detect-version, controller: true, uid: 0c1}]}, spec: {nodeName: birch-w2, containers: [{name: cmd-reporter, image: "quay.io/ceph/ceph:v18.2.4"}]}, status: {phase: Pending, conditions: [{type: PodScheduled, status: "True"}], containerStatuses: [{name: cmd-reporter, ready: false, restartCount: 0, image: "quay.io/ceph/ceph:v18.2.4", imageID: "", state: {waiting: {reason: ContainerCreating}}}]}}
expect:
  finds: [{code: OPR010, id: OPR010/Job/rook-ceph/rook-ceph-detect-version, severity: warning, says: ["not finished after 12 min: it has no sandbox", "delete job rook-ceph-detect-version"]}]
