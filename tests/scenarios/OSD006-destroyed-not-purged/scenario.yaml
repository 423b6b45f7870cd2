about: An OSD was destroyed and not purged, and its old Deployment starts on the wiped disk.
base: healthy-classic-podnet
happens:
- answer: {to: osd dump, set: {/osds/2/up: 0}}
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- answer:
    to: osd tree
    set:
      /nodes/1/pool_weights: null
      /nodes/2/crush_weight: 0.976593017578125
      /nodes/2/pool_weights: null
      /nodes/3/crush_weight: 0.976593017578125
      /nodes/3/pool_weights: null
      /nodes/4/pool_weights: null
      /nodes/5/crush_weight: 0.976593017578125
      /nodes/5/pool_weights: null
      /nodes/6/crush_weight: 0.976593017578125
      /nodes/6/pool_weights: null
      /nodes/7/pool_weights: null
      /nodes/8/crush_weight: 0.976593017578125
      /nodes/8/pool_weights: null
      /nodes/8/status: destroyed
      /nodes/9/crush_weight: 0.976593017578125
      /nodes/9/pool_weights: null
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"OSD_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1 osds down", "count": 1}, "detail": [{"message": "osd.2 (root=default,host=birch-w3) is down"}], "muted": false}}, "mutes": []}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "monmap": {"epoch": 8, "min_mon_release_name": "reef", "num_mons": 3}, "osdmap": {"epoch": 399, "num_osds": 6, "num_up_osds": 5, "num_in_osds": 6}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 145}], "num_pgs": 145, "num_pools": 12}, "mgrmap": {"available": true, "num_standbys": 1, "modules": ["iostat", "nfs", "prometheus"], "services": {}}, "fsmap": {"epoch": 58, "id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "shared-a", "status": "up:active", "gid": 159407}, {"filesystem_id": 1, "rank": 0, "name": "shared-b", "status": "up:standby-replay", "gid": 825666}], "up:standby": 0}, "health": {"status": "HEALTH_WARN", "checks": {"OSD_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1 osds down", "count": 1}, "muted": false}}, "mutes": []}}
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    2024-07-09T07:48:10.000000000Z + ceph-volume raw list /dev/sda /dev/sda1 /dev/sdb /dev/sdc
    2024-07-09T07:48:11.000000000Z {}
    2024-07-09T07:48:12.000000000Z no disk found with OSD ID 2
    2024-07-09T07:48:13.000000000Z + DEVICE=
expect:
  finds:
  - code: OSD006
    id: OSD006/Deployment/rook-ceph/rook-ceph-osd-2
    says: ["osd.2 was destroyed but not purged", "osd purge 2", "The next step can lose data: wiping", "delete deployment rook-ceph-osd-2"]
