about: a CephFS volume is full, and a web server cannot make a folder in it
base: healthy-classic-podnet
happens:
- crash: {pod: media-krcksv6s4-q2n8h, since: 40m, restarts: 12}
- event: {about: Pod/apps/media-krcksv6s4-q2n8h, reason: BackOff, since: 39m, last: 1m, count: 170,
    message: "Back-off restarting failed container media in pod media-krcksv6s4-q2n8h_apps(c90e5ba0-15a2-462f-ae7d-7a3a27f78352)"}
write:
  namespaces/apps/pods/media-krcksv6s4-q2n8h/media/media/logs/current.log: |
    2024-07-09T07:49:30.101Z 2024/07/09 07:49:30 [emerg] 1#1: mkdir() "/srv/cache" failed (122: Disk quota exceeded)
expect:
  finds:
    - code: CSI024
      severity: critical
      says: ["its PVC media-files", "is full", 'patch pvc media-files', '"storage":"200Gi"']
  roots: [CSI024]
