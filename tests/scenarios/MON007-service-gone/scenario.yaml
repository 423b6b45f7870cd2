about: the Services of the monitors were deleted while their address is still in use by connections
base: healthy-classic-podnet
delete:
  - {"path": "namespaces/rook-ceph/core/services.yaml", "name": "rook-ceph-mon-c"}
expect:
  finds:
    - {code: MON007, says: ['"clusterIP":"10.96.29.108"']}
    - {"code": "MON007", "id": "MON007/Service/rook-ceph/rook-ceph-mon-c", "says": ["its Service does not exist"]}
