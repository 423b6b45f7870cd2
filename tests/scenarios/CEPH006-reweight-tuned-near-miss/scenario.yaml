about: The OSDs of one of three hosts have a reweight of 0.8, and PGs are remapped.
base: healthy-classic-podnet
happens:
- answer: {to: osd tree, set: {/nodes/2/reweight: 0.8, /nodes/3/reweight: 0.8}}
- answer: {to: status, set: {/pgmap/pgs_by_state/0/state_name: active+clean+remapped}}
expect:
  silent: [CEPH006]
