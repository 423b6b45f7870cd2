about: An OSD ends while it decodes, and the resource of the pool has the chunks that it was made with.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, since: 35m, exit: 134, restarts: 7}
- answer: {to: osd pool ls detail, set: {/1/size: 5, /1/erasure_code_profile: replicapool_ecprofile}}
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml
  name: replicapool
  set: {/spec/erasureCoded: {dataChunks: 3, codingChunks: 2}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-4-fdmw5hdgr-tq4tq/osd/osd/logs/previous.log: |
    *** Caught signal (Aborted) **
     1: (ceph::__ceph_assert_fail(char const*, char const*, int, char const*)+0x188) [0x55aa00001000]
     2: (ECUtil::decode(ECUtil::stripe_info_t const&)+0x100) [0x55aa00002000]
expect:
  finds:
  - code: OSD006
    reason: stack-trace
    says: ["it crashes in ECUtil::decode"]
