about: policies keep the job that asks the CSI image for its version from the API server, so Rook deploys no driver
base: healthy-classic-podnet
delete:
  - {path: namespaces/rook-ceph/apps/daemonsets.yaml, name: csi-cephfsplugin}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: csi-cephfsplugin-provisioner}
  - {path: namespaces/rook-ceph/apps/daemonsets.yaml, name: csi-rbdplugin}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: csi-rbdplugin-provisioner}
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - {apiVersion: v1, kind: Pod, metadata: {name: rook-ceph-csi-detect-version-ql9cb, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:36:00Z", labels: {app: rook-ceph-csi-detect-version, job-name: rook-ceph-csi-detect-version}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: rook-ceph-csi-detect-version, controller: true, uid: 0c1}]}, spec: {nodeName: birch-w2, containers: [{name: cmd-reporter, image: i}]}, status: {phase: Running, podIP: 10.244.2.9, conditions: [{type: PodScheduled, status: "True"}], containerStatuses: [{name: cmd-reporter, ready: false, restartCount: 6, image: i, imageID: "", state: {waiting: {reason: CrashLoopBackOff, message: back-off}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2024-07-09T07:50:00Z"}}}]}}
write:
  namespaces/rook-ceph/pods/rook-ceph-csi-detect-version-ql9cb/cmd-reporter/cmd-reporter/logs/previous.log: |
    2024-07-09T07:50:00.000000000Z 2024-07-09 07:50:00.000000 C | rookcmd: failed to save command output to ConfigMap. Get "https://10.96.0.1:443/api/v1/namespaces/rook-ceph/configmaps/rook-ceph-csi-detect-version": dial tcp 10.96.0.1:443: i/o timeout
expect:
  finds:
    - code: OPR010
      id: OPR010/Job/rook-ceph/rook-ceph-csi-detect-version
      severity: critical
      reason: rook-save-command-output-configmap-i-o-timeout
      says: [Rook is not deploying any CSI driver, "# when that is repaired: kubectl -n rook-ceph delete job"]
  below: {CSI001: OPR010}
