about: "An upgrade stands at the third OSD for two hours: a pool with two copies that needs both lets none stop."
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      status:
        phase: Progressing
        message: 'Processing OSD 1 on node "birch-w2"'
        conditions:
          - {type: Ready, status: "True", reason: ClusterCreated, message: Cluster created successfully, lastHeartbeatTime: "2024-07-09T05:31:40Z", lastTransitionTime: "2024-06-18T07:52:31Z"}
          - {type: Progressing, status: "True", reason: ClusterProgressing, message: 'Processing OSD 1 on node "birch-w2"', lastHeartbeatTime: "2024-07-09T05:31:40Z", lastTransitionTime: "2024-07-09T05:31:40Z"}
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
    2024-07-09T05:31:43.734064000Z 2024-07-09 05:31:43.734064 I | op-osd: updating OSD 1 on node "birch-w2"
    2024-07-09T05:40:44.734064000Z 2024-07-09 05:40:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T05:42:44.734064000Z 2024-07-09 05:42:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T05:44:44.734064000Z 2024-07-09 05:44:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T05:46:44.734064000Z 2024-07-09 05:46:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T05:48:44.734064000Z 2024-07-09 05:48:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T05:50:44.734064000Z 2024-07-09 05:50:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T05:52:44.734064000Z 2024-07-09 05:52:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T05:54:44.734064000Z 2024-07-09 05:54:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T05:56:44.734064000Z 2024-07-09 05:56:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T05:58:44.734064000Z 2024-07-09 05:58:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T06:00:44.734064000Z 2024-07-09 06:00:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T06:02:44.734064000Z 2024-07-09 06:02:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T06:04:44.734064000Z 2024-07-09 06:04:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T06:06:44.734064000Z 2024-07-09 06:06:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T06:08:44.734064000Z 2024-07-09 06:08:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T06:10:44.734064000Z 2024-07-09 06:10:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T06:12:44.734064000Z 2024-07-09 06:12:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T06:14:44.734064000Z 2024-07-09 06:14:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T06:16:44.734064000Z 2024-07-09 06:16:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T06:18:44.734064000Z 2024-07-09 06:18:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T06:20:44.734064000Z 2024-07-09 06:20:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T06:22:44.734064000Z 2024-07-09 06:22:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T06:24:44.734064000Z 2024-07-09 06:24:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T06:26:44.734064000Z 2024-07-09 06:26:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T06:28:44.734064000Z 2024-07-09 06:28:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T06:30:44.734064000Z 2024-07-09 06:30:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T06:32:44.734064000Z 2024-07-09 06:32:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T06:34:44.734064000Z 2024-07-09 06:34:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T06:36:44.734064000Z 2024-07-09 06:36:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T06:38:44.734064000Z 2024-07-09 06:38:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T06:40:44.734064000Z 2024-07-09 06:40:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T06:42:44.734064000Z 2024-07-09 06:42:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T06:44:44.734064000Z 2024-07-09 06:44:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T06:46:44.734064000Z 2024-07-09 06:46:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T06:48:44.734064000Z 2024-07-09 06:48:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T06:50:44.734064000Z 2024-07-09 06:50:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T06:52:44.734064000Z 2024-07-09 06:52:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T06:54:44.734064000Z 2024-07-09 06:54:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T06:56:44.734064000Z 2024-07-09 06:56:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T06:58:44.734064000Z 2024-07-09 06:58:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T07:00:44.734064000Z 2024-07-09 07:00:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:02:44.734064000Z 2024-07-09 07:02:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T07:04:44.734064000Z 2024-07-09 07:04:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T07:06:44.734064000Z 2024-07-09 07:06:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T07:08:44.734064000Z 2024-07-09 07:08:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:10:44.734064000Z 2024-07-09 07:10:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T07:12:44.734064000Z 2024-07-09 07:12:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T07:14:44.734064000Z 2024-07-09 07:14:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T07:16:44.734064000Z 2024-07-09 07:16:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:18:44.734064000Z 2024-07-09 07:18:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T07:20:44.734064000Z 2024-07-09 07:20:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T07:22:44.734064000Z 2024-07-09 07:22:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T07:24:44.734064000Z 2024-07-09 07:24:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:26:44.734064000Z 2024-07-09 07:26:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T07:28:44.734064000Z 2024-07-09 07:28:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T07:30:44.734064000Z 2024-07-09 07:30:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T07:32:44.734064000Z 2024-07-09 07:32:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:34:44.734064000Z 2024-07-09 07:34:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T07:36:44.734064000Z 2024-07-09 07:36:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T07:38:44.734064000Z 2024-07-09 07:38:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T07:40:44.734064000Z 2024-07-09 07:40:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:42:44.734064000Z 2024-07-09 07:42:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
    2024-07-09T07:44:44.734064000Z 2024-07-09 07:44:44.734064 I | op-osd: OSD 4 is not ok-to-stop. will try updating it again later
    2024-07-09T07:46:44.734064000Z 2024-07-09 07:46:44.734064 I | op-osd: OSD 5 is not ok-to-stop. will try updating it again later
    2024-07-09T07:48:44.734064000Z 2024-07-09 07:48:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later
    2024-07-09T07:50:44.734064000Z 2024-07-09 07:50:44.734064 I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_versions_--format_json-pretty: |
    {"mon": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 3}, "mgr": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 2}, "osd": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 2, "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 4}, "mds": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 2}, "rgw": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 1}, "overall": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 7, "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 7}}
expect:
  finds:
    - code: IMG004
      id: IMG004/Deployment/rook-ceph/rook-ceph-operator#ok-to-stop
      severity: warning
      says: ["Ceph does not let osd.2, osd.3, osd.4, osd.5 stop", "4 OSDs still have a different image", "osd ok-to-stop 2", "for 2 h"]
  roots: [IMG004]
  below: {IMG001: IMG004}
  silent: [OPR005]
