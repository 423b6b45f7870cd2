about: a monitor waits for a ConfigMap that somebody deleted
base: healthy-classic-podnet
happens:
- missing: {what: ConfigMap/tuning, pod: rook-ceph-mon-b-qq6px74qmw-4kdnj, since: 32m}
expect:
  finds: [{code: NODE015, says: ['create configmap tuning --from-file']}]
  roots: [NODE015]
  below: {MON004: NODE015}
