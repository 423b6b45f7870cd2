about: The free addresses of the pool are all reserved for pods that are gone.
base: healthy-multus-kubeovn
patch:
- path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
  name: public-net
  set:
    /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens224", "mode": "bridge", "ipam": {"type": "whereabouts", "range": "192.168.140.0/24", "range_start": "192.168.140.10", "range_end": "192.168.140.22"}}'
add:
- path: namespaces/kube-system/whereabouts.cni.cncf.io/overlappingrangeipreservations.yaml
  objects:
  - {apiVersion: whereabouts.cni.cncf.io/v1alpha1, kind: OverlappingRangeIPReservation, metadata: {name: 192.168.140.18, uid: 6f0c1d52-3b1e-4c55-9a0e-000000000018, namespace: kube-system}, spec: {podref: rook-ceph/rook-ceph-mgr-a-gone-18}}
  - {apiVersion: whereabouts.cni.cncf.io/v1alpha1, kind: OverlappingRangeIPReservation, metadata: {name: 192.168.140.19, uid: 6f0c1d52-3b1e-4c55-9a0e-000000000019, namespace: kube-system}, spec: {podref: rook-ceph/rook-ceph-mgr-a-gone-19}}
  - {apiVersion: whereabouts.cni.cncf.io/v1alpha1, kind: OverlappingRangeIPReservation, metadata: {name: 192.168.140.20, uid: 6f0c1d52-3b1e-4c55-9a0e-000000000020, namespace: kube-system}, spec: {podref: rook-ceph/rook-ceph-mgr-a-gone-20}}
expect:
  finds:
  - {code: NET015, says: ["still holds 3 addresses", "delete overlappingrangeipreservations.whereabouts.cni.cncf.io 192.168.140.18"], never: ["patch ippools"]}
  roots: [NET015]
