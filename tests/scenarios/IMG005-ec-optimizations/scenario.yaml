about: Ceph 20.2.0, and somebody switched the new erasure coding on for a pool of RBD images.
base: healthy-csi-operator
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      spec: {cephVersion: {image: "quay.io/ceph/ceph:v20.2.0"}}
      status: {version: {image: "quay.io/ceph/ceph:v20.2.0", version: 20.2.0-0}, ceph: {versions: {mds: {"ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable)": null, "ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 2}, mgr: {"ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable)": null, "ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 2}, mon: {"ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable)": null, "ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 3}, osd: {"ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable)": null, "ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 6}, overall: {"ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable)": null, "ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 13}}}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v20.2.0"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mgr-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v20.2.0"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-osd-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v20.2.0"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mds-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v20.2.0"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-tools
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v20.2.0"}
add:
  - path: namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml
    objects:
      - {apiVersion: ceph.rook.io/v1, kind: CephBlockPool, metadata: {name: ec-data, namespace: rook-ceph}, spec: {failureDomain: host, erasureCoded: {dataChunks: 2, codingChunks: 1}}, status: {phase: Ready}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_versions_--format_json-pretty: |
    {"mon": {"ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 3}, "mgr": {"ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 2}, "osd": {"ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 6}, "mds": {"ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 2}, "overall": {"ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 13}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_pool_ls_detail_--format_json-pretty: |
    [{"pool_id": 1, "pool_name": ".mgr", "flags_names": "hashpspool", "type": 1, "size": 3, "min_size": 2, "application_metadata": {"mgr": {}}}, {"pool_id": 2, "pool_name": "replicapool", "flags_names": "hashpspool,selfmanaged_snaps", "type": 1, "size": 3, "min_size": 2, "application_metadata": {"rbd": {}}}, {"pool_id": 9, "pool_name": "ec-data", "flags_names": "hashpspool,ec_overwrites,ec_optimizations", "type": 3, "size": 3, "min_size": 2, "application_metadata": {"rbd": {}}}]
expect:
  finds:
    - {code: IMG005, id: IMG005/CephCluster/rook-ceph/rook-ceph#ec-optimizations, severity: warning, says: ["quay.io/ceph/ceph:v20.2.5", ec-data, "tracker 71642"]}
  roots: [IMG005]
