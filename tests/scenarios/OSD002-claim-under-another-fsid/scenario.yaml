about: the volume of a claim holds an OSD of this cluster, and the Secret of Rook has another fsid
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-prepare-birch-w2-jmns8, since: 35m, restarts: 6}
patch:
- path: namespaces/rook-ceph/batch/jobs.yaml
  name: rook-ceph-osd-prepare-birch-w2
  merge: {status: {succeeded: null, completionTime: null, conditions: [], active: 1, failed: 0}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w2-jmns8/provision/provision/logs/current.log: |
    2024-07-09 07:50:32.120913 C | rookcmd: failed to configure devices: failed to get device already provisioned by ceph-volume raw: osd.4: "0d638b1b-a60c-492a-a18c-a53dea6c50dd" belonging to a different ceph cluster "ceb5ecd1-bede-4852-9d37-f36073941f6e"
expect:
  finds: [{code: OSD002, severity: warning, says: ["treats this cluster's own OSDs as another cluster", leave the disks as they are]}]
