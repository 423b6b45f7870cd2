about: A PVC has requested more space half a minute ago.
base: healthy-classic-podnet
patch:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  name: data-postgres-0
  merge:
    metadata: {managedFields: [{manager: kubectl-edit, operation: Update, time: "2024-07-09T07:52:01Z", fieldsV1: {"f:spec": {"f:resources": {"f:requests": {"f:storage": {}}}}}}]}
    spec: {resources: {requests: {storage: 60Gi}}}
expect:
  finds: [{code: CSI028, severity: info, says: [apps/data-postgres-0]}]
  silent: [CSI020]
  verdict: warning
