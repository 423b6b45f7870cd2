about: "The code without details; it is not lost."
base: healthy-classic-podnet
happens:
- health: {warn: {POOL_APP_NOT_ENABLED: ["1 pool(s) do not have an application enabled"]}}
expect:
  finds:
  - code: CEPH002
    severity: warning
    says: [Ceph does not list them, application enable <pool>]
  silent: [CEPH001]
