about: No mgr is active, five minutes after the operator replaced a mon.
base: healthy-classic-podnet
happens:
- health: {warn: {MGR_DOWN: [no active mgr]}}
- answer: {to: status, set: {/mgrmap/available: false, /mgrmap/num_standbys: 0}}
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:47:31.000000000Z 2024-07-09 07:47:31.000000 I | op-k8sutil: updating deployment "rook-ceph-mon-b" after verifying it is safe to stop
remove:
- ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_df_--format_json-pretty
expect:
  finds: [{code: CEPH009, activity: current}]
