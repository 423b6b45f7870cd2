about: nothing can be deleted, as the folders for deleted files are full
base: healthy-classic-podnet
happens:
- event: {about: Job/apps/disk-28, reason: BackoffLimitExceeded, since: 25m, last: 25m, from: job-controller, message: "Job has reached the specified backoff limit"}
write:
  namespaces/apps/pods/disk-28-a/disk/disk/logs/current.log: |
    2024-07-09T07:26:30.101Z rm: cannot remove '/images/runs/2019/r0639.nc': No space left on device
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: disk-28-a, namespace: apps, creationTimestamp: "2024-07-09T07:25:00Z", labels: {job-name: disk-28}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: disk-28, uid: 3d0f, controller: true}]}
        spec: {nodeName: birch-w1, containers: [{name: disk, image: "docker.io/library/debian:12-slim", volumeMounts: [{name: images, mountPath: /images}, {name: scratch, mountPath: /scratch}]}], volumes: [{name: images, persistentVolumeClaim: {claimName: media-files}}, {name: scratch, emptyDir: {}}]}
        status: {phase: Failed, containerStatuses: [{name: disk, ready: false, restartCount: 0, state: {terminated: {exitCode: 1, reason: Error, startedAt: "2024-07-09T07:25:10Z", finishedAt: "2024-07-09T07:26:31Z"}}}]}
expect:
  finds:
    - {code: CSI024, severity: critical, confidence: medium, says: ["first moves deleted files to its stray directories", "config set mds mds_bal_fragment_size_max"], never: [snapshots]}
  roots: [CSI024]
