about: an export of images has a library of Ceph that is so old that the monitors refuse it
base: healthy-classic-podnet
happens:
- event: {about: Job/apps/disk-28, reason: BackoffLimitExceeded, since: 25m, last: 25m, from: job-controller, message: "Job has reached the specified backoff limit"}
- log:
    pod: rook-ceph-mon-a-wt489lnbzf-ql2g7
    container: mon
    ends: |
      2024-07-09T07:26:29.902Z debug 2024-07-09T07:26:29.900+0000 7f4b27b9cdbe  0 cephx server client.backup:  attempt to reclaim global_id 74219 without presenting ticket
write:
  namespaces/apps/pods/disk-28-a/disk/disk/logs/current.log: |
    2024-07-09T07:26:30.101Z 2024-07-09T07:26:30.094+0000 7efc70c05000 -1 monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2,1]
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: disk-28-a, namespace: apps, creationTimestamp: "2024-07-09T07:25:00Z", labels: {job-name: disk-28}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: disk-28, uid: 3d0f, controller: true}]}
        spec: {nodeName: birch-w1, containers: [{name: disk, image: "docker.io/ceph/ceph:v15.2.9", volumeMounts: [{name: images, mountPath: /images}, {name: scratch, mountPath: /scratch}]}], volumes: [{name: images, persistentVolumeClaim: {claimName: media-files}}, {name: scratch, emptyDir: {}}]}
        status: {phase: Failed, containerStatuses: [{name: disk, ready: false, restartCount: 0, state: {terminated: {exitCode: 1, reason: Error, startedAt: "2024-07-09T07:25:10Z", finishedAt: "2024-07-09T07:26:31Z"}}}]}
expect:
  finds:
    - {code: CSI025, severity: critical, says: ["the monitors reject Pod apps/disk-28-a", "reconnects insecurely", "ceph/ceph:v15.2.9"]}
  roots: [CSI025]
