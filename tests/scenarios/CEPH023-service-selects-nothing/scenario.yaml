about: The selector of the gateway's Service was edited.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/inspect_endpoint-http___rook-ceph-rgw-objects.rook-ceph.svc_80.stdout: '{"curl_exit": 7, "status": 0}'
patch:
- {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-rgw-objects, merge: {spec: {selector: {app: rgw}}}}
expect:
  finds: [{code: CEPH023, confidence: high, says: [app=rgw]}]
  roots: [CEPH023]
