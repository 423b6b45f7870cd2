about: A CronJob keeps a Job that failed once.
base: healthy-classic-podnet
add:
- path: namespaces/rook-ceph/batch/jobs.yaml
  objects:
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: rook-ceph-prune-1, namespace: rook-ceph, ownerReferences: [{kind: CronJob, name: rook-ceph-prune, controller: true}]}
    status: {failed: 6, conditions: [{type: Failed, status: "True", message: Job has reached the specified backoff limit}]}
expect:
  silent: [NODE017]
