about: one of two NFS servers crashes, a second CephNFS has no pod, and Ceph misses an NVMe-oF gateway whose pod is well
base: healthy-classic-podnet
happens:
- health:
    warn:
      NVMEOF_GATEWAY_DOWN: ["1 gateway(s) are in unavailable state; gateway might be down, try to redeploy.", "NVMeoF Gateway 'client.nvmeof.fast.a' is unavailable."]
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata:
          name: rook-ceph-nfs-share-a-7c9d8b6f55-aa2b4
          namespace: rook-ceph
          creationTimestamp: "2024-07-01T00:00:00Z"
          labels: {app: rook-ceph-nfs, rook_cluster: rook-ceph, ceph_daemon_type: nfs, ceph_daemon_id: share-a}
          ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-nfs-share-a-7c9d8b6f55, controller: true, uid: u1}]
        spec: {nodeName: birch-w2, containers: [{name: nfs-ganesha, image: "quay.io/ceph/ceph:v18.2.2"}]}
        status:
          phase: Running
          conditions: [{type: Ready, status: "True", lastTransitionTime: "2024-07-01T00:01:00Z"}]
          containerStatuses:
            - {name: nfs-ganesha, ready: true, restartCount: 0, image: "quay.io/ceph/ceph:v18.2.2", state: {running: {startedAt: "2024-07-01T00:01:00Z"}}, lastState: {}}
      - apiVersion: v1
        kind: Pod
        metadata:
          name: rook-ceph-nfs-share-b-7c9d8b6f55-bb2b4
          namespace: rook-ceph
          creationTimestamp: "2024-07-01T00:00:00Z"
          labels: {app: rook-ceph-nfs, rook_cluster: rook-ceph, ceph_daemon_type: nfs, ceph_daemon_id: share-b}
          ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-nfs-share-b-7c9d8b6f55, controller: true, uid: u1}]
        spec: {nodeName: birch-w2, containers: [{name: nfs-ganesha, image: "quay.io/ceph/ceph:v18.2.2"}]}
        status:
          phase: Running
          conditions: [{type: Ready, status: "False", lastTransitionTime: "2024-07-09T07:01:00Z"}]
          containerStatuses:
            - {name: nfs-ganesha, ready: false, restartCount: 12, image: "quay.io/ceph/ceph:v18.2.2", state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {reason: Error, exitCode: 139, finishedAt: "2024-07-09T07:50:02Z"}}}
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
        spec: {server: {active: 2}}
        status: {phase: Ready}
  - path: namespaces/rook-ceph/ceph.rook.io/cephnfses.yaml
    objects:
      - apiVersion: ceph.rook.io/v1
        kind: CephNFS
        metadata: {name: lonely, namespace: rook-ceph, creationTimestamp: "2024-07-01T00:00:00Z"}
        spec: {server: {active: 1}}
        status: {phase: Ready}
expect:
  finds:
    - {code: CEPH017, id: CEPH017/CephNFS/rook-ceph/share, severity: warning, says: [is serving with 1 of 2 pods, rook-ceph-nfs-share-b-7c9d8b6f55-bb2b4 crashes]}
    - {code: CEPH017, id: CEPH017/CephNFS/rook-ceph/lonely, severity: critical, says: [it has no pod]}
    - {code: CEPH017, id: "CEPH017/CephCluster/rook-ceph/rook-ceph#NVMEOF_GATEWAY_DOWN", severity: warning, reason: ceph-nvmeof-gateway-down, says: [1 gateway(s) are in unavailable state]}
  silent: [CEPH001, CEPH016]
