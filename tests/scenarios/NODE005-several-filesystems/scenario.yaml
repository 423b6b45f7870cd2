about: a node has a kernel that mounts the wrong one of two filesystems, and another an old one with newer parts
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/ceph.rook.io/cephfilesystems.yaml
    objects:
      - apiVersion: ceph.rook.io/v1
        kind: CephFilesystem
        metadata: {name: archive, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:45:00Z"}
        spec: {dataPools: [{name: replicated, replicated: {size: 3}}], metadataPool: {replicated: {size: 3}}, metadataServer: {activeCount: 1}}
        status: {phase: Progressing}
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w1.yaml
    name: birch-w1
    merge: {status: {nodeInfo: {kernelVersion: 4.4.0-210-generic}}}
  - path: cluster-scoped-resources/core/nodes/birch-w3.yaml
    name: birch-w3
    merge: {status: {nodeInfo: {kernelVersion: 3.10.0-1160.el7.x86_64}}}
expect:
  finds:
    - {code: NODE005, id: NODE005/Node/birch-w1, severity: warning, says: ["the wrong CephFilesystem when there are several"]}
    - {code: NODE005, id: NODE005/Node/birch-w3, severity: info}
