about: whereabouts has lost both records of the address of a running OSD.
base: healthy-multus-kubeovn
patch:
- path: namespaces/kube-system/whereabouts.cni.cncf.io/ippools.yaml
  name: 192.168.140.0-24
  merge: {spec: {allocations: {"16": null}}}
write:
  namespaces/kube-system/whereabouts.cni.cncf.io/overlappingrangeipreservations.yaml: "{apiVersion: v1, kind: List, items: []}"
expect:
  finds:
  - {code: NET024, says: ["has no record of the address", "192.168.140.16", "delete pod rook-ceph-osd-1-"]}
  roots: [NET024]
