about: One OSD passed 85 % (recorded from 20.2.4).
base: healthy-classic-podnet
happens:
- health:
    warn:
      OSD_NEARFULL: ["1 nearfull osd(s)", osd.4 is near full]
      POOL_NEARFULL: ["8 pool(s) nearfull", "pool '.mgr' is nearfull", "pool 'replicapool' is nearfull", "pool 'myfs-metadata' is nearfull", "pool 'myfs-replicated' is nearfull", "pool '.rgw.root' is nearfull", "pool 'default.rgw.log' is nearfull", "pool 'default.rgw.control' is nearfull", "pool 'default.rgw.meta' is nearfull"]
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_df_--format_json-pretty: |
    {"nodes": [{"id": 0, "device_class": "hdd", "name": "osd.0", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 1252716, "kb_used_data": 1223584, "kb_used_omap": 13, "kb_used_meta": 29106, "kb_avail": 844436, "utilization": 59.734153747558594, "var": 0.8424127112785609, "pgs": 95, "status": "up"}, {"id": 3, "device_class": "hdd", "name": "osd.3", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 1688396, "kb_used_data": 1659328, "kb_used_omap": 13, "kb_used_meta": 29042, "kb_avail": 408756, "utilization": 80.50899505615234, "var": 1.135394017536199, "pgs": 106, "status": "up"}, {"id": 1, "device_class": "hdd", "name": "osd.1", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 1292416, "kb_used_data": 1262964, "kb_used_omap": 10, "kb_used_meta": 29429, "kb_avail": 804736, "utilization": 61.627197265625, "var": 0.8691097317027902, "pgs": 95, "status": "up"}, {"id": 4, "device_class": "hdd", "name": "osd.4", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 1689976, "kb_used_data": 1660908, "kb_used_omap": 15, "kb_used_meta": 29040, "kb_avail": 407176, "utilization": 80.58433532714844, "var": 1.1364565186009417, "pgs": 106, "status": "up"}, {"id": 2, "device_class": "hdd", "name": "osd.2", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 1701864, "kb_used_data": 1672156, "kb_used_omap": 18, "kb_used_meta": 29677, "kb_avail": 395288, "utilization": 81.15119934082031, "var": 1.1444508304095873, "pgs": 102, "status": "up"}, {"id": 5, "device_class": "hdd", "name": "osd.5", "type": "osd", "type_id": 0, "crush_weight": 0.0019989013671875, "depth": 2, "pool_weights": {}, "reweight": 1, "kb": 2097152, "kb_used": 1296976, "kb_used_data": 1268100, "kb_used_omap": 15, "kb_used_meta": 28848, "kb_avail": 800176, "utilization": 61.844635009765625, "var": 0.8721761904719207, "pgs": 99, "status": "up"}], "stray": [], "summary": {"total_kb": 12582912, "total_kb_used": 8922344, "total_kb_used_data": 8747040, "total_kb_used_omap": 87, "total_kb_used_meta": 175144, "total_kb_avail": 3660568, "average_utilization": 70.90841929117839, "min_var": 0.8424127112785609, "max_var": 1.1444508304095873, "dev": 9.864637411197815}}
expect:
  finds:
  - code: OSD008
    severity: warning
    says:
    - 'nearly full: osd.4 ('
  silent:
  - OSD006
  - OSD007
