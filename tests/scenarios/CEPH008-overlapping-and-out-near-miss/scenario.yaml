about: The roots of the pools overlap, and one OSD is empty, because it is out.
base: healthy-classic-podnet
happens:
- answer: {to: osd crush rule dump, set: {/1/steps/0/item_name: default~ssd, /2/steps/0/item_name: default~ssd, /3/steps/0/item_name: default~ssd}}
- answer: {to: osd df, set: {/nodes/3/utilization: 0, /nodes/3/reweight: 0}}
expect:
  finds: [{code: CEPH008, severity: info, says: [the PG autoscaler is not scaling any pool]}]
