about: Ceph 20.2.3 with the mgr module rook, which crashes the mgr of that release.
base: healthy-csi-operator
patch:
- merge:
    spec:
      cephVersion:
        image: quay.io/ceph/ceph:v20.2.3
    status:
      ceph:
        versions:
          mds:
            ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable): null
            ceph version 20.2.3 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable): 2
          mgr:
            ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable): null
            ceph version 20.2.3 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable): 2
          mon:
            ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable): null
            ceph version 20.2.3 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable): 3
          osd:
            ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable): null
            ceph version 20.2.3 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable): 6
          overall:
            ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable): null
            ceph version 20.2.3 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable): 13
      version:
        image: quay.io/ceph/ceph:v20.2.3
        version: 20.2.3-0
  name: rook-ceph
  path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
- name: rook-ceph-mon-*
  path: namespaces/rook-ceph/apps/deployments.yaml
  set:
    /spec/template/spec/containers/0/image: quay.io/ceph/ceph:v20.2.3
- name: rook-ceph-mgr-*
  path: namespaces/rook-ceph/apps/deployments.yaml
  set:
    /spec/template/spec/containers/0/image: quay.io/ceph/ceph:v20.2.3
- name: rook-ceph-osd-*
  path: namespaces/rook-ceph/apps/deployments.yaml
  set:
    /spec/template/spec/containers/0/image: quay.io/ceph/ceph:v20.2.3
- name: rook-ceph-mds-*
  path: namespaces/rook-ceph/apps/deployments.yaml
  set:
    /spec/template/spec/containers/0/image: quay.io/ceph/ceph:v20.2.3
- name: rook-ceph-tools
  path: namespaces/rook-ceph/apps/deployments.yaml
  set:
    /spec/template/spec/containers/0/image: quay.io/ceph/ceph:v20.2.3
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "c4e5ad8b-f8db-4d1f-9543-5234c814d9aa", "health": {"status": "HEALTH_OK", "checks": {}, "mutes": []}, "election_epoch": 12, "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "quorum_age": 777300, "monmap": {"epoch": 3, "min_mon_release_name": "squid", "num_mons": 3}, "osdmap": {"epoch": 3266, "num_osds": 6, "num_up_osds": 6, "osd_up_since": 1779639409, "num_in_osds": 6, "osd_in_since": 1776875209, "num_remapped_pgs": 0}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 81}], "num_pgs": 81, "num_pools": 4, "num_objects": 85151, "data_bytes": 357119850242, "bytes_used": 2107513326592, "bytes_avail": 4036486673408, "bytes_total": 6144000000000, "read_bytes_sec": 1843112, "write_bytes_sec": 6291456, "read_op_per_sec": 34, "write_op_per_sec": 121}, "fsmap": {"epoch": 58, "btime": "2026-05-24T16:10:09.734391+0000", "id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "media-a", "status": "up:active", "gid": 70529}, {"filesystem_id": 1, "rank": 0, "name": "media-b", "status": "up:standby-replay", "gid": 232991}], "up:standby": 0}, "mgrmap": {"available": true, "num_standbys": 1, "modules": ["iostat", "nfs", "prometheus", "rook"], "services": {"dashboard": "https://10.0.2.86:8443/", "prometheus": "http://10.0.2.86:9283/"}}, "servicemap": {"epoch": 1005, "modified": "2026-06-02T16:04:29.022479+0000", "services": {}}, "progress_events": {}}
expect:
  finds:
  - code: IMG005
    id: IMG005/CephCluster/rook-ceph/rook-ceph#module-rook
    severity: warning
    says:
    - disable the rook module
