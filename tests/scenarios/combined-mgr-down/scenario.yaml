about: "Both mgr pods crash: one root cause, and the states of placement groups are not taken for healthy."
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mgr-a-*, since: 32m 31s}
- crash: {pod: rook-ceph-mgr-b-*, since: 32m 31s}
- health: {warn: {MGR_DOWN: [no active mgr]}}
- answer: {to: status, set: {/mgrmap/available: false, /mgrmap/num_standbys: 0}}
remove:
- ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_df_--format_json-pretty
expect:
  finds:
  - {code: CEPH009, severity: critical, says: [none of its 2 pods is Ready, CrashLoopBackOff]}
  roots: [CEPH009]
  unknown: [CEPH003, CEPH004]
  silent: [CEPH001, OSD007]
