about: a Deployment needs an fsGroup, and its rolling update would wait for the ReadWriteOnce volume of the crashing pod
base: healthy-classic-podnet
happens:
- crash: {pod: postgres-0, since: 40m, restarts: 12}
- event: {about: Pod/apps/postgres-0, reason: BackOff, since: 39m, last: 1m, count: 170,
    message: "Back-off restarting failed container postgres in pod postgres-0_apps(06ea39f5-2094-4d0d-a30c-60b55d43324c)"}
patch:
  - path: namespaces/apps/core/pods.yaml
    name: postgres-0
    merge:
      metadata: {ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: blog-66c8, uid: 3d0e, controller: true}]}
      spec: {securityContext: {runAsUser: 1000}}
write:
  namespaces/apps/pods/postgres-0/postgres/postgres/logs/current.log: |
    2024-07-09T07:49:30.101Z unable to open database file (14) SQLITE_CANTOPEN
expect:
  finds:
    - {code: CSI024, severity: critical, says: ['patch deployment blog', '"strategy":{"rollingUpdate":null,"type":"Recreate"', '"fsGroup":1000']}
  roots: [CSI024]
