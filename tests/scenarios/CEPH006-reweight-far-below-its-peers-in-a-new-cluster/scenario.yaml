about: A cluster is nine minutes old and has all its OSDs. Those of one host have a reweight of 0.01.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, merge: {metadata: {creationTimestamp: "2024-07-09T07:43:31Z"}}}
happens:
- answer: {to: osd tree, set: {/nodes/2/reweight: 0.01, /nodes/3/reweight: 0.01}}
- answer: {to: status, set: {/pgmap/pgs_by_state/0/state_name: active+clean+remapped}}
expect:
  finds: [{code: CEPH006, says: [far less weight, osd reweight osd.0 1]}]
