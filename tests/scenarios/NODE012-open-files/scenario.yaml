about: an OSD ended for want of open files an hour ago and runs again
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-3-*
    set:
      /status/containerStatuses/0/restartCount: 2
      /status/containerStatuses/0/lastState: {terminated: {exitCode: 1, reason: Error, startedAt: '2024-07-09T05:10:00Z', finishedAt: '2024-07-09T06:31:00Z'}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-3-gl4446jg5h-4g5lg/osd/osd/logs/previous.log: |
    2024-07-09T06:30:59.100Z debug 2024-07-09T06:30:59.000+0000 7f7c0e3bd540 -1 rocksdb: IO error: No such file or directory While open a file for random read: db/003212.sst: Too many open files
expect:
  finds: [{code: NODE012, id: "NODE012/Node/birch-w1#open-files", severity: warning, reason: kubernetes-host-limit-open-files, says: ["LimitNOFILE=1048576"]}]
