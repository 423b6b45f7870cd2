about: a namespace is being cleaned up; the claim goes when its database has ended
base: healthy-classic-podnet
patch:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    name: data-postgres-0
    merge: {metadata: {deletionTimestamp: "2024-07-09T07:51:30Z", deletionGracePeriodSeconds: 0, finalizers: [kubernetes.io/pvc-protection]}}
  - path: namespaces/apps/core/pods.yaml
    name: postgres-0
    merge: {metadata: {deletionTimestamp: "2024-07-09T07:53:30Z", deletionGracePeriodSeconds: 120}}
expect:
  silent: [CSI020]
  roots: []
