about: The encrypted disk is still open from before, so the job cannot open it.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-prepare-birch-w2-jmns8, since: 35m, restarts: 6}
patch:
- path: namespaces/rook-ceph/batch/jobs.yaml
  name: rook-ceph-osd-prepare-birch-w2
  merge:
    status:
      succeeded: null
      completionTime: null
      conditions: []
      active: 1
      failed: 0
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w2-jmns8/provision/provision/logs/current.log: |
    2024-07-09T07:50:30.120913Z 2024-07-09 07:50:30.120913 I | cephosd: skipping device "/mnt/set1-data-2mv4hd" because it contains a filesystem "crypto_LUKS"
    2024-07-09T07:50:30.946319885Z 2024-07-09 07:50:30.946319 I | exec: Command "cryptsetup" output: "Device set1-data-2mv4hd-block-dmcrypt already exists.\nCommand failed with code -5 (device already exists or device is busy)."
    2024-07-09T07:50:31.002117Z 2024-07-09 07:50:31.002117 C | rookcmd: failed to configure devices: failed to open encrypted block device "/mnt/set1-data-2mv4hd" on "set1-data-2mv4hd-block-dmcrypt": exit status 5
expect:
  finds:
  - code: OSD002
    severity: warning
    reason: rook-device-already-exists
    says: ["dmsetup remove set1-data-2mv4hd-block-dmcrypt"]
