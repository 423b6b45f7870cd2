about: a page of the dashboard asks the orchestrator, and there is none
base: healthy-classic-podnet
happens:
- health:
    warn:
      RECENT_MGR_MODULE_CRASH: ["1 mgr modules have recently crashed", "mgr module nfs crashed in daemon mgr.a on host birch-w2 at 2024-07-09T07:16:50.591765Z"]
write:
  namespaces/rook-ceph/pods/rook-ceph-mgr-a-bkkbjsh6kd-tjxl2/mgr/mgr/logs/current.log: |
    2024-07-09T07:16:50.100Z debug 2024-07-09T07:16:50.100+0000 7f2d0b2b1700 -1 Remote method threw exception: Traceback (most recent call last):
    2024-07-09T07:16:50.100Z   File "/usr/share/ceph/mgr/orchestrator/_interface.py", line 1488, in inner
    2024-07-09T07:16:50.100Z     raise NoOrchestrator()
    2024-07-09T07:16:50.100Z orchestrator._interface.NoOrchestrator: No orchestrator configured (try `ceph orch set backend`)
expect:
  finds:
    - {code: CEPH013, severity: warning, reason: ceph-noorchestrator-no-orchestrator-configured}
  roots: [CEPH013]
