about: An OSD is 95.1 % full, and a full ratio of 0.96 frees it.
base: healthy-classic-podnet
happens:
- health: {err: {OSD_FULL: [1 full osd(s), osd.0 is full]}}
- answer: {to: osd df, set: {/nodes/0/utilization: 95.1, /summary/average_utilization: 93}}
expect:
  finds: [{code: OSD008, says: ["set-full-ratio 0.96 "], never: ["0.965"]}]
