about: a claim was deleted, and a pod of a job that has ended still refers to it; the next one waits for ever
base: healthy-classic-podnet
patch:
  - path: namespaces/apps/core/persistentvolumeclaims.yaml
    name: data-postgres-0
    merge: {metadata: {deletionTimestamp: "2024-07-07T10:00:00Z", deletionGracePeriodSeconds: 0, finalizers: [kubernetes.io/pvc-protection]}}
  - {path: namespaces/apps/core/pods.yaml, name: postgres-0, merge: {status: {phase: Succeeded}}}
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: train-2, namespace: apps, creationTimestamp: "2024-07-09T07:00:00Z"}
        spec: {containers: [{name: train, image: "example.org/train:1"}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-postgres-0}}]}
        status: {phase: Pending}
expect:
  finds:
    - {code: CSI020, severity: critical, says: ["The next step can lose data", "pods still reference it (postgres-0)", "train-2 cannot start", "persistentVolumeReclaimPolicy", "delete pod postgres-0"]}
  roots: [CSI020]
