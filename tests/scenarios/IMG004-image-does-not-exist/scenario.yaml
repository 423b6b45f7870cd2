about: The image was changed to a tag that does not exist, and the version job waits for it.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      metadata: {generation: 3, managedFields: [{manager: kubectl-edit, operation: Update, time: "2024-07-09T06:50:00Z", fieldsV1: {"f:spec": {"f:cephVersion": {"f:image": {}}}}}]}
      spec: {cephVersion: {image: "quay.io/ceph/ceph:v1.20.4"}}
      status:
        phase: Progressing
        message: Detecting Ceph version
        conditions:
          - {type: Ready, status: "True", reason: ClusterCreated, message: Cluster created successfully, lastHeartbeatTime: "2024-07-09T07:38:00Z", lastTransitionTime: "2024-06-18T07:52:31Z"}
          - {type: Progressing, status: "True", reason: ClusterProgressing, message: Detecting Ceph version, lastHeartbeatTime: "2024-07-09T07:38:00Z", lastTransitionTime: "2024-07-09T07:38:00Z"}
add:
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: rook-ceph.17e0a, namespace: rook-ceph}, type: Warning, reason: ReconcileFailed, count: 3, firstTimestamp: "2024-07-09T07:06:00Z", lastTimestamp: "2024-07-09T07:37:00Z", involvedObject: {apiVersion: ceph.rook.io/v1, kind: CephCluster, namespace: rook-ceph, name: rook-ceph}, message: 'failed to reconcile CephCluster "rook-ceph/rook-ceph". failed to reconcile cluster "rook-ceph": failed to configure local ceph cluster: failed the ceph version check: failed to complete ceph version job: failed to run CmdReporter rook-ceph-detect-version successfully. failed waiting for results ConfigMap rook-ceph-detect-version. timed out waiting for results ConfigMap'}
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - {apiVersion: v1, kind: Pod, metadata: {name: rook-ceph-detect-version-x7k2p, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:38:00Z", labels: {app: rook-ceph-detect-version, job-name: rook-ceph-detect-version}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: rook-ceph-detect-version, controller: true, uid: 0c1}]}, spec: {nodeName: birch-w2, containers: [{name: cmd-reporter, image: "quay.io/ceph/ceph:v1.20.4"}]}, status: {phase: Pending, podIP: 10.244.2.9, conditions: [{type: PodScheduled, status: "True"}], containerStatuses: [{name: cmd-reporter, ready: false, restartCount: 0, image: "quay.io/ceph/ceph:v1.20.4", imageID: "", state: {waiting: {reason: ImagePullBackOff, message: "Back-off pulling image \"quay.io/ceph/ceph:v1.20.4\": ErrImagePull: manifest unknown"}}}]}}
expect:
  finds:
    - {code: IMG004, id: IMG004/CephCluster/rook-ceph/rook-ceph#image, severity: warning, reason: kubernetes-image-pull-image, says: [v1.20.4, "version of the new image could not be read"]}
  roots: [NODE010]
  below: {IMG004: OPR010, OPR004: OPR010}
