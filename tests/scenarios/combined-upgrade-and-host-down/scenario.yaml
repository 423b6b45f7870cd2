about: "An upgrade stopped half-way: one OSD is labelled, and a host with two others is lost."
base: healthy-classic-podnet
happens:
- lose_node: {node: birch-w3, since: 21m 31s}
- osd_down: [2, 5]
- mon_down: [c]
patch:
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-osd-0
  merge: {metadata: {labels: {ceph.rook.io/do-not-reconcile: "true"}}}
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge: {spec: {cephVersion: {image: "quay.io/ceph/ceph:v18.2.4"}}}
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-mon-*
  set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18.2.4"}
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-mgr-*
  set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18.2.4"}
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-osd-1
  set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18.2.4"}
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-osd-3
  set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18.2.4"}
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-osd-4
  set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18.2.4"}
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-mds-*
  set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18.2.4"}
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-rgw-*
  set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18.2.4"}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_versions_--format_json-pretty: |
    {"mon": {"ceph version 18.2.4 (e7) reef (stable)": 3}, "mgr": {"ceph version 18.2.4 (e7) reef (stable)": 2}, "osd": {"ceph version 18.2.4 (e7) reef (stable)": 3, "ceph version 18.2.2 (53) reef (stable)": 3}, "overall": {"ceph version 18.2.4 (e7) reef (stable)": 8, "ceph version 18.2.2 (53) reef (stable)": 3}}
expect:
  roots: [NODE001, OPR006]
  below: {IMG001: OPR006, OSD007: NODE001, CEPH004: OSD007}
  finds:
  - {code: IMG001, reason: do-not-reconcile-left, says: ["osd: 18.2.2 (3), 18.2.4 (3)", osd.0]}
  silent: [IMG003, CEPH001]
