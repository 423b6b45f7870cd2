about: three disks were made twice as large, and their OSDs keep the weight of before, so the others fill up
base: healthy-classic-podnet
happens:
- health: {warn: {OSD_NEARFULL: ["2 nearfull osd(s)", "osd.3 is near full", "osd.5 is near full"]}}
- answer: {to: osd tree, set: {/nodes/3/crush_weight: 0.4656, /nodes/6/crush_weight: 0.4656, /nodes/9/crush_weight: 0.4656}}
- answer:
    to: osd df
    set:
      /nodes/0/crush_weight: 0.4656
      /nodes/2/crush_weight: 0.4656
      /nodes/4/crush_weight: 0.4656
      /nodes/1/utilization: 86.1
      /nodes/3/utilization: 84.7
      /nodes/5/utilization: 86.4
      /summary/average_utilization: 64.4
expect:
  finds:
    - code: OSD008
      severity: warning
      says: ["osd.3 (86 %)", "the CRUSH weight of osd.0, osd.1 and osd.2 does not match their size", "osd crush reweight osd.0 0.93132"]
  roots: [OSD008]
