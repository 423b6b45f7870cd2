about: the daemon that mirrors RBD images crashes as the peer's monitors refuse it; the pool says so too
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml
    name: replicapool
    merge:
      spec: {mirroring: {enabled: true, mode: image}}
      status: {mirroringStatus: {lastChecked: "2024-07-09T07:52:01Z", summary: {health: ERROR, daemon_health: ERROR, image_health: WARNING, states: {unknown: 5}}}}
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata:
          name: rook-ceph-rbd-mirror-a-6d9c7bdf4-kx2vd
          namespace: rook-ceph
          creationTimestamp: "2024-07-09T06:00:00Z"
          labels: {app: rook-ceph-rbd-mirror, rook_cluster: rook-ceph, ceph_daemon_type: rbd-mirror, ceph_daemon_id: a, rbd-mirror: a}
          ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-rbd-mirror-a-6d9c7bdf4, controller: true, uid: u1}]
        spec: {nodeName: birch-w2, containers: [{name: rbd-mirror, image: "quay.io/ceph/ceph:v18.2.2"}]}
        status:
          phase: Running
          conditions: [{type: Ready, status: "False", lastTransitionTime: "2024-07-09T07:01:00Z"}]
          containerStatuses:
            - {name: rbd-mirror, ready: false, restartCount: 14, image: "quay.io/ceph/ceph:v18.2.2", state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {reason: Error, exitCode: 1, finishedAt: "2024-07-09T07:50:02Z"}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-rbd-mirror-a-6d9c7bdf4-kx2vd/rbd-mirror/rbd-mirror/logs/current.log: |
    2024-07-09T07:50:01.001Z debug 2024-07-09T07:50:01.000+0000 7f62 -1 rbd::mirror::PoolReplayer: 0x5581 init_rados: error connecting to remote peer uuid: 9d0d cluster: site-b client: client.rbd-mirror-peer: (13) Permission denied
expect:
  finds:
    - code: CEPH016
      id: CEPH016/Pod/rook-ceph/rook-ceph-rbd-mirror-a@birch-w2
      severity: warning
      reason: ceph-error-connecting-remote-peer
      says: [no daemon is mirroring RBD images, kx2vd crashes, (13) Permission denied]
  roots: [CEPH016]
