about: somebody deleted the claim of a database that runs on
base: healthy-classic-podnet
patch:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    name: data-postgres-0
    merge: {metadata: {deletionTimestamp: "2024-07-07T10:00:00Z", deletionGracePeriodSeconds: 0, finalizers: [kubernetes.io/pvc-protection]}}
expect:
  finds:
    - {code: CSI020, severity: warning, says: ["was deleted while in use by pods (postgres-0): its data is deleted when they exit", "persistentVolumeReclaimPolicy"]}
  roots: [CSI020]
