about: One node has no address in the cluster network; the same range works on the others.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-0-qlk7gwxt5-q5htf, since: 35m}
- osd_down: [0]
- answer: {to: osd dump, set: {/osds/1/cluster_addrs/addrvec/0/addr: "10.9.0.13:6802"}}
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {network: {provider: host, addressRanges: {cluster: [10.9.0.0/24], public: [10.64.12.0/24]}}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-0-qlk7gwxt5-q5htf/osd/osd/logs/previous.log: |
    2024-07-09T07:50:31.000000000Z debug 2024-07-09T07:50:31.000+0000 7f1 -1 unable to find any IPv4 address in networks '10.9.0.0/24' interfaces ''
expect:
  finds:
  - {code: OSD006, reason: rook-node-has-no-address-in-range, says: [birch-w1 has no address in 10.9.0.0/24], rules_out: [the same setting works on]}
