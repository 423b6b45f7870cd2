about: A crashing mon was scaled to 0, as advised, so that Rook replaces it.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-mon-c, merge: {spec: {replicas: 0}}}
delete:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mon-c-*}
happens:
- event: {about: Pod/rook-ceph/rook-ceph-mon-c-jxwfw4xbq2-f79nl, reason: BackOff, since: 9m, last: 3m, count: 12,
    message: Back-off restarting failed container mon}
expect:
  finds: [{code: MON004, severity: warning, says: [its pod was crashing earlier, "# only if the cause of its crashes is fixed"]}]
