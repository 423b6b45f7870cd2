about: An upgrade stopped half-way, two hours ago.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    status:
      phase: Progressing
      message: Processing OSD 2 on node "birch-w3"
      conditions:
      - type: Progressing
        status: 'True'
        reason: ClusterProgressing
        message: Processing OSD 2 on node "birch-w3"
        lastHeartbeatTime: '2024-07-09T05:31:40Z'
        lastTransitionTime: '2024-07-09T05:31:40Z'
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_versions_--format_json-pretty: |
    {
      "mon": {
        "ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 3
      },
      "mgr": {
        "ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 2
      },
      "osd": {
        "ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 2,
        "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 4
      },
      "mds": {
        "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 2
      },
      "rgw": {
        "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 1
      },
      "overall": {
        "ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 7,
        "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 7
      }
    }
expect:
  finds:
  - code: IMG001
    severity: warning
    reason: reconcile-stalled
    says: ["7 × 18.2.2, 7 × 18.2.4"]
