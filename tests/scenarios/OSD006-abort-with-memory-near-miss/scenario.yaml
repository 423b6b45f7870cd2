about: An OSD aborts with a limit that is large enough, so the reason is another.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, since: 35m, exit: 134, restarts: 21}
patch:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-5-dx55gg29t6-ltrtg, set: {/spec/containers/0/resources: {limits: {memory: "4Gi"}}}}
expect:
  finds:
    - {code: OSD006, id: OSD006/Deployment/rook-ceph/rook-ceph-osd-5, severity: warning, says: ["code 134"]}
