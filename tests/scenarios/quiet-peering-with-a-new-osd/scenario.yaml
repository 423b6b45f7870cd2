about: An OSD was added 20 seconds ago, and Ceph calls an idle PG that peers with it stuck.
base: healthy-classic-podnet
happens:
- health: {warn: {PG_AVAILABILITY: ["Reduced data availability: 1 pg peering", "pg 2.1 is stuck peering for 21m, current state peering, last acting [5,1,0]"]}}
- answer: {to: status, set: {/pgmap/pgs_by_state: [{state_name: active+clean, count: 167}, {state_name: remapped, count: 1}, {state_name: peering, count: 1}]}}
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-5-dx55gg29t6-ltrtg, merge: {metadata: {creationTimestamp: "2024-07-09T07:52:11Z"}}}
expect:
  finds: [{code: CEPH003, activity: recovering}]
  verdict: warning
  roots: []
