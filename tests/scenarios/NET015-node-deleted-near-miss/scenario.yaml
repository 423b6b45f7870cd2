about: The Node of an unreachable machine was deleted, and its pods with it; they may run on there with their addresses.
base: healthy-multus-kubeovn
happens:
- event: {about: Node/elm-09, normal: true, reason: RemovingNode, since: 4m, last: 4m, count: 1, message: "Node elm-09 event: Removing Node elm-09 from Controller"}
patch:
  - path: namespaces/kube-system/whereabouts.cni.cncf.io/ippools.yaml
    name: 192.168.140.0-24
    set:
      /spec/allocations/18: {id: 5be1d1cc7552b6d3ebde87ea055dbbf36faed410e266e1883c0060a3b5c18fa9, ifname: net1, podref: rook-ceph/rook-ceph-osd-1-798wnjcq9l-8xk2v}
expect:
  silent: [NET015]
