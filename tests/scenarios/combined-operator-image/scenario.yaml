about: the operator was upgraded to a tag that does not exist; nothing has looked at Ceph for half an hour
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-operator-*
    merge: {metadata: {creationTimestamp: '2024-07-09T07:20:00Z'}, status: {phase: Pending}}
    set:
      /spec/containers/0/image: docker.io/rook/ceph:v1.13.99
      /status/containerStatuses/0/ready: false
      /status/containerStatuses/0/state: {waiting: {reason: ErrImagePull, message: 'rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/rook/ceph:v1.13.99": failed to resolve reference "docker.io/rook/ceph:v1.13.99": docker.io/rook/ceph:v1.13.99: not found'}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-operator
    merge:
      status:
        readyReplicas: null
        availableReplicas: null
        conditions: [{type: Available, status: 'False', reason: MinimumReplicasUnavailable, message: Deployment does not have minimum availability., lastTransitionTime: '2024-07-09T07:20:00Z'}]
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {status: {ceph: {lastChecked: '2024-07-09T07:19:40Z'}}}
expect:
  finds: [{code: NODE010, severity: critical, reason: kubernetes-image-pull-image, says: [kubectl -n rook-ceph edit deployment rook-ceph-operator]}, {code: OPR001, severity: warning}, {code: OPR005, severity: warning}]
  roots: [NODE010]
  below: {OPR001: NODE010, OPR005: OPR001}
