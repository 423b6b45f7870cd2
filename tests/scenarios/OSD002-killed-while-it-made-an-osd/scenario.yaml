about: the job was killed for memory while it made osd.6; its next run found the disk in use and ended well
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-prepare-birch-w2-jmns8
    set:
      /status/containerStatuses/0/restartCount: 1
      /status/containerStatuses/0/lastState: {terminated: {exitCode: 137, reason: OOMKilled, startedAt: "2024-07-09T07:19:10Z", finishedAt: "2024-07-09T07:19:41Z"}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w2-jmns8/provision/provision/logs/previous.log: |
    2024-07-09T07:19:40.882408955Z 2024-07-09 07:19:40.882408 I | cephosd: configuring new raw device "/dev/sdd"
    2024-07-09T07:19:41.241309207Z 2024-07-09 07:19:41.241309 I | cephosd: Running command: /usr/bin/ceph-osd --cluster ceph --osd-objectstore bluestore --mkfs -i 6 --monmap /var/lib/ceph/osd/ceph-6/activate.monmap --setuser ceph
expect:
  finds: [{code: OSD002, id: "OSD002/Job/rook-ceph/rook-ceph-osd-prepare-birch-w2#osd.6", severity: warning, says: [OOMKilled while creating osd.6 on /dev/sdd, spec.resources.prepareosd, "purge osd.6, which never held data", "The next step can lose data: wiping"]}]
  roots: [OSD002]
