about: The MDS of a new filesystem run and stay standby, a fault of Ceph 16.2.6.
base: healthy-classic-podnet
happens:
- health:
    warn:
      MDS_UP_LESS_THAN_MAX: ["1 filesystem is online with fewer MDS than max_mds", "fs shared has 0 MDS online, but wants 1"]
    err:
      MDS_ALL_DOWN: ["1 filesystem is offline", "fs shared is offline because no MDS is active for it."]
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {cephVersion: {image: "quay.io/ceph/ceph:v16.2.6"}}, status: {ceph: {versions: {overall: {"ceph version 16.2.6 (ee28fb57e47e9f88813e24bbf4c14496ca299d31) pacific (stable)": 13, "ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": null}}}}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_fs_dump_--format_json-pretty: |
    {"standbys": [{"name": "shared-a", "rank": -1, "state": "up:standby", "join_fscid": -1, "compat": {"incompat": {"feature_1": "base v0.20", "feature_9": "file layout v2", "feature_10": "snaprealm v2"}}}, {"name": "shared-b", "rank": -1, "state": "up:standby", "join_fscid": -1, "compat": {"incompat": {"feature_1": "base v0.20", "feature_9": "file layout v2", "feature_10": "snaprealm v2"}}}], "filesystems": [{"id": 1, "mdsmap": {"fs_name": "shared", "max_mds": 1, "in": [], "up": {}, "failed": [], "damaged": [], "info": {}, "flags_state": {"joinable": true}, "compat": {"incompat": {"feature_1": "base v0.20", "feature_9": "file layout v2", "feature_10": "snaprealm v2"}}}}]}
expect:
  finds:
  - {code: CEPH011, says: ['{"image":"quay.io/ceph/ceph:v16.2.6-20210918"}']}
  - code: CEPH011
    severity: critical
    says: ["it; mds.shared-a and mds.shared-b are on standby", "Ceph 16.2.6 treats every MDS as incompatible", "v16.2.6-20210918"]
