about: PGs have been undersized for 2m, and an OSD pod is four minutes old.
base: healthy-classic-podnet
happens:
- answer: {to: status, set: {/pgmap/pgs_by_state: [{state_name: active+undersized+degraded, count: 40}, {state_name: active+clean, count: 105}]}}
- health:
    warn:
      PG_DEGRADED:
      - "Degraded data redundancy: 4000/30000 objects degraded (13.3%), 40 pgs degraded, 40 pgs undersized"
      - pg 2.8 is stuck undersized for 2m, current state active+undersized+degraded, last acting [0,1]
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-5-dx55gg29t6-ltrtg, merge: {metadata: {creationTimestamp: "2024-07-09T07:48:31Z"}}}
expect:
  finds: [{code: CEPH004, activity: recovering}]
