about: Ceph is HEALTH_OK, but the mgr has no report of most placement groups, as in the first minute of a network fault.
base: healthy-classic-podnet
happens:
- answer:
    to: status
    set:
      /pgmap/pgs_by_state: [{state_name: unknown, count: 31}, {state_name: active+clean, count: 2}]
expect:
  verdict: unknown
  unknown: [CEPH003, CEPH004]
