about: the job was OOMKilled, and the next run finds an OSD on the disk, but every OSD in the map has run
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
    2024-07-09T07:19:41.241309207Z 2024-07-09 07:19:41.241309 D | exec: Running command: stdbuf -oL ceph-volume raw prepare --bluestore --data /dev/sdd
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w2-jmns8/provision/provision/logs/current.log: |
    2024-07-09T07:19:45.882408955Z 2024-07-09 07:19:45.882408 I | cephosd: skipping device "sdd", detected an existing OSD. UUID=e3e70682-c209-4cac-a29f-6fbed82c07cd
    2024-07-09T07:19:46.882408955Z 2024-07-09 07:19:46.882408 I | cephosd: 0 ceph-volume raw osd devices configured on this node
expect:
  silent: [OSD002]
