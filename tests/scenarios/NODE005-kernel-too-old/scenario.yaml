about: connections are encrypted, and one node has a kernel whose client cannot; another has one that only looks old
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {spec: {network: {connections: {encryption: {enabled: true}}}}}
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    merge: {status: {nodeInfo: {kernelVersion: 5.4.0-150-generic}}}
  - path: cluster-scoped-resources/core/nodes/birch-w3.yaml
    name: birch-w3
    merge: {status: {nodeInfo: {kernelVersion: 4.18.0-553.el8_10.x86_64}}}
expect:
  finds:
    - {code: NODE005, id: NODE005/Node/birch-w1, severity: warning, says: ['kubectl cordon birch-w1', "5.4.0-150-generic on birch-w1", "network.connections.encryption.enabled"]}
    - {code: NODE005, id: NODE005/Node/birch-w3, severity: info}
