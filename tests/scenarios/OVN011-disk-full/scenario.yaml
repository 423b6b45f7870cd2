about: The disk of a follower of ovn-central is full, and it was stuck before while it joined; the leaders serve.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/kube-system/ovn-central-45flfzq9nw-d6vsv, reason: Unhealthy, since: 15m 24s, last: 1m 43s, count: 40,
    message: "Readiness probe failed: ovn-northd is running with pid 70\nStatus: joining cluster\nStatus: cluster member\nnb health check failed: stuck in joining state"}
patch:
  - path: namespaces/kube-system/core/pods.yaml
    name: ovn-central-45flfzq9nw-d6vsv
    set:
      /status/conditions/2/status: "False"
      /status/conditions/2/lastTransitionTime: "2026-02-17T13:05:14Z"
      /status/containerStatuses/0/ready: false
write:
  namespaces/kube-system/pods/ovn-central-45flfzq9nw-d6vsv/ovn-central/ovn-central/logs/current.log: |
    2026-02-17T13:19:39.400000000Z backup /etc/ovn/ovnnb_db.db to /etc/ovn/ovnnb_db.db.backup-1771334379-d612f5
    2026-02-17T13:19:39.500000000Z cp: error writing '/etc/ovn/ovnnb_db.db.backup-1771334379-d612f5': No space left on device
expect:
  finds:
    - code: OVN011
      id: "OVN011/Deployment/kube-system/ovn-central#database"
      severity: warning
      reason: kube-ovn-ovn-database-disk-full
      says: ["is stuck while it joins the others", "the other members are serving"]
  silent: [OVN001]
