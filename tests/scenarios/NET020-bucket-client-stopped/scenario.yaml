about: A policy admits only Rook's namespace to the gateway, and the requests of a client have stopped since.
base: healthy-classic-podnet
happens:
- log:
    pod: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg
    container: rgw
    ends: |
      2024-07-09T07:39:58Z debug 1 beast: 0x7f: 10.244.3.10 - obc-apps-logs-1 [09/Jul/2024:07:39:58.443 +0000] "PUT /logs/1 HTTP/1.1" 200 1060 - - -
add:
- path: namespaces/apps/objectbucket.io/objectbucketclaims.yaml
  objects:
  - apiVersion: objectbucket.io/v1alpha1
    kind: ObjectBucketClaim
    metadata: {name: logs, namespace: apps}
    spec: {bucketName: logs, objectBucketName: obc-apps-logs, storageClassName: rook-ceph-delete-bucket}
    status: {phase: Bound}
- path: namespaces/rook-ceph/networking.k8s.io/networkpolicies.yaml
  objects:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: baseline, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:40:00Z"}
    spec: {podSelector: {matchLabels: {app: rook-ceph-rgw}}, ingress: [{from: [{podSelector: {}}]}]}
patch:
- {path: namespaces/apps/core/pods.yaml, name: postgres-0, set: {/spec/containers/0/envFrom: [{secretRef: {name: logs}}]}}
delete:
- {path: namespaces/kube-system/apps/daemonsets.yaml, name: calico-node}
expect:
  finds: [{code: NET020, confidence: medium, says: [baseline, postgres-0]}]
  roots: [NET020]
