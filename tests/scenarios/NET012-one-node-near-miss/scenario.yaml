about: host-local hands out one range on one node only, where it cannot collide.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: public-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens224", "ipam": {"type": "host-local", "subnet": "192.168.140.0/24"}}'
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mon-*, set: {/spec/nodeName: elm-01}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mgr-*, set: {/spec/nodeName: elm-01}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-*, set: {/spec/nodeName: elm-01}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mds-*, set: {/spec/nodeName: elm-01}}
expect:
  finds:
  - {code: MON008, says: ['rollout restart deployment rook-ceph-operator']}
  silent: [NET012]
