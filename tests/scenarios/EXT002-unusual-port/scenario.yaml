about: The monitors of the provider listen on another port, and Rook also looks for them on the default one.
base: healthy-external
patch:
- path: namespaces/rook-ceph-external/core/configmaps.yaml
  name: rook-ceph-mon-endpoints
  merge: {data: {data: "serval1=10.30.8.21:44441"}}
remove: [ceph/namespaces/rook-ceph-external/must_gather_commands_json_output]
write:
  rookdoctor/ceph/rook-ceph-external/ceph_status_--format_json-pretty.rc: "1"
  rookdoctor/ceph/rook-ceph-external/ceph_status_--format_json-pretty.stderr: "timed out"
expect:
  finds:
  - {code: EXT002, severity: critical, says: ["listen on port 44441 instead of the default ports", "forward 3300", "The next step can cause an outage"]}
