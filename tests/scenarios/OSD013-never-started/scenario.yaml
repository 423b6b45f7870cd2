about: an OSD has a number and never ran; what made it is long gone
base: healthy-classic-podnet
happens:
- answer:
    to: osd tree
    set: {/stray: [{id: 6, name: osd.6, type: osd, crush_weight: 0, status: down, reweight: 0}]}
- answer:
    to: status
    set: {/osdmap/num_osds: 7}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_dump_--format_json-pretty: |
    {"epoch": 399, "osds": [{"osd": 6, "up": 0, "in": 0, "state": ["exists", "new"], "up_from": 0}]}
expect:
  finds: [{code: OSD013, severity: warning, says: [osd.6 has an ID but never ran, osd purge 6, "The next step can lose data: wiping"], never: [--yes-i-really-mean-it]}]
  roots: [OSD013]
