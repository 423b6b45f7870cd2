about: the TLS Secret of an object store does not exist, so the gateway has waited for it for an hour
base: healthy-classic-podnet
happens:
- event: {about: Pod/rook-ceph/rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg, reason: FailedMount, since: 2m,
    message: "MountVolume.SetUp failed for volume \"rook-ceph-rgw-cert\" : secret \"objects-tls\" not found"}
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml
    name: objects
    merge: {spec: {gateway: {securePort: 443, sslCertificateRef: objects-tls}}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg
    merge: {status: {phase: Pending, podIP: null, podIPs: null}}
    set:
      /status/conditions/1/status: "False"
      /status/conditions/1/lastTransitionTime: "2024-07-09T06:50:11Z"
      /status/containerStatuses/0/ready: false
      /status/containerStatuses/0/started: false
      /status/containerStatuses/0/state: {waiting: {reason: ContainerCreating}}
      /status/containerStatuses/1/ready: false
      /status/containerStatuses/1/state: {waiting: {reason: ContainerCreating}}
expect:
  finds:
    - code: CEPH019
      id: CEPH019/CephObjectStore/rook-ceph/objects
      severity: critical
      reason: rook-gateway-certificate-not-found
      says: ['secret "objects-tls" not found']
  roots: [CEPH019]
  below: {CEPH012: CEPH019}
