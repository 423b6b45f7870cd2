about: somebody deleted the CephFilesystem, and the filesystem stayed in Ceph without an MDS
base: healthy-classic-podnet
happens:
- health:
    err:
      MDS_ALL_DOWN: ["1 filesystem is offline", "fs shared is offline because no MDS is active for it."]
- answer: {to: fs dump, set: {/filesystems/0/mdsmap/up: {}, /filesystems/0/mdsmap/info: {}, /filesystems/0/mdsmap/failed: [0], /filesystems/0/mdsmap/flags_state/joinable: false}}
delete:
  - {path: namespaces/rook-ceph/ceph.rook.io/cephfilesystems.yaml, name: shared}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: "rook-ceph-mds-shared-*"}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: "rook-ceph-mds-shared-*"}
expect:
  finds:
    - {code: CEPH011, id: CEPH011/CephFilesystem/rook-ceph/shared, severity: critical, says: ["its CephFilesystem no longer exists", "shared-metadata", '"dataPools":[]', "fs set shared joinable true"]}
  roots: [CEPH011]
