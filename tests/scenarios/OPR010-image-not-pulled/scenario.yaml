about: the CephCluster names an image that does not exist, and the version job waits for it
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - {apiVersion: v1, kind: Pod, metadata: {name: rook-ceph-detect-version-x7k2p, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:40:00Z", labels: {app: rook-ceph-detect-version, job-name: rook-ceph-detect-version}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: rook-ceph-detect-version, controller: true, uid: 0c1}]}, spec: {nodeName: birch-w2, containers: [{name: cmd-reporter, image: "quay.io/ceph/ceph:v18.2.4"}]}, status: {phase: Pending, podIP: 10.244.2.9, conditions: [{type: PodScheduled, status: "True"}], containerStatuses: [{name: cmd-reporter, ready: false, restartCount: 0, image: "quay.io/ceph/ceph:v18.2.4", imageID: "", state: {waiting: {reason: ImagePullBackOff, message: "Back-off pulling image \"quay.io/ceph/ceph:v18.2.4\": ErrImagePull: manifest unknown"}}}]}}
expect:
  finds: [{code: OPR010, severity: warning, reason: kubernetes-image-pull-image, says: ["its image has not been pulled", "manifest unknown"]}]
  below: {OPR010: NODE010}
