about: A crash nobody looked at (recorded from 20.2.4), and a code that no version of this tool knows.
base: healthy-classic-podnet
happens:
- health:
    warn:
      RECENT_CRASH: ["1 daemons have recently crashed", "osd.3 crashed on host node-a at 2026-11-21T20:12:38.715393Z"]
    err:
      SOMETHING_NEW: ["2 things are new", thing a is new]
expect:
  finds:
  - code: CEPH013
    id: 'CEPH013/CephCluster/rook-ceph/rook-ceph#RECENT_CRASH osd.3'
    severity: warning
    says:
    - osd.3 crashed
    - crash info
  - code: CEPH001
    id: CEPH001/CephCluster/rook-ceph/rook-ceph#SOMETHING_NEW
    severity: critical
    says:
    - 2 things are new
    - thing a is new
