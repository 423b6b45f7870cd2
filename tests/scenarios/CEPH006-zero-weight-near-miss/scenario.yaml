about: One of the two OSDs of a host is being drained.
base: healthy-classic-podnet
happens:
- answer: {to: status, set: {/pgmap/pgs_by_state: [{state_name: active+clean+remapped, count: 169}]}}
- answer: {to: osd tree, set: {/nodes/9/crush_weight: 0}}
expect:
  silent: [CEPH006]
