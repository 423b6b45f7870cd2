about: a node with many OSDs has no asynchronous I/O left, and its prepare job fails
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-prepare-birch-w2-jmns8
    set:
      /status/phase: Failed
      /status/containerStatuses/0/state: {terminated: {exitCode: 1, reason: Error, finishedAt: "2024-07-09T07:40:00Z"}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w2-jmns8/provision/provision/logs/current.log: |
    2024-07-09T07:39:58.100Z 2024-07-09 07:39:58.100000 D | exec: Running command: stdbuf -oL ceph-volume --log-path /tmp/ceph-log raw prepare --bluestore --data /dev/sdx
    2024-07-09T07:39:59.100Z 2024-07-09 07:39:59.100000 I | cephosd: stderr: 2024-07-09T07:39:59.000+0000 7f7c0e3bd540 -1 bdev(0x55d0 /var/lib/ceph/osd/ceph-9//block) _aio_start io_setup(2) failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr
    2024-07-09T07:40:00.100Z 2024-07-09 07:40:00.100000 C | rookcmd: failed to configure devices: failed to initialize osd
expect:
  finds: [{code: NODE012, id: "NODE012/Node/birch-w2#fs.aio-max-nr", severity: critical, reason: kubernetes-host-limit-fs-aio-max-nr, says: ["rook-ceph-osd-prepare-birch-w2-jmns8 failed", "sysctl -p /etc/sysctl.d/90-ceph-aio.conf"]}]
