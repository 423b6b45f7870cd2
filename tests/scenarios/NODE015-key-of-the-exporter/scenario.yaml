about: the Secret with the key of the exporters is gone, and after a drain one of them waits for it
base: healthy-classic-podnet
happens:
- missing: {what: Secret/rook-ceph-exporter-keyring, pod: rook-ceph-exporter-birch-w2-wr7ltjfwhp-75tdq, since: 40m}
expect:
  finds: [{code: NODE015, reason: rook-secret-rook-ceph-exporter-keyring-not-found, says: ["rook-ceph-exporter-keyring does not exist"]}]
  roots: [NODE015]
