about: The gateway is on the host network, where another pod has its secure port.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml, name: objects, merge: {spec: {gateway: {securePort: 443}}}}
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg
  set:
    /spec/hostNetwork: true
    /status/conditions/1/status: "False"
    /status/conditions/1/lastTransitionTime: "2024-07-09T06:50:00Z"
    /status/containerStatuses/0/ready: false
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-crashcollector-birch-w1-cxtp2c2tx-xmm26
  set:
    /spec/containers/0/ports: [{containerPort: 443, hostPort: 443}]
expect:
  finds: [{code: CEPH012, says: [already uses port 443, '{"spec":{"gateway":{"securePort":8443}}}']}]
