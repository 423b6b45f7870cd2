about: A user is suspended.
base: healthy-classic-podnet
happens:
- log:
    pod: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg
    container: rgw
    ends: |
      2024-07-09T07:52:21Z debug 1 beast: 0x7f: 10.244.3.10 - loki [09/Jul/2024:07:52:21.443 +0000] "PUT /logs/1 HTTP/1.1" 403 1060 - - -
write:
  rookdoctor/exec/rook-ceph/rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg/rgw/inspect_object-user-loki.stdout: '{"suspended": 1, "user_quota": {"enabled": false, "max_size": -1, "max_objects": -1}, "bucket_quota": {"enabled": false, "max_size": -1, "max_objects": -1}, "buckets": [{"bucket": "index", "bucket_quota": {"enabled": false, "max_size": -1, "max_objects": -1}, "usage": {"rgw.main": {"size_actual": 4096, "num_objects": 4}}}, {"bucket": "logs", "bucket_quota": {"enabled": false, "max_size": -1, "max_objects": -1}, "usage": {"rgw.main": {"size_actual": 4096, "num_objects": 6}}}]}'
expect:
  finds: [{code: CEPH024, says: [loki is suspended]}]
