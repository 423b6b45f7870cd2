about: The gateway answers an anonymous request with 403.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/inspect_endpoint-http___rook-ceph-rgw-objects.rook-ceph.svc_80.stdout: '{"curl_exit": 0, "status": 403}'
expect:
  silent: [CEPH023]
  verdict: healthy
