about: A memory limit is too low. Someone has patched the limit, so the values need no change.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    metadata: {annotations: {meta.helm.sh/release-name: storage}, managedFields: [{manager: kubectl-patch, fieldsV1: {"f:spec": {"f:resources": {"f:mon": {"f:limits": {"f:memory": {}}}}}}}]}
    spec: {resources: {mon: {limits: {memory: 256Mi}}}}
expect:
  finds: [{code: NODE009, never: [Helm]}]
