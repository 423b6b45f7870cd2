about: MongoDB may not write to its data folder, and calls it read-only
base: healthy-classic-podnet
happens:
- crash: {pod: postgres-0, since: 40m, restarts: 12, exit: 100}
- event: {about: Pod/apps/postgres-0, reason: BackOff, since: 39m, last: 1m, count: 170,
    message: "Back-off restarting failed container postgres in pod postgres-0_apps(06ea39f5-2094-4d0d-a30c-60b55d43324c)"}
patch:
  - path: namespaces/apps/core/pods.yaml
    name: postgres-0
    merge: {spec: {securityContext: {runAsUser: 999}}}
    set: {/spec/containers/0/image: "docker.io/library/mongo:6.0", /spec/containers/0/volumeMounts/0/mountPath: /data/db}
write:
  namespaces/apps/pods/postgres-0/postgres/postgres/logs/current.log: |
    2024-07-09T07:49:30.101Z {"t":{"$date":"2024-07-09T07:49:30.101+00:00"},"s":"E",  "c":"CONTROL",  "id":20557,   "ctx":"initandlisten","msg":"DBException in initAndListen, terminating","attr":{"error":"IllegalOperation: Attempted to create a lock file on a read-only directory: /data/db"}}
    2024-07-09T07:49:30.104Z {"t":{"$date":"2024-07-09T07:49:30.104+00:00"},"s":"I",  "c":"CONTROL",  "id":23138,   "ctx":"initandlisten","msg":"Shutting down","attr":{"exitCode":100}}
expect:
  finds:
    - {code: CSI024, severity: critical, reason: csi-file-access-denied, says: ['"fsGroup":999']}
  roots: [CSI024]
