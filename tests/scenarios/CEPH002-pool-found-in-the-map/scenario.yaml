about: Ceph names no pool, and its map shows the one without an application
base: healthy-classic-podnet
happens:
- health: {warn: {POOL_APP_NOT_ENABLED: ["1 pool(s) do not have an application enabled"]}}
- answer: {to: osd pool ls detail, set: {/1/pool_name: scratch, /1/application_metadata: {}}}
expect:
  finds: [{code: CEPH002, says: [application enable scratch]}]
