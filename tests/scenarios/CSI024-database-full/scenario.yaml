about: the volume of a PostgreSQL is full; it names its files from its own folder, without a path
base: healthy-classic-podnet
happens:
- crash: {pod: postgres-0, since: 40m, restarts: 12}
- event: {about: Pod/apps/postgres-0, reason: BackOff, since: 39m, last: 1m, count: 170,
    message: "Back-off restarting failed container postgres in pod postgres-0_apps(06ea39f5-2094-4d0d-a30c-60b55d43324c)"}
write:
  namespaces/apps/pods/postgres-0/postgres/postgres/logs/current.log: |
    2024-07-09T07:49:30.101Z 2024-07-09 07:49:30.101 UTC [1] FATAL:  could not write lock file "postmaster.pid": No space left on device
expect:
  finds:
    - {code: CSI024, severity: critical, says: ["is full", '"storage":"40Gi"']}
  roots: [CSI024]
