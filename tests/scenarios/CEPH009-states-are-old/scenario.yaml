about: 'No mgr is active: the placement groups look clean, and nobody knows (recorded from 20.2.4).'
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mgr-*, since: 35m}
- health: {warn: {MGR_DOWN: [no active mgr]}}
- answer:
    to: status
    set:
      /pgmap/pgs_by_state/0/count: 201
      /fsmap/by_rank: [{filesystem_id: 1, rank: 0, name: myfs-a, status: "up:active", gid: 35125}]
      /mgrmap/available: false
      /mgrmap/num_standbys: 0
remove:
- ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_df_--format_json-pretty
expect:
  finds:
  - code: CEPH009
    severity: critical
    says:
    - 'mgrmap: available false'
  unknown:
  - CEPH003
  - CEPH004
  silent:
  - CEPH001
