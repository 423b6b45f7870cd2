about: An OSD is nearly full because a pool has one PG, and overlapping CRUSH roots stop the autoscaler, so it is not advised.
base: healthy-classic-podnet
happens:
- answer: {to: osd crush rule dump, set: {/1/steps/0/item_name: default~ssd, /2/steps/0/item_name: default~ssd, /3/steps/0/item_name: default~ssd}}
- answer: {to: osd df, set: {/nodes/0/utilization: 88.1, /nodes/3/utilization: 1.4}}
- answer: {to: osd pool ls detail, set: {/1/pg_num: 1}}
- health: {warn: {OSD_NEARFULL: ["1 nearfull osd(s)", "osd.0 is near full"]}}
expect:
  finds: [{code: OSD008, says: [CRUSH roots overlap, osd pool set .mgr crush_rule], never: [let the autoscaler raise]}]
