about: The limit of the LimitRange is large enough.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, since: 5m, exit: 139}
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-5-dx55gg29t6-ltrtg
  merge: {metadata: {annotations: {kubernetes.io/limit-ranger: "LimitRanger plugin set: memory limit for container osd"}}}
expect:
  finds: [{code: OSD006, never: [LimitRange]}]
