about: The space is held by deleted volumes that the mgr cannot remove.
base: healthy-classic-podnet
happens:
- health: {warn: {OSD_NEARFULL: ["1 nearfull osd(s)", osd.4 is near full]}}
- log:
    pod: rook-ceph-mgr-a-bkkbjsh6kd-tjxl2
    container: mgr
    ends: |
      2024-07-09T07:52:05.153Z debug 2024-07-09T07:52:05.153+0000 7fb618bba700  0 [rbd_support ERROR root] execute_task: [errno 39] RBD image has snapshots (error deleting image from trash)
expect:
  finds:
    - {code: OSD008, severity: warning, reason: csi-rbd-image-snapshots-error-deleting-trash}
