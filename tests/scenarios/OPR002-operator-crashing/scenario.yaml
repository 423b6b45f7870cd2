about: the operator panics every few minutes, and looks Running in between
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-operator-*
    set:
      /status/containerStatuses/0/restartCount: 2
      /status/containerStatuses/0/state: {running: {startedAt: '2024-07-09T07:46:00Z'}}
      /status/containerStatuses/0/lastState: {terminated: {exitCode: 2, reason: Error, startedAt: '2024-07-09T07:40:10Z', finishedAt: '2024-07-09T07:45:31Z'}}
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/previous.log: |
    2024-07-09T07:45:30.912Z 2024-07-09 07:45:30.912000 I | ceph-object-controller: reconciling object store deployments
    2024-07-09T07:45:31.004Z panic: runtime error: invalid memory address or nil pointer dereference [recovered]
    2024-07-09T07:45:31.004Z [signal SIGSEGV: segmentation violation code=0x1 addr=0x18 pc=0x1f3c2a4]
    2024-07-09T07:45:31.004Z goroutine 1211 [running]:
expect:
  finds: [{code: OPR002, id: OPR002/Pod/rook-ceph/rook-ceph-operator@birch-w3, severity: warning, says: ["set image deployment/rook-ceph-operator", "2 restarts): it panics", "exit code 2", "SIGSEGV"]}]
  roots: [OPR002]
