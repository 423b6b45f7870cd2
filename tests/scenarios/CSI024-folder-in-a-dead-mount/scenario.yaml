about: the kubelet cannot look at the subPath of a volume, as the client of the node is on the blocklist
base: healthy-classic-podnet
happens:
- wait: {pod: postgres-0, since: 33m, reason: CreateContainerConfigError}
- event: {about: Pod/apps/postgres-0, reason: Failed, since: 33m, last: 1m, count: 148, message: "Error: failed to prepare subPath for volumeMount \"data\" of container \"postgres\""}
- answer: {to: osd dump, set: {/blocklist: {"10.64.12.12:0/1830427766": "2024-07-09T08:18:31.183211+0000"}}}
expect:
  finds:
    - {code: CSI024, severity: critical, says: ["Ceph has blocklisted the client on birch-w1"]}
  roots: [CSI024]
