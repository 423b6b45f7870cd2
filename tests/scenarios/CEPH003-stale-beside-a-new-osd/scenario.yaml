about: A PG of osd.0 has been stale for hours, and osd.5 has a new pod.
base: healthy-classic-podnet
happens:
- health: {warn: {PG_AVAILABILITY: ["Reduced data availability: 1 pg stale", "pg 2.1 is stuck stale for 3h, current state stale+active+clean, last acting [0]"]}}
- answer: {to: status, set: {/pgmap/pgs_by_state: [{state_name: active+clean, count: 168}, {state_name: stale+active+clean, count: 1}]}}
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-5-*, merge: {metadata: {creationTimestamp: "2024-07-09T07:51:50Z"}}}
expect:
  verdict: critical
  roots: [CEPH003]
