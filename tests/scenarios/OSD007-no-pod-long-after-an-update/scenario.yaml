about: "Three minutes ago the operator updated osd.5, and a quota still keeps its new pod from being created."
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
      2024-07-09T07:49:21.182443242Z 2024-07-09 07:49:21.182443 I | op-osd: updating OSD 5 on node "birch-w3"
- event:
    about: ReplicaSet/rook-ceph/rook-ceph-osd-5-dx55gg29t6
    reason: FailedCreate
    since: 3m
    message: 'Error creating: pods "rook-ceph-osd-5-dx55gg29t6-x7x2l" is forbidden: exceeded quota: storage, requested: requests.memory=4Gi, used: requests.memory=31Gi, limited: requests.memory=32Gi'
patch:
- path: namespaces/rook-ceph/apps/replicasets.yaml
  name: rook-ceph-osd-5-dx55gg29t6
  merge: {status: {replicas: 0, readyReplicas: 0, availableReplicas: 0}}
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    status:
      phase: Progressing
      conditions:
      - {type: Progressing, status: "True", reason: ClusterProgressing, lastHeartbeatTime: "2024-07-09T07:49:21Z", lastTransitionTime: "2024-07-09T07:45:00Z"}
delete:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-5-*}
expect:
  finds:
  - {code: OSD007, severity: warning}
  - {code: CEPH003}
  roots: [NODE013]
