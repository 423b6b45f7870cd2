about: a job that removes an OSD crashes, and nothing else looks at it
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - {apiVersion: v1, kind: Pod, metadata: {name: rook-ceph-purge-osd-x7k2p, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:20:00Z", labels: {app: rook-ceph-purge-osd}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: rook-ceph-purge-osd, controller: true, uid: 0c1}]}, spec: {nodeName: birch-w2, containers: [{name: osd-removal, image: "rook/ceph:v1.13.9"}]}, status: {phase: Running, podIP: 10.244.2.9, conditions: [{type: PodScheduled, status: "True"}], containerStatuses: [{name: osd-removal, ready: false, restartCount: 9, image: "rook/ceph:v1.13.9", imageID: "", state: {waiting: {reason: CrashLoopBackOff, message: back-off 5m0s restarting failed container}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2024-07-09T07:50:00Z"}}}]}}
write:
  namespaces/rook-ceph/pods/rook-ceph-purge-osd-x7k2p/osd-removal/osd-removal/logs/previous.log: |
    2024-07-09T07:49:59.000000000Z 2024-07-09 07:49:59.000000 C | rookcmd: failed to remove osds: the OSD ids are not numbers: "osd.3"
expect:
  finds: [{code: NODE017, severity: warning, says: [rook-ceph-purge-osd-x7k2p is failing, "the OSD ids are not numbers"]}]
  roots: [NODE017]
