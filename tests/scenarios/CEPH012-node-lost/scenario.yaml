about: the node of the only gateway went away three minutes ago; its pod still says Running
base: healthy-classic-podnet
happens:
- lose_node: {node: birch-w1, since: 3m 31s}
expect:
  finds:
    - {code: NODE001, says: ['out-of-service=nodeshutdown:NoExecute']}
    - {code: CEPH012, severity: critical, reason: node-not-ready, says: [object store objects is not serving, on birch-w1]}
  below: {CEPH012: NODE001}
