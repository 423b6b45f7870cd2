about: MySQL finds lost+found in its new volume, and says so in words of its own
base: healthy-classic-podnet
happens:
- crash: {pod: postgres-0, since: 40m, restarts: 12}
- event: {about: Pod/apps/postgres-0, reason: BackOff, since: 39m, last: 1m, count: 170,
    message: "Back-off restarting failed container postgres in pod postgres-0_apps(06ea39f5-2094-4d0d-a30c-60b55d43324c)"}
patch:
  - path: namespaces/apps/core/pods.yaml
    name: postgres-0
    set: {/spec/containers/0/image: "docker.io/library/mysql:5.7", /spec/containers/0/volumeMounts/0/mountPath: /var/lib/mysql}
write:
  namespaces/apps/pods/postgres-0/postgres/postgres/logs/current.log: |
    2024-07-09T07:49:30.101Z 2024-07-09 07:49:30+00:00 [Note] [Entrypoint]: Initializing database files
    2024-07-09T07:49:30.120Z 2024-07-09T07:49:30.120113Z 0 [ERROR] --initialize specified but the data directory has files in it. Aborting.
    2024-07-09T07:49:30.120Z 2024-07-09T07:49:30.120154Z 0 [ERROR] Aborting
expect:
  finds:
    - {code: CSI024, severity: critical, reason: csi-file-access-not-empty, says: ['"subPath":"data"']}
  roots: [CSI024]
