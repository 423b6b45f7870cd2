about: The operator panics where it reads the annotations of the mgr.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {spec: {annotations: {mgr: {ad.example.com/mgr.checks: "on"}}}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-operator-*
    set:
      /status/containerStatuses/0/restartCount: 6
      /status/containerStatuses/0/state: {running: {startedAt: '2024-07-09T07:46:00Z'}}
      /status/containerStatuses/0/lastState: {terminated: {exitCode: 2, reason: Error, startedAt: '2024-07-09T07:40:10Z', finishedAt: '2024-07-09T07:45:31Z'}}
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/previous.log: |
    2024-07-09T07:45:30.912Z 2024-07-09 07:45:30.912000 I | op-mon: Monitors in quorum: [a b c]
    2024-07-09T07:45:31.004Z panic: assignment to entry in nil map
    2024-07-09T07:45:31.004Z goroutine 1211 [running]:
    2024-07-09T07:45:31.004Z github.com/rook/rook/pkg/apis/rook.io.Annotations.Merge(0x0, 0xc000b0a2a0)
    2024-07-09T07:45:31.004Z 	/home/runner/go/pkg/apis/rook.io/annotations.go:46 +0x1b4
    2024-07-09T07:45:31.004Z github.com/rook/rook/pkg/apis/ceph.rook.io/v1.GetMgrAnnotations(0xc000e2c3c0, 0x1)
    2024-07-09T07:45:31.004Z 	/home/runner/go/pkg/apis/ceph.rook.io/v1/annotations.go:25 +0x9d
expect:
  finds:
    - {code: OPR002, severity: warning, reason: stack-trace, says: ["Annotations.Merge, where it reads spec.annotations.mgr of the CephCluster"]}
  roots: [OPR002]
