about: A Job of Rook has given up, and its pods are gone.
base: healthy-classic-podnet
add:
- path: namespaces/rook-ceph/batch/jobs.yaml
  objects:
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: rook-ceph-prune-1, namespace: rook-ceph}
    status: {failed: 6, conditions: [{type: Failed, status: "True", message: Job has reached the specified backoff limit}]}
expect:
  roots: [NODE017]
