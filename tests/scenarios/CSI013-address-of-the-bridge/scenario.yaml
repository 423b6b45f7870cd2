about: 10.244.1.1 is on the blocklist, and the bridge of birch-w1 has 10.244.1.1.
base: healthy-classic-podnet
happens:
- answer: {to: osd dump, set: {/range_blocklist: {"cidr:10.244.1.1:0/32": "2029-07-09T07:00:00.000000+0000"}}}
write:
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_addresses.stdout: '["10.244.1.1", "127.0.0.1"]'
expect:
  finds: [{code: CSI013, says: [birch-w1, range rm 10.244.1.1/32]}]
