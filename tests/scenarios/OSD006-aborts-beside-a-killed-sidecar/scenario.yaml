about: An OSD aborts, and its sidecar is OOMKilled. That does not make the OSD's log wrong.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, container: log-collector, since: 35m, exit: 137, reason: OOMKilled}
- crash: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, container: osd, since: 35m, exit: 134, restarts: 7}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-4-fdmw5hdgr-tq4tq/osd/osd/logs/previous.log: |
    *** Caught signal (Aborted) **
     1: (ceph::__ceph_assert_fail(char const*, char const*, int, char const*)+0x188) [0x55aa00001000]
     2: (ECUtil::decode(ECUtil::stripe_info_t const&)+0x100) [0x55aa00002000]
expect:
  finds: [{code: OSD006, says: ["it crashes in ECUtil::decode"]}, {code: NODE009, never: [ECUtil]}]
  roots: [NODE009, OSD006]
