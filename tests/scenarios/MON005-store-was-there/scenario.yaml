about: The first monitor of a new cluster found a store that an earlier one left, and takes no key of the operator.
base: healthy-classic-podnet
remove: [ceph]
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mon-a-*, merge: {status: {startTime: '2024-07-09T07:30:00Z'}}}
delete:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mgr-a-bkkbjsh6kd-tjxl2}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mgr-b-6pl6dvcqrx-xwmc5}
write:
  rookdoctor/ceph/rook-ceph/ceph_status_--format_json-pretty.rc: "13"
  rookdoctor/ceph/rook-ceph/ceph_status_--format_json-pretty.stderr: |
    2024-07-09T07:52:30.231+0000 7f3e1b7fe700 -1 monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2,1]
    [errno 13] RADOS permission denied (error connecting to the cluster)
  namespaces/rook-ceph/pods/rook-ceph-mon-a-wt489lnbzf-ql2g7/init-mon-fs/init-mon-fs/logs/current.log: |
    2024-07-09T07:30:02.000Z debug 2024-07-09T07:30:02.000+0000 7f6f5b3a5700 -1 '/var/lib/ceph/mon/ceph-a' already exists and is not empty: monitor may already exist
expect:
  finds:
  - {code: MON005, id: MON005/Deployment/rook-ceph/rook-ceph-mon-a, says: ["another cluster's data in", already exists and is not empty, "find out which cluster you need"]}
