about: A policy would block an idle client, and nothing shows that the CNI enforces policies.
base: healthy-classic-podnet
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
  finds: [{code: NET020, severity: info}]
  roots: []
