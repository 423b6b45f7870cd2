about: The osdmap has a high epoch, and the bundle does not say which is the oldest.
base: healthy-classic-podnet
happens:
- answer: {to: osd dump, set: {/epoch: 90000}}
expect:
  unknown: [CEPH025]
