about: one of two gateways waits for an image that cannot be pulled, the other serves
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml
    name: objects
    merge: {spec: {gateway: {instances: 2}}}
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata:
          name: rook-ceph-rgw-objects-a-z694sd9zxt-q2w8x
          namespace: rook-ceph
          creationTimestamp: "2024-07-09T07:10:00Z"
          labels: {app: rook-ceph-rgw, rook_cluster: rook-ceph, ceph_daemon_type: rgw, ceph_daemon_id: objects, rook_object_store: objects}
          ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-rgw-objects-a-z694sd9zxt, controller: true, uid: u1}]
        spec:
          nodeName: birch-w2
          containers: [{name: rgw, image: "quay.io/ceph/ceph:v18.2.2"}]
        status:
          phase: Pending
          conditions:
            - {type: Initialized, status: "True", lastTransitionTime: "2024-07-09T07:10:00Z"}
            - {type: Ready, status: "False", lastTransitionTime: "2024-07-09T07:10:00Z"}
          containerStatuses:
            - {name: rgw, ready: false, restartCount: 0, image: "quay.io/ceph/ceph:v18.2.2", state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "quay.io/ceph/ceph:v18.2.2": ErrImagePull: dial tcp: lookup quay.io: no such host'}}}
expect:
  finds:
    - {code: CEPH012, severity: warning, reason: kubernetes-dial-tcp-lookup-no-such-host, says: ["1 of 2 gateways of object store objects are serving", rook-ceph-rgw-objects-a-z694sd9zxt-q2w8x is not Ready]}
  roots: [NODE010]
  below: {CEPH012: NODE010}
