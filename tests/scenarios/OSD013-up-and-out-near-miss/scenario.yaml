about: osd.1 is being drained.
base: healthy-classic-podnet
happens:
- answer: {to: status, set: {/osdmap/num_in_osds: 5, /pgmap/pgs_by_state/0/state_name: active+remapped+backfilling}}
- answer: {to: osd tree, set: {/nodes/5/reweight: 0}}
expect:
  silent: [OSD013]
