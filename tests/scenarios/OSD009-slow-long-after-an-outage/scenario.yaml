about: Heartbeats are slow ten minutes after the last one was missed.
base: healthy-classic-podnet
happens:
- health:
    warn:
      OSD_SLOW_PING_TIME_FRONT: ["Slow OSD heartbeats on front (longest 26776.153ms)", "Slow OSD heartbeats on front from osd.0 [] to osd.4 [] 26776.153 msec"]
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-4-fdmw5hdgr-tq4tq/osd/osd/logs/current.log: |
    2024-07-09T07:42:30.700803611Z debug 2024-07-09T07:42:30.697+0000 7f02bf5026c0 -1 osd.4 22 heartbeat_check: no reply from 10.244.2.7:6804 osd.0 since back 2024-07-09T07:40:13.478180+0000 front 2024-07-09T07:40:13.478180+0000
expect:
  finds: [{code: OSD009, activity: current}]
