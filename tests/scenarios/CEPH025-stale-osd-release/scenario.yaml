about: An upgrade was never finished.
base: healthy-classic-podnet
happens:
- answer: {to: osd dump, set: {/require_osd_release: pacific}}
expect:
  finds: [{code: CEPH025, severity: info, says: [require_osd_release is pacific]}]
