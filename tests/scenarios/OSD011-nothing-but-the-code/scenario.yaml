about: "Flags of the whole cluster are told without the nodes and the osd dump; one of them is new."
base: healthy-classic-podnet
happens:
- health: {warn: {OSDMAP_FLAGS: ["pauserec,noout flag(s) set"]}}
remove:
- cluster-scoped-resources/core/nodes
- ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_dump_--format_json-pretty
expect:
  finds:
  - code: OSD011
    id: OSD011/CephCluster/rook-ceph/rook-ceph#hold
    says: [noout is set cluster-wide, osd unset noout]
  - code: OSD011
    id: OSD011/CephCluster/rook-ceph/rook-ceph#other
    says: [pauserec is set cluster-wide]
