about: A mount hangs, and its node cannot connect to the mons on other nodes.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stdout: |
    mount 06ea39f5-2094-4d0d-a30c-60b55d43324c pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951 rw -
    end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_network.stdout: '{"ways": [{"to": "10.244.2.79 3300", "error": "timeout"}, {"to": "10.244.2.79 9", "error": "refused"}, {"to": "10.244.3.79 3300", "error": "timeout"}, {"to": "10.244.3.79 9", "error": "refused"}]}'
expect:
  finds: [{code: NET027, says: [from birch-w1, iptables -I OUTPUT]}]
  roots: [NET027]
