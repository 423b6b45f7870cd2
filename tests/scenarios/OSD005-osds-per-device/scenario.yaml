about: "A device that is to carry three OSDs carries two."
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {storage: {useAllNodes: false, useAllDevices: false, nodes: [{name: birch-w1, devices: [{name: sdb, config: {osdsPerDevice: "3"}}]}, {name: birch-w2, devices: [{name: sdb}, {name: sdc}]}, {name: birch-w3, devices: [{name: "/dev/disk/by-id/x"}, {name: sdc}]}]}}}
expect:
  finds:
  - {code: OSD005, severity: warning, says: ["1 of 7 expected OSDs are missing: birch-w1 has 2 of 3", that have no OSD available]}
