about: An update began three minutes ago, and Ceph refuses an OSD now for a pool whose min_size equals its size.
base: healthy-classic-podnet
happens:
- answer: {to: osd pool ls detail, set: {/0/size: 3, /0/min_size: 3}}
- log: {pod: rook-ceph-operator-bckfdbzfs-6v7rf, container: rook-ceph-operator, ends: "2024-07-09 07:52:26.604758 I | op-osd: OSD 0 is not ok-to-stop. will try updating it again later"}
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    status:
      phase: Progressing
      conditions: [{type: Progressing, status: "True", reason: ClusterProgressing, message: 'Processing OSD 5 on node "birch-w3"', lastTransitionTime: "2024-07-09T07:49:40Z"}]
expect:
  finds: [{code: IMG004, severity: warning, says: [min_size equals size in pool .mgr, osd pool set .mgr min_size 2]}]
