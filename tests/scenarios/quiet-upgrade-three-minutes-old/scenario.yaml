about: "The image was changed three minutes ago: one monitor runs the new version, the next one is being replaced."
base: healthy-classic-podnet
happens:
- health:
    warn:
      DAEMON_OLD_VERSION: [There are daemons running an older version of ceph, "mon.b mon.c osd.0 osd.1 osd.2 osd.3 osd.4 osd.5 are running an older version of ceph: 18.2.2"]
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {"metadata": {"generation": 3}, "spec": {"cephVersion": {"image": "quay.io/ceph/ceph:v18.2.4"}}, "status": {"phase": "Progressing", "message": "Configuring Ceph Mons", "conditions": [{"type": "Progressing", "status": "True", "reason": "ClusterProgressing", "message": "Configuring Ceph Mons", "lastHeartbeatTime": "2024-07-09T07:52:01Z", "lastTransitionTime": "2024-07-09T07:49:41Z"}, {"type": "Ready", "status": "True", "reason": "ClusterCreated", "message": "Cluster created successfully", "lastHeartbeatTime": "2024-07-09T07:48:55Z", "lastTransitionTime": "2024-05-29T08:20:00Z"}]}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-a
    merge: {"metadata": {"labels": {"ceph-version": "18.2.4-0"}}}
    set:
      "/spec/template/spec/containers/0/image": "quay.io/ceph/ceph:v18.2.4"
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-b
    merge: {"metadata": {"labels": {"ceph-version": "18.2.4-0"}}}
    set:
      "/spec/template/spec/containers/0/image": "quay.io/ceph/ceph:v18.2.4"
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mon-a-*
    merge: {"metadata": {"creationTimestamp": "2024-07-09T07:50:11Z"}}
    set:
      "/spec/containers/0/image": "quay.io/ceph/ceph:v18.2.4"
      "/status/containerStatuses/0/image": "quay.io/ceph/ceph:v18.2.4"
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mon-b-*
    merge: {"metadata": {"creationTimestamp": "2024-07-09T07:52:11Z"}, "status": {"phase": "Pending", "containerStatuses": [{"name": "mon", "ready": false, "started": false, "restartCount": 0, "image": "", "imageID": "", "state": {"waiting": {"reason": "PodInitializing"}}, "lastState": {}}, {"name": "log-collector", "ready": false, "started": false, "restartCount": 0, "image": "", "imageID": "", "state": {"waiting": {"reason": "PodInitializing"}}, "lastState": {}}]}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_versions_--format_json-pretty: |
    {"mon": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 1, "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 2}, "mgr": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 2}, "osd": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 6}, "mds": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 2}, "rgw": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 1}, "overall": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 1, "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 13}}
expect:
  verdict: warning
  roots: []
