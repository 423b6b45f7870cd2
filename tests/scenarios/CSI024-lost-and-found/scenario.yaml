about: PostgreSQL finds lost+found in its new ext4 volume, and makes no database beside it
base: healthy-classic-podnet
happens:
- crash: {pod: postgres-0, since: 40m, restarts: 12}
- event: {about: Pod/apps/postgres-0, reason: BackOff, since: 39m, last: 1m, count: 170,
    message: "Back-off restarting failed container postgres in pod postgres-0_apps(06ea39f5-2094-4d0d-a30c-60b55d43324c)"}
write:
  namespaces/apps/pods/postgres-0/postgres/postgres/logs/current.log: |
    2024-07-09T07:49:30.101Z The files belonging to this database system will be owned by user "postgres".
    2024-07-09T07:49:30.120Z initdb: error: directory "/var/lib/postgresql/data" exists but is not empty
    2024-07-09T07:49:30.120Z initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.
    2024-07-09T07:49:30.120Z initdb: hint: Using a mount point directly as the data directory is not recommended.
    2024-07-09T07:49:30.120Z Create a subdirectory under the mount point.
expect:
  finds:
    - code: CSI024
      id: CSI024/Pod/apps/postgres@birch-w1
      severity: critical
      reason: csi-file-access-lost-and-found
      says: ["patch statefulset postgres", '"mountPath":"/var/lib/postgresql/data"', '"subPath":"data"']
      never: [postgres --type merge]
  roots: [CSI024]
