about: SQLite cannot open its file on a new volume, which belongs to root
base: healthy-classic-podnet
happens:
- crash: {pod: postgres-0, since: 40m, restarts: 12}
- event: {about: Pod/apps/postgres-0, reason: BackOff, since: 39m, last: 1m, count: 170,
    message: "Back-off restarting failed container postgres in pod postgres-0_apps(06ea39f5-2094-4d0d-a30c-60b55d43324c)"}
patch:
  - path: namespaces/apps/core/pods.yaml
    name: postgres-0
    merge: {spec: {securityContext: {runAsUser: 65532}}}
write:
  namespaces/apps/pods/postgres-0/postgres/postgres/logs/current.log: |
    2024-07-09T07:49:30.101Z {"level":"fatal","msg":"open store: unable to open database file (14) SQLITE_CANTOPEN"}
expect:
  finds:
    - {code: CSI024, severity: critical, reason: csi-file-access-unopened, says: ['"fsGroup":65532']}
  roots: [CSI024]
