about: >
  An upgrade of Ceph replaced the gateway forty seconds ago while the pod that a full disk evicted last week was left
  behind; a second store is served elsewhere, a third is on its way out, a fourth was made five minutes ago.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg
    merge: {metadata: {creationTimestamp: "2024-07-09T07:51:45Z"}}
    set:
      /status/conditions/1/status: "False"
      /status/conditions/1/lastTransitionTime: "2024-07-09T07:51:51Z"
      /status/containerStatuses/0/ready: false
      /status/containerStatuses/0/started: false
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata:
          name: rook-ceph-rgw-objects-a-z694sd9zxt-7hh2k
          namespace: rook-ceph
          creationTimestamp: "2024-07-01T07:10:00Z"
          labels: {app: rook-ceph-rgw, rook_cluster: rook-ceph, ceph_daemon_type: rgw, ceph_daemon_id: objects, rook_object_store: objects}
        spec: {nodeName: birch-w3, containers: [{name: rgw, image: "quay.io/ceph/ceph:v18.2.2"}]}
        status: {phase: Failed, reason: Evicted, message: 'The node was low on resource: ephemeral-storage.'}
  - path: namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml
    objects:
      - apiVersion: ceph.rook.io/v1
        kind: CephObjectStore
        metadata: {name: elsewhere, namespace: rook-ceph, creationTimestamp: "2024-06-01T00:00:00Z"}
        spec: {gateway: {port: 80, externalRgwEndpoints: [{ip: 10.9.8.7}]}}
        status: {phase: Ready}
      - apiVersion: ceph.rook.io/v1
        kind: CephObjectStore
        metadata: {name: old, namespace: rook-ceph, creationTimestamp: "2024-06-01T00:00:00Z", deletionTimestamp: "2024-07-09T07:50:00Z"}
        spec: {gateway: {port: 80, instances: 1}}
        status: {phase: Deleting}
      - apiVersion: ceph.rook.io/v1
        kind: CephObjectStore
        metadata: {name: fresh, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:47:00Z"}
        spec: {gateway: {port: 80, instances: 1}}
        status: {phase: Progressing}
expect:
  silent: [CEPH012, CEPH017, CEPH018]
  finds: [{code: CSI028, says: [rook-ceph-rgw-objects-a]}]
