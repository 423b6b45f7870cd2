about: A pod fails its probe without a restart, and cannot write /var/lib/postgresql/data/x.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/postgres-0, reason: Unhealthy, since: 1m, last: 5s, message: "Readiness probe failed: HTTP probe failed with statuscode: 500"}
- log: {pod: postgres-0, container: postgres, ends: "2024-07-09T07:52:21Z cannot write /var/lib/postgresql/data/x: Input/output error\n"}
patch:
- {path: namespaces/apps/core/pods.yaml, name: postgres-0, set: {/status/containerStatuses/0/ready: false, /status/conditions: [{type: Ready, status: "False"}]}}
expect:
  finds: [{code: CSI024, says: [postgres-0]}]
