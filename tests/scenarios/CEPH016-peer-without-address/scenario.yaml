about: The mirror daemon runs, and knows no monitors of the other side.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml
  name: replicapool
  merge:
    spec: {mirroring: {enabled: true, mode: image}}
    status: {mirroringStatus: {lastChecked: "2024-07-09T07:52:01Z", summary: {health: ERROR, daemon_health: ERROR, image_health: OK, states: {}}}}
add:
- path: namespaces/rook-ceph/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata: {name: rook-ceph-rbd-mirror-a-6d9c7bdf4-kx2vd, namespace: rook-ceph, creationTimestamp: "2024-07-09T06:00:00Z", labels: {app: rook-ceph-rbd-mirror, rook_cluster: rook-ceph}}
    spec: {nodeName: birch-w2, containers: [{name: rbd-mirror, image: "quay.io/ceph/ceph:v18.2.2"}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: "True", lastTransitionTime: "2024-07-09T06:01:00Z"}]
      containerStatuses: [{name: rbd-mirror, ready: true, restartCount: 0, state: {running: {startedAt: "2024-07-09T06:00:10Z"}}}]
write:
  namespaces/rook-ceph/pods/rook-ceph-rbd-mirror-a-6d9c7bdf4-kx2vd/rbd-mirror/rbd-mirror/logs/current.log: |
    2024-07-09T06:02:55.393Z debug 2024-07-09T06:02:55.393+0000 7fc86d4808c0 -1 monclient: get_monmap_and_config cannot identify monitors to contact
    2024-07-09T06:02:55.394Z debug 2024-07-09T06:02:55.394+0000 7fc86d4808c0 -1 rbd::mirror::PoolReplayer: 0x5589c90dc000 init_rados: error connecting to remote peer uuid: 47db1538-bcc0-45f5-a611-a0b271db4c8f cluster: b client: client.rbd-mirror-peer: (2) No such file or directory
expect:
  finds:
  - {code: CEPH016, severity: warning, reason: ceph-cannot-identify-monitors-contact-in-rbd-mirror, says: ["rollout restart deploy -l app=rook-ceph-rbd-mirror"]}
