about: A PVC has requested more space for an hour, and no resizer has answered.
base: healthy-classic-podnet
patch:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  name: data-postgres-0
  merge:
    metadata: {managedFields: [{manager: kubectl-edit, operation: Update, time: "2024-07-09T06:52:00Z", fieldsV1: {"f:spec": {"f:resources": {"f:requests": {"f:storage": {}}}}}}]}
    spec: {resources: {requests: {storage: 60Gi}}}
expect:
  finds: [{code: CSI020, severity: warning, says: [data-postgres-0, Resizing]}]
  roots: [CSI020]
