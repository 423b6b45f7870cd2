about: 'The NAD has a route to some range of hosts, and mounts on one node hang: whether that host has an address
  there cannot be seen.'
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/apps/report-7c5d-x2lkp, reason: FailedMount, since: 13m 24s, last: 1m 43s, count: 2,
    message: "MountVolume.MountDevice failed for volume \"pvc-f3d06f9a-2429-4a90-aff6-51882aad2d0b\" : rpc error: code = DeadlineExceeded desc = context deadline exceeded"}
- event: {about: Pod/apps/report-7c5d-x2lkp, reason: FailedMount, since: 13m 22s, last: 1m 43s, count: 9,
    message: "MountVolume.MountDevice failed for volume \"pvc-f3d06f9a-2429-4a90-aff6-51882aad2d0b\" : rpc error: code = Aborted desc = an operation with the given Volume ID 0001-0009-rook-ceph-0000000000000002-5d0 already exists"}
add:
- path: namespaces/apps/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata:
      name: report-7c5d-x2lkp
      namespace: apps
      creationTimestamp: '2026-02-17T13:05:00Z'
    spec:
      nodeName: elm-02
      containers:
      - name: report
        image: example.org/report:1
    status:
      phase: Pending
      conditions:
      - type: Ready
        status: 'False'
        lastTransitionTime: '2026-02-17T13:05:00Z'
      containerStatuses:
      - name: report
        ready: false
        restartCount: 0
        state:
          waiting:
            reason: ContainerCreating
expect:
  finds:
  - code: NET018
    severity: info
    says:
    - check whether the host has an address
  roots:
  - CSI011
