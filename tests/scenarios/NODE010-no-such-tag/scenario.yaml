about: a Rook version stands where a Ceph version belongs; the kubelet only says that it backs off, an event says why
base: healthy-classic-podnet
happens:
- event: {about: Pod/rook-ceph/rook-ceph-mgr-b-6pl6dvcqrx-xwmc5, reason: Failed, since: 2m 31s, last: 31s, count: 4,
    message: "Failed to pull image \"quay.io/ceph/ceph:v1.20.4\": rpc error: code = NotFound desc = failed to pull and unpack image: quay.io/ceph/ceph:v1.20.4: not found"}
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mgr-b-*
    set:
      /status/phase: Pending
      /status/containerStatuses/0/ready: false
      /status/containerStatuses/0/state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "quay.io/ceph/ceph:v1.20.4"'}}
      /spec/containers/0/image: quay.io/ceph/ceph:v1.20.4
expect:
  finds:
    - code: NODE010
      id: "NODE010/Pod/rook-ceph/rook-ceph-mgr-b@birch-w3#quay.io/ceph/ceph:v1.20.4"
      severity: critical
      reason: kubernetes-image-pull-image
      says: ["code = NotFound"]
