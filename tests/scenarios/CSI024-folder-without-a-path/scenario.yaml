about: Redis may not make a folder in its new volume, and names it from its own folder, without a path
base: healthy-classic-podnet
happens:
- crash: {pod: postgres-0, since: 40m, restarts: 12}
- event: {about: Pod/apps/postgres-0, reason: BackOff, since: 39m, last: 1m, count: 170,
    message: "Back-off restarting failed container postgres in pod postgres-0_apps(06ea39f5-2094-4d0d-a30c-60b55d43324c)"}
patch:
  - path: namespaces/apps/core/pods.yaml
    name: postgres-0
    merge: {spec: {securityContext: {runAsUser: 999}}}
    set: {/spec/containers/0/image: "docker.io/library/redis:7.2", /spec/containers/0/volumeMounts/0/mountPath: /data}
write:
  namespaces/apps/pods/postgres-0/postgres/postgres/logs/current.log: |
    2024-07-09T07:49:30.101Z 1:M 09 Jul 2024 07:49:30.101 * Server initialized
    2024-07-09T07:49:30.102Z 1:M 09 Jul 2024 07:49:30.102 # Can't open or create append-only dir appendonlydir: Permission denied
expect:
  finds:
    - {code: CSI024, severity: critical, reason: csi-file-access-denied, says: ['"fsGroup":999']}
  roots: [CSI024]
