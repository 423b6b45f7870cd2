about: The manager's pool has one copy, so Ceph never lets its OSD stop, and the update of the OSDs waits for ever.
base: healthy-classic-podnet
happens:
- answer: {to: osd pool ls detail, set: {/0/size: 1, /0/min_size: 1}}
- log: {pod: rook-ceph-operator-bckfdbzfs-6v7rf, container: rook-ceph-operator, ends: "2024-07-09 07:50:26.604758 I | op-osd: OSD 0 is not ok-to-stop. will try updating it again later"}
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    status:
      phase: Progressing
      conditions: [{type: Progressing, status: "True", reason: ClusterProgressing, message: 'Processing OSD 5 on node "birch-w3"', lastTransitionTime: "2024-07-09T06:31:40Z"}]
expect:
  finds:
  - {code: IMG004, severity: warning, says: ["Ceph does not let osd.0 stop, because there is only one replica of the data in .mgr", "osd pool set .mgr size 3"]}
  roots: [IMG004]
