about: the disk of osd.0 was made larger, and BlueStore takes the new space for used
base: healthy-classic-podnet
happens:
- health: {warn: {OSD_NEARFULL: ["1 nearfull osd(s)", "osd.0 is near full"]}}
- answer: {to: osd df, set: {/nodes/0/utilization: 86.1, /nodes/0/kb: 1500000000, /nodes/0/kb_used: 1246251369, /nodes/0/kb_used_data: 742118400}}
- answer: {to: status, set: {/pgmap/bytes_total: 6900000000000}}
expect:
  finds: [{code: OSD008, severity: warning, says: [the disks of osd.0 were expanded, counts the new space as used, kill -9]}]
  silent: [OSD019]
