about: 'After a boot an encrypted OSD cannot fetch its key: Vault does not answer.'
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-5-dx55gg29t6-ltrtg
  set:
    /status/phase: Pending
    /status/conditions/0/status: 'False'
    /status/conditions/1/status: 'False'
    /status/conditions/2/status: 'False'
    /status/initContainerStatuses/0/ready: false
    /status/initContainerStatuses/0/restartCount: 6
    /status/initContainerStatuses/0/state:
      waiting:
        reason: CrashLoopBackOff
        message: back-off 5m0s restarting failed container
    /status/initContainerStatuses/0/lastState:
      terminated:
        exitCode: 1
        reason: Error
        startedAt: '2024-07-09T07:48:01Z'
        finishedAt: '2024-07-09T07:48:14Z'
    /status/initContainerStatuses/1/ready: false
    /status/initContainerStatuses/1/state:
      waiting:
        reason: PodInitializing
    /status/initContainerStatuses/2/ready: false
    /status/initContainerStatuses/2/state:
      waiting:
        reason: PodInitializing
    /status/containerStatuses/0/ready: false
    /status/containerStatuses/0/started: false
    /status/containerStatuses/0/state:
      waiting:
        reason: PodInitializing
    /status/containerStatuses/1/ready: false
    /status/containerStatuses/1/started: false
    /status/containerStatuses/1/state:
      waiting:
        reason: PodInitializing
    /status/initContainerStatuses/0/name: encryption-kms-get-kek
    /spec/initContainers/0/name: encryption-kms-get-kek
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"OSD_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1 osds down", "count": 1}, "detail": [{"message": "osd.5 (root=default,host=birch-w3) is down"}], "muted": false}}, "mutes": []}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "monmap": {"epoch": 8, "min_mon_release_name": "reef", "num_mons": 3}, "osdmap": {"epoch": 399, "num_osds": 6, "num_up_osds": 5, "num_in_osds": 6}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 145}], "num_pgs": 145, "num_pools": 12}, "mgrmap": {"available": true, "num_standbys": 1, "modules": ["iostat", "nfs", "prometheus"], "services": {}}, "fsmap": {"epoch": 58, "id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "shared-a", "status": "up:active", "gid": 159407}, {"filesystem_id": 1, "rank": 0, "name": "shared-b", "status": "up:standby-replay", "gid": 825666}], "up:standby": 0}, "health": {"status": "HEALTH_WARN", "checks": {"OSD_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1 osds down", "count": 1}, "muted": false}}, "mutes": []}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_tree_--format_json-pretty: |
    {"nodes": [{"id": -1, "name": "default", "type": "root", "type_id": 11, "children": [-7, -5, -3]}, {"id": -3, "name": "birch-w1", "type": "host", "type_id": 1, "children": [3, 0]}, {"id": 0, "device_class": "ssd", "name": "osd.0", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}, {"id": 3, "device_class": "ssd", "name": "osd.3", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}, {"id": -5, "name": "birch-w2", "type": "host", "type_id": 1, "children": [4, 1]}, {"id": 1, "device_class": "ssd", "name": "osd.1", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}, {"id": 4, "device_class": "ssd", "name": "osd.4", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}, {"id": -7, "name": "birch-w3", "type": "host", "type_id": 1, "children": [5, 2]}, {"id": 2, "device_class": "ssd", "name": "osd.2", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "up", "reweight": 1, "primary_affinity": 1}, {"id": 5, "device_class": "ssd", "name": "osd.5", "type": "osd", "type_id": 0, "crush_weight": 0.976593017578125, "depth": 2, "exists": 1, "status": "down", "reweight": 1, "primary_affinity": 1}], "stray": []}
  namespaces/rook-ceph/pods/rook-ceph-osd-5-dx55gg29t6-ltrtg/encryption-kms-get-kek/encryption-kms-get-kek/logs/previous.log: |
    2024-07-09 07:48:11.158362 C | rookcmd: failed to get secret "set1-data-0x7k2q": failed to get secret from vault: Get "https://vault.vault.svc:8200/v1/rook/rook-ceph-osd-encryption-key-set1-data-0x7k2q": dial tcp 10.96.44.12:8200: connect: connection refused
expect:
  finds:
  - code: OSD016
    id: OSD016/Deployment/rook-ceph/rook-ceph-osd-5
    severity: critical
    reason: rook-failed-get-secret-vault
    says: ["osd.5 cannot fetch", "connection refused"]
  silent:
  - OSD006
  below:
    OSD007: OSD016
  roots:
  - OSD016
