about: the disk of osd.0 was made four times as large, and data is still spread as before
base: healthy-classic-podnet
happens:
- answer: {to: osd df, set: {/nodes/0/kb: 4000000000, /nodes/0/utilization: 8.6}}
- answer: {to: status, set: {/pgmap/bytes_total: 9216000000000}}
expect:
  finds: [{code: OSD019, severity: warning, says: [data is placed on osd.0 as if the disks were still smaller, osd crush reweight osd.0 3.72529, allowOsdCrushWeightUpdate]}]
  roots: [OSD019]
