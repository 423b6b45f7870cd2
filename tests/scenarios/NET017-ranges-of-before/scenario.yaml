about: The range given to Ceph is not the one that the NAD hands out.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    set:
      /spec/network/addressRanges: {public: [192.168.145.0/24], cluster: [192.168.141.0/24]}
expect:
  finds:
    - {code: NET017, id: "NET017/CephCluster/rook-ceph/rook-ceph#public", severity: warning, says: ["addressRanges.public (192.168.145.0/24)", "rook-ceph/public-net assigns (from 192.168.140.0/24)"]}
  roots: [NET017]
