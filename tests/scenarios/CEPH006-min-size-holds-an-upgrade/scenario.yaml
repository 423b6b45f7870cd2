about: "Amid an upgrade no OSD of a pool may stop, since its min_size is its size; all data is there."
base: healthy-classic-podnet
happens:
- answer: {to: osd pool ls detail, set: {/1/min_size: 3}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_versions_--format_json-pretty: |
    {"mon": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 3}, "mgr": {"ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 2}, "osd": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 6}, "overall": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 6, "ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 5}}
expect:
  finds:
    - {code: CEPH006, id: CEPH006/CephCluster/rook-ceph/rook-ceph#replicapool, severity: warning, says: ["none of its OSDs is ok to stop", "osd pool set replicapool min_size 2"]}
