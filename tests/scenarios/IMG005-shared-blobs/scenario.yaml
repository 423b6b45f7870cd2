about: Ceph 19.2.3 and an erasure coded pool with RBD images.
base: healthy-csi-operator
add:
  - path: namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml
    objects:
      - {apiVersion: ceph.rook.io/v1, kind: CephBlockPool, metadata: {name: ec-data, namespace: rook-ceph}, spec: {failureDomain: host, erasureCoded: {dataChunks: 2, codingChunks: 1}}, status: {phase: Ready}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_pool_ls_detail_--format_json-pretty: |
    [{"pool_id": 1, "pool_name": ".mgr", "flags_names": "hashpspool", "type": 1, "size": 3, "min_size": 2, "application_metadata": {"mgr": {}}}, {"pool_id": 2, "pool_name": "replicapool", "flags_names": "hashpspool,selfmanaged_snaps", "type": 1, "size": 3, "min_size": 2, "application_metadata": {"rbd": {}}}, {"pool_id": 9, "pool_name": "ec-data", "flags_names": "hashpspool,ec_overwrites", "type": 3, "size": 3, "min_size": 2, "application_metadata": {"rbd": {}}}]
expect:
  finds:
    - {code: IMG005, id: IMG005/CephCluster/rook-ceph/rook-ceph#elastic-shared-blobs, severity: warning, says: [ec-data, "19.2.4 or later", "The next step can lose data: recreating an OSD", "bluestore_elastic_shared_blobs false"]}
  roots: [IMG005]
