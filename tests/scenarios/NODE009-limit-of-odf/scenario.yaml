about: A memory limit is too low. A StorageCluster owns the CephCluster.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    metadata: {ownerReferences: [{kind: StorageCluster, name: ocs}]}
    spec: {resources: {mon: {limits: {memory: 256Mi}}}}
expect:
  finds: [{code: NODE009, says: [set spec.resources.mon.limits.memory to "1024Mi" in the StorageCluster]}]
