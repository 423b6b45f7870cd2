about: the job was OOMKilled after ceph-volume wrote the label; the next run takes the disk for an existing OSD, which never ran
base: healthy-classic-podnet
happens:
- answer:
    to: osd tree
    set: {/stray: [{id: 6, name: osd.6, type: osd, crush_weight: 0, status: down, reweight: 1}]}
- answer:
    to: status
    set: {/osdmap/num_osds: 7}
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-prepare-birch-w2-jmns8
  set:
    /status/containerStatuses/0/restartCount: 1
    /status/containerStatuses/0/lastState: {terminated: {exitCode: 137, reason: OOMKilled, startedAt: "2024-07-09T07:19:10Z", finishedAt: "2024-07-09T07:19:41Z"}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_dump_--format_json-pretty: |
    {"epoch": 399, "osds": [{"osd": 6, "up": 0, "in": 1, "state": ["exists", "new"], "up_from": 0}]}
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w2-jmns8/provision/provision/logs/previous.log: |
    2024-07-09T07:19:40.882408955Z 2024-07-09 07:19:40.882408 I | cephosd: configuring new raw device "/dev/sdd"
    2024-07-09T07:19:41.241309207Z 2024-07-09 07:19:41.241309 D | exec: Running command: stdbuf -oL ceph-volume raw prepare --bluestore --data /dev/sdd
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w2-jmns8/provision/provision/logs/current.log: |
    2024-07-09T07:19:45.882408955Z 2024-07-09 07:19:45.882408 I | cephosd: skipping device "sdd", detected an existing OSD. UUID=e3e70682-c209-4cac-a29f-6fbed82c07cd
    2024-07-09T07:19:46.882408955Z 2024-07-09 07:19:46.882408 I | cephosd: 0 ceph-volume raw osd devices configured on this node
expect:
  finds: [{code: OSD002, severity: warning, says: [OOMKilled while creating osd.6 on /dev/sdd, spec.resources.prepareosd]}]
  silent: [OSD013]
  roots: [OSD002]
