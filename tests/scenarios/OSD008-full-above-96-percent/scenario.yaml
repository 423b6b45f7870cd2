about: An OSD is 96.05 % full, so a full ratio of 0.96 would not free it.
base: healthy-classic-podnet
happens:
- health: {err: {OSD_FULL: [1 full osd(s), osd.0 is full]}}
- answer: {to: osd df, set: {/nodes/0/utilization: 96.05, /summary/average_utilization: 93}}
expect:
  finds: [{code: OSD008, says: [set-full-ratio 0.965], never: ["set-full-ratio 0.96 "]}]
