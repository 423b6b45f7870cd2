about: Ceph 20.2.0 with read affinity, and CephFS volumes.
base: healthy-csi-operator
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      spec: {cephVersion: {image: "quay.io/ceph/ceph:v20.2.0"}, csi: {readAffinity: {enabled: true, crushLocationLabels: [kubernetes.io/hostname, topology.kubernetes.io/zone]}}}
      status: {version: {image: "quay.io/ceph/ceph:v20.2.0", version: 20.2.0-0}, ceph: {versions: {mds: {"ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable)": null, "ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 2}, mgr: {"ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable)": null, "ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 2}, mon: {"ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable)": null, "ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 3}, osd: {"ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable)": null, "ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 6}, overall: {"ceph version 19.2.3 (c92aebb279828e9c3c1f5d24613efca272649e62) squid (stable)": null, "ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 13}}}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v20.2.0"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mgr-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v20.2.0"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-osd-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v20.2.0"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mds-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v20.2.0"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-tools
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v20.2.0"}
  - path: namespaces/rook-ceph/csi.ceph.io/cephconnections.yaml
    name: rook-ceph
    merge: {spec: {readAffinity: {crushLocationLabels: [kubernetes.io/hostname, topology.kubernetes.io/zone]}}}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_versions_--format_json-pretty: |
    {"mon": {"ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 3}, "mgr": {"ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 2}, "osd": {"ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 6}, "mds": {"ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 2}, "overall": {"ceph version 20.2.0 (69f84cc2651aa259a15bc192ddaabd3baba07489) tentacle (stable)": 13}}
expect:
  finds:
    - code: IMG005
      id: IMG005/CephCluster/rook-ceph/rook-ceph#read-affinity
      severity: critical
      says: ["rook issue 16839", "20.2.5 or later", "spec.readAffinity.crushLocationLabels", '"readAffinity":{"enabled":false}']
  roots: [IMG005]
