about: An OSD never ran, and the limit of the job that made it is large enough.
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
patch:
- {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, merge: {spec: {resources: {prepareosd: {limits: {memory: 2Gi}}}}}}
expect:
  finds: [{code: OSD013, says: ["was interrupted\nfind the half-prepared disk"]}]
