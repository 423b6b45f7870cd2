about: An OSD that once ran is left in the map, and the previous log of a prepare pod is gone.
base: healthy-classic-podnet
happens:
- answer:
    to: osd tree
    set: {/stray: [{id: 6, name: osd.6, type: osd, crush_weight: 0, status: down, reweight: 0}]}
- answer: {to: status, set: {/osdmap/num_osds: 7}}
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-prepare-birch-w2-jmns8
  set: {/status/containerStatuses/0/restartCount: 1}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_dump_--format_json-pretty: |
    {"epoch": 399, "osds": [{"osd": 6, "up": 0, "in": 0, "state": ["autoout", "exists"], "up_from": 120}]}
expect:
  finds: [{code: OSD013, says: [left over from a removal]}]
  unknown: [OSD002]
