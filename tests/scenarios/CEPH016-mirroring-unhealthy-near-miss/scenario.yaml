about: >
  Mirrored in one direction: no RBD daemon is needed on this side, so its health is unknown; a filesystem whose failed
  directories have all recovered; and a mirror daemon that was restarted half a minute ago.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml
    name: replicapool
    merge:
      spec: {mirroring: {enabled: true, mode: image}}
      status: {mirroringStatus: {lastChecked: "2024-07-09T07:52:01Z", summary: {health: UNKNOWN, daemon_health: UNKNOWN, image_health: OK, states: {}}}}
  - path: namespaces/rook-ceph/ceph.rook.io/cephfilesystems.yaml
    name: shared
    merge:
      spec: {mirroring: {enabled: true}}
      status:
        mirroringStatus:
          daemonsStatus:
            - daemon_id: 44151
              filesystems:
                - {filesystem_id: 1, name: shared, directory_count: 3, peers: [{uuid: 1a2b, remote: {cluster_name: site-b, fs_name: shared}, stats: {failure_count: 2, recovery_count: 2}}, {uuid: 3c4d, remote: {cluster_name: site-c, fs_name: shared}}]}
add:
  - {path: namespaces/rook-ceph/ceph.rook.io/cephfilesystemmirrors.yaml, objects: []}
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata:
          name: rook-ceph-rbd-mirror-a-6d9c7bdf4-kx2vd
          namespace: rook-ceph
          creationTimestamp: "2024-07-09T07:52:00Z"
          labels: {app: rook-ceph-rbd-mirror, rook_cluster: rook-ceph, ceph_daemon_type: rbd-mirror, ceph_daemon_id: a, rbd-mirror: a}
          ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-rbd-mirror-a-6d9c7bdf4, controller: true, uid: u1}]
        spec: {nodeName: birch-w2, containers: [{name: rbd-mirror, image: "quay.io/ceph/ceph:v18.2.2"}]}
        status:
          phase: Running
          conditions: [{type: Ready, status: "False", lastTransitionTime: "2024-07-09T07:52:00Z"}]
          containerStatuses:
            - {name: rbd-mirror, ready: false, restartCount: 0, image: "quay.io/ceph/ceph:v18.2.2", state: {running: {startedAt: "2024-07-09T07:52:10Z"}}, lastState: {}}
expect:
  silent: [CEPH016, CEPH017]
