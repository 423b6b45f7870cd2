about: All OSDs are up and placement groups do not get through their peering, on a kernel that gives ports away twice.
base: healthy-classic-podnet
happens:
- health:
    warn:
      PG_AVAILABILITY:
      - "Reduced data availability: 2 pgs inactive, 2 pgs peering"
      - "pg 2.1f is stuck peering for 54m, current state peering, last acting [4,0,2]"
      - "pg 2.9 is stuck peering for 54m, current state peering, last acting [1,5,3]"
patch:
- path: cluster-scoped-resources/core/nodes/birch-w2.yaml
  name: birch-w2
  set: {/status/nodeInfo/kernelVersion: 6.0.17-300.fc37.x86_64}
expect:
  finds:
  - {code: CEPH003, reason: ceph-osd-ports-6-0-16, says: [inferred from the kernel version (6.0.17, rpm-ostree rollback]}
