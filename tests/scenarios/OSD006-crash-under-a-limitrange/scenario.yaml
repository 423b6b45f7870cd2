about: An OSD crashes on a memory limit that a LimitRange has set.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-5-dx55gg29t6-ltrtg, since: 5m, exit: 139}
- log:
    pod: rook-ceph-osd-5-dx55gg29t6-ltrtg
    container: osd
    ends: |
      ./src/common/config.cc: In function 'void md_config_t::set_val_default(ConfigValues&, const ConfigTracker&, std::string_view, const std::string&)' thread 7f4ee1b5e880
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-5-dx55gg29t6-ltrtg
  merge: {metadata: {annotations: {kubernetes.io/limit-ranger: "LimitRanger plugin set: memory limit for container osd"}}}
  set: {/spec/containers/0/resources/limits/memory: 48Mi}
expect:
  finds: [{code: OSD006, reason: admission-default, confidence: high}]
