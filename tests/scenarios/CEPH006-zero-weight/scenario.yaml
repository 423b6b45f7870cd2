about: Both OSDs of one of three hosts have CRUSH weight 0.
base: healthy-classic-podnet
happens:
- answer: {to: status, set: {/pgmap/pgs_by_state: [{state_name: active+clean+remapped, count: 169}]}}
- answer: {to: osd tree, set: {/nodes/8/crush_weight: 0, /nodes/9/crush_weight: 0}}
expect:
  finds: [{code: CEPH006, confidence: high, says: [crush reweight osd.5]}]
  roots: [CEPH006]
