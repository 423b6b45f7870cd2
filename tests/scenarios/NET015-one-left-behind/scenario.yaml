about: A pod of before a reboot still has an address; the pool has plenty, so it is information.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/kube-system/whereabouts.cni.cncf.io/ippools.yaml
    name: 192.168.140.0-24
    set:
      /spec/allocations/18: {id: 5be1d1cc7552b6d3ebde87ea055dbbf36faed410e266e1883c0060a3b5c18fa9, ifname: net1, podref: rook-ceph/rook-ceph-osd-1-798wnjcq9l-8xk2v}
add:
  - path: namespaces/kube-system/whereabouts.cni.cncf.io/overlappingrangeipreservations.yaml
    objects:
      - {apiVersion: whereabouts.cni.cncf.io/v1alpha1, kind: OverlappingRangeIPReservation, metadata: {name: 192.168.140.18, namespace: kube-system, uid: 7c1f6f0e-52e5-4b1a-9d5f-3a5f9c5f5a18, creationTimestamp: "2026-02-15T07:00:00Z"}, spec: {containerid: 5be1d1cc7552b6d3ebde87ea055dbbf36faed410e266e1883c0060a3b5c18fa9, ifname: net1, podref: rook-ceph/rook-ceph-osd-1-798wnjcq9l-8xk2v}}
expect:
  verdict: healthy
  finds:
    - code: NET015
      id: NET015/IPPool/kube-system/192.168.140.0-24
      severity: info
      says: ["' && kubectl -n kube-system delete overlapping", "the public network rook-ceph/public-net still holds 1 address", "192.168.140.18 rook-ceph/rook-ceph-osd-1-798wnjcq9l-8xk2v", '{"op":"remove","path":"/spec/allocations/18"}', "kubectl -n kube-system delete overlappingrangeipreservations.whereabouts.cni.cncf.io 192.168.140.18"]
  silent: [NET009]
