about: The request to the endpoint cannot be run.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/inspect_endpoint-http___rook-ceph-rgw-objects.rook-ceph.svc_80.stdout: ''
  rookdoctor/exec/rook-ceph/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/inspect_endpoint-http___rook-ceph-rgw-objects.rook-ceph.svc_80.rc: '1'
  rookdoctor/exec/rook-ceph/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/inspect_endpoint-http___rook-ceph-rgw-objects.rook-ceph.svc_80.stderr: 'cannot fork'
expect:
  unknown: [CEPH023]
