about: A memory limit is too low. Helm manages the CephCluster.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    metadata: {annotations: {meta.helm.sh/release-name: storage}}
    spec: {resources: {mon: {limits: {memory: 256Mi}}}}
expect:
  finds: [{code: NODE009, says: [Helm (release storage), set cephClusterSpec.resources.mon.limits.memory to "1024Mi"]}]
