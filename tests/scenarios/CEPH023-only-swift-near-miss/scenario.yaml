about: A gateway without the S3 API has nothing at its root.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/inspect_endpoint-http___rook-ceph-rgw-objects.rook-ceph.svc_80.stdout: '{"curl_exit": 0, "status": 404}'
patch:
- {path: namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml, name: objects, merge: {spec: {protocols: {enableAPIs: [swift, admin]}}}}
expect:
  silent: [CEPH023]
