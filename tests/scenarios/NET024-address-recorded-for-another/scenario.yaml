about: whereabouts has recorded the address of a running OSD for the pod of an application.
base: healthy-multus-kubeovn
patch:
- path: namespaces/kube-system/whereabouts.cni.cncf.io/ippools.yaml
  name: 192.168.140.0-24
  merge: {spec: {allocations: {"16": {podref: default/web}}}}
write:
  namespaces/kube-system/whereabouts.cni.cncf.io/overlappingrangeipreservations.yaml: "{apiVersion: v1, kind: List, items: []}"
expect:
  finds:
  - {code: NET024, says: ["has no record of the address", "192.168.140.16", "default/web", "delete pod rook-ceph-osd-1-"]}
