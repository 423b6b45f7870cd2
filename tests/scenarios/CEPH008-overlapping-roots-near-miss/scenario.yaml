about: The roots of the pools overlap, and the data lies evenly all the same.
base: healthy-classic-podnet
happens:
- answer: {to: osd crush rule dump, set: {/1/steps/0/item_name: default~ssd, /2/steps/0/item_name: default~ssd, /3/steps/0/item_name: default~ssd}}
expect:
  finds: [{code: CEPH008, severity: info, says: [the PG autoscaler is not scaling any pool]}]
