about: a second pod wants a ReadWriteOnce volume that a pod on another, living node uses
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/reader-6d9f-x2lkp, reason: FailedAttachVolume, since: 51m 31s, last: 2m 31s, count: 4,
    message: "Multi-Attach error for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" Volume is already used by pod(s) postgres-0"}
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: reader-6d9f-x2lkp, namespace: apps, creationTimestamp: "2024-07-09T07:30:00Z"}
        spec: {nodeName: birch-w3, containers: [{name: reader, image: "example.org/reader:1"}]}
        status: {phase: Pending, containerStatuses: [{name: reader, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
expect:
  finds:
    - code: CSI012
      id: "CSI012/PersistentVolumeClaim/apps/data-postgres-0"
      severity: warning
      says: ["reader-6d9f-x2lkp is waiting for apps/data-postgres-0", "podAffinity"]
  roots: [CSI012]
