about: After a restore maxMonId is behind, and Rook tries in vain to make a monitor that exists.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    name: rook-ceph-mon-endpoints
    merge: {data: {maxMonId: "1"}}
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: rook-ceph-mon-c-canary-6d5f7c9b8-x2v4k, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:40:00Z", labels: {app: rook-ceph-mon, mon: c, rook_cluster: rook-ceph}}
        spec: {containers: [{name: mon, image: "quay.io/ceph/ceph:v18.2.2"}]}
        status:
          phase: Pending
          conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: "0/4 nodes are available: 3 node(s) didn't match pod anti-affinity rules.", lastTransitionTime: "2024-07-09T07:40:00Z"}]
expect:
  finds:
    - code: MON007
      id: "MON007/ConfigMap/rook-ceph/rook-ceph-mon-endpoints#maxMonId"
      severity: warning
      says: ["maxMonId is 1, but mon.c is number 2: Rook names the next monitor mon.c, which already exists", "change maxMonId from 1 to 2", '"maxMonId":"2"', "rook-ceph-mon-c-canary"]
  silent: [MON006]
