about: The mgr removes deleted volumes as it should, and the OSD is full of data.
base: healthy-classic-podnet
happens:
- health: {warn: {OSD_NEARFULL: ["1 nearfull osd(s)", osd.4 is near full]}}
- log:
    pod: rook-ceph-mgr-a-bkkbjsh6kd-tjxl2
    container: mgr
    ends: |
      2024-07-09T07:52:05.153Z debug 2024-07-09T07:52:05.153+0000 7fb618bba700  0 [rbd_support INFO root] execute_trash_remove: task={"message": "Removing image replicapool/d03 from trash", "retry_message": ""}
expect:
  finds:
    - {code: OSD008, severity: warning, says: [nearly full, add OSDs]}
