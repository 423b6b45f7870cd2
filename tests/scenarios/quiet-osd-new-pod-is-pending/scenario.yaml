about: "Ten seconds ago the operator updated osd.5. Its new pod has just been created."
base: healthy-classic-podnet
happens:
- osd_down: [5]
- health:
    warn:
      PG_AVAILABILITY: ["Reduced data availability: 6 pgs peering", "pg 1.4 is stuck peering for 6m, current state peering, last acting [0,4]"]
- answer:
    to: status
    set:
      /pgmap/pgs_by_state: [{state_name: active+clean, count: 158}, {state_name: peering, count: 6}, {state_name: stale+active+clean, count: 5}]
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:52:21.182443242Z 2024-07-09 07:52:21.182443 I | op-osd: updating OSD 5 on node "birch-w3"
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    status:
      phase: Progressing
      conditions:
      - {type: Progressing, status: "True", reason: ClusterProgressing, lastHeartbeatTime: "2024-07-09T07:52:21Z", lastTransitionTime: "2024-07-09T07:45:00Z"}
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-5-*
  set:
    /metadata/creationTimestamp: "2024-07-09T07:52:30Z"
    /status: {phase: Pending}
expect:
  verdict: warning
  roots: []
