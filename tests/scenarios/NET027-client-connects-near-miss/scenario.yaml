about: A mount hangs, and its node can connect to the mons on other nodes.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stdout: |
    mount 06ea39f5-2094-4d0d-a30c-60b55d43324c pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951 rw -
    end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_network.stdout: '{"ways": [{"to": "10.244.2.79 3300", "error": ""}, {"to": "10.244.2.79 9", "error": "refused"}, {"to": "10.244.3.79 3300", "error": ""}, {"to": "10.244.3.79 9", "error": "refused"}]}'
  rookdoctor/exec/rook-ceph/rook-ceph-osd-0-qlk7gwxt5-q5htf/log-collector/inspect_network.stdout: '{}'
  rookdoctor/exec/rook-ceph/rook-ceph-osd-1-wd25qnswm7-4sbff/log-collector/inspect_network.stdout: '{}'
  rookdoctor/exec/rook-ceph/rook-ceph-osd-2-q5chrfdz7-c54r5/log-collector/inspect_network.stdout: '{}'
expect:
  silent: [NET027]
  roots: [CSI027]
