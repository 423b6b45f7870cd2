about: An OSD ends because somebody stopped it. The finding is about its Deployment, and the cure deletes its pod.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, since: 35m}
- log: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, container: osd, ends: "osd.4 512 map says i am stopped by admin. shutting down."}
expect:
  finds: [{code: OSD006, reason: ceph-map-says-i-am-stopped-admin, says: ["delete pod -l app=rook-ceph-osd,ceph-osd-id=4"]}]
