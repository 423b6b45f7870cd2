about: The endpoint and all uploads get 404, and no option shows why.
base: healthy-classic-podnet
add:
- path: namespaces/apps/objectbucket.io/objectbucketclaims.yaml
  objects:
  - apiVersion: objectbucket.io/v1alpha1
    kind: ObjectBucketClaim
    metadata: {name: photos, namespace: apps, creationTimestamp: "2024-07-01T00:00:00Z"}
    spec: {bucketName: photos, storageClassName: rook-ceph-delete-bucket}
    status: {phase: Bound}
- path: namespaces/apps/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata: {name: gallery, namespace: apps, creationTimestamp: "2024-07-01T00:00:00Z"}
    spec: {nodeName: birch-w3, containers: [{name: main, envFrom: [{secretRef: {name: photos}}]}]}
    status:
      phase: Running
      podIP: 10.244.3.210
      conditions: [{type: Ready, status: "True"}]
      containerStatuses: [{name: main, ready: true, state: {running: {}}}]
happens:
- log:
    pod: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg
    container: rgw
    ends: |
      2024-07-09T07:52:01Z debug 1 beast: 0x7f: 10.244.3.210 - - [09/Jul/2024:07:52:01.443 +0000] "PUT /photos/1 HTTP/1.1" 404 1060 - - -
      2024-07-09T07:52:21Z debug 1 beast: 0x7f: 10.244.3.210 - - [09/Jul/2024:07:52:21.443 +0000] "PUT /photos/1 HTTP/1.1" 404 1060 - - -
write:
  rookdoctor/exec/rook-ceph/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/inspect_endpoint-http___rook-ceph-rgw-objects.rook-ceph.svc_80.stdout: '{"curl_exit": 0, "status": 404}'
expect:
  finds: [{code: CEPH023, confidence: low, says: [HTTP 404], never: [config rm]}, {code: CEPH024}]
  roots: [CEPH023]
