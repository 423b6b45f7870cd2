about: >
  An NFS server that was restarted a minute ago, a CephNFS that was made five minutes ago, one that is scaled to no
  server, and a group with a single NVMe-oF gateway, which CEPH001 tells.
base: healthy-classic-podnet
happens:
- health:
    warn:
      NVMEOF_SINGLE_GATEWAY: ["1 group(s) have only 1 nvmeof gateway; HA is not possible with single gateway.", "NVMeoF Gateway Group 'g' has 1 gateway."]
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata:
          name: rook-ceph-nfs-share-a-7c9d8b6f55-aa2b4
          namespace: rook-ceph
          creationTimestamp: "2024-07-09T07:51:30Z"
          labels: {app: rook-ceph-nfs, rook_cluster: rook-ceph, ceph_daemon_type: nfs, ceph_daemon_id: share-a}
          ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-nfs-share-a-7c9d8b6f55, controller: true, uid: u1}]
        spec: {nodeName: birch-w2, containers: [{name: nfs-ganesha, image: "quay.io/ceph/ceph:v18.2.2"}]}
        status:
          phase: Running
          conditions: [{type: Ready, status: "False", lastTransitionTime: "2024-07-09T07:51:30Z"}]
          containerStatuses:
            - {name: nfs-ganesha, ready: false, restartCount: 0, image: "quay.io/ceph/ceph:v18.2.2", state: {running: {startedAt: "2024-07-09T07:51:40Z"}}, lastState: {}}
      - apiVersion: v1
        kind: Pod
        metadata:
          name: rook-ceph-nvmeof-fast-a-7c9d8b6f55-cc2b4
          namespace: rook-ceph
          creationTimestamp: "2024-07-01T00:00:00Z"
          labels: {app: rook-ceph-nvmeof, rook_cluster: rook-ceph, ceph_daemon_type: nvmeof, ceph_daemon_id: fast-a}
          ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-nvmeof-fast-a-7c9d8b6f55, controller: true, uid: u1}]
        spec: {nodeName: birch-w2, containers: [{name: nvmeof-gateway, image: "quay.io/ceph/ceph:v18.2.2"}]}
        status:
          phase: Running
          conditions: [{type: Ready, status: "True", lastTransitionTime: "2024-07-01T00:01:00Z"}]
          containerStatuses:
            - {name: nvmeof-gateway, ready: true, restartCount: 0, image: "quay.io/ceph/ceph:v18.2.2", state: {running: {startedAt: "2024-07-01T00:01:00Z"}}, lastState: {}}
  - path: namespaces/rook-ceph/ceph.rook.io/cephnfses.yaml
    objects:
      - apiVersion: ceph.rook.io/v1
        kind: CephNFS
        metadata: {name: share, namespace: rook-ceph, creationTimestamp: "2024-07-01T00:00:00Z"}
        spec: {server: {active: 1}}
        status: {phase: Ready}
  - path: namespaces/rook-ceph/ceph.rook.io/cephnfses.yaml
    objects:
      - apiVersion: ceph.rook.io/v1
        kind: CephNFS
        metadata: {name: fresh, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:47:00Z"}
        spec: {server: {active: 1}}
        status: {phase: Progressing}
  - path: namespaces/rook-ceph/ceph.rook.io/cephnfses.yaml
    objects:
      - apiVersion: ceph.rook.io/v1
        kind: CephNFS
        metadata: {name: idle, namespace: rook-ceph, creationTimestamp: "2024-07-01T00:00:00Z"}
        spec: {server: {active: 0}}
        status: {phase: Ready}
expect:
  finds:
    - {code: CEPH001, reason: ceph-nvmeof-single-gateway, says: [NVMEOF_SINGLE_GATEWAY]}
  silent: [CEPH017]
