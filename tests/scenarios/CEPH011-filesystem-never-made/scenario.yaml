about: a CephFilesystem without data pools stands for one that Ceph has already, and Ceph has none of this name
base: healthy-classic-podnet
happens:
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:50:11.213Z 2024-07-09 07:50:11.213 E | ceph-file-controller: failed to reconcile CephFilesystem "rook-ceph/projects". failed to create filesystem "projects": failed to get filesystem "projects": exit status 2
add:
  - path: namespaces/rook-ceph/ceph.rook.io/cephfilesystems.yaml
    objects:
      - apiVersion: ceph.rook.io/v1
        kind: CephFilesystem
        metadata: {name: projects, namespace: rook-ceph, creationTimestamp: "2024-07-09T06:50:00Z"}
        spec: {metadataPool: {replicated: {size: 3}}, dataPools: [], metadataServer: {activeCount: 1, activeStandby: true}}
        status: {phase: Failure}
expect:
  finds:
    - {code: CEPH011, id: CEPH011/CephFilesystem/rook-ceph/projects, severity: critical, says: ["filesystem projects was never created: it has no MDS pod"]}
  below: {CEPH011: OPR004}
  roots: [OPR004]
