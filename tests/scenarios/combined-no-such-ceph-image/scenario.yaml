about: "The image of Ceph was set to the one of a documentation sample, which does not exist: the cluster goes on, the upgrade does not begin."
base: healthy-classic-podnet
happens:
- event: {about: CephCluster/rook-ceph/rook-ceph, reason: ReconcileFailed, since: 22m, last: 2m, count: 12, from: rook-ceph-cluster-controller,
    message: "failed to reconcile CephCluster \"rook-ceph/rook-ceph\". failed to reconcile cluster \"rook-ceph\": failed to configure local ceph cluster: failed the ceph version check: failed to complete ceph version job: failed to run CmdReporter rook-ceph-detect-version successfully. failed waiting for results ConfigMap rook-ceph-detect-version. timed out waiting for results ConfigMap"}
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:30:31.123456789Z 2024-07-09 07:30:31.123456 I | op-k8sutil: Reporting Event rook-ceph:rook-ceph Warning:ReconcileFailed:failed to reconcile CephCluster "rook-ceph/rook-ceph". failed to reconcile cluster "rook-ceph": failed to configure local ceph cluster: failed the ceph version check: failed to complete ceph version job: failed to run CmdReporter rook-ceph-detect-version successfully. failed waiting for results ConfigMap rook-ceph-detect-version. timed out waiting for results ConfigMap
      2024-07-09T07:30:31.123456789Z 2024-07-09 07:30:31.123456 E | ceph-cluster-controller: failed to reconcile CephCluster "rook-ceph/rook-ceph". failed to reconcile cluster "rook-ceph": failed to configure local ceph cluster: failed the ceph version check: failed to complete ceph version job: failed to run CmdReporter rook-ceph-detect-version successfully. failed waiting for results ConfigMap rook-ceph-detect-version. timed out waiting for results ConfigMap
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: "rook-ceph"
    merge: {"metadata": {"generation": 3}, "spec": {"cephVersion": {"image": "quay.io/ceph/ceph:v1.20.4-20260818"}}, "status": {"phase": "Progressing", "message": "Detecting Ceph version", "conditions": [{"type": "Progressing", "status": "True", "reason": "ClusterProgressing", "message": "Detecting Ceph version", "lastHeartbeatTime": "2024-07-09T07:27:31Z", "lastTransitionTime": "2024-07-09T07:27:31Z"}, {"type": "Ready", "status": "True", "reason": "ClusterCreated", "message": "Cluster created successfully", "lastHeartbeatTime": "2024-07-09T07:22:31Z", "lastTransitionTime": "2024-07-03T01:52:31Z"}]}}
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "rook-ceph-detect-version-8kq2x", "namespace": "rook-ceph", "creationTimestamp": "2024-07-09T07:28:31Z", "labels": {"app": "rook-ceph-detect-version", "rook_cluster": "rook-ceph", "job-name": "rook-ceph-detect-version"}, "ownerReferences": [{"apiVersion": "batch/v1", "kind": "Job", "name": "rook-ceph-detect-version", "uid": "7d1", "controller": true}]}, "spec": {"nodeName": "birch-w1", "containers": [{"name": "cmd-reporter", "image": "quay.io/ceph/ceph:v1.20.4-20260818"}], "initContainers": [{"name": "init-copy-binaries", "image": "rook/ceph:v1.13.8"}]}, "status": {"phase": "Pending", "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "2024-07-09T07:28:31Z"}, {"type": "Ready", "status": "False", "reason": "ContainersNotReady", "lastTransitionTime": "2024-07-09T07:28:31Z"}], "containerStatuses": [{"name": "cmd-reporter", "ready": false, "restartCount": 0, "image": "quay.io/ceph/ceph:v1.20.4-20260818", "imageID": "", "lastState": {}, "state": {"waiting": {"reason": "ImagePullBackOff", "message": "Back-off pulling image \"quay.io/ceph/ceph:v1.20.4-20260818\": ErrImagePull: rpc error: code = NotFound desc = failed to pull and unpack image \"quay.io/ceph/ceph:v1.20.4-20260818\": failed to resolve reference \"quay.io/ceph/ceph:v1.20.4-20260818\": quay.io/ceph/ceph:v1.20.4-20260818: not found"}}}]}}
expect:
  finds: [{code: NODE010, reason: kubernetes-image-pull-image, says: ['to roll back to the previous image']}]
  roots: [NODE010]
  below: {OPR010: NODE010, OPR004: NODE010}
