about: osd.1 was marked out for its read errors, and its data has nowhere to go.
base: healthy-classic-podnet
happens:
- answer: {to: status, set: {/osdmap/num_in_osds: 5, /pgmap/pgs_by_state/0/state_name: active+clean+remapped}}
- answer: {to: osd tree, set: {/nodes/5/reweight: 0}}
- health: {warn: {OSD_TOO_MANY_REPAIRS: [Too many repaired reads on 1 OSDs, osd.1 had 140 reads repaired]}}
expect:
  finds: [{code: OSD013, says: [leave osd.1 out, add an OSD], never: [osd in 1, mark it in]}]
