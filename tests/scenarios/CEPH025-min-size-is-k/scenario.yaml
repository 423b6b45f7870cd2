about: A 2+1 pool accepts writes on two shards.
base: healthy-classic-podnet
happens:
- answer: {to: osd pool ls detail, set: {/1/erasure_code_profile: ec, /1/size: 3, /1/min_size: 2}}
- answer: {to: osd dump, set: {/erasure_code_profiles: {ec: {k: "2", m: "1"}}}}
expect:
  finds: [{code: CEPH025, severity: info, says: [no redundancy, Do not raise min_size]}]
