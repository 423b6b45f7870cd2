about: the pool of a volume was given a CRUSH rule of the kind MSR, by which no kernel finds an OSD
base: healthy-classic-podnet
happens:
- wait: {pod: postgres-0, since: 40m}
- event: {about: Pod/apps/postgres-0, reason: FailedMount, since: 40m, last: 1m, count: 20,
    message: "MountVolume.MountDevice failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : rpc error: code = Internal desc = rbd: map failed with error an error (exit status 5) occurred while running rbd args: [--id csi-rbd-node map replicapool/csi-vol-1 --device-type krbd], rbd error output: rbd: sysfs write failed rbd: map failed: (5) Input/output error"}
- answer: {to: osd crush rule dump, set: {/1/type: 4}}
expect:
  finds:
    - {code: CSI011, severity: critical, says: ["pool replicapool uses CRUSH rule replicapool of type MSR", "crush-osds-per-failure-domain"]}
  roots: [CSI011]
