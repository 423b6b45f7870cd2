about: the disk of osd.4 fails, and the same node is short of disk
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, since: 32m}
- event: {about: Node/birch-w2, reason: EvictionThresholdMet, since: 32m, last: 1m, count: 12,
    message: Attempting to reclaim ephemeral-storage}
patch:
- path: cluster-scoped-resources/core/nodes/birch-w2.yaml
  name: birch-w2
  merge:
    status:
      conditions:
      - {type: DiskPressure, status: 'True', reason: KubeletHasDiskPressure, message: kubelet has disk pressure, lastHeartbeatTime: '2024-07-09T07:51:31Z', lastTransitionTime: '2024-07-09T07:20:31Z'}
      - {type: Ready, status: 'True', reason: KubeletReady, message: ready, lastHeartbeatTime: '2024-07-09T07:51:31Z', lastTransitionTime: '2024-07-03T01:52:31Z'}
write: {namespaces/rook-ceph/pods/rook-ceph-osd-4-fdmw5hdgr-tq4tq/osd/osd/logs/previous.log: 'debug 2024-07-09T07:49:14.100+0000 7f1 -1 bluestore(/var/lib/ceph/osd/ceph-4/block) _read_bdev_label failed to read from /var/lib/ceph/osd/ceph-4/block: (5) Input/output error

    debug 2024-07-09T07:49:14.101+0000 7f1 -1  ** ERROR: osd init failed: (5) Input/output error

    '}
expect:
  finds: [{code: NODE002, reason: kubernetes-node-room-disk-pressure, says: ['crictl rmi --prune  # on birch-w2']}]
  roots: [OSD006, NODE002]
  below: {OSD007: OSD006}
