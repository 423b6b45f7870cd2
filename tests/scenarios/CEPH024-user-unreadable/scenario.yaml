about: A user gets 403, and radosgw-admin fails.
base: healthy-classic-podnet
happens:
- log:
    pod: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg
    container: rgw
    ends: |
      2024-07-09T07:52:21Z debug 1 beast: 0x7f: 10.244.3.10 - loki [09/Jul/2024:07:52:21.443 +0000] "PUT /logs/1 HTTP/1.1" 403 1060 - - -
write:
  rookdoctor/exec/rook-ceph/rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg/rgw/inspect_object-user-loki.stdout: ''
  rookdoctor/exec/rook-ceph/rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg/rgw/inspect_object-user-loki.rc: '1'
  rookdoctor/exec/rook-ceph/rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg/rgw/inspect_object-user-loki.stderr: 'failed to fetch mon config'
expect:
  unknown: [CEPH024]
