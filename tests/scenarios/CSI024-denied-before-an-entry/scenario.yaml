about: A container that was Ready is denied access to CephFS. The blocklist entry of its node was added long after that.
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/media-krcksv6s4-xdpw5, reason: Unhealthy, since: 1m, last: 5s, message: "Readiness probe failed: HTTP probe failed with statuscode: 500"}
- answer: {to: osd dump, set: {/blocklist: {"10.64.12.13:0/1830427766": "2024-07-09T08:51:00.183211+0000"}}}
- log:
    pod: rook-ceph-mon-a-wt489lnbzf-ql2g7
    container: mon
    ends: |
      2024-07-09T07:51:00.184Z debug 2024-07-09T07:51:00.183+0000 7f15e27adf8b  0 log_channel(audit) log [INF] : from='mds.0 10.64.12.12:6801/2290118345' entity='mds.a' cmd=[{"prefix": "osd blocklist", "blocklistop": "add", "addr": "10.64.12.13:0/1830427766"}]: dispatch
write:
  namespaces/apps/pods/media-krcksv6s4-xdpw5/media/media/logs/current.log: |
    2024-07-09T07:52:21Z cannot write /srv/x: Permission denied
patch:
- {path: namespaces/apps/core/pods.yaml, name: media-krcksv6s4-xdpw5, set: {/status/startTime: "2024-07-09T07:30:00Z", /status/containerStatuses/0/state/running/startedAt: "2024-07-09T07:30:05Z", /status/containerStatuses/0/ready: false, /status/conditions: [{type: Ready, status: "False", lastTransitionTime: "2024-07-09T07:38:00Z"}]}}
expect:
  finds: [{code: CSI024, says: [was Ready before], never: [drain, cordon]}]
