about: The selector of the public network names a NAD by a slip of the hand.
base: healthy-multus-kubeovn
patch:
  - {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, set: {/spec/network/selectors/public: rook-ceph/pubilc-net}}
expect:
  finds:
    - code: NET005
      id: NET005/NetworkAttachmentDefinition/rook-ceph/pubilc-net
      severity: critical
      says: ['{"selectors":{"public":"rook-ceph/public-net"}}', rook-ceph/public-net, spec.network.selectors.public]
