about: The startup probe ends two OSDs again and again, and their logs do not say why they are slow.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-1-*, since: 50m, restarts: 29, exit: 137, container: osd}
- crash: {pod: rook-ceph-osd-4-*, since: 50m, restarts: 28, exit: 137, container: osd}
- osd_down: [1, 4]
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-wd25qnswm7-4sbff, reason: Unhealthy, since: 50m, last: 4m, count: 262, from: kubelet, message: "Startup probe failed: no valid command found; 10 closest matches:"}
- event: {about: Pod/rook-ceph/rook-ceph-osd-4-fdmw5hdgr-tq4tq, reason: Unhealthy, since: 50m, last: 4m, count: 261, from: kubelet, message: "Startup probe failed: no valid command found; 10 closest matches:"}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-1-wd25qnswm7-4sbff/osd/osd/logs/previous.log: |
    2024-07-09T07:45:01.015Z debug 2024-07-09T07:45:01.015+0000 7f8b  0 bluestore(/var/lib/ceph/osd/ceph-1) _open_db opening the database
  namespaces/rook-ceph/pods/rook-ceph-osd-4-fdmw5hdgr-tq4tq/osd/osd/logs/previous.log: |
    2024-07-09T07:45:01.015Z debug 2024-07-09T07:45:01.015+0000 7f8b  0 bluestore(/var/lib/ceph/osd/ceph-4) _open_db opening the database
expect:
  finds:
  - {code: OSD006, severity: warning, says: [osd.1, osd.4, as its startup probe fails, failureThreshold, if all OSDs may restart]}
  roots: [OSD006]
