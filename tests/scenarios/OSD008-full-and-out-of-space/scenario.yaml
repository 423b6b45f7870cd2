about: 'An OSD is full, another ran out wholly and aborts at each start: one cause (recorded from 20.2.4).'
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-3-gl4446jg5h-4g5lg, since: 35m, exit: 134, restarts: 7}
- osd_down: [3]
- health:
    warn:
      OSD_BACKFILLFULL: ["1 backfillfull osd(s)", osd.4 is backfill full]
      PG_DEGRADED: ["Degraded data redundancy: 1371/6861 objects degraded (19.983%), 51 pgs degraded", "pg 1.0 is active+undersized+degraded, acting [1,5]", "pg 2.0 is active+undersized+degraded, acting [4,5]", "pg 2.1 is active+undersized+degraded, acting [5,4]", "pg 2.3 is active+undersized+degraded, acting [4,5]", "pg 2.4 is active+undersized+degraded, acting [5,1]", "pg 2.6 is active+undersized+degraded, acting [2,4]", "pg 2.7 is active+undersized+degraded, acting [4,2]", "pg 2.9 is active+undersized+degraded, acting [4,5]", "pg 2.a is active+undersized+degraded, acting [2,1]", "pg 2.d is active+undersized+degraded, acting [5,1]", "pg 2.e is active+undersized+degraded, acting [2,4]", "pg 2.11 is active+undersized+degraded, acting [4,2]", "pg 2.12 is active+undersized+degraded, acting [5,1]", "pg 2.13 is active+undersized+degraded, acting [2,4]", "pg 2.17 is active+undersized+degraded, acting [1,5]", "pg 2.18 is active+undersized+degraded, acting [5,1]", "pg 2.19 is active+undersized+degraded, acting [4,2]", "pg 2.1a is active+undersized+degraded, acting [1,5]", "pg 2.1b is active+undersized+degraded, acting [5,4]", "pg 2.1e is active+undersized+degraded, acting [5,4]", "pg 3.2 is active+undersized+degraded, acting [5,1]", "pg 3.4 is active+undersized+degraded, acting [2,1]", "pg 3.5 is active+undersized+degraded, acting [4,5]", "pg 3.7 is active+undersized+degraded, acting [5,4]", "pg 5.6 is active+undersized+degraded, acting [1,2]", "pg 5.f is active+undersized+degraded, acting [4,2]", "pg 6.1 is active+undersized+degraded, acting [2,1]", "pg 6.2 is active+undersized+degraded, acting [1,2]", "pg 6.4 is active+undersized+degraded, acting [1,5]", "pg 6.6 is active+undersized+degraded, acting [4,5]", "pg 6.7 is active+undersized+degraded, acting [4,2]", "pg 6.8 is active+undersized+degraded, acting [1,2]", "pg 6.b is active+undersized+degraded, acting [1,2]", "pg 6.c is active+undersized+degraded, acting [1,5]", "pg 6.d is active+undersized+degraded, acting [1,2]", "pg 6.e is active+undersized+degraded, acting [4,2]", "pg 6.f is active+undersized+degraded, acting [5,1]", "pg 6.11 is active+undersized+degraded, acting [5,4]", "pg 6.13 is active+undersized+degraded, acting [2,1]", "pg 6.14 is active+undersized+degraded, acting [4,5]", "pg 6.19 is active+undersized+degraded, acting [1,2]", "pg 6.1c is active+undersized+degraded, acting [5,4]", "pg 6.1d is active+undersized+degraded, acting [5,1]", "pg 6.1e is active+undersized+degraded, acting [5,1]", "pg 6.1f is active+undersized+degraded, acting [5,1]", "pg 7.0 is active+undersized+degraded, acting [1,5]", "pg 7.2 is active+undersized+degraded, acting [5,1]", "pg 7.3 is active+undersized+degraded, acting [4,2]", "pg 7.d is active+undersized+degraded, acting [1,5]", "pg 7.e is active+undersized+degraded, acting [5,1]", "pg 7.1f is active+undersized+degraded, acting [5,1]"]
      POOL_FULL: ["8 pool(s) full", "pool '.mgr' is full (no space)", "pool 'replicapool' is full (no space)", "pool 'myfs-metadata' is full (no space)", "pool 'myfs-replicated' is full (no space)", "pool '.rgw.root' is full (no space)", "pool 'default.rgw.log' is full (no space)", "pool 'default.rgw.control' is full (no space)", "pool 'default.rgw.meta' is full (no space)"]
    err:
      OSD_FULL: ["1 full osd(s)", osd.2 is full]
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_df_--format_json-pretty: |
    {"nodes": [{"id": 0, "device_class": "hdd", "name": "osd.0", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 1473972, "kb_used_data": 1444832, "kb_used_omap": 16, "kb_used_meta": 29103, "kb_avail": 623180, "utilization": 70.28446197509766, "var": 0.8559863659029878, "pgs": 95, "status": "up"}, {"id": 3, "device_class": "hdd", "name": "osd.3", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 1688396, "kb_used_data": 1659328, "kb_used_omap": 13, "kb_used_meta": 29042, "kb_avail": 408756, "utilization": 80.50899505615234, "var": 0.9805097764714262, "pgs": 0, "status": "down"}, {"id": 1, "device_class": "hdd", "name": "osd.1", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 1595592, "kb_used_data": 1566132, "kb_used_omap": 13, "kb_used_meta": 29426, "kb_avail": 501560, "utilization": 76.08375549316406, "var": 0.9266152936038677, "pgs": 95, "status": "up"}, {"id": 4, "device_class": "hdd", "name": "osd.4", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 1989056, "kb_used_data": 1959980, "kb_used_omap": 17, "kb_used_meta": 29038, "kb_avail": 108096, "utilization": 94.8455810546875, "var": 1.155113405829645, "pgs": 106, "status": "up"}, {"id": 2, "device_class": "hdd", "name": "osd.2", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 2013240, "kb_used_data": 1983516, "kb_used_omap": 21, "kb_used_meta": 29674, "kb_avail": 83912, "utilization": 95.99876403808594, "var": 1.1691578885423408, "pgs": 102, "status": "up"}, {"id": 5, "device_class": "hdd", "name": "osd.5", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 1571488, "kb_used_data": 1542596, "kb_used_omap": 17, "kb_used_meta": 28846, "kb_avail": 525664, "utilization": 74.93438720703125, "var": 0.9126172696497319, "pgs": 99, "status": "up"}], "stray": [], "summary": {"total_kb": 12582912, "total_kb_used": 10331744, "total_kb_used_data": 10156384, "total_kb_used_omap": 99, "total_kb_used_meta": 175132, "total_kb_avail": 2251168, "average_utilization": 82.1093241373698, "min_var": 0.8559863659029878, "max_var": 1.1691578885423408, "dev": 9.876777450032522}}
  namespaces/rook-ceph/pods/rook-ceph-osd-3-gl4446jg5h-4g5lg/osd/osd/logs/previous.log: |
    2026-11-21T20:08:37.133+0000 7f97af3d26c0 -1 bluestore(/var/lib/ceph/osd/ceph-3) _txc_add_transaction error (28) No space left on device not handled on operation 10 (op 3, counting from 0)
    2026-11-21T20:08:37.133+0000 7f97af3d26c0 -1 bluestore(/var/lib/ceph/osd/ceph-3) ENOSPC from bluestore, misconfigured cluster
    2026-11-21T20:08:37.153+0000 7f97afbd36c0 -1 bluestore(/var/lib/ceph/osd/ceph-3) ENOSPC from bluestore, misconfigured cluster
    ./src/os/bluestore/BlueStore.cc: 16251: ceph_abort_msg("unexpected error")

     ceph version 20.2.4 (7f793731f1b39eb4f465e960113d2363c311b964) tentacle (stable - RelWithDebInfo)
expect:
  finds:
  - code: OSD008
    id: OSD008/CephCluster/rook-ceph/rook-ceph
    severity: critical
    says:
    - all writes to pools on them hang
    - osd.2 (96 %)
    - osd.4 (
    - backfillfull
  - code: OSD006
    reason: osd-capacity
    says: ["its disk is completely full", "ENOSPC from bluestore"]
  below:
    OSD006: OSD008
    OSD007: OSD006
