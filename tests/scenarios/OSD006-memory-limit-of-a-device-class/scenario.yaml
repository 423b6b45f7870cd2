about: The small memory limit is that of a device class, so a patch of spec.resources.osd would only lower the other OSDs.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, since: 35m, exit: 134, restarts: 21}
- crash: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, since: 35m, exit: 134, restarts: 21}
patch:
  - {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, set: {/spec/resources/osd: {limits: {memory: "8Gi"}}, /spec/resources/osd-ssd: {limits: {memory: "1Gi"}}}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-4-fdmw5hdgr-tq4tq, set: {/spec/containers/0/resources: {limits: {memory: "1Gi"}}}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-5-dx55gg29t6-ltrtg, set: {/spec/containers/0/resources: {limits: {memory: "1Gi"}}}}
expect:
  finds:
    - code: OSD006
      id: "OSD006/Deployment/rook-ceph/rook-ceph-osd-4#memory"
      severity: critical
      says: ["spec.resources.osd-ssd.limits.memory in CephCluster rook-ceph/rook-ceph to 4Gi"]
      never: ['"osd":{']
