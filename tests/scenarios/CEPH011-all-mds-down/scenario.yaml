about: No MDS serves the filesystem (recorded from 20.2.4).
base: healthy-classic-podnet
happens:
- health:
    warn:
      FS_DEGRADED: ["1 filesystem is degraded", fs shared is degraded]
      FS_WITH_FAILED_MDS: ["1 filesystem has a failed mds daemon", fs shared has 1 failed mds]
      MDS_INSUFFICIENT_STANDBY: [insufficient standby MDS daemons available, "have 0; want 1 more"]
    err:
      MDS_ALL_DOWN: ["1 filesystem is offline", fs shared is offline because no MDS is active for it.]
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_fs_dump_--format_json-pretty: |
    {
      "standbys": [],
      "filesystems": [{"id": 1, "mdsmap": {"fs_name": "shared", "max_mds": 1, "in": [0], "up": {}, "failed": [0], "damaged": [], "info": {}, "standby_count_wanted": 1}}]
    }
expect:
  finds:
  - code: CEPH011
    id: CEPH011/CephFilesystem/rook-ceph/shared
    severity: critical
    reason: ceph-fs-failed-mds
    says: ["fs shared is offline", "0 of 1 ranks up, failed [0]"]
  silent:
  - CEPH001
