about: Only the image of a Helm release was upgraded, so a CRD of the new version is missing.
base: healthy-hostnet-120
remove: [cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephobjectstoreaccounts.ceph.rook.io.yaml]
patch:
- {path: namespaces/rook-system/core/pods.yaml, name: rook-ceph-operator-*, set: {/status/containerStatuses/0/state/running/startedAt: "2026-10-21T10:40:00Z"}}
- {path: namespaces/rook-system/apps/deployments.yaml, name: rook-ceph-operator, merge: {metadata: {labels: {helm.sh/chart: rook-ceph-v1.19.4}, annotations: {meta.helm.sh/release-name: rook}}}}
- {path: cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/cephclusters.ceph.rook.io.yaml, name: cephclusters.ceph.rook.io, merge: {metadata: {annotations: {meta.helm.sh/release-name: rook}}}}
expect:
  finds: [{code: OPR012, says: [cephobjectstoreaccounts.ceph.rook.io, upgrade the chart to v1.20.6]}]
