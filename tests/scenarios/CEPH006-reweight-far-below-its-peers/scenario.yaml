about: The OSDs of one of three hosts have a reweight of 0.01, and PGs stay remapped.
base: healthy-classic-podnet
happens:
- answer: {to: osd tree, set: {/nodes/2/reweight: 0.01, /nodes/3/reweight: 0.01}}
- answer: {to: status, set: {/pgmap/pgs_by_state/0/state_name: active+clean+remapped}}
expect:
  finds: [{code: CEPH006, says: [far less weight, osd reweight osd.0 1]}]
