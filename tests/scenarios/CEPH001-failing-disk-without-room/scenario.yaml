about: The disk of a running OSD has read errors at 60% use. Only the other OSD of its host could take its data.
base: healthy-classic-podnet
happens:
- health: {warn: {OSD_TOO_MANY_REPAIRS: [Too many repaired reads on 1 OSDs, osd.4 had 140 reads repaired]}}
- answer: {to: osd df, set: {/nodes/0/utilization: 60, /nodes/1/utilization: 60, /nodes/2/utilization: 60, /nodes/3/utilization: 60, /nodes/4/utilization: 60, /nodes/5/utilization: 60}}
expect:
  finds: [{code: CEPH001, says: [osd.1 would be 120 % full, add capacity to host birch-w2], never: [purge-osd]}]
