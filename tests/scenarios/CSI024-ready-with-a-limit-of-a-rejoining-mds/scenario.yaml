about: The limit of entries in a directory is lowered for the MDS that holds the rank, which is not active yet.
base: healthy-classic-podnet
happens:
- answer: {to: fs dump, set: {/filesystems/0/mdsmap/info/gid_4222/state: "up:rejoin"}}
write:
  namespaces/apps/pods/media-krcksv6s4-xdpw5/media/media/logs/current.log: |
    2024-07-09T07:52:11Z touch: cannot touch '/srv/in/f101': No space left on device
    2024-07-09T07:52:21Z touch: cannot touch '/srv/in/f101': No space left on device
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stdout: end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bt9gx/csi-cephfsplugin/inspect_mounts.stdout: |
    mount 9e50f58c-94ae-44a4-a712-9d8948310b44 pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0 rw -
    stat 9e50f58c-94ae-44a4-a712-9d8948310b44 pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0 4096 2621440 2000000 655360 9000
    end
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-wqwhk/csi-cephfsplugin/inspect_mounts.stdout: end
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json-pretty: '[{"section": "mds.shared-a", "name": "mds_bal_fragment_size_max", "value": "100"}]'
expect:
  finds: [{code: CSI024, severity: critical, says: [lowered to 100, config rm mds.shared-a mds_bal_fragment_size_max]}]
