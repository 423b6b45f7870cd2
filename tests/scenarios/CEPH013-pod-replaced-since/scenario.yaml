about: An OSD crashed once, and is Ready in a pod that was created afterwards.
base: healthy-classic-podnet
happens:
- health:
    warn:
      RECENT_CRASH: ["1 daemons have recently crashed", "osd.4 crashed on host birch-w2 at 2024-07-09T07:20:00.120331Z"]
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-osd-4-*
    set: {/metadata/creationTimestamp: '2024-07-09T07:30:00Z'}
expect:
  verdict: healthy
  finds:
    - {code: CEPH013, severity: info, activity: over}
