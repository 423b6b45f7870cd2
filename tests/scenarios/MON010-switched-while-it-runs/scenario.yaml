about: The host network was switched on for a cluster that runs, and the first monitor that was restarted cannot bind the address of its Service.
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge: {spec: {network: {provider: host}}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mon-c-jxwfw4xbq2-f79nl
    merge: {spec: {hostNetwork: true}, status: {podIP: 10.64.12.14}}
    set:
      /status/containerStatuses/0: {name: mon, ready: false, started: false, restartCount: 14, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2024-07-09T07:50:00Z"}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-mon-c-jxwfw4xbq2-f79nl/mon/mon/logs/previous.log: |
    2024-07-09T07:50:00.101Z debug 2024-07-09T07:50:00.100+0000 7fb09d29c6c0 -1  Processor -- bind unable to bind to v2:10.96.29.108:3300/0: (99) Cannot assign requested address
expect:
  finds:
    - code: MON010
      id: "MON010/Deployment/rook-ceph/rook-ceph-mon-c"
      severity: warning
      says: ["the host network was enabled on a running cluster (`spec.network.provider: host`", "mon.c restarted on it and cannot bind to 10.96.29.108", "mon.a, mon.b", "# if no monitor has been failed over to the host network yet: kubectl", "# after that: kubectl", '"path":"/spec/network/provider"']
