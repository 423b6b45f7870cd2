about: The liveness probe ends an OSD whose socket does not know the probe's command yet.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, since: 35m, exit: 137, restarts: 7}
- event: {about: Pod/rook-ceph/rook-ceph-osd-4-fdmw5hdgr-tq4tq, reason: Unhealthy, message: "Liveness probe failed: admin_socket: invalid command", since: 35m, last: 2m, count: 21}
expect:
  finds:
  - {code: OSD006, reason: ceph-osd-start-admin-socket-invalid-command}
