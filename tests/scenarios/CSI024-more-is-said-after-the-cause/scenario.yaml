about: Elasticsearch may not lock its data folder; it and its launcher say afterwards that it ended
base: healthy-classic-podnet
happens:
- crash: {pod: postgres-0, since: 40m, restarts: 12}
- event: {about: Pod/apps/postgres-0, reason: BackOff, since: 39m, last: 1m, count: 170,
    message: "Back-off restarting failed container postgres in pod postgres-0_apps(06ea39f5-2094-4d0d-a30c-60b55d43324c)"}
patch:
  - path: namespaces/apps/core/pods.yaml
    name: postgres-0
    set: {/spec/containers/0/image: "docker.elastic.co/elasticsearch/elasticsearch:8.12.2", /spec/containers/0/volumeMounts/0/mountPath: /usr/share/elasticsearch/data}
write:
  namespaces/apps/pods/postgres-0/postgres/postgres/logs/current.log: |
    2024-07-09T07:49:30.101Z {"@timestamp":"2024-07-09T07:49:30.100Z", "log.level":"ERROR", "message":"fatal exception while booting Elasticsearch", "error.type":"java.lang.IllegalStateException", "error.message":"failed to obtain node locks, tried [/usr/share/elasticsearch/data]; maybe these locations are not writable or multiple nodes were started on the same data path?"}
    2024-07-09T07:49:30.210Z ERROR: Elasticsearch did not exit normally - check the logs at /usr/share/elasticsearch/logs/docker-cluster.log
    2024-07-09T07:49:30.260Z 
    2024-07-09T07:49:30.260Z ERROR: Elasticsearch exited unexpectedly, with exit code 1
expect:
  finds:
    - {code: CSI024, severity: critical, reason: csi-file-access-denied}
  roots: [CSI024]
