about: the mirror daemons run, yet images of a pool end in error and two directories of a filesystem are not copied
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml
    name: replicapool
    merge:
      spec: {mirroring: {enabled: true, mode: image, peers: {secretNames: [pool-peer]}}}
      status:
        mirroringStatus:
          lastChecked: "2024-07-09T07:52:01Z"
          lastChanged: "2024-07-09T06:12:01Z"
          summary: {health: ERROR, daemon_health: OK, image_health: ERROR, states: {error: 1, replaying: 4}}
  - path: namespaces/rook-ceph/ceph.rook.io/cephfilesystems.yaml
    name: shared
    merge:
      spec: {mirroring: {enabled: true}}
      status:
        mirroringStatus:
          lastChecked: "2024-07-09T07:52:01Z"
          daemonsStatus:
            - daemon_id: 44151
              filesystems:
                - {filesystem_id: 1, name: shared, directory_count: 3, peers: [{uuid: 1a2b, remote: {client_name: client.mirror, cluster_name: site-b, fs_name: shared}, stats: {failure_count: 5, recovery_count: 3}}]}
expect:
  finds:
    - code: CEPH016
      id: CEPH016/CephBlockPool/rook-ceph/replicapool
      severity: warning
      says: ["images in pool replicapool are not mirrored: 1 error, 4 replaying", "health ERROR, daemon_health OK", "The next step can lose data: a resync discards"]
    - code: CEPH016
      id: CEPH016/CephFilesystem/rook-ceph/shared
      severity: warning
      says: ["2 directories of filesystem shared are not synced to site-b/shared", "5 failed, 3 recovered"]
