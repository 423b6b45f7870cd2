about: The first data pool of a filesystem is erasure coded.
base: healthy-classic-podnet
happens:
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:50:11.213Z 2024-07-09 07:50:11.213 E | ceph-file-controller: failed to reconcile CephFilesystem "rook-ceph/projects". failed to create filesystem "projects": failed enabling ceph fs "projects": exit status 22
add:
  - path: namespaces/rook-ceph/ceph.rook.io/cephfilesystems.yaml
    objects:
      - apiVersion: ceph.rook.io/v1
        kind: CephFilesystem
        metadata: {name: projects, namespace: rook-ceph, creationTimestamp: "2024-07-09T06:50:00Z"}
        spec: {metadataPool: {replicated: {size: 3}}, dataPools: [{erasureCoded: {dataChunks: 2, codingChunks: 1}}], metadataServer: {activeCount: 1, activeStandby: true}}
        status: {phase: Failure}
expect:
  finds:
    - {code: OPR004, severity: critical, reason: rook-failed-enabling-ceph-fs-first-data-pool, says: ["the first data pool of projects is erasure coded", "patch cephfilesystem projects --type json"]}
