about: "The operator has been updating a big cluster, OSD by OSD, for three and a half hours, and the number moves."
base: healthy-classic-podnet
happens:
- health:
    warn:
      DAEMON_OLD_VERSION: [There are daemons running an older version of ceph, "mds.shared-a mds.shared-b osd.3 osd.4 osd.5 are running an older version of ceph: 18.2.2"]
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:30:12.182443242Z 2024-07-09 07:30:12.182443 I | op-osd: updating OSD 1370 on node "birch-w2"
      2024-07-09T07:30:12.382443242Z 2024-07-09 07:30:12.382443 I | op-mon: checking if we can stop the deployment rook-ceph-osd-1370
      2024-07-09T07:36:40.182443242Z 2024-07-09 07:36:40.182443 I | op-osd: updating OSD 1371 on node "birch-w2"
      2024-07-09T07:36:40.382443242Z 2024-07-09 07:36:40.382443 I | op-mon: checking if we can stop the deployment rook-ceph-osd-1371
      2024-07-09T07:43:02.182443242Z 2024-07-09 07:43:02.182443 I | op-osd: updating OSD 1372 on node "birch-w2"
      2024-07-09T07:43:02.382443242Z 2024-07-09 07:43:02.382443 I | op-mon: checking if we can stop the deployment rook-ceph-osd-1372
      2024-07-09T07:49:31.182443242Z 2024-07-09 07:49:31.182443 I | op-osd: updating OSD 1373 on node "birch-w3"
      2024-07-09T07:49:31.382443242Z 2024-07-09 07:49:31.382443 I | op-mon: checking if we can stop the deployment rook-ceph-osd-1373
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {"metadata": {"generation": 3}, "spec": {"cephVersion": {"image": "quay.io/ceph/ceph:v18.2.4"}}, "status": {"phase": "Progressing", "message": "Processing OSD 1373 on node \"birch-w3\"", "observedGeneration": 2, "conditions": [{"type": "Ready", "status": "True", "reason": "ClusterCreated", "message": "Cluster created successfully", "lastHeartbeatTime": "2024-07-09T04:10:00Z", "lastTransitionTime": "2024-05-29T08:20:00Z"}, {"type": "Progressing", "status": "True", "reason": "ClusterProgressing", "message": "Processing OSD 1373 on node \"birch-w3\"", "lastHeartbeatTime": "2024-07-09T07:49:31Z", "lastTransitionTime": "2024-07-09T04:12:41Z"}]}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_versions_--format_json-pretty: |
    {"mon": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 3}, "mgr": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 2}, "osd": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 3, "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 3}, "mds": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 2}, "rgw": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 1}, "overall": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 8, "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 6}}
expect:
  verdict: warning
  roots: []
  silent: [OPR005]
