about: the kubelet restarted a monitor that did not answer its liveness probe in time
base: healthy-classic-podnet
happens:
- mon_down: [c]
- event: {about: Pod/rook-ceph/rook-ceph-mon-c-jxwfw4xbq2-f79nl, reason: Unhealthy, since: 3m, last: 2m, count: 3,
    message: "Liveness probe failed: command timed out: ceph --admin-daemon /run/ceph/ceph-mon.c.asok mon_status"}
expect:
  finds:
    - {code: MON002, says: ['"failureThreshold":6']}
    - {code: MON002, severity: warning, says: ["the kubelet restarted it: its liveness probe failed", "timeoutSeconds 10"]}
