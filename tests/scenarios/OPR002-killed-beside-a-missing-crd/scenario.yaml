about: A CRD is missing, but the operator is killed before it can exit for that.
base: healthy-classic-podnet
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephnfses.ceph.rook.io.yaml]
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-operator-*
  set:
    /status/containerStatuses/0/restartCount: 4
    /status/containerStatuses/0/state: {running: {startedAt: "2024-07-09T07:52:00Z"}}
    /status/containerStatuses/0/lastState: {terminated: {exitCode: 137, reason: Error, startedAt: "2024-07-09T07:51:10Z", finishedAt: "2024-07-09T07:51:15Z"}}
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/previous.log: |
    2024-07-09T07:51:14.912Z 2024-07-09 07:51:14.912000 I | ceph-object-controller: reconciling object store deployments
expect:
  roots: [OPR012, OPR002]
