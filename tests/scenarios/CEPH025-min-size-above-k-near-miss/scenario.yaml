about: A pool has min_size k + 1.
base: healthy-classic-podnet
happens:
- answer: {to: osd pool ls detail, set: {/1/erasure_code_profile: ec, /1/size: 3, /1/min_size: 2}}
- answer: {to: osd dump, set: {/erasure_code_profiles: {ec: {k: "1", m: "2"}}}}
expect:
  silent: [CEPH025]
