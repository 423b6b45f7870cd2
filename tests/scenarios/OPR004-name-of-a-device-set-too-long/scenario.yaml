about: Kubernetes lists all that is wrong with a job, and only the first of it is a cause
base: healthy-classic-podnet
happens:
- event: {about: CephCluster/rook-ceph/rook-ceph, reason: ReconcileFailed, since: 50m, last: 3m, count: 7,
    message: 'failed to run osd provisioning job for PVC "a-data-0": Job.batch "rook-ceph-osd-prepare-2d0d" is invalid: [spec.template.spec.volumes[10].name: Invalid value: "a-data-0-bridge": must be no more than 63 characters, spec.template.spec.containers[0].volumeMounts[9].name: Not found: "a-data-0-bridge"]'}
expect:
  finds: [{code: OPR004, severity: warning, reason: rook-ceph-osd-prepare-must-no-more}]
