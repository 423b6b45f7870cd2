about: An OSD is 97 % full, and refuses writes at any full ratio.
base: healthy-classic-podnet
happens:
- health: {err: {OSD_FULL: [1 full osd(s), osd.0 is full]}}
- answer: {to: osd df, set: {/nodes/0/utilization: 97.0, /summary/average_utilization: 93}}
expect:
  finds: [{code: OSD008, says: [does not help], never: [set-full-ratio 0.96, set-full-ratio 0.97]}]
