about: Three addresses of pods that are gone are what the small public range lacks.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: public-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens224", "mode": "bridge", "ipam": {"type": "whereabouts", "range": "192.168.140.0/24", "range_start": "192.168.140.10", "range_end": "192.168.140.22"}}'
  - path: namespaces/kube-system/whereabouts.cni.cncf.io/ippools.yaml
    name: 192.168.140.0-24
    set:
      /spec/allocations/18: {id: 5be1d1cc7552b6d3ebde87ea055dbbf36faed410e266e1883c0060a3b5c18fa9, ifname: net1, podref: rook-ceph/rook-ceph-osd-1-798wnjcq9l-8xk2v}
      /spec/allocations/19: {id: 5be1d1cc7552b6d3ebde87ea055dbbf36faed410e266e1883c0060a3b5c18fa9, ifname: net1, podref: rook-ceph/rook-ceph-osd-1-798wnjcq9l-c9fzp}
      /spec/allocations/20: {id: 5be1d1cc7552b6d3ebde87ea055dbbf36faed410e266e1883c0060a3b5c18fa9, ifname: net1, podref: rook-ceph/rook-ceph-mgr-b-l6cmmzl9wb-9qkvd}
add:
  - path: namespaces/kube-system/whereabouts.cni.cncf.io/overlappingrangeipreservations.yaml
    objects:
      - {apiVersion: whereabouts.cni.cncf.io/v1alpha1, kind: OverlappingRangeIPReservation, metadata: {name: 192.168.140.18, uid: 6f0c1d52-3b1e-4c55-9a0e-000000000018, namespace: kube-system, creationTimestamp: "2026-02-15T07:00:00Z"}, spec: {containerid: 5be1d1cc7552b6d3ebde87ea055dbbf36faed410e266e1883c0060a3b5c18fa9, ifname: net1, podref: rook-ceph/rook-ceph-osd-1-798wnjcq9l-8xk2v}}
expect:
  finds:
    - {code: NET015, severity: warning, says: ["still holds 3 addresses"]}
    - {code: NET009, severity: warning, reason: address-leak, says: ["all 13 are allocated"]}
  roots: [NET015]
  below: {NET009: NET015}
