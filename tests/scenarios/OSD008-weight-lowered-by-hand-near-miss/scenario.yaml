about: somebody has lowered the weight of the OSD that is nearly full; to raise it again would fill it
base: healthy-classic-podnet
happens:
- health: {warn: {OSD_NEARFULL: ["1 nearfull osd(s)", "osd.3 is near full"]}}
- answer:
    to: osd df
    set:
      /nodes/1/crush_weight: 0.6
      /nodes/1/utilization: 86.1
      /summary/average_utilization: 80.2
expect:
  finds:
    - {code: OSD008, severity: warning, says: ["add OSDs or delete data before"]}
