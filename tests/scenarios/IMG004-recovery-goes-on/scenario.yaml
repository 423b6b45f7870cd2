about: "After an OSD was updated its data is recovered, for forty minutes by now: the next one waits for that."
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      status:
        phase: Progressing
        message: 'Processing OSD 1 on node "birch-w2"'
        conditions:
          - {type: Ready, status: "True", reason: ClusterCreated, message: Cluster created successfully, lastHeartbeatTime: "2024-07-09T07:10:40Z", lastTransitionTime: "2024-06-18T07:52:31Z"}
          - {type: Progressing, status: "True", reason: ClusterProgressing, message: 'Processing OSD 1 on node "birch-w2"', lastHeartbeatTime: "2024-07-09T07:10:40Z", lastTransitionTime: "2024-07-09T07:10:40Z"}
      spec: {cephVersion: {image: "quay.io/ceph/ceph:v18.2.4"}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18.2.4"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mgr-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18.2.4"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-osd-0
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18.2.4"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-osd-1
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18.2.4"}
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:10:43.734064000Z 2024-07-09 07:10:43.734064 I | op-osd: updating OSD 1 on node "birch-w2"
    2024-07-09T07:14:44.734064000Z 2024-07-09 07:14:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:16:44.734064000Z 2024-07-09 07:16:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T07:18:44.734064000Z 2024-07-09 07:18:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T07:20:44.734064000Z 2024-07-09 07:20:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T07:22:44.734064000Z 2024-07-09 07:22:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:24:44.734064000Z 2024-07-09 07:24:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T07:26:44.734064000Z 2024-07-09 07:26:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T07:28:44.734064000Z 2024-07-09 07:28:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T07:30:44.734064000Z 2024-07-09 07:30:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:32:44.734064000Z 2024-07-09 07:32:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T07:34:44.734064000Z 2024-07-09 07:34:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T07:36:44.734064000Z 2024-07-09 07:36:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T07:38:44.734064000Z 2024-07-09 07:38:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:40:44.734064000Z 2024-07-09 07:40:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T07:42:44.734064000Z 2024-07-09 07:42:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T07:44:44.734064000Z 2024-07-09 07:44:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T07:46:44.734064000Z 2024-07-09 07:46:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:48:44.734064000Z 2024-07-09 07:48:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T07:50:44.734064000Z 2024-07-09 07:50:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_versions_--format_json-pretty: |
    {"mon": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 3}, "mgr": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 2}, "osd": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 2, "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 4}, "mds": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 2}, "rgw": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 1}, "overall": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 7, "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 7}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "health": {"status": "HEALTH_OK", "checks": {}, "mutes": []}, "election_epoch": 30, "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "quorum_age": 777300, "monmap": {"epoch": 8, "min_mon_release_name": "reef", "num_mons": 3}, "osdmap": {"epoch": 399, "num_osds": 6, "num_up_osds": 6, "osd_up_since": 1719734651, "num_in_osds": 6, "osd_in_since": 1716970451, "num_remapped_pgs": 0}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 101}, {"state_name": "active+undersized+degraded+remapped+backfill_wait", "count": 15}, {"state_name": "active+undersized+degraded+remapped+backfilling", "count": 4}], "num_pgs": 145, "num_pools": 12, "num_objects": 94703, "data_bytes": 397120807338, "bytes_used": 2101108502528, "bytes_avail": 4042891497472, "bytes_total": 6144000000000, "read_bytes_sec": 1843112, "write_bytes_sec": 6291456, "read_op_per_sec": 34, "write_op_per_sec": 121}, "fsmap": {"epoch": 58, "btime": "2024-06-30T07:57:31.700511+0000", "id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "shared-a", "status": "up:active", "gid": 159407}, {"filesystem_id": 1, "rank": 0, "name": "shared-b", "status": "up:standby-replay", "gid": 825666}], "up:standby": 0}, "mgrmap": {"available": true, "num_standbys": 1, "modules": ["iostat", "nfs", "prometheus"], "services": {"dashboard": "https://10.244.2.86:8443/", "prometheus": "http://10.244.2.86:9283/"}}, "servicemap": {"epoch": 882, "modified": "2024-07-09T07:51:51.237849+0000", "services": {"rgw": {"daemons": {"summary": "", "350757": {"start_epoch": 6, "start_stamp": "2024-06-30T07:57:31.402011+0000", "gid": 301194, "addr": "10.244.1.93:0/974585946", "metadata": {"arch": "x86_64", "ceph_release": "reef", "ceph_version": "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)", "ceph_version_short": "18.2.2", "frontend_config#0": "beast port=8080", "frontend_type#0": "beast", "hostname": "birch-w1", "id": "objects.a", "zone_name": "objects", "zonegroup_name": "objects"}, "task_status": {}}}}}}, "progress_events": {}}
expect:
  finds:
    - {code: IMG004, severity: info, says: ["waiting for data recovery"]}
  verdict: warning
  roots: []
  silent: [OPR005, IMG001]
