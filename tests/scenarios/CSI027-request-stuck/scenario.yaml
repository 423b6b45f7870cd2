about: A request waits for an OSD that commits quickly.
base: healthy-classic-podnet
write:
  rookdoctor/exec/rook-ceph/csi-cephfsplugin-bkgbk/csi-cephfsplugin/inspect_mounts.stdout: |
    stuck client7 osd3
    mount 06ea39f5-2094-4d0d-a30c-60b55d43324c pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951 rw client7
    stat 06ea39f5-2094-4d0d-a30c-60b55d43324c pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951 4096 2621440 131072 655360 9
    end
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_osd-latencies.stdout: '[{"id": 0, "commit_latency_ms": 9}, {"id": 1, "commit_latency_ms": 9}, {"id": 2, "commit_latency_ms": 9}, {"id": 3, "commit_latency_ms": 9}, {"id": 4, "commit_latency_ms": 9}, {"id": 5, "commit_latency_ms": 9}]'
expect:
  finds: [{code: CSI027, severity: warning, says: [has waited for osd.3]}]
