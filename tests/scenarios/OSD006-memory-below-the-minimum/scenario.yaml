about: The memory limit of the OSDs makes an osd_memory_target that Ceph does not take, and they abort at once.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, since: 35m, exit: 134, restarts: 21}
- crash: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, since: 35m, exit: 134, restarts: 21}
patch:
  - {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, set: {/spec/resources/osd: {limits: {memory: "1Gi"}}}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-4-fdmw5hdgr-tq4tq, set: {/spec/containers/0/resources: {limits: {memory: "1Gi"}}}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-5-dx55gg29t6-ltrtg, set: {/spec/containers/0/resources: {limits: {memory: "1Gi"}}}}
expect:
  finds:
    - code: OSD006
      id: "OSD006/Deployment/rook-ceph/rook-ceph-osd-4#memory"
      severity: critical
      says: ["osd.4, osd.5 do not start: their memory limit of 1Gi sets osd_memory_target to 819 MiB", "least 896 MiB", "spec.resources.osd.limits.memory in CephCluster rook-ceph/rook-ceph to 4Gi"]
