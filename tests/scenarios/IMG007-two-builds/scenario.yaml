about: "The image is v18, and a node that was added last week pulled a later build of it."
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      spec: {cephVersion: {image: "quay.io/ceph/ceph:v18"}}
      status: {version: {image: "quay.io/ceph/ceph:v18"}, ceph: {versions: {overall: {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 10, "ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 4}}}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mgr-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-osd-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mds-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-rgw-*
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18"}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-tools
    set: {/spec/template/spec/containers/0/image: "quay.io/ceph/ceph:v18"}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mon-*
    set: {/spec/containers/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/imageID: "quay.io/ceph/ceph@sha256:fc3b8c7814b07160871b89c85d1fb1f093f85ecb1592f9de1a938ebd8a46a0c2"}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mgr-*
    set: {/spec/containers/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/imageID: "quay.io/ceph/ceph@sha256:fc3b8c7814b07160871b89c85d1fb1f093f85ecb1592f9de1a938ebd8a46a0c2"}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-*
    set: {/spec/containers/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/imageID: "quay.io/ceph/ceph@sha256:fc3b8c7814b07160871b89c85d1fb1f093f85ecb1592f9de1a938ebd8a46a0c2"}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mon-c-*
    set: {/spec/containers/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/imageID: "quay.io/ceph/ceph@sha256:ac06cdca6f2512a763f1ace8553330e454152b82f95a2b6bf33c3f3ec2eeac77"}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mgr-b-*
    set: {/spec/containers/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/imageID: "quay.io/ceph/ceph@sha256:ac06cdca6f2512a763f1ace8553330e454152b82f95a2b6bf33c3f3ec2eeac77"}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-2-*
    set: {/spec/containers/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/imageID: "quay.io/ceph/ceph@sha256:ac06cdca6f2512a763f1ace8553330e454152b82f95a2b6bf33c3f3ec2eeac77"}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-5-*
    set: {/spec/containers/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/image: "quay.io/ceph/ceph:v18", /status/containerStatuses/0/imageID: "quay.io/ceph/ceph@sha256:ac06cdca6f2512a763f1ace8553330e454152b82f95a2b6bf33c3f3ec2eeac77"}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_versions_--format_json-pretty: |
    {"mon": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 2, "ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 1}, "mgr": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 1, "ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 1}, "osd": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 4, "ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 2}, "mds": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 2}, "rgw": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 1}, "overall": {"ceph version 18.2.2 (531c0d11a1c5d39fbfe6aa8a521f023abf3bf3e2) reef (stable)": 10, "ceph version 18.2.4 (e7ad5345525c7aa95470c26863873b581076945d) reef (stable)": 4}}
expect:
  finds:
    - code: IMG007
      id: IMG007/CephCluster/rook-ceph/rook-ceph
      severity: warning
      says: ["resolves to 2 builds: daemons run 18.2.2, 18.2.4 under one image", "v18.2.4 or later", "sha256:ac06cdca", birch-w3]
  roots: [IMG007]
  below: {IMG001: IMG007}
