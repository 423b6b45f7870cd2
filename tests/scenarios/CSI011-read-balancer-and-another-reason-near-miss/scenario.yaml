about: the read balancer made its mappings, and the mount fails as Ceph refuses the key
base: healthy-classic-podnet
happens:
- wait: {pod: postgres-0, since: 40m}
- event: {about: Pod/apps/postgres-0, reason: FailedMount, since: 40m, last: 1m, count: 20,
    message: "MountVolume.MountDevice failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : rpc error: code = Internal desc = rados: ret=-13, Permission denied"}
- answer: {to: osd dump, set: {/pg_upmap_primaries: [{pgid: "2.3", primary_osd: 4}, {pgid: "2.6", primary_osd: 5}]}}
expect:
  finds:
    - {code: CSI011, severity: critical, reason: csi-volume-call-denied}
