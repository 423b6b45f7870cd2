about: osd.1 was marked out, and its data has nowhere to go.
base: healthy-classic-podnet
happens:
- answer: {to: status, set: {/osdmap/num_in_osds: 5, /pgmap/pgs_by_state/0/state_name: active+clean+remapped}}
- answer: {to: osd tree, set: {/nodes/5/reweight: 0}}
expect:
  finds: [{code: OSD013, severity: warning, says: [osd.1 is up but marked out, osd in 1]}]
