about: an OSD is nearly full; all weights are half of the sizes alike, and one OSD is being taken out slowly
base: healthy-classic-podnet
happens:
- health: {warn: {OSD_NEARFULL: ["1 nearfull osd(s)", "osd.3 is near full"]}}
- answer:
    to: osd df
    set:
      /nodes/0/crush_weight: 0.4656
      /nodes/1/crush_weight: 0.4656
      /nodes/2/crush_weight: 0.4656
      /nodes/3/crush_weight: 0.4656
      /nodes/4/crush_weight: 0
      /nodes/5/crush_weight: 0.4656
      /nodes/1/utilization: 86.1
      /summary/average_utilization: 80.2
expect:
  finds:
    - {code: OSD008, severity: warning, says: ["add OSDs or delete data before"]}
